package io.github.etcdbootstrap.owner.up.host;

import com.google.errorprone.annotations.CheckReturnValue;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostQuery;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.NoAnswer;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A host that was reached over ssh, with the state that it reported. */
public record ReachedHost(Destination destination, RemoteHost remote, HostReport report) {

  public static final Duration TRANSFER_TIMEOUT = Duration.ofMinutes(15);

  /** The exit code of the script `java` if the package mirror has no version that is needed. */
  private static final int NO_JAVA = 3;

  /** The data of a cluster may be large, and a card slow. */
  private static final Duration FETCH_TIMEOUT = Duration.ofHours(1);

  /** How far the clock of a host may seem to be behind, because its report takes some time. */
  private static final Duration SKEW = Duration.ofMinutes(2);

  /** Takes the name for messages from the host. One that contradicts the seed would mislead. */
  public ReachedHost {
    if (isUsableName(report.name())) {
      String known = destination.knownAs().orElse(report.name());
      boolean isSame = new MemberName(report.name()).matchesHostname(known);
      destination = destination.withKnownName(isSame ? known : destination.login());
    }
  }

  /** Returns whether a member can have this name. */
  public static boolean isUsableName(String name) {
    return !MemberName.isDefault(name) && Parse.of(MemberName::new, name).isPresent();
  }

  /**
   * Reads the state of a host.
   *
   * @throws HostFailure if it was reached at the address that K3s' servers share: that leads to
   *     another host at another time
   */
  public static ReachedHost of(Destination to, RemoteHost remote) {
    HostQuery look =
        new HostQuery(
            remote,
            HostScript.LOOK.call(),
            to.label() + ": its state cannot be read",
            Remedy.of("check that it runs Alpine Linux, and that this works: ssh " + to.login()));
    HostReport report = new HostReport(look.answer());
    if (report.wasReachedAtSharedAddress()) {
      throw new HostFailure(
          to.login() + ": this address moves from one K3s server to another",
          "name the Pi by its own address: " + report.address().map(IpAddress::value).orElse(""));
    }
    return new ReachedHost(to, remote, report);
  }

  /** Asks the host for its state again, and returns the host with the answer. */
  public ReachedHost again() {
    return of(destination, remote);
  }

  /** Returns what messages call this host. */
  public String label() {
    return destination.label();
  }

  /** Returns the argument for ssh. */
  public String login() {
    return destination.login();
  }

  /** Returns a problem of this host. */
  public Problem problem(String cause, String remedy) {
    return problem(cause, Remedy.of(remedy));
  }

  public Problem problem(String cause, Remedy remedy) {
    return new Problem(cause.startsWith(label() + " ") ? cause : label() + ": " + cause, remedy);
  }

  @CheckReturnValue
  public Commands.Outcome run(HostCall call) {
    return remote.run(call);
  }

  /**
   * Checks that a command on this host has succeeded.
   *
   * @param failure the message if it has not; the output of the command is added
   * @throws HostFailure if it has not
   */
  public void requireSuccess(Commands.Outcome outcome, String failure, String remedy) {
    requireSuccess(outcome, failure, Remedy.of(remedy));
  }

  public void requireSuccess(Commands.Outcome outcome, String failure, Remedy remedy) {
    if (!outcome.succeeded()) {
      throw new HostFailure(
          label() + ": " + failure + ": " + outcome.reason(),
          KnownReasons.remedy(outcome.reason()).map(Remedy::of).orElse(remedy));
    }
  }

  /** Returns the name that the owner gave this host, or otherwise its own. */
  public String name() {
    return destination.name().orElse(report.name());
  }

  /**
   * Returns the address for the other members: the one that the owner typed if it is the host's
   * own, and otherwise the one that the host reports.
   */
  public Optional<IpAddress> address() {
    return IpAddress.read(destination.host())
        .filter(report.addresses()::contains)
        .or(report::address);
  }

  /** Returns the same identity that this program finds when it runs on the host. */
  public Host.Identity identity() {
    return report.identity(name());
  }

  /** Returns the problems that would keep the host from becoming a member. */
  public List<Problem> problems() {
    HostProblems problems = HostProblems.of(this);
    return Stream.of(problems.machineProblems(), problems.portProblems())
        .flatMap(List::stream)
        .toList();
  }

