package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.hosts.support.Amnesia;
import org.junit.jupiter.api.Tag;

/** The content of the data folder is lost. */
@Tag("losses")
class AmnesiaHostsTest extends Amnesia {
  AmnesiaHostsTest() {
    super("/var/lib/etcd/member");
  }
}
