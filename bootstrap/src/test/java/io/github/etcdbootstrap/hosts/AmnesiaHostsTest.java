package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.Amnesia;
import org.junit.jupiter.api.Tag;

/** The content of the data folder is lost. */
@Tag("losses")
@Covers({"member/facts/", "member/membership/", "openrc/etcd-run", "openrc/etcd.*"})
class AmnesiaHostsTest extends Amnesia {
  AmnesiaHostsTest() {
    super("/var/lib/etcd/member");
  }
}
