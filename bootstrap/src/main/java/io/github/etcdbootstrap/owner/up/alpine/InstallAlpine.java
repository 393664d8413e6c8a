package io.github.etcdbootstrap.owner.up.alpine;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;

/** Installs Alpine on hosts whose system runs in memory, and erases their cards for it. */
public record InstallAlpine(Installation alpine) implements Step {
  @Override
  public Plan plan(Fleet now) {
    return Plan.changes(alpine.plan(now.survey()), now);
  }

  @Override
  public Fleet run(Fleet now) {
    return now.with(alpine.on(now.survey()));
  }
}
