package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A host whose programs are in memory, while its data is on a disk. */
@Tag("refusals")
@Covers({"core/text/RemedyPrinter", "member/plan/VolatileRoot"})
class DisklessHostsTest {
  private static final String FORGET = "mount -t tmpfs -o mode=755 none /usr/local";

  @AutoClose
  private final TestCluster cluster = TestCluster.ofBareHosts(getClass(), 1, "--no-domain");

  @Test
  void aFirstInstallationIsRefusedAndAMemberIsRepaired() {
    cluster.hosts.shell(1, FORGET).expect(0);
    assertThat(cluster.run(1).expect(4).advice())
        .singleElement()
        .asString()
        .contains("setup-alpine");
    assertThat(cluster.hosts.shell(1, "ls /usr/local /etc/etcd/*").out())
        .doesNotContain("etcd", "lib");

    cluster.hosts.shell(1, "umount /usr/local").expect(0);
    assertThat(cluster.run(1).expect(0).lastLine()).endsWith(": etcd-bootstrap status");
    cluster.etcdctl(1, "put dinner pizza").expect(0);
    cluster.hosts.shell(1, "rc-service etcd stop && " + FORGET).expect(0);

    for (String command : List.of("apply", "apply", "verify")) {
      assertThat(cluster.run(1, command).expect(0).err()).containsOnlyOnce("diskless");
    }
    assertThat(cluster.readFrom(1, "dinner")).isEqualTo("pizza");
  }
}
