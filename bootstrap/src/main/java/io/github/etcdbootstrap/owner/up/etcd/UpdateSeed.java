package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.seed.PreflightResult;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/** Makes the seed, or adds what it lacks for these hosts, and which members have run. */
public record UpdateSeed(UpContext context, Clock clock) implements Step {
  @Override
  public Plan plan(Fleet now) {
    return Plan.changes(context.seed().plan(context.check(now.survey()), now.changes()), now);
  }

  @Override
  public Fleet run(Fleet now) {
    UpSeed seed = context.seed();
    Progress view = context.view();
    PreflightResult check = context.check(now.survey());
    ClusterSpec spec = seed.update(check, now.changes());
    if (check.inventory().isPresent()) {
      view.say(
          "seed: made in %s\n  Keep %s too: its key is needed to add members."
              .formatted(seed.place(), seed.maker().authorityPlace()));
      seed.etcd().note(spec, now.changes()).ifPresent(view::say);
    }
    seed.history().collect(now.hosts(), clock.now().toString());
    seed.addPublishedSums(now.hosts(), view);
    return now.with(now.changes().withBirth(seed.newBirth()));
  }
}
