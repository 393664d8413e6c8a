package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.settings.FetchSettings;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.system.SystemRequest;

/** Fetches the owner's settings again after restarts, which prove that the Pis boot with them. */
record FetchAfterRestarts(UpContext context, SystemRequest request, Clock clock)
    implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    if (fleet.exit() == ExitCode.OK
        && request.isWanted()
        && request.work() != SystemRequest.Work.REPLACE) {
      new FetchSettings(context, clock)
          .from(fleet.survey().plus(context.search().surveyAgents()).hosts());
    }
    return fleet;
  }
}
