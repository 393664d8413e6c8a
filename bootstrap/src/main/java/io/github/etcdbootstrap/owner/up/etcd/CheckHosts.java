package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.step.UpHosts;
import java.util.Optional;

/** Ends `up` with a list of all problems that the hosts have, before the cluster is changed. */
public record CheckHosts(UpHosts hosts) implements Step {
  @Override
  public Plan plan(Fleet now) {
    check(now);
    return Plan.nothing(now);
  }

  @Override
  public Optional<Fleet> run(Fleet now) {
    check(now);
    return Optional.of(now);
  }

  private void check(Fleet now) {
    hosts
        .check(now.survey())
        .warnings(hosts.seed())
        .forEach(warning -> hosts.view().say("warning: " + warning));
  }
}
