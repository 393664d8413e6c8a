package io.github.etcdbootstrap.member.command;

import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.message.WaysBack;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Renumbering;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.UnlistedMember;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.member.change.EtcdLogCauses;
import io.github.etcdbootstrap.member.facts.EtcdLog;
import io.github.etcdbootstrap.member.facts.PeerFault;
import io.github.etcdbootstrap.member.facts.UnresolvedNames;
import io.github.etcdbootstrap.member.plan.DiskTrouble;
import io.github.etcdbootstrap.member.plan.HealthCheck;
import io.github.etcdbootstrap.member.plan.Outage;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import io.github.etcdbootstrap.member.wiring.RunLog;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Prints what a command finds and does on a member's host. */
public class MemberConsole extends Console {

  private static final Set<Message.Kind> LOGGED =
      Set.of(Message.Kind.PROBLEM, Message.Kind.WARNING, Message.Kind.ADVICE);

  /** The host's log of runs; null if this run does not change the host. */
  RunLog log;

  public MemberConsole(CommonOptions options) {
    super(options);
  }

  /** The host's log gets each problem and warning with its remedy. */
  @Override
  public void tell(Message.Kind kind, Remedy text) {
    super.tell(kind, text);
    if (log != null && LOGGED.contains(kind)) {
      log.noteOnce(printer().byName().text(text).replaceAll("\\e\\[[0-9;]*m", ""));
    }
  }

  /** Prints the result of a run, and writes it to the host's log. */
  int finished(String words) {
    return finished(Remedy.of(words));
  }

  int finished(Remedy words) {
    log.note(printer().byName().text(words));
    result(words.then("\n"));
    return ExitCode.OK;
  }

  /** Explains why the member is not healthy at the end of a run. */
  int unhealthy(Session session, HealthCheck.Verdict verdict) {
    String words =
        "%s is not healthy: %s".formatted(session.config().self().name(), verdict.reason());
    log.failed(words);
    tell("error: " + words);
    if (!verdict.silent().isEmpty()) {
      tell(MessageText.evidence("no etcd answers on " + names(verdict.silent())));
    }
    notHealthy(session, verdict.alarm());
    return ExitCode.FAILED;
  }

  /**
   * Prints why the member is not healthy: an alarm, too few other members, or a cause from its own
   * log.
   */
  void notHealthy(Session session, boolean alarm) {
    if (!alarm || !alarms(session, session.world().cluster().statuses())) {
      if (!down(session, session.outage())) {
        toDo("look at %s and %s".formatted(Layout.LOG, Layout.SERVICE_LOG));
      }
    }
  }

  /**
   * Prints why the member is down, and returns false if no cause was found. If it only waits for
   * others, its own log does not help.
   */
  boolean down(Session session, Optional<Outage> outage) {
    outage.ifPresent(found -> outage(session, found));
    if (outage.filter(found -> !found.isExplainedByLogOf(session.config().self())).isPresent()) {
      return true;
    }
    Host host = session.world().host();
    // First, since a log on a full disk ends before the cause.
    Optional<Problem> disk = DiskTrouble.find(host, session.config().dataDir());
    disk.ifPresent(p -> tell(MessageText.evidence(p.cause())));
    if (host.list(Layout.member(session.config().dataDir())).isEmpty()
        && !EtcdLog.lastLines(host).isEmpty()) {
      tell(MessageText.evidence("there is no data in " + session.config().dataDir()));
    }
    Optional<Problem> cause = disk.or(() -> causeInLog(host));
    cause.map(Problem::remedy).ifPresent(this::toDo);
    return cause.isPresent();
  }

  private Optional<Problem> causeInLog(Host host) {
    Optional<Problem> cause = EtcdLogCauses.whyDown(EtcdLog.of(host));
    cause.ifPresent(p -> tell(MessageText.evidence("etcd's log: " + p.cause())));
    return cause;
  }

