package io.github.etcdbootstrap.owner.up.alpine;

import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostRole;

/** Installs Alpine on hosts whose system runs in memory, and erases their cards for it. */
public record InstallAlpine(AlpineInstallation alpine, HostRole role) implements FleetStep {

  @Override
  public Changes changes(Fleet fleet) {
    HostSurvey survey = fleet.survey(role);
    return Changes.of(alpine.plan(survey), now -> Changes.found(now.with(role, alpine.on(survey))))
        .leadingToMore();
  }
}
