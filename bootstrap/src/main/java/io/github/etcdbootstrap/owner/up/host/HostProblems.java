package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.k3s.MemoryCgroup;
import io.github.etcdbootstrap.core.k3s.PortNeeds;
import io.github.etcdbootstrap.core.model.Endpoints;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.PortConflicts;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.core.text.TimeFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what would keep a host from becoming a member, whichever member that is. */
public record HostProblems(ReachedHost host, HostReport report) {
  /** The space for etcd, its first log and the copied files. */
  private static final long ROOM = 400L << 20;

  /** A clock may be off by this much without an effect on certificates and snapshots. */
  private static final Duration HARMLESS = Duration.ofDays(1);

  /** Matches a line such as `:::2379 812/nginx`. */
  private static final Pattern LISTENER =
      Pattern.compile("(?:::ffff:)?(\\S+):(\\d{1,5}) (?:(\\d{1,9})/(\\S+)|.*)");

  public static HostProblems of(ReachedHost host) {
    return new HostProblems(host, host.report());
  }

  /** Reports a system that runs from memory. `up` can install it on the card. */
  public Optional<Problem> memoryProblem() {
    return report.isInMemory()
        ? Optional.of(
            host.problem(
                "Alpine runs from memory there: everything is lost at the next boot",
                "on a Raspberry Pi add --install: that erases its card, and installs it there;"
                    + " otherwise run setup-alpine there again (sys)"))
        : Optional.empty();
  }

  /** Reports a name that is not a host name, unless the owner has typed another one for it. */
  Optional<Problem> nameProblem() {
    if (report.oddName().isEmpty() || host.destination().name().isPresent()) {
      return Optional.empty();
    }
    String name = host.destination().knownAs().filter(ReachedHost::isUsableName).orElse("NAME");
    Remedy rename =
        Remedy.here("rename it: ", "echo %1$s >/etc/hostname; hostname %1$s".formatted(name));
    return Optional.of(
        host.forOwner(
            new Problem(
                "its name is %s, which is not a host name"
                    .formatted(Shell.quote(report.oddName().get())),
                rename)));
  }

  /** Returns what keeps a host without etcd from being a K3s agent. */
  public List<Problem> agentProblems() {
    return otherSystem()
        .map(List::of)
        .orElseGet(
            () ->
                Stream.concat(
                        Stream.of(
                                userProblem(), diskProblem().filter(any -> !report.k3s().isAgent()))
                            .flatMap(Optional::stream),
                        report.k3s().agentProblem().isPresent()
                            ? Stream.empty()
                            : missingForAgent())
                    .map(host::forOwner)
                    .toList());
  }

  /** Returns what keeps K3s from starting there for the first time. */
  private Stream<Problem> missingForAgent() {
    return Stream.concat(
        new MemoryCgroup(host::read).problem().stream(),
        PortNeeds.taken(
            listeners().filter(used -> PortNeeds.OF_AGENT.contains(used.port())).toList())
            .stream());
  }

  private Stream<Host.Listener> listeners() {
    return report.listeners().stream().flatMap(line -> listener(line).stream());
  }

  private Optional<Problem> userProblem() {
    return host.identity().root()
        ? Optional.empty()
        : Optional.of(
            new Problem(
                "this user is not root, and neither doas nor sudo makes it root",
                "if it only needs a password, run this command on a terminal, which asks for it."
                    + " Otherwise log in as root, or run this there as root: "
                    + nopass(host.destination().user().orElse("USER"))));
  }

  /** Returns the problems with the user, the hardware and the installed system. */
  List<Problem> machineProblems() {
    Optional<Problem> other = otherSystem();
    if (other.isPresent()) {
      return List.of(other.get());
    }
    List<Problem> problems = new ArrayList<>();
    userProblem().ifPresent(problems::add);
    problems.addAll(host.identity().problems());
    if (host.identity().architecture().isEmpty()) {
      problems.add(
          new Problem(
              "there is no etcd release for its processor, " + host.identity().machine(),
              "use a machine with an arm64 or amd64 processor"));
    }
    if (!report.isInMemory()) {
      diskProblem().ifPresent(problems::add);
    }
    if (!report.hasJava() && !report.hasApk()) {
      problems.add(
          new Problem(
              "there is no Java, and no apk to install it",
              "install Java 17 or a later one there"));
    }
    if (!report.mayHaveRunEtcd()) {
      // A host that has run etcd may stay an agent, as long as it does not become a K3s server.
      report.k3s().agentProblem().ifPresent(problems::add);
    }
    return problems.stream().map(host::forOwner).toList();
  }

