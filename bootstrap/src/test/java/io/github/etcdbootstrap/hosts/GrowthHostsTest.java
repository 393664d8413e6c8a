package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.hosts.support.Growth;

/** Grows to two members. Larger clusters take the same steps. */
class GrowthHostsTest extends Growth {
  GrowthHostsTest() {
    super(2);
  }
}
