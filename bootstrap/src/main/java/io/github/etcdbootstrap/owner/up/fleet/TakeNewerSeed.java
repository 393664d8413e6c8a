package io.github.etcdbootstrap.owner.up.fleet;

import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.seed.SeedSync;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;

/** Takes over the seed of the hosts if another machine has changed it. */
public record TakeNewerSeed(SeedSync seed, Progress view) implements FleetStep {

  @Override
  public Changes changes(Fleet fleet) {
    SeedSync.NewerSeed newer = seed.newer(fleet.hosts());
    return newer.isEmpty()
        ? Changes.NONE
        : Changes.here(
                "copy the newer seed from the hosts to this machine",
                () -> view.say(newer.toString()))
            .thenRun(newer::apply)
            .reaching(Changes.Reach.EVERYTHING);
  }
}
