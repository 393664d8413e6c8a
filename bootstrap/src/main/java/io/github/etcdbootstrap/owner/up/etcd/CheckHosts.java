package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.owner.up.step.Check;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/** Ends `up` with a list of all problems that the hosts have, before the cluster is changed. */
public record CheckHosts(UpContext hosts) implements Check {
  @Override
  public void check(Fleet now) {
    hosts
        .check(now.survey())
        .warnings(hosts.seed())
        .forEach(warning -> hosts.view().say("warning: " + warning));
  }
}
