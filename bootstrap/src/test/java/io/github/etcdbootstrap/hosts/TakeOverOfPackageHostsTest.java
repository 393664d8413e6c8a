package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.TakeOverAndAfter;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import java.util.List;
import org.junit.jupiter.api.Tag;

/**
 * The programs are where a package installs them, nothing restarts etcd, and cluster.yml has no
 * domain.
 */
@Tag("clusters")
@Covers("test-fixtures/by-hand/")
class TakeOverOfPackageHostsTest extends TakeOverAndAfter {
  TakeOverOfPackageHostsTest() {
    super(
        "/usr/bin",
        "background",
        List.of("/etc/conf.d/etcd", "/etc/etcd/conf.yml", "/etc/init.d/etcd"));
  }

  @Override
  public void prepare(TestSeed seed) {
    seed.dropDomain();
  }

  @Override
  public String peerUrl(int host) {
    return "https://" + TestHosts.address(host) + ":2380";
  }
}
