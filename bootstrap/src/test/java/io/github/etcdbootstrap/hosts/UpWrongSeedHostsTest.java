package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import io.github.etcdbootstrap.hosts.support.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The owner's slips on the laptop, each put right with what is printed, and the logs that they
 * leave.
 */
@Tag("variants")
@Covers({
  "core/port/SeedComparison",
  "core/status/UnfinishedSetup",
  "owner/command/CommandLog",
  "owner/up/etcd/DownloadEtcd",
  "owner/up/fleet/CompareSeed",
  "owner/up/k3s/SetupRecord",
  "owner/up/step/MisplacedMember"
})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpWrongSeedHostsTest {
  @AutoClose private final Laptop laptop = Laptop.withHosts(UpWrongSeedHostsTest.class, 4);
  private final TestCluster cluster = TestCluster.of(laptop, 3);
  private WriteLoad load;

  @BeforeAll
  void form() {
    SavedCluster.ETCD.putInto(laptop);
  }

  @BeforeEach
  void write() {
    load = WriteLoad.beginLight(cluster);
  }

  @AfterEach
  void findAllWrites() {
    try (WriteLoad ending = load) {
      ending.endAndFindAll();
    }
  }

  private static String logOf(Result failed) {
    return Laptop.text(Path.of(failed.printed("The log of this run: (\\S+)")));
  }

  private Laptop cloneOfSeed() throws IOException {
    Laptop clone = laptop.another();
    Files.createDirectories(clone.seed(""));
    for (String file : List.of("cluster.yml", ".gitignore")) {
      Files.copy(laptop.seed(file), clone.seed(file));
    }
    return clone;
  }

  @Test
  @Order(1)
  void aTypoIsNamedAndNotRolledOut() {
    cluster.seed.edit("192.168.7.12", "192.168.7.21");

    Result refused = laptop.up("--wait", "5").expect(4);
    assertThat(logOf(refused)).contains(Phrases.IS_HEALTHY_AT + "192.168.7.12");
    assertThat(laptop.run("status").expect(0).out())
        .startsWith("Warning: cluster.yml")
        .doesNotContain("firewall");
    laptop.run("snapshot", "save").expect(0);
    cluster.hosts.shell(1, "! grep -r 192.168.7.21 /etc/etcd /etc/etcd-bootstrap").expect(0);

    cluster.seed.edit("192.168.7.21", refused.printed("x-k3s-m-2: (192\\S+)"));
    laptop.up().expect(0);
    assertThat(logOf(laptop.run("host", "remove", "nope").expect(2)))
        .contains(Phrases.NOT_A_MEMBER);
  }

  @Test
  @Order(2)
  void aCloneFromGitGetsTheSeedOfThePis() throws IOException {
    Laptop clone = cloneOfSeed();
    TestSeed.at(clone.seed("")).edit("members:", "tuning: {snapshot-count: 5000}\nmembers:");
    Map<Integer, String> before = cluster.etcdPids();

    Result status = clone.run("status").expect(2);
    assertThat(status.err()).doesNotContain("seed init");
    assertThat(clone.type(status.printed("(java -jar \\S+ up)"), "no").expect(0).out())
        .contains("tuning.snapshot-count");

    assertThat(clone.seed("cluster.yml")).hasSameTextualContentAs(laptop.seed("cluster.yml"));
    assertThat(cluster.etcdPids()).isEqualTo(before);
  }

  @Test
  @Order(3)
  void aSecondSeedIsNamedAndReplaced() throws IOException {
    Laptop clone = cloneOfSeed();
    assertThat(clone.run("seed", "init").expect(0).err()).contains("Git");

    assertThat(clone.run("status").expect(1).out()).contains(Phrases.ANOTHER_CA);
    Result refused = clone.up().expect(2);
    assertThat(logOf(refused)).contains(Phrases.ANOTHER_CA);

    clone.type(refused.printed("(mv .*)"), "no").expect(0);
    assertThat(clone.seed("ca.pem")).hasSameTextualContentAs(laptop.seed("ca.pem"));
  }

  @Test
  @Order(4)
  void anUpgradeWithoutInternetBlocksNoRepair() {
    String before = cluster.seed.text("cluster.yml");

    assertThat(logOf(laptop.up("--etcd", "3.6").expect(1)))
        .contains("error: ", "github.com", Phrases.NOT_RESOLVE);

    assertThat(cluster.seed.text("cluster.yml")).isEqualTo(before);
    cluster.hosts.exec(2, "rc-service", "etcd", "stop").expect(0);
    assertThat(logOf(laptop.up("--etcd", "3.6").expect(4)))
        .contains("refused: ", "seen: x-k3s-m-2");
    laptop.up().expect(0);
  }

  @Test
  @Order(5)
  void anInterruptedSetupIsNamedUntilItIsFinished() {
    Path k3s = laptop.shared("k3s");
    K3sOnLaptop.into(k3s, UpWrongSeedHostsTest.class);
    laptop.cutAt(
        "installing K3s",
        "yes",
        "up --k3s --volume-copies off --k3s-airgap " + k3s,
        "--agent",
        Laptop.login(4));

    Result status = laptop.run("status");
    assertThat(status.out()).contains(Phrases.INSTALLATION_NOT_FINISHED);
    assertThat(laptop.onTerminal("no", "up").out())
        .contains(Phrases.INSTALLATION_NOT_FINISHED)
        .doesNotContain(Phrases.ALL_IS_WELL);

    laptop.type(status.printed("do: (.* --agent .*)"), "yes").expect(0);
    assertThat(laptop.run("status").expect(0).out())
        .contains(TestHosts.name(4))
        .doesNotContain(Phrases.INSTALLATION_NOT_FINISHED);
  }
}
