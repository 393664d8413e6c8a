package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;

/** Shows what has gone wrong with etcd, before the steps for K3s begin. */
public record ShowEtcdProblems(UpContext context) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    Progress view = context.view();
    UpOutcome outcome = context.outcome(fleet.survey(), fleet.results());
    view.end();
    showHostsThatAreOff(fleet.survey().missing());
    if (fleet.isLastPass() && outcome.succeeded() && !fleet.hasLeader()) {
      view.say(
          new LeaderCheck(outcome.members(), fleet.succeeded())
              .problem(context.line().next(), context.cardAdvice()));
      return fleet.withExit(ExitCode.FAILED);
    } else if (fleet.isLastPass()) {
      outcome.showProblems(view);
    }
    return fleet;
  }

  /** Names the members that were not reached but are not needed for what was typed. */
  private void showHostsThatAreOff(List<HostSurvey.Missing> missing) {
    missing.stream()
        .filter(host -> !context.requested(missing).contains(host))
        .map(HostSurvey.Missing::problem)
        .forEach(
            problem ->
                context
                    .view()
                    .say(
                        "%s; the next `up` brings it up to date\n%s"
                            .formatted(problem.cause(), MessageText.toDo(problem.remedy()))));
  }
}