  /** Prints why the cluster has no majority, and how to get it back. */
  void outage(Session session, Outage outage) {
    tell("error: " + outage.words());
    if (outage.renumbering().isPresent()) {
      waysBack(session, outage.renumbering().get());
      return;
    }
    List<PeerFault> others =
        outage.faults().stream()
            .filter(fault -> !fault.peer().equals(session.config().self()))
            .toList();
    others.forEach(fault -> tell(MessageText.evidence(fault.words())));
    if (outage.unresolved().areAny()) {
      toDo(UnresolvedNames.REMEDY);
    }
    if (!outage.unlisted().isEmpty()) {
      toDo(UnlistedMember.switchOn(outage.unlisted().stream().map(UnlistedMember::name).toList()));
    }
    PeerFault.remedies(others, isForUp()).forEach(this::toDo);
    if (!outage.neverStarted().isEmpty()) {
      toDo("start etcd on each member that was added");
    }
  }

  private void waysBack(Session session, Renumbering moved) {
    Seed seed = session.world().seed();
    if (isForUp()) {
      tell(Message.Kind.ADDRESSES, Remedy.of(moved.data()));
    } else if (session.reader().usesUp()) {
      toDo(Remedies.NEEDS_UP.after("to see the way back, "));
    } else {
      String place = seed.isOnCard() ? Remedies.USUAL_SEED : Shell.quote(seed.place());
      Remedy issue = Remedies.elsewhere("seed init --seed %s --ca-dir seed-ca".formatted(place));
      Remedy apply = Remedy.program("apply --seed " + place);
      toDo(
          "take one of these two ways, with the seed of the stick or share at %s wherever you type"
              .formatted(place));
      List<Remedy> ways =
          new WaysBack(moved)
              .lines(
                  place + "/" + ClusterSpec.FILE,
                  pis -> List.of(issue, Remedy.of("on %s: %s", pis, apply)),
                  Remedy.program("restore --seed " + place).after("here: "));
      tell(Message.Kind.ADVICE, Remedy.join("\n", MessageText.footer(ways)));
    }
  }

  /** Warns of members that should be up, but that this host does not reach. */
  void unreachable(List<PeerFault> faults) {
    faults.forEach(fault -> warning("cannot reach " + fault.words()));
    PeerFault.remedies(faults, isForUp())
        .forEach(remedy -> tell(Message.Kind.WARNING, MessageText.toDo(remedy)));
  }

  /** Names the members that etcd has and cluster.yml lacks, each with the ways to end that. */
  void unlisted(Session session, List<UnlistedMember> members) {
    Seed seed = session.world().seed();
    for (UnlistedMember member : members) {
      if (isForUp()) {
        tell(Message.Kind.UNLISTED, Remedy.of(member.data()));
      } else {
        Finding finding = Finding.of(member, seed.isOnCard());
        warning(finding.text());
        finding
            .remedy()
            .lines()
            .forEach(step -> tell(Message.Kind.WARNING, MessageText.toDo(step)));
      }
    }
  }

  /** Prints the alarms with their steps, and returns false if there are none. */
  boolean alarms(Session session, List<MemberStatus> statuses) {
    Optional<Refusal> alarms = AlarmAdvice.refusal(statuses);
    if (alarms.isPresent()) {
      tell(painted("yellow", "warning:") + " " + alarms.get().reason());
      alarms.get().evidence().forEach(seen -> tell(MessageText.evidence(seen)));
    }
    for (Remedy step : session.alarmSteps(statuses)) {
      tell(Message.Kind.ADVICE, MessageText.toDo(step));
    }
    return alarms.isPresent();
  }

  static String healthyWords(NodeConfig config) {
    return "%s is a healthy member of %s".formatted(config.self().name(), config.spec().cluster());
  }

  static String names(List<Member> members) {
    return members.stream().map(m -> m.name().value()).collect(Collectors.joining(", "));
  }
}
