package io.github.etcdbootstrap.owner.up.alert;

import io.github.etcdbootstrap.owner.up.host.OwnersTimeZone;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import java.util.Optional;

/** Tells the members the owner's time zone. Agents get it with their copies of volumes. */
public record ShareTimeZone(OwnersTimeZone zone) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return StepPlan.ofHosts(
        host -> Optional.of("note your time zone").filter(any -> zone.isMissingOn(host)), fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    if (fleet.isLastPass()) {
      fleet.usable().forEach(zone::sendTo);
    }
    return fleet;
  }
}
