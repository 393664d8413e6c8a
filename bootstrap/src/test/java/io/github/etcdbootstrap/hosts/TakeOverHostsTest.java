package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.TakeOver;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** The programs are in /usr/local/bin, and the members keep their names. */
@Tag("variants")
@Covers({
  "conf/",
  "core/conf/",
  "member/membership/FoundingRules",
  "member/plan/RestartReasons",
  "test-fixtures/by-hand/"
})
class TakeOverHostsTest extends TakeOver {
  static final List<String> GIVES_WAY =
      List.of(
          "/etc/conf.d/etcd",
          "/etc/etcd/conf.yml",
          "/etc/init.d/etcd",
          "/usr/local/bin/etcd",
          "/usr/local/bin/etcdctl",
          "/usr/local/bin/etcdutl");

  TakeOverHostsTest() {
    super("/usr/local/bin", "supervised", GIVES_WAY);
  }

  @Override
  public void prepare(TestSeed seed) {}

  @Override
  public String peerUrl(int host) {
    return "https://" + TestHosts.name(host) + ".edge.huatai.me:2380";
  }
}
