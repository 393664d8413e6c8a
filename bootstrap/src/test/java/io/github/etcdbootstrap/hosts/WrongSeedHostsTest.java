package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import io.github.etcdbootstrap.hosts.support.WriteLoad;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A stick that disagrees with a healthy cluster of etcd 3.5.2, and a name server that is down. */
@Tag("refusals")
@Covers({
  "core/port/SeedComparison",
  "member/facts/UnresolvedNames",
  "member/plan/SeedCheck",
  "member/status/SeedFindings"
})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WrongSeedHostsTest {
  @AutoClose
  private final TestCluster cluster = TestCluster.ofBareHosts(WrongSeedHostsTest.class, 3);

  @BeforeAll
  void formWithNames() {
    Stream.of(cluster.all()).forEach(cluster::teachNames);
    cluster.run(1).expect(0);
    assertThat(cluster.run(1, "status").out()).contains("do: set up x-k3s-m-2 and x-k3s-m-3");
    cluster.form();
  }

  @Test
  void aTypoIsNamedAndNotRolledOut() {
    try (WriteLoad load = WriteLoad.beginLight(cluster)) {
      cluster.seed.edit("192.168.7.12", "192.168.7.21");

      Result refused = cluster.run(1).expect(4);
      assertThat(cluster.run(1, "status").expect(0).out())
          .startsWith("Warning: ")
          .contains(Phrases.IS_HEALTHY_AT + "192.168.7.12");
      assertThat(cluster.run(2).expect(2).advice()).isEqualTo(refused.advice());
      cluster.run(1, "snapshot", "save").expect(0);

      cluster.seed.edit("192.168.7.21", refused.printed("x-k3s-m-2: (192\\S+)"));
      assertThat(cluster.run(1).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
      load.endAndFindAll();
    }
  }

  @Test
  void aSecondSeedIsNamedOnANewCardAndOnAnOldOne() {
    try (TestSeed second = TestSeed.onStick().make();
        WriteLoad load = WriteLoad.beginLight(cluster)) {
      cluster.loseMember(3);
      cluster.hosts.newCard(3);
      cluster.teachNames(3);
      initializeAgain(second);

      for (int host : List.of(3, 1)) {
        cluster.hosts.unplug(host);
        cluster.hosts.plug(host, second.stick());
        assertThat(cluster.run(host).expect(4).err())
            .contains(Phrases.ANOTHER_CA)
            .doesNotContain("birth.yml");
        assertThat(cluster.run(host, "status").out()).contains(Phrases.ANOTHER_CA);
        cluster.hosts.unplug(host);
        cluster.hosts.plug(host, cluster.seed.stick());
        cluster.run(host).expect(0);
      }
      load.endAndFindAll();
    }
  }

  /** Leaves only the settings and the release, and runs `seed init`, which also creates a birth. */
  private void initializeAgain(TestSeed seed) {
    Path authority = TestFolder.temporary("ca");
    String init =
        "rm %1$s/*.pem && java -jar target/etcd-bootstrap.jar seed init --seed %1$s --ca-dir %2$s";
    Result made =
        cluster.hosts.fromOutside("sh", "-c", init.formatted(seed.folder(), authority)).expect(0);
    TestFolder.remove(authority);
    assertThat(made.err()).contains("`manage-hosts: true`");
  }

  @Test
  void withoutANameServerThePrintedSettingBringsTheClusterBack() {
    try (WriteLoad load = WriteLoad.beginLight(cluster)) {
      Stream.of(cluster.all()).forEach(cluster::forgetNames);
      cluster.hosts.powerCut(cluster.all());
      cluster.hosts.boot(cluster.all());

      Result failed = cluster.run(1).expect(1);
      assertThat(failed.err()).contains("x-k3s-m-2.edge.huatai.me", Phrases.NOT_RESOLVE);
      assertThat(cluster.run(1, "status").expect(1).out())
          .contains(Phrases.NOT_RESOLVE, "`manage-hosts: true`")
          .doesNotContain("firewall");

      cluster.seed.edit("manage-hosts: false\n", "");
      cluster.seed.edit("members:", failed.printed("set `(.*)` in cluster.yml") + "\nmembers:");
      Stream.of(cluster.all()).forEach(host -> cluster.run(host).expect(0));
      load.endAndFindAll();
    }
  }
}
