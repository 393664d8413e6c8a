package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.port.OwnersCommands;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Names what stops a cluster whose members all run: an alarm, a second cluster, or etcd's users.
 */
record AlarmFindings(
    Session session, MemberStates members, List<KnownPi> pis, OwnersCommands commands) {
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

  private Finding alarm(Refusal alarm) {
    return finding(
        FindingKind.ETCD_DOWN, alarm.reason(), session.alarmSteps(members.all(), commands));
  }

  private Finding finding(FindingKind kind, String cause, List<Remedy> steps) {
    Remedy lines =
        steps.stream()
            .map(this::withWayToItsPi)
            .reduce((first, next) -> first.and("\n", next))
            .orElse(Remedy.of(""));
    return new Finding(kind, Severity.OUTAGE, cause, lines);
  }

  /** With two clusters, no Pi is as good as another. */
  private Remedy withWayToItsPi(Remedy step) {
    Optional<Remedy.HostCommand> command = step.command();
    if (command.isEmpty() || members.conflict().isPresent()) {
      return step;
    }
    String line = command.get().line();
    Optional<String> member = command.get().member();
    if (member.isEmpty()) {
      return new Remedy(step.text().replace(line, KnownPi.onAnyMember(pis, line).text()), command);
    }
    for (KnownPi pi : pis) {
      if (!commands.isOnPi() && pi.name().equals(member.get())) {
        return pi.program("", line.substring(line.indexOf(' ') + 1));
      }
    }
    return step;
  }
}
