package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.Address;
import org.junit.jupiter.api.Tag;

/** The members know each other by their addresses. */
@Tag("restarts")
@Covers({"member/plan/", "member/quorum/"})
class AddressHostsTest extends Address {
  AddressHostsTest() {
    super("--no-domain", "https://192.168.7.22:2380");
  }
}
