package io.github.etcdbootstrap.owner.up.alert;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import java.util.List;
import java.util.Optional;

/**
 * Saves a new address for messages. An unusable earlier one is reported before any change.
 *
 * @param typed the new address; empty to keep the current one
 */
public record SaveAlertAddress(UpSeed seed, Optional<Content> typed) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    if (typed.isPresent()) {
      return StepPlan.changes(
          List.of("save the address for messages, and send a first one"), fleet);
    }
    seed.alert();
    return StepPlan.nothing(fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    if (typed.isPresent()) {
      seed.saveAlert(typed.get());
      new FirstMessage(seed.folder()).request();
    } else {
      seed.alert();
    }
    return fleet;
  }
}
