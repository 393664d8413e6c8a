package io.github.etcdbootstrap.owner.up.alert;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import java.util.List;
import java.util.Optional;

/**
 * Saves a new address for messages. An unusable earlier one is reported before any change.
 *
 * @param typed the new address; empty to keep the current one
 */
public record SaveAlertAddress(UpSeed seed, Optional<Content> typed) implements Step {
  @Override
  public Plan plan(Fleet now) {
    if (typed.isPresent()) {
      return Plan.changes(List.of("save the address for messages, and send a first one"), now);
    }
    seed.alert();
    return Plan.nothing(now);
  }

  @Override
  public Fleet run(Fleet now) {
    if (typed.isPresent()) {
      seed.saveAlert(typed.get());
      new FirstMessage(seed.folder()).request();
    } else {
      seed.alert();
    }
    return now;
  }
}
