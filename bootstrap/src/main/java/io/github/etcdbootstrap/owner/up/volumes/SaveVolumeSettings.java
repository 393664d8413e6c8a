package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;

/** Saves where K3s' volumes are copied to from now on. */
public record SaveVolumeSettings(OwnersFolder seed, VolumeRequest typed) implements Step {
  @Override
  public Plan plan(Fleet now) {
    return Plan.changes(typed.plan(seed), now);
  }

  @Override
  public Fleet run(Fleet now) {
    typed.save(seed);
    return now;
  }
}
