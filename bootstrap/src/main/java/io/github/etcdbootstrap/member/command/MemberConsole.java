package io.github.etcdbootstrap.member.command;

import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.change.EtcdLogCauses;
import io.github.etcdbootstrap.member.facts.EtcdLog;
import io.github.etcdbootstrap.member.plan.DiskTrouble;
import io.github.etcdbootstrap.member.plan.HealthCheck;
import io.github.etcdbootstrap.member.plan.Outage;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import io.github.etcdbootstrap.member.wiring.RunLog;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints what a command finds and does on a member's host. */
public class MemberConsole extends Console {
  /** The host's log of runs; null if this run does not change the host. */
  RunLog log;

  public MemberConsole(boolean colors) {
    super(colors);
  }

  /** Prints the result of a run, and writes it to the host's log. */
  int finished(String words) {
    log.note(words);
    result(words + "\n");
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
    if (!alarm || !alarms(session.world().cluster().statuses())) {
      down(session, session.outage());
    }
  }

  /** Prints why the member is down. If it only waits for others, its own log does not help. */
  void down(Session session, Optional<Outage> outage) {
    outage.ifPresent(this::outage);
    if (outage.filter(o -> !o.silent().contains(session.config().self())).isPresent()) {
      return;
    }
    Host host = session.world().host();
    // First, since a log on a full disk ends before the cause.
    Optional<Problem> disk = DiskTrouble.find(host, session.config().dataDir());
    disk.ifPresent(p -> tell(MessageText.evidence(p.cause())));
    Optional<Problem> cause = disk.or(() -> causeInLog(host));
    toDo(
        cause
            .map(Problem::fix)
            .orElse(Remedy.of("look at %s and %s".formatted(Layout.LOG, Layout.SERVICE_LOG))));
  }

  private Optional<Problem> causeInLog(Host host) {
    Optional<Problem> cause = EtcdLogCauses.of(EtcdLog.of(host));
    cause.ifPresent(p -> tell(MessageText.evidence("etcd's log: " + p.cause())));
    return cause;
  }

  /** Prints that a cluster which has run before has no majority. */
  void outage(Outage outage) {
    tell(new Problem(outage.words(), outage.remedy()));
  }

  boolean alarms(List<MemberStatus> statuses) {
    Optional<Refusal> alarms = AlarmAdvice.refusal(statuses);
    // An alarm can be the reason why a member is not healthy.
    alarms.ifPresent(this::warn);
    return alarms.isPresent();
  }

  static String healthyWords(NodeConfig config) {
    return "%s is a healthy member of %s".formatted(config.self().name(), config.spec().cluster());
  }

  static String names(List<Member> members) {
    return members.stream().map(m -> m.name().value()).collect(Collectors.joining(", "));
  }
}
