package io.github.etcdbootstrap.owner.up.alert;

import io.github.etcdbootstrap.owner.up.host.OwnersTimeZone;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import java.util.Optional;

/** Tells the members the owner's time zone. Agents get it with their copies of volumes. */
public record ShareTimeZone(OwnersTimeZone zone) implements Step {
  @Override
  public Plan plan(Fleet now) {
    return Plan.ofHosts(
        host -> Optional.of("note your time zone").filter(any -> zone.isMissingOn(host)), now);
  }

  @Override
  public Fleet run(Fleet now) {
    if (now.isLastPass()) {
      now.usable().forEach(zone::sendTo);
    }
    return now;
  }
}