  /** Rewrites a problem so that its commands can be typed on this machine. */
  public Problem forOwner(Problem there) {
    return problem(there.cause(), relayed(there.remedy()));
  }

  /**
   * Returns true if its clock is behind and is not synchronized. New certificates are not valid
   * there yet.
   */
  public boolean isBehind(Instant now) {
    return !report.isSynchronized() && report.clock().filter(now.minus(SKEW)::isAfter).isPresent();
  }

  public void setClock(Instant now) {
    requireSuccess(
        run(HostScript.SET_CLOCK.call(Long.toString(now.getEpochSecond()))),
        "its clock is behind and cannot be set",
        relayed(Remedy.shell("rc-service ntpd restart || rc-service chronyd restart")));
  }

  /** Explains that the package mirror of this host answers, but has no version of Java to use. */
  public Problem withoutJava() {
    return new Problem(
        "its package mirror has no Java 17, 21 or 25",
        shell("setup-apkrepos -1")
            .after("choose another mirror: ")
            .then("; or write a newer Alpine image to its card"));
  }

  public void installJava() {
    Commands.Outcome outcome = run(HostScript.JAVA.call().within(TRANSFER_TIMEOUT));
    if (outcome.exit() == NO_JAVA) {
      Problem why = withoutJava();
      throw new HostFailure(problem(why.cause(), why.remedy()));
    }
    requireSuccess(
        outcome,
        "Java cannot be installed",
        shell("apk update").after("check that it can reach its package repositories: "));
  }

  /**
   * Copies the missing files to the host, and removes the obsolete ones.
   *
   * @throws HostFailure if that fails
   */
  public void receive(HostFiles files) {
    if (!files.isEmpty()) {
      requireSuccess(
          run(
              HostScript.UNPACK_FILES
                  .call(files.obsolete())
                  .within(TRANSFER_TIMEOUT)
                  .withInput(files::tar)),
          "the files could not be copied there",
          "check whether its card is full or worn out, then run the same command again");
    }
  }

  /** Does the same with these files. */
  public void receive(List<NodeFile> files) {
    receive(new HostFiles(files, List.of()));
  }

  /** Returns the names of some hosts for a message. */
  public static String names(List<ReachedHost> hosts) {
    return hosts.stream().map(ReachedHost::label).collect(Collectors.joining(", "));
  }

  /** Returns true if its copy of this program was built after this time. */
  public boolean hasNewerProgram(Instant built) {
    return report.programBuildTime().filter(built::isBefore).isPresent();
  }

  /**
   * Runs a command that only reads, and returns its whole output.
   *
   * @param subject what is read, such as `its ssh keys`
   * @throws NoAnswer if the command fails, or its output is incomplete
   */
  public String ask(String subject, HostCall call) {
    return question(subject, call).answer();
  }

  /** Returns a question about this host, for an answer that is parsed or is an exit code. */
  public HostQuery question(String subject, HostCall call) {
    return new HostQuery(
        remote,
        call,
        "%s: %s cannot be read".formatted(label(), subject),
        shell("dmesg")
            .after("run the same command again. If it fails again, check its card and memory: "));
  }

  /** Returns whether a folder exists, or a file that is not empty. */
  public boolean has(HostPath path) {
    return question(path.value(), HostScript.FILE.call("exists", path.value())).exitCode() == 0;
  }

  /** Deletes a file or folder that is no longer needed, and only warns if that fails. */
  public void deleteLeftover(HostPath path, Progress progress) {
    Commands.Outcome ended =
        run(HostScript.FILE.call("delete", path.value()).within(TRANSFER_TIMEOUT));
    if (!ended.succeeded()) {
      warn(progress, path + " stays on " + label(), ended, "rm -r " + Shell.quote(path.value()));
    }
  }

  /** Reads the host's copy of the seed. */
  public Map<String, Content> seedFiles() {
    return question("its copy of the seed", HostScript.PRINT_SEED.call())
        .answer(text -> Parse.of(ReachedHost::decodeFiles, text));
  }

  private static Map<String, Content> decodeFiles(String text) {
    Map<String, Content> files = HostReport.files(text);
    files.replaceAll((name, lines) -> Content.of(Base64.getMimeDecoder().decode(lines.bytes())));
    return files;
  }

