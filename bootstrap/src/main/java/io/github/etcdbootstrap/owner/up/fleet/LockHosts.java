package io.github.etcdbootstrap.owner.up.fleet;

import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.function.Predicate;

/** Locks the hosts until this program ends, so that no other `up` works on them. */
public record LockHosts(UpContext context, HostRole role) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    if (role == HostRole.MEMBER) {
      return fleet.with(fleet.survey().locked(context.view()));
    }
    // An agent that was typed like a member was locked as one.
    Predicate<Destination> isLocked = context.line().hosts()::contains;
    HostSurvey all = fleet.survey(role);
    return fleet.with(
        role, all.only(isLocked).plus(all.only(isLocked.negate()).lockedTogether(context.view())));
  }
}
