package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPart.Command;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import java.util.ArrayList;
import java.util.List;

/**
 * Names what stops a cluster whose members all run: an alarm, a second cluster, or etcd's users.
 */
record AlarmFindings(Session session, MemberStates members, List<KnownPi> pis, Reader reader) {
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
            why -> findings.add(finding(FindingKind.ACCESS, why.cause(), List.of(why.remedy()))));
    return findings;
  }

  private Finding alarm(Refusal alarm) {
    return finding(FindingKind.ETCD_DOWN, alarm.reason(), session.alarmSteps(members.all()));
  }

  private Finding finding(FindingKind kind, String cause, List<Remedy> steps) {
    Remedy lines = Remedy.join("\n", steps.stream().map(this::withWayToItsPi).toList());
    return new Finding(kind, Severity.OUTAGE, cause, lines);
  }

  /** With two clusters, no Pi is as good as another. */
  private Remedy withWayToItsPi(Remedy step) {
    if (step.commands().size() != 1 || members.conflict().isPresent()) {
      return step;
    }
    Command command = step.commands().get(0);
    if (command.isForOwnShell()) {
      return step.withCommands(any -> KnownPi.onAnyMember(pis, command.line()));
    }
    for (KnownPi pi : pis) {
      if (!reader.isOnPi() && command.place().equals(Place.of(pi.name()))) {
        return pi.program("", command.line());
      }
    }
    return step;
  }
}
