package io.github.etcdbootstrap.owner.up.step;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.ssh.NoAnswer;
import java.util.List;
import java.util.Optional;

/**
 * Steps that need answers from etcd or a host. If one is missing, the rest of these steps is
 * skipped and named, and `up` goes on with the others and fails in the end.
 *
 * @param work what the steps do, such as `checking K3s' agents`
 */
public record SkipIfUnanswered(Progress view, String work, List<FleetStep> steps)
    implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    StepPlan plan = StepPlan.nothing(fleet);
    try {
      for (FleetStep step : steps) {
        plan = plan.after().map(step::plan).map(plan::and).orElse(plan);
      }
      return plan;
    } catch (NoAnswer e) {
      String line = MessageText.of(problem("unknown", e)).stripTrailing();
      return plan.and(new StepPlan(List.of(line), ExitCode.FAILED, Optional.of(fleet)));
    }
  }

  @Override
  public Fleet run(Fleet before) {
    Fleet fleet = before;
    try {
      for (FleetStep step : steps) {
        fleet = step.run(fleet);
      }
      return fleet;
    } catch (NoAnswer e) {
      view.end();
      view.say(problem("left undone", e));
      return fleet.withExit(ExitCode.FAILED);
    }
  }

  private Problem problem(String state, NoAnswer why) {
    return new Problem(
        "%s is %s: %s".formatted(work, state, why.problem().cause()), why.problem().remedy());
  }
}
