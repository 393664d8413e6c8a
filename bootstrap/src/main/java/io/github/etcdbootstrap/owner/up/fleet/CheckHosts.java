package io.github.etcdbootstrap.owner.up.fleet;

import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Check;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/** Ends `up` with a list of all problems that the hosts have, before the cluster is changed. */
public record CheckHosts(UpContext hosts) implements Check {
  @Override
  public void check(Fleet fleet) {
    hosts.check(fleet.survey()).warnings(hosts.seed()).forEach(hosts.view()::warning);
    fleet.hosts().forEach(this::warnOfChrony);
  }

  /** The program on a member warns too, but `up` does not show that. */
  private void warnOfChrony(ReachedHost host) {
    host.report()
        .chrony()
        .warning()
        .ifPresent(text -> hosts.view().say("warning: %s: %s".formatted(host.label(), text)));
  }
}