  /**
   * Reads a file on the host; empty if it does not exist.
   *
   * @throws NoAnswer if it exists, but cannot be read
   */
  public String read(HostPath file) {
    return ask(file.value(), HostScript.FILE.call("read", file.value()));
  }

  /** Returns the data folder of K3s as its settings name it now, also if K3s is not installed. */
  public HostPath k3sDataDir() {
    return question("the data folder of K3s", HostScript.K3S_FOLDER.call())
        .answer(ServerSettings::path);
  }

  /**
   * Returns the keys in the cluster that begin with this prefix.
   *
   * @throws NoAnswer if etcd does not list them
   */
  public List<String> keys(String prefix) {
    return askEtcd(
        List.of("get", "--keys-only", "--prefix", prefix),
        text ->
            Optional.of(text.lines().filter(line -> !line.isEmpty()).toList())
                .filter(keys -> keys.stream().allMatch(key -> key.startsWith(prefix))));
  }

  /** Returns the members that its etcd lists; they are unknown while no majority answers. */
  public ListedMembers members() {
    try {
      return askEtcd(List.of("member", "list"), ListedMembers::read);
    } catch (NoAnswer e) {
      return ListedMembers.UNKNOWN;
    }
  }

  /** Runs `etcdctl` with arguments that change something in the cluster. */
  @CheckReturnValue
  public Commands.Outcome etcdctl(String... arguments) {
    return run(HostScript.ETCDCTL.call(arguments));
  }

  /** Deletes a note that is no longer needed, and only warns if that fails. */
  public void deleteNote(String key, Progress progress) {
    cleanUp(progress, "an outdated note stays in the cluster", "del", key);
  }

  /** Runs `etcdctl` for a clean-up, whose failure is only a warning. */
  public void cleanUp(Progress progress, String failure, String... arguments) {
    Commands.Outcome ended = etcdctl(arguments);
    if (!ended.succeeded()) {
      String line = Stream.of(arguments).map(Shell::quote).collect(Collectors.joining(" "));
      warn(progress, failure, ended, "etcdctl " + line);
    }
  }

  private void warn(Progress progress, String failure, Commands.Outcome ended, String command) {
    String remedy = "run this as root on %s: %s".formatted(label(), command);
    progress.warning("%s: %s\n%s".formatted(failure, ended.reason(), MessageText.toDo(remedy)));
  }

  /**
   * Runs `etcdctl` with arguments that only read, and returns its parsed output.
   *
   * @param parser returns nothing for an output that it cannot parse
   * @throws NoAnswer if etcd gives no whole answer, or the parser returns nothing
   */
  public <T> T askEtcd(List<String> arguments, Function<String, Optional<T>> parser) {
    return new HostQuery(
            remote,
            HostScript.ETCDCTL.call(arguments),
            "%s: etcd gives no answer to `%s`".formatted(label(), String.join(" ", arguments)),
            Remedy.of("check that a quorum of members is on, then run the same command again"))
        .answer(parser);
  }

  /**
   * Copies a file from the host to this machine.
   *
   * @throws HostFailure if that fails
   */
  public void fetch(HostPath file, String to) {
    requireSuccess(
        run(HostScript.FILE.call("print", file.value()).within(FETCH_TIMEOUT).into(to)),
        file + " could not be copied to this machine",
        "check that both machines have free space, then run the same command again");
  }

  /** Removes copied releases after they were installed. */
  public void removeTarballs(HostFiles files, Progress progress) {
    files.tarballs().forEach(path -> deleteLeftover(path, progress));
  }

  /** Returns this program on the host. */
  public HostProgram program() {
    return new HostProgram(this);
  }

  /** Returns a line for root's shell on this host. */
  public Remedy shell(String line) {
    return Remedy.shell(line).at(Place.over(remote.rootCommand()));
  }

  /** Returns a remedy of this host for the owner's machine. */
  public Remedy relayed(Remedy there) {
    return new RelayedRemedy(any -> remote.rootCommand()).of(there);
  }

  /**
   * Makes a snapshot of the cluster now, and copies it to a file on this machine.
   *
   * @throws HostFailure if that fails
   */
  public void fetchSnapshot(String to) {
    requireSuccess(
        run(HostScript.SNAPSHOT.call().within(FETCH_TIMEOUT).into(to)),
        "no snapshot could be copied to this machine",
        shell("df -h /var").after("check whether its card is full: "));
  }
}
