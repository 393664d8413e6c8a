package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.seed.SeedSync;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;

/** Takes over the seed of the hosts if another machine has changed it. */
public record TakeNewerSeed(SeedSync seed, Progress view) implements Step {
  @Override
  public Plan plan(Fleet now) {
    return seed.newer(now.hosts()).isEmpty()
        ? Plan.nothing(now)
        : Plan.first(
            "copy the newer seed from the hosts to this machine; the other changes depend on it");
  }

  @Override
  public Fleet run(Fleet now) {
    SeedSync.NewerSeed newer = seed.newer(now.hosts());
    if (!newer.isEmpty()) {
      view.say(newer.toString());
      newer.apply();
    }
    return now;
  }
}
