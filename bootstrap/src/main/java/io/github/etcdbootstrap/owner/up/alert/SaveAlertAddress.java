package io.github.etcdbootstrap.owner.up.alert;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import java.util.Optional;

/**
 * Saves a new address for messages. An unusable earlier one is reported before any change.
 *
 * @param typed the new address; empty to keep the current one
 */
public record SaveAlertAddress(UpSeed seed, Optional<Content> typed) implements FleetStep {

  @Override
  public Changes changes(Fleet fleet) {
    if (typed.isEmpty()) {
      seed.alert();
      return Changes.NONE;
    }
    return Changes.here(
            "save the address for messages, and send a first one",
            () -> seed.saveAlert(typed.get()))
        .thenRun(new FirstMessage(seed.folder())::request);
  }
}
