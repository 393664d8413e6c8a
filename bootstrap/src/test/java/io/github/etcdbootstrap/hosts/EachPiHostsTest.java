package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows docs/install.md on three hosts, and gives one of them Wi-Fi beside its cable. */
@Tag("variants")
@Covers({
  "core/program/",
  "member/command/",
  "member/wiring/",
  "resources/",
  "sh/bin/etcdctl",
  "sh/lib/clock-*"
})
class EachPiHostsTest {
  private static final String WIFI =
      """
      ip link add wlan0 link eth0 type macvlan mode bridge && ip link set wlan0 up &&
      ip addr add 192.168.7.111/24 dev wlan0 && ip route del 192.168.7.0/24 dev eth0 &&
      ip route add 192.168.7.0/24 dev eth0 src 192.168.7.11 metric 300
      """;
  private static final String CAUSE = "x-k3s-m-1 reaches the others from 192.168.7.111 (wlan0)";
  private static final String RUN = "java -jar " + TestCluster.JAR;

  @AutoClose private final TestCluster cluster = TestCluster.ofBareHosts(getClass(), 3);

  @Test
  void formsAClusterThatTheSameShellCanAsk() {
    Stream.of(cluster.all()).forEach(cluster::teachNames);
    cluster.hosts.shell(1, WIFI).expect(0);
    DiskSnapshot before = cluster.disk(1);
    assertThat(cluster.run(1).expect(2).err()).contains("error: " + CAUSE);
    assertThat(cluster.disk(1).changesSince(before)).isEmpty();
    cluster.hosts.shell(1, "ip link del wlan0").expect(0);

    cluster.run(1).expect(0);
    cluster.run(2).expect(0);
    String typed = RUN + " && etcdctl endpoint health 2>&1 && etcdctl endpoint status";
    Result last = cluster.hosts.exec(3, "sh", "-l", "-c", typed).expect(0);
    for (int host : cluster.all()) {
      assertThat(last.out())
          .contains(
              "192.168.7.1%d:2379 is healthy".formatted(host),
              "192.168.7.1%d:2379, ".formatted(host));
    }

    cluster.hosts.shell(1, WIFI).expect(0);
    assertThat(cluster.run(1).expect(0).err()).contains("warning: " + CAUSE);
    assertThat(cluster.run(1, "verify").err()).contains("warning: " + CAUSE);
  }
}
