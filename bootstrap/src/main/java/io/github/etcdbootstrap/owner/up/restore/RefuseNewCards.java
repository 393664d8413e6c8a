package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.StepRefused;
import java.util.Optional;

/** Refuses to start an empty cluster in place of one that has lost all its cards. */
public record RefuseNewCards(LostClusterAdvice advice, Progress view) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return advice
        .forNewCards(fleet.survey())
        .map(StepPlan::refused)
        .orElseGet(() -> StepPlan.nothing(fleet));
  }

  @Override
  public Fleet run(Fleet fleet) {
    Optional<Refusal> refusal = advice.forNewCards(fleet.survey());
    if (refusal.isPresent()) {
      view.end();
      view.say(refusal.get());
      throw new StepRefused();
    }
    return fleet;
  }
}
