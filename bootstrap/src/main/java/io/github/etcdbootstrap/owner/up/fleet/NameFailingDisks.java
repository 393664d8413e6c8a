package io.github.etcdbootstrap.owner.up.fleet;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Subject;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Names the hosts whose disk is full or read-only, by the rule of `status`. This comes last, so
 * that it stops nothing.
 */
public record NameFailingDisks(UpContext context) implements UnplannedStep {
  @Override
  public Fleet run(Fleet before) {
    Map<Problem, List<ReachedHost>> hosts = new LinkedHashMap<>();
    Fleet fleet = before;
    for (ReachedHost host : before.all()) {
      for (Problem fault : host.report().diskFaults()) {
        hosts.computeIfAbsent(fault, any -> new ArrayList<>()).add(host);
        fleet = fleet.withFailure(Subject.HEALTH, host.destination(), ExitCode.FAILED);
      }
    }
    hosts.forEach(
        (fault, on) ->
            context
                .view()
                .say(new Problem(ReachedHost.names(on) + ": " + fault.cause(), fault.remedy())));
    return fleet;
  }
}
