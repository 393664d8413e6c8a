package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import java.util.List;
import java.util.Optional;

/**
 * Saves the address that K3s' servers share from now on, so that later runs repair it.
 *
 * @param typed the address; an empty text takes it off
 */
public record SaveK3sAddress(UpSeed seed, Optional<Content> typed) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return seed.k3sAddress(typed).equals(seed.k3sAddress())
        ? StepPlan.nothing(fleet)
        : StepPlan.changes(
            List.of(
                seed.k3sAddress(typed)
                    .map(address -> "save %s as K3s' address".formatted(address))
                    .orElse("delete K3s' address from the seed")),
            fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    typed.ifPresent(seed::saveK3sAddress);
    return fleet;
  }
}
