package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.Alarm;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Names what stops a cluster whose members all run: an alarm, a second cluster, or etcd's users.
 */
record AlarmFindings(MemberStates members, List<KnownPi> pis) {
  List<Finding> all() {
    List<Finding> findings = new ArrayList<>();
    members
        .conflict()
        .map(conflict -> finding(FindingKind.ACCESS, conflict.reason(), conflict.remedies()))
        .or(() -> AlarmAdvice.refusal(members.all()).map(this::alarm))
        .ifPresent(findings::add);
    members
        .forbidden()
        .ifPresent(
            why -> findings.add(finding(FindingKind.ACCESS, why.cause(), List.of(why.fix()))));
    return findings;
  }

  /**
   * `defrag` clears the alarm of a full database, and unlike etcdctl's it leaves no client waiting.
   */
  private Finding alarm(Refusal alarm) {
    boolean isOnlyFull =
        Alarm.of(members.all()).stream().allMatch(one -> one.kind().equals(AlarmAdvice.NO_SPACE));
    boolean canRestart =
        pis.stream().noneMatch(KnownPi::hasLostEtcd)
            && AlarmAdvice.upgrade(members.all()).isEmpty();
    if (!isOnlyFull || !canRestart) {
      return finding(FindingKind.ETCD_DOWN, alarm.reason(), alarm.remedies());
    }
    List<Remedy> steps = new ArrayList<>(List.of(KnownPi.onAnyMember(pis, AlarmAdvice.COMPACT)));
    pis.stream().filter(KnownPi::isForEtcd).forEach(pi -> steps.add(pi.program("", "defrag")));
    steps.add(Remedy.of(AlarmAdvice.IF_IT_RETURNS));
    return outage(FindingKind.ETCD_DOWN, alarm.reason(), steps.stream());
  }

  private Finding finding(FindingKind kind, String cause, List<Remedy> steps) {
    return outage(kind, cause, steps.stream().map(this::withWayToItsPi));
  }

  private static Finding outage(FindingKind kind, String cause, Stream<Remedy> steps) {
    return new Finding(
        kind,
        Severity.OUTAGE,
        cause,
        steps.reduce((first, next) -> first.and("\n", next)).orElse(Remedy.of("")));
  }

  /**
   * A step that names its Pi says so in its text. With two clusters, no Pi is as good as another.
   */
  private Remedy withWayToItsPi(Remedy step) {
    Optional<Remedy.HostCommand> command = step.command();
    if (command.isEmpty() || command.get().member().isPresent() || members.conflict().isPresent()) {
      return step;
    }
    String line = command.get().line();
    return new Remedy(step.text().replace(line, KnownPi.onAnyMember(pis, line).text()), command);
  }
}
