package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.message.CardAdvice;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.message.SilentMembers;
import io.github.etcdbootstrap.core.message.WaysBack;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Renumbering;
import io.github.etcdbootstrap.core.port.UnlistedMember;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The outcome of `up` on all hosts.
 *
 * @param missing hosts that were not reached
 * @param members the members in the seed, if there is one
 * @param place the place of the seed on this machine
 */
public record UpOutcome(
    List<HostSurvey.Missing> missing,
    List<Member> members,
    List<HostResult> results,
    String place) {
  private static final Duration ALERT_TIMEOUT = Duration.ofMinutes(2);

  public boolean succeeded() {
    return missing.isEmpty() && results.stream().allMatch(HostResult::succeeded);
  }

  /** Returns the members that etcd has and cluster.yml lacks, as the first host has seen them. */
  public List<UnlistedMember> unlisted() {
    return results.stream()
        .map(HostResult::unlisted)
        .filter(seen -> !seen.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** Counts these silent members of cluster.yml together with the voters that it lacks. */
  public SilentMembers count(List<String> silent) {
    List<UnlistedMember> voters = unlisted().stream().filter(UnlistedMember::votes).toList();
    Stream<String> down = voters.stream().filter(UnlistedMember::isDown).map(UnlistedMember::name);
    return new SilentMembers(
        Stream.concat(silent.stream(), down).toList(),
        UnlistedMember.quorumWithInventory(voters, members));
  }

  /** Returns a line for each change that a host would make, unless it refuses. */
  public List<String> plans() {
    return results.stream()
        .filter(end -> end.exit() == ExitCode.CHANGES_PENDING)
        .flatMap(end -> end.text().strip().lines().map(line -> end.host().label() + ": " + line))
        .toList();
  }

  /** Returns the cause and the remedy of each problem. */
  public List<String> problems(RemedyPrinter printer) {
    return Stream.of(
            explained(printer).stream(),
            missing.stream().map(host -> printer.text(MessageText.of(host.problem()))),
            results.stream()
                .flatMap(end -> end.failure().stream())
                .map(MessageText::of)
                .map(printer::text))
        .flatMap(lines -> lines)
        .toList();
  }

  public void showProblems(Progress view) {
    problems(view.printer()).forEach(view::say);
  }

  /**
   * Says what to do after a run that has not succeeded.
   *
   * @param cards how Pis get new cards
   */
  public Remedy advice(UnfinishedCommand next, CardAdvice cards) {
    Optional<Renumbering> moved =
        results.stream().flatMap(end -> end.renumbering().stream()).findFirst();
    if (moved.isPresent()) {
      return waysBack(moved.get());
    }
    List<Member> notJoined = notJoined();
    Remedy repair = repair(next, cards, notJoined.isEmpty());
    for (Member member : notJoined) {
      repair = repair.then(Remedy.of("\n%s", UnfinishedCommand.giveUp(member.name().value())));
    }
    List<Remedy> alive =
        missing.stream()
            .filter(HostSurvey.Missing::isAlive)
            .map(
                host ->
                    Remedy.of(
                        "%s is on, but cannot be used yet:\n%s",
                        host.destination().label(), MessageText.toDo(host.problem().remedy())))
            .toList();
    return alive.isEmpty() ? repair : Remedy.of("%s\n%s", repair, Remedy.join("\n", alive));
  }

  /** Returns the lines of cluster.yml whose Pis have failed, and that etcd does not list. */
  private List<Member> notJoined() {
    List<ReachedHost> working =
        results.stream().filter(HostResult::succeeded).map(HostResult::host).toList();
    ListedMembers listed;
    try {
      listed = ListedMembers.of(working);
    } catch (HostFailure e) {
      return List.of();
    }
    return members.stream()
        .filter(member -> listed.areKnown() && !listed.has(member))
        .filter(
            member ->
                working.stream().noneMatch(host -> member.name().matchesHostname(host.name())))
        .toList();
  }

  /**
   * @param haveAllJoined false if the lines of cluster.yml do not tell how many members may fail
   */
  private Remedy repair(UnfinishedCommand next, CardAdvice cards, boolean haveAllJoined) {
    Stream<Destination> unknown =
        missing.stream()
            .map(HostSurvey.Missing::destination)
            .filter(host -> members.stream().noneMatch(host::leadsTo));
    Optional<SilentMembers> off = silent();
    if (off.isPresent() && !haveAllJoined) {
      return next.remedies(off.get().names(), cards).after(off.get().silence() + ".\n");
    } else if (off.isPresent() && (off.get().hasMajority() || areTooManyOff())) {
      return next.remedies(off.get(), cards).after(off.get().state() + "\n");
    }
    return next.again(unknown)
        .after("Some hosts need attention, see above. Once that is fixed:\n  ");
  }

  /** The commands name the hosts, since this machine does not reach their old addresses. */
  private Remedy waysBack(Renumbering moved) {
    String logins =
        Stream.concat(
                results.stream().map(end -> end.host().destination()),
                missing.stream().map(HostSurvey.Missing::destination))
            .map(
                to ->
                    Shell.quote(
                        new Destination(Optional.empty(), to.user(), to.host(), to.port())
                            .toString()))
            .sorted()
            .collect(Collectors.joining(" "));
    return Remedy.join(
            "\n",
            new WaysBack(moved)
                .lines(
                    place + "/" + ClusterSpec.FILE,
                    any -> List.of(Remedies.UP.with(logins).after("here: ")),
                    Job.RestoreJob.NEWEST.asRemedy().after("here: ")))
        .then(
            "\nOn the first way, this machine shows a member as down until it has moved. Go on unless `up` says that a host needs attention.");
  }

  /**
   * Returns whether too many Pis are off for a quorum. The advice then has the restore. A host that
   * succeeds without a quorum only waits for a new cluster to form.
   */
  public boolean areTooManyOff() {
    boolean lacksQuorum = silent().filter(off -> !off.hasMajority()).isPresent();
    return lacksQuorum && results.stream().noneMatch(HostResult::succeeded);
  }

  /** Returns the members that were not reached, if that explains all problems. */
  private Optional<SilentMembers> silent() {
    List<String> names =
        members.stream()
            .filter(member -> missing.stream().anyMatch(m -> m.destination().leadsTo(member)))
            .map(member -> member.name().value())
            .toList();
    boolean areOff = !names.isEmpty() && missing.stream().noneMatch(HostSurvey.Missing::isAlive);
    if (!areOff || names.size() != missing.size()) {
      return Optional.empty();
    }
    SilentMembers off = count(names);
    boolean explainsAll = !off.hasMajority() || results.stream().allMatch(HostResult::succeeded);
    return explainsAll ? Optional.of(off) : Optional.empty();
  }

  public int exit() {
    return results.stream()
        .map(HostResult::exit)
        .reduce(missing.isEmpty() ? ExitCode.OK : ExitCode.FAILED, ExitCode::gravest);
  }

  /** Returns whether a host is healthy, and so can send a message. */
  public boolean canSend() {
    return results.stream().anyMatch(HostResult::succeeded);
  }

  /** Sends the first alert, so that the owner sees it arrive; returns the exit code. */
  public int sendFirstMessage(Progress view) {
    ReachedHost from =
        results.stream().filter(HostResult::succeeded).findFirst().orElseThrow().host();
    Commands.Outcome sent = from.run(HostScript.ALERT.call("try").within(ALERT_TIMEOUT));
    if (sent.succeeded()) {
      view.say("A first message was sent: check that it has arrived");
      results.stream()
          .filter(HostResult::succeeded)
          .forEach(end -> view.summary().done("set up alerts", end.host()));
    } else {
      view.say(
          from.problem(
              "the first message could not be sent: " + sent.reason(),
              Remedy.of("fix that, or give another address: %s", Remedies.UP.with("--alert"))));
    }
    return sent.succeeded() ? ExitCode.OK : ExitCode.FAILED;
  }

  /**
   * Returns each host's problem. What several hosts say alike is there once, as is the long advice.
   */
  private List<String> explained(RemedyPrinter printer) {
    Map<String, List<ReachedHost>> problems = new LinkedHashMap<>();
    String advice = "";
    for (HostResult end : results) {
      boolean hasFailed = !end.succeeded() && end.exit() != ExitCode.CHANGES_PENDING;
      if (hasFailed && !end.problem().isEmpty()) {
        String problem = forOwner(end.host(), end.saidProblem(), printer);
        problems.computeIfAbsent(problem, any -> new ArrayList<>()).add(end.host());
        if (advice.isEmpty()) {
          advice = forOwner(end.host(), end.said(Message.Kind.ADVICE), printer);
        }
      }
    }
    List<String> texts = new ArrayList<>();
    Set<String> remedies = new HashSet<>();
    problems.forEach(
        (problem, hosts) ->
            texts.add(ReachedHost.names(hosts) + ": " + withNewRemedies(problem, remedies)));
    if (!advice.isEmpty()) {
      texts.add(advice.lines().dropWhile(String::isBlank).collect(Collectors.joining("\n")));
    }
    return texts;
  }

  /** Leaves out the remedies that are among those of other hosts, and adds the rest to them. */
  private static String withNewRemedies(String problem, Set<String> printed) {
    List<String> lines = new ArrayList<>();
    for (String line : problem.lines().toList()) {
      if (!line.startsWith(MessageText.TO_DO) || printed.add(line)) {
        lines.add(line);
      }
    }
    return String.join("\n", lines);
  }

  /**
   * Makes a host's message fit this machine. The host names its copy of the seed; it is replaced by
   * the seed on this machine, where the owner can fix it.
   */
  private String forOwner(ReachedHost from, Remedy said, RemedyPrinter printer) {
    RelayedRemedy relayed = new RelayedRemedy(member -> sshTo(member.orElse(""), from));
    String text = SafeText.printable(printer.text(relayed.of(said)));
    return text.replace(Layout.PRIVATE_SEED.value(), place).stripTrailing();
  }

  /** Returns the way to a member, or to {@code otherwise} if no member has this name. */
  private String sshTo(String name, ReachedHost otherwise) {
    for (Member member : members) {
      if (member.name().value().equals(name)) {
        return results.stream()
            .map(HostResult::host)
            .filter(host -> member.name().matchesHostname(host.name()))
            .findFirst()
            .map(host -> host.remote().rootCommand())
            .orElse("ssh root@" + member.address());
      }
    }
    return otherwise.remote().rootCommand();
  }
}
