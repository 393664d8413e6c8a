package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Firewall;
import io.github.etcdbootstrap.hosts.support.LaggingMember;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.ListedMember;
import io.github.etcdbootstrap.hosts.support.NewRouter;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * `up` leads the owner of a K3s cluster through a firewall, and to the addresses of a new router.
 */
@Tag("variants")
@Covers({
  "core/message/WaysBack",
  "core/port/Renumbering",
  "member/facts/PeerFault",
  "owner/up/host/UpOutcome",
  "owner/up/restore/RestorePrompt"
})
class UpNetworkHostsTest {
  @AutoClose private final Laptop laptop = Laptop.withHosts(getClass(), 3);

  private final TestCluster cluster = TestCluster.of(laptop, 3);
  private final Firewall firewall = new Firewall(laptop.hosts);
  private final NewRouter router =
      new NewRouter(cluster, laptop.seed("cluster.yml"), line -> laptop.type(line, "no"));

  @Test
  void aFirewallBeforeTheFirstStart() {
    laptop.seedWithRelease(3);
    firewall.close();

    Result blocked = laptop.up();
    System.out.println(blocked);
    assertThat(blocked.exit()).isNotZero();
    assertThat(blocked.out() + blocked.err()).doesNotContainPattern("do: .*\\bup\\b");
    firewall.openAsAdvised(blocked);

    laptop.up().expect(0);
    cluster.awaitHealthy(cluster.all());
  }

  @Test
  void aFirewallInARunningCluster() {
    SavedCluster.K3S.putInto(laptop);
    LaggingMember writes = LaggingMember.in(cluster);
    firewall.close();

    Result blocked = laptop.up().expect(1);
    Result status = laptop.run("status").expect(1);
    System.out.println(blocked + "\n" + status);
    assertThat(blocked.out() + blocked.err()).doesNotContainPattern("do: .*\\bup\\b");
    assertThat(status.out()).containsPattern("x-k3s-m-1 +no leader").contains("firewall");
    laptop.run("cluster restore --yes").expect(4);
    firewall.openAsAdvised(blocked);

    laptop.up().expect(0);
    writes.findAll();
  }

  @Test
  void theFirstWayAfterANewRouterKeepsAllMembersAndWrites() {
    SavedCluster.K3S.putInto(laptop);
    Map<String, String> ids = ListedMember.idsByName(cluster, 1);
    LaggingMember writes = LaggingMember.in(cluster);

    router.followFirstWay(changeAllAddresses());

    router.assertMoved();
    writes.findAll();
    assertThat(ListedMember.idsByName(cluster, 1)).isEqualTo(ids);
    assertThat(laptop.seed("kubeconfig")).content().contains(NewRouter.NETWORK);
    System.out.println(laptop.run("status").expect(0));
  }

  @Test
  void theRestoreAfterANewRouterTakesTheNewestData() {
    SavedCluster.K3S.putInto(laptop);
    LaggingMember writes = LaggingMember.in(cluster);
    String restore = NewRouter.restoreIn(changeAllAddresses());

    laptop.hosts.shell(3, "rc-service etcd stop").expect(0);
    Map<Integer, String> pids = cluster.etcdPids();
    Result unknown = laptop.run("cluster restore --yes").expect(4);
    System.out.println(unknown);
    assertThat(unknown.out() + unknown.err()).contains("revision");
    assertThat(cluster.etcdPids()).isEqualTo(pids);
    laptop.up().expect(1);
    System.out.println(laptop.type(restore + " --yes", "no").expect(0));

    router.assertMoved();
    writes.findAll();
  }

  private String changeAllAddresses() {
    router.plugIn();
    assertThat(laptop.up().expect(1).err()).contains(Phrases.NO_PI_ANSWERS);
    router.writeNewAddresses();
    Result run = laptop.up().expect(1);
    System.out.println(run);
    return run.out();
  }
}
