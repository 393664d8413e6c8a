package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.step.StepRefused;
import java.util.Optional;

/** Refuses to start an empty cluster in place of one that has lost all its cards. */
public record RefuseNewCards(LostClusterAdvice advice, Progress view) implements Step {
  @Override
  public Plan plan(Fleet now) {
    return advice.forNewCards(now.survey()).map(Plan::refused).orElseGet(() -> Plan.nothing(now));
  }

  @Override
  public Fleet run(Fleet now) {
    Optional<Refusal> refusal = advice.forNewCards(now.survey());
    if (refusal.isPresent()) {
      view.end();
      view.say(refusal.get());
      throw new StepRefused();
    }
    return now;
  }
}
