package io.github.etcdbootstrap.owner.up.fleet;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Subject;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Names the hosts whose disk is full or read-only, by the rule of `status`. This comes last, so
 * that it stops nothing.
 */
public record NameFailingDisks(UpContext context) implements UnplannedStep {
  @Override
  public Fleet run(Fleet before) {
    Fleet fleet = before;
    for (ReachedHost host : before.all()) {
      for (Problem fault : host.report().diskFaults()) {
        context.view().say(host.problem(fault.cause(), fault.remedy()));
        fleet = fleet.withFailure(Subject.HEALTH, host.destination(), ExitCode.FAILED);
      }
    }
    return fleet;
  }
}
