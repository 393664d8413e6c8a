package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.Registries;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.owner.up.step.Check;
import io.github.etcdbootstrap.owner.up.step.Fleet;

/** Refuses a registries.yaml that K3s could not use, before the seed is copied to any host. */
public record CheckRegistries(SmallFiles seed) implements Check {
  @Override
  public void check(Fleet fleet) {
    Registries.in(seed);
  }
}
