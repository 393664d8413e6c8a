package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.Amnesia;
import org.junit.jupiter.api.Tag;

/** The data folder itself is lost. */
@Tag("variants")
@Covers({"member/facts/", "member/membership/"})
class AmnesiaOfAllHostsTest extends Amnesia {
  AmnesiaOfAllHostsTest() {
    super("/var/lib/etcd");
  }
}
