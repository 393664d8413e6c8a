package io.github.etcdbootstrap.owner.up.certs;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Subject;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;

/** Says after the last pass if a new certificate authority could not take over yet. */
public record TellOfOldAuthority(SeedMaker seed, Progress view) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    if (seed.next().state().isEmpty()) {
      return fleet;
    }
    view.say(
        "The new CA takes over once that is fixed and `up` has run again. The old keys open the"
            + " cluster until then.");
    return fleet.withFailure(Subject.ETCD, ExitCode.CHANGES_PENDING);
  }
}
