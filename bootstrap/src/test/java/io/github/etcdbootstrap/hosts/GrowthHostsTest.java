package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.Growth;

/** Grows to two members. Larger clusters take the same steps. */
@Covers({
  "bootstrap/pom.xml",
  "core/model/",
  "core/port/",
  "core/text/",
  "member/command/",
  "member/etcd/",
  "member/plan/MembershipSteps",
  "member/wiring/",
  "pom.xml"
})
class GrowthHostsTest extends Growth {
  GrowthHostsTest() {
    super(2);
  }
}
