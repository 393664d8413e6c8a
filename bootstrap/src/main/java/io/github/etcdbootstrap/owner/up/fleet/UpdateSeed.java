package io.github.etcdbootstrap.owner.up.fleet;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.seed.PreflightResult;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/** Makes the seed, or adds what it lacks for these hosts, and which members have run. */
public record UpdateSeed(UpContext context, Clock clock) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return StepPlan.changes(
        context.seed().plan(context.check(fleet.survey()), fleet.changes()), fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    UpSeed seed = context.seed();
    Progress view = context.view();
    PreflightResult check = context.check(fleet.survey());
    ClusterSpec spec = seed.update(check, fleet.changes());
    if (check.inventory().isPresent()) {
      view.say(
          "seed: made in %s\n  Keep %s too: its key is needed to add members."
              .formatted(seed.place(), seed.maker().authorityPlace()));
      seed.etcd().note(spec, fleet.changes()).ifPresent(view::say);
    }
    seed.history().collect(fleet.hosts(), clock.now().toString());
    context.downloads().loadInferred(fleet.hosts(), spec);
    seed.sync().recordRevision();
    return fleet.with(fleet.changes().withBirth(seed.newBirth()));
  }
}
