package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.core.message.SilentMembers;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.UnlistedMember;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.Subject;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Optional;

/**
 * Finds out whether the cluster is up, and shows what has gone wrong with etcd before the steps for
 * K3s begin. A leader has to answer: hosts that were healthy when the run began do not prove that.
 * After a failure no further pass follows.
 */
public record FindLeader(UpContext context) implements FleetStep {
  @Override
  public Changes changes(Fleet before) {
    UpOutcome outcome = context.outcome(before.survey(), before.results());
    Fleet fleet = outcome.succeeded() ? before : withFailures(before, outcome);
    showHostsThatAreOff(fleet.survey().missing());
    outcome.showProblems(context.view());
    if (fleet.isLastPass()) {
      showUnlistedMembers(outcome.unlisted());
    }
    // The second try is for a leader that is just being elected.
    if (!fleet.isLastPass() || fleet.stored().isKnown() || fleet.stored().isKnown()) {
      return Changes.found(fleet);
    }
    if (outcome.succeeded()) {
      context.view().say(problem(fleet.succeeded(), outcome));
    }
    return Changes.found(fleet.withoutLeader().withFailure(Subject.ETCD, ExitCode.FAILED));
  }

  private static Fleet withFailures(Fleet before, UpOutcome outcome) {
    Fleet fleet = before.withNext(Optional.empty());
    for (HostSurvey.Missing host : outcome.missing()) {
      fleet = fleet.withFailure(Subject.ETCD, host.destination(), ExitCode.FAILED);
    }
    for (HostResult end : outcome.results()) {
      if (end.exit() != ExitCode.CHANGES_PENDING) {
        fleet = fleet.withFailure(Subject.ETCD, end.host().destination(), end.exit());
      }
    }
    return fleet;
  }

  /** Names the members that were not reached but are not needed for what was typed. */
  private void showHostsThatAreOff(List<HostSurvey.Missing> missing) {
    missing.stream()
        .filter(host -> !context.requested(missing).contains(host))
        .map(HostSurvey.Missing::problem)
        .map(
            problem ->
                Remedy.of(
                    "%s; the next `up` brings it up to date\n%s",
                    problem.cause(), MessageText.toDo(problem.remedy())))
        .forEach(context.view()::say);
  }

  private void showUnlistedMembers(List<UnlistedMember> members) {

    members.forEach(
        member -> context.view().say(Finding.of(member, /* isCopy= */ false).message()));
  }

  /** Says what it means that there is no leader, and what to do. */
  private Remedy problem(List<ReachedHost> healthy, UpOutcome outcome) {
    List<String> silent =
        context.members().stream()
            .map(Member::name)
            .filter(name -> healthy.stream().noneMatch(host -> name.matchesHostname(host.name())))
            .map(Object::toString)
            .toList();
    SilentMembers others = outcome.count(silent);
    List<String> unlisted = others.names().stream().filter(name -> !silent.contains(name)).toList();
    if (!unlisted.isEmpty() && !others.hasMajority()) {
      return Remedy.of(
          "error: etcd has no leader. %s\n%s",
          others.state(), MessageText.toDo(UnlistedMember.switchOn(unlisted)));
    }
    return silent.isEmpty() || others.hasMajority()
        ? Remedy.of(
            "error: no member of etcd is the leader, so the cluster cannot work now\n  do: check the network between the Pis, and their firewalls for TCP port 2380; then see: %s",
            Remedies.STATUS)
        : Remedy.of(
            "error: etcd has no leader. %s\n%s",
            others.state(), context.unfinished().remedies(others, context.cardAdvice()));
  }
}
