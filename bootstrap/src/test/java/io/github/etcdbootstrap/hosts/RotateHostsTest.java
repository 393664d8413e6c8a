package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Agreement;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import io.github.etcdbootstrap.hosts.support.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** A cluster with certificates from cfssl gets a new CA, and then another one. */
@Tag("up")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Covers({"owner/seed/", "owner/up/certs/", "sh/ssh/list-trusted-cas", "sh/ssh/rotate"})
class RotateHostsTest {
  private static final int FAILED = 1;
  private static final int PENDING = 3;
  private static final String END = "the old CA is no longer trusted";

  @AutoClose private final Laptop laptop = Laptop.withHosts(RotateHostsTest.class, 3);

  @BeforeAll
  void aClusterWithK3s() {
    TestSeed.at(laptop.seed("")).make("--manage-hosts");
    Path files = K3sOnLaptop.files(RotateHostsTest.class);
    String[] all = {Laptop.login(1), Laptop.login(2), Laptop.login(3)};
    laptop.up(all).expect(0);
    laptop.up("--k3s", "--yes", "--k3s-airgap", files.toString()).expect(0);
    TestFolder.remove(files);
  }

  @Test
  @Order(1)
  @RunsJobs("new-ca")
  void replacesTheCaWhileClientsWrite() throws IOException {
    Path stolen = TestFolder.temporary("stolen");
    copy(laptop.seed(""), stolen, "cluster.yml");
    certificates(laptop.seed(""), stolen);
    laptop.run("status", "--seed", stolen.toString()).expect(0);
    laptop.run("certs", "rotate", "--seed", "seed").expect(0);

    try (WriteLoad load = WriteLoad.begin(TestCluster.of(laptop, 3))) {
      Result first = laptop.up().expect(PENDING);
      assertThat(first.out())
          .contains(Phrases.NEW_CA_STEP + " 1 of 3")
          .contains(Laptop.login(1) + " rc-service k3s restart\n")
          .contains(Laptop.login(3) + " rc-service k3s restart\n")
          .doesNotContain(Phrases.NEW_CA_STEP + " 2 of 3");
      System.out.printf("1 of 3 took %.1f s; %s%n", first.seconds(), load.endAndFindAll());
    }

    Path client = TestFolder.temporary("client");
    copy(laptop.seed(""), client, "ca.pem");
    copy(laptop.seed("next"), client, "client.pem", "client-key.pem");
    try (WriteLoad load = WriteLoad.begin(TestCluster.of(laptop, 3, client))) {
      Result rest = laptop.onTerminal("yes", "up").expect(0);
      assertThat(rest.out())
          .contains(Phrases.THIS_RESTARTS_K3S_ON + " x-k3s-m-")
          .contains(Phrases.ONE_PI_AT_A_TIME + "? " + Phrases.YES_OR_NO + ":")
          .contains(" " + Phrases.IS_CONNECTED_TO_ETCD + ". ")
          .containsPattern(TestHosts.name(2) + " .* " + Phrases.ITS_NODE_IS_READY)
          .contains(Phrases.NEW_CA_STEP + " 2 of 3", Phrases.NEW_CA_STEP + " 3 of 3", END)
          .contains(" cluster lock-out");
      System.out.printf("the rest took %.1f s; %s%n", rest.seconds(), load.endAndFindAll());
    }

    assertThat(laptop.run("status", "--seed", stolen.toString()).exit()).isNotZero();
    laptop.run("status", "--seed", "seed").expect(0);
    assertThat(laptop.up().expect(0).out())
        .contains(TestHosts.name(2) + ": " + Phrases.NOTHING_TO_CHANGE);
  }

  @Test
  @Order(2)
  @Tag("variants")
  void theNextUpContinuesAfterAnyInterruption() throws IOException {
    Path own = TestFolder.temporary("own");
    TestSeed.at(own).make("--manage-hosts");
    certificates(own, Files.createDirectories(laptop.seed("next")));
    laptop.run("certs", "rotate", "--seed", "seed").expect(0);

    laptop.hosts.cableOut(3);
    assertThat(laptop.up("--yes").expect(FAILED).out())
        .contains(
            TestHosts.name(3) + " " + Phrases.CANNOT_BE_REACHED,
            Phrases.OLD_KEYS_OPEN_CLUSTER_UNTIL_THEN + ".")
        .doesNotContain(Phrases.NEW_CA_STEP + " 1 of 3");
    laptop.hosts.cableIn(3);

    for (String state :
        List.of(
            "[ $(grep -c BEGIN SEED/ca.pem) = 2 ]",
            "cmp -s SEED/client.pem SEED/next/client.pem",
            "cmp -s SEED/ca.pem SEED/next/ca.pem")) {
      laptop.upUntil(state.replace("SEED", laptop.seed("").toString()), "--yes");
    }
    assertThat(laptop.up("--yes").expect(0).out()).contains(END);

    assertThat(laptop.seed("client.pem")).hasSameTextualContentAs(own.resolve("client.pem"));
    assertThat(laptop.seed("ca.pem")).hasSameTextualContentAs(own.resolve("ca.pem"));
    assertThat(laptop.up().expect(0).out())
        .contains(TestHosts.name(2) + ": " + Phrases.NOTHING_TO_CHANGE);
    Agreement.isReachedIn(TestCluster.of(laptop, 3));
  }

  private static void certificates(Path from, Path to) throws IOException {
    for (Path file : TestFolder.list(from)) {
      if (file.toString().endsWith(".pem")) {
        copy(from, to, file.getFileName().toString());
      }
    }
  }

  private static void copy(Path from, Path to, String... files) throws IOException {
    for (String file : files) {
      Files.copy(from.resolve(file), to.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