  /** Reports another Linux, such as Raspberry Pi OS, which lacks most of what is needed. */
  private Optional<Problem> otherSystem() {
    return report
        .system()
        .filter(system -> !report.hasOpenRc())
        .map(
            system ->
                host.problem(
                    "runs %s, and this program needs Alpine Linux".formatted(system),
                    Remedy.of(
                        "erase its card with Raspberry Pi Imager, and prepare it on this machine: %s",
                        Remedy.owners(
                            "card NAME="
                                + host.address().map(IpAddress::value).orElse("ADDRESS")))));
  }

  private Optional<Problem> diskProblem() {
    if (report.isInstallationUnfinished()) {
      return Optional.of(
          new Problem(
              "Alpine's installation was interrupted there, and files may be missing",
              "erase its card with Raspberry Pi Imager, and run `card` for it on this machine"));
    } else if (report.hasOverlayInMemory()) {
      return Optional.of(
          new Problem(
              "its kernel option overlaytmpfs=yes keeps all changes in memory: they are lost at the"
                  + " next boot",
              "remove that option from cmdline.txt on its first partition, then restart it"));
    } else if (report.freeBytes() < ROOM && !report.mayHaveRunEtcd()) {
      return Optional.of(
          new Problem(
              "only %d MiB are free there".formatted(report.freeBytes() >> 20),
              "free some space: %d MiB are needed".formatted(ROOM >> 20)));
    }
    return Optional.empty();
  }

  /**
   * Returns a command that lets this user become root without a password. The name of the file
   * sorts it behind the one that setup-alpine has written, since doas uses the last rule that
   * matches.
   */
  private static String nopass(String user) {
    return "echo permit nopass %s >>/etc/doas.d/30-%s.conf".formatted(user, user);
  }

  /**
   * Reports a clock that differs too much from this machine's. Certificates are dated by one clock
   * and checked by the other. A clock that is behind does not matter, since `up` sets it: a Pi
   * without a clock chip is behind after each boot. If NTP synchronizes the clock of the host, this
   * machine's clock is wrong.
   *
   * @param here the time by this machine's clock
   */
  public Optional<Problem> clockProblem(Instant here) {
    return report
        .clock()
        .filter(there -> here.plus(HARMLESS).isBefore(there) || isWrongHere(there, here))
        .map(
            there ->
                host.problem(
                    "its clock says %s, and this machine's %s"
                        .formatted(TimeFormat.date(there), TimeFormat.date(here)),
                    report.isSynchronized()
                        ? Remedy.of(
                            "set this machine's clock: the one there is synchronized by NTP")
                        : setClock(here)));
  }

  private boolean isWrongHere(Instant there, Instant here) {
    return report.isSynchronized() && there.plus(HARMLESS).isBefore(here);
  }

  private Remedy setClock(Instant here) {
    String keep =
        report.timeService().map("; rc-service %s restart"::formatted).orElse("; setup-ntp chrony");
    return Remedy.when(
        "if this machine's is right: ",
        "%s; otherwise set this machine's",
        host.shell("date -u -s @" + here.getEpochSecond() + keep));
  }

  /**
   * Returns the programs that use etcd's ports, or will once they are started again. Only root can
   * see which program it is. Any other user would report the cluster's own etcd as well.
   */
  List<Problem> portProblems() {
    if (!host.identity().root()) {
      return List.of();
    }
    Set<Problem> problems = new LinkedHashSet<>();
    if (report.k3s().runsOwnEtcd()) {
      problems.add(PortConflicts.K3S_OWN_ETCD);
    }
    host.address()
        .map(address -> PortConflicts.taken(listeners().toList(), Endpoints.listening(address)))
        .ifPresent(problems::addAll);
    return problems.stream().map(host::forOwner).toList();
  }

  /** Ignores Java: this program listens there while the first members wait for each other. */
  private static Optional<Host.Listener> listener(String line) {
    Matcher parts = LISTENER.matcher(line);
    if (!parts.matches() || "java".equals(parts.group(4))) {
      return Optional.empty();
    }
    Optional<Host.Process> process =
        Optional.ofNullable(parts.group(3))
            .map(pid -> new Host.Process(Long.parseLong(pid), parts.group(4)));
    return IpAddress.read(parts.group(1))
        .map(a -> new Host.Listener(a, Integer.parseInt(parts.group(2)), process));
  }
}
