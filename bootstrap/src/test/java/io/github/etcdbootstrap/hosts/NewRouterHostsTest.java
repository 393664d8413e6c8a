package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.LaggingMember;
import io.github.etcdbootstrap.hosts.support.ListedMember;
import io.github.etcdbootstrap.hosts.support.NewRouter;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An owner with a stick gets the cluster back after all addresses have changed. */
@Tag("restarts")
@Covers({
  "core/message/WaysBack",
  "core/port/Renumbering",
  "member/etcd/PeerRevisions",
  "member/plan/RenumberedRestore"
})
class NewRouterHostsTest {
  private final Path ca = TestFolder.temporary("ca");

  @AutoClose
  private final TestCluster cluster =
      TestCluster.ofBareHosts(getClass(), 3, "--no-domain", "--ca-dir", ca.toString());

  private final NewRouter router =
      new NewRouter(cluster, cluster.seed.file("cluster.yml"), this::onOwnMachine);
  private Map<String, String> ids;
  private LaggingMember writes;
  private String printed;

  private Result onOwnMachine(String line) {
    return cluster.hosts.fromOutside(
        "sh",
        "-c",
        line.replaceFirst("^etcd-bootstrap", "java -jar target/etcd-bootstrap.jar")
            .replace("/media/usb", cluster.seed.stick().toString())
            .replace("seed-ca", ca.toString()));
  }

  @BeforeEach
  void changeAllAddresses() {
    cluster.form();
    cluster.awaitHealthy(cluster.all());
    ids = ListedMember.idsByName(cluster, 1);
    writes = LaggingMember.in(cluster);
    router.plugIn();
    assertThat(cluster.run(1).expect(2).err()).contains("router");
    router.writeNewAddresses();
    assertThat(cluster.run(1).expect(2).err()).contains("seed init");
    onOwnMachine("etcd-bootstrap seed init --seed /media/usb --ca-dir seed-ca").expect(0);
    printed = cluster.run(1).expect(1).err();
    System.out.println(printed);
  }

  @Test
  void theFirstWayKeepsAllMembersAndWrites() {
    router.followFirstWay(printed);

    router.assertMoved();
    writes.findAll();
    assertThat(ListedMember.idsByName(cluster, 1)).isEqualTo(ids);
  }

  @Test
  void theRestoreTakesTheNewestData() {
    String restore = NewRouter.restoreIn(printed) + " --yes";
    assertThat(cluster.hosts.shell(1, restore).expect(4).advice().get(0))
        .contains("x-k3s-m-2, x-k3s-m-3", "apply");
    cluster.runAtOnce(2, 3).forEach(run -> run.expect(1));
    Map<Integer, String> pids = cluster.etcdPids();

    Result compared = cluster.hosts.shell(1, restore).expect(4);
    System.out.println(compared);
    assertThat(cluster.etcdPids()).isEqualTo(pids);
    for (String step : compared.advice()) {
      String[] parts = step.split(": ", 2);
      router.typeOn(parts[0], "echo yes | " + parts[1]);
    }
    Stream.of(cluster.all()).forEach(host -> cluster.run(host).expect(0));

    router.assertMoved();
    writes.findAll();
  }
}
