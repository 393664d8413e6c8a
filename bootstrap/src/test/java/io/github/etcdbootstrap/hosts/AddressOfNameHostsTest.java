package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.Address;
import org.junit.jupiter.api.Tag;

/** The members know each other by name, which the program maps to addresses in /etc/hosts. */
@Tag("variants")
@Covers({"member/plan/", "member/quorum/"})
class AddressOfNameHostsTest extends Address {
  AddressOfNameHostsTest() {
    super("--manage-hosts", "https://x-k3s-m-2.edge.huatai.me:2380");
  }
}
