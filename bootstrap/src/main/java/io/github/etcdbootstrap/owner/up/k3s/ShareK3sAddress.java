package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.Optional;

/**
 * Lets K3s' servers share the address in the seed, or takes it off where there is none.
 *
 * @param typed the address that {@link SaveK3sAddress} saves, if there is a new one
 */
public record ShareK3sAddress(UpContext context, Optional<Content> typed) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    Optional<SharedAddress> address = context.seed().k3sAddress(typed);
    return context.seed().spec().isEmpty()
        ? StepPlan.nothing(fleet)
        : StepPlan.changes(setup().plan(fleet.hosts(), address), fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    return fleet.isLastPass()
        ? fleet.withExit(setup().run(fleet.usable(), typed.isPresent()))
        : fleet;
  }

  private AddressSetup setup() {
    return new AddressSetup(
        context.seed(),
        context.seed().spec().orElseThrow(),
        context.view(),
        context.line().next().with("--k3s"),
        context.clock());
  }
}
