package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.TakeOverAndAfter;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Starts like {@link TakeOverHostsTest}, and continues with repairs. */
@Tag("variants")
@Covers({"member/membership/FoundingRules", "test-fixtures/by-hand/"})
class TakeOverOfNamesHostsTest extends TakeOverAndAfter {
  TakeOverOfNamesHostsTest() {
    super("/usr/local/bin", "supervised", TakeOverHostsTest.GIVES_WAY);
  }

  @Override
  public void prepare(TestSeed seed) {}

  @Override
  public String peerUrl(int host) {
    return "https://" + TestHosts.name(host) + ".edge.huatai.me:2380";
  }

  @Test
  @Order(1)
  void thePlanAnnouncesTheRestart() {
    assertThat(cluster.run(1, "plan").expect(3).lastLine()).contains("restart", "URL");
  }
}
