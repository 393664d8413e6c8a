package io.github.etcdbootstrap.owner.up.alert;

import io.github.etcdbootstrap.owner.up.host.OwnersTimeZone;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;

/** Tells each host the owner's time zone. */
public record ShareTimeZone(OwnersTimeZone zone) implements FleetStep {

  @Override
  public Changes changes(Fleet fleet) {
    return Changes.together(
        fleet.allUsable().stream()
            .filter(zone::isMissingOn)
            .map(host -> new HostChange(host, "note your time zone", () -> zone.sendTo(host))));
  }
}
