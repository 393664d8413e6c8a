package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Background;
import io.github.etcdbootstrap.hosts.support.EndingPods;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Messages;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.UpsMachine;
import io.github.etcdbootstrap.hosts.support.Wait;
import io.github.etcdbootstrap.hosts.support.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** `cluster shutdown` on three members and an agent, while a client writes. */
@Tag("up")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Covers({"owner/up/system/", "sh/ssh/shutdown", "core/seed/FolderOwner"})
class ShutdownHostsTest {
  private static final int AGENT = 4;
  private static final List<Integer> ALL = List.of(1, 2, 3, AGENT);
  private static final Duration LONGEST = Duration.ofMinutes(6);
  private static final int FAILED = 1;
  private static final int CHANGES_PENDING = 3;
  private static final int REFUSED = 4;
  private static final String ALERTS =
      "ETCD_ALERT_PAUSE=1 ETCD_ALERT_TURN=1 ETCD_ALERT_HOUR=24 /etc/periodic/15min/etcd-alert";

  @AutoClose private final Laptop laptop = Laptop.withHosts(ShutdownHostsTest.class, AGENT);
  @AutoClose private final Messages messages = Messages.to(laptop.hosts);
  private final TestHosts hosts = laptop.hosts;
  private TestCluster cluster;
  private UpsMachine ups;

  @BeforeAll
  void install() throws IOException {
    SavedCluster.ETCD.putInto(laptop);
    K3sOnLaptop.into(laptop.shared("k3s"), ShutdownHostsTest.class);
    for (int host : ALL) {
      hosts.shell(host, K3sOnLaptop.CONNECT).expect(0);
      if (K3sOnLaptop.IS_REAL) {
        EndingPods.prepare(hosts, host);
      }
    }
    Files.writeString(laptop.seed("../address"), Messages.url("/topic/") + "\n");
    laptop
        .up("--k3s --yes --volume-copies off --alert-file address --agent", Laptop.login(AGENT))
        .expect(0);
    cluster = TestCluster.of(laptop, 3);
    ups = new UpsMachine(laptop);
  }

  @Test
  @Order(1)
  @RunsJobs("shutdown")
  void allPisGoOffAndComeBackAgentFirst() {
    laptop.run("cluster shutdown --plan").expect(CHANGES_PENDING);
    laptop.run("cluster shutdown").expect(REFUSED);
    Optional<EndingPods> pods =
        K3sOnLaptop.IS_REAL ? Optional.of(new EndingPods(hosts, 3, AGENT)) : Optional.empty();
    if (pods.isEmpty()) {
      EndingPods.imitateLoudPod(hosts, AGENT);
    }
    try (WriteLoad load = WriteLoad.begin(cluster)) {
      hosts.shell(1, ". /etc/profile; etcdctl put written just-before").expect(0);

      Background<Result> second = Background.begin(ups::batteryRunsLow);
      Result off = ups.batteryRunsLow().expect(0);
      String printed = off.out() + second.end().expect(0).out();
      System.out.println(printed);
      assertThat(printed).doesNotContain(Phrases.NO_SNAPSHOT_WAS_SAVED);
      ALL.forEach(this::awaitOff);
      assertThat(TestFolder.list(laptop.seed("snapshots")))
          .anyMatch(file -> Laptop.text(file).contains("just-before"));

      switchOn(AGENT, 3, 2, 1);
      System.out.println(load.endAndFindAll());
      assertThat(EndingPods.hasLoudPodEnded(hosts, AGENT)).isTrue();
      pods.ifPresent(ended -> ended.haveEndedInOrderAndRunAgain(printed));
    }
  }

  @Test
  @Order(2)
  void theOwnerGoesOnAfterRootHasWrittenToTheSeed() {
    ups.asRoot("rm -r /home/me/pis/seed/snapshots").expect(0);
    Path saved = Path.of(laptop.run("snapshot save").expect(0).out().split(" ")[0]);
    assertThat(ups.asRoot("find /home/me/pis/seed -user root").expect(0).out()).isEmpty();
    assertThat(ups.run("snapshot check " + saved.getFileName()).expect(0).out())
        .contains(".k3s-token");

    // Earlier versions left the files to root, and the folder too if it was new.
    for (String left : List.of("snapshots/*", "snapshots")) {
      ups.asRoot("chown root /home/me/pis/seed/" + left).expect(0);
      hosts.shell(1, "rc-service etcd stop").expect(0);
      assertThat(ups.run("up").expect(0).out()).contains("chown");
      ups.run("snapshot list").expect(0);
    }
  }

  /** The member that was off lacks the last writes, and is the first to come back. */
  @Test
  @Order(3)
  @Tag("variants")
  void nothingHoldsItUpAndTheOutdatedMemberComesBackFirst() throws IOException {
    try (WriteLoad load = WriteLoad.begin(cluster)) {
      hosts.powerCut(2);
      load.awaitMore();
      // No file can be saved under this name.
      Files.createDirectories(laptop.seed("snapshots/.new/in-the-way"));
      Files.writeString(laptop.seed("volumes.yml"), "[ not yaml");
      Files.writeString(laptop.seed("registries.yaml"), "[ not yaml");
      String stuck = "/usr/local/sbin/poweroff";
      hosts
          .shell(
              3,
              "mkdir -p /usr/local/sbin; echo '#!/bin/sh' >%1$s; chmod 755 %1$s".formatted(stuck))
          .expect(0);
      messages.news();

      Background<Result> run =
          Background.begin(() -> laptop.run("cluster shutdown --yes --grace 5 </dev/null"));
      awaitOff(1);
      hosts.shell(3, ALERTS + "; " + ALERTS).expect(0);
      assertThat(messages.news()).as("alerts during the shutdown").isEmpty();
      Result off = run.end().expect(FAILED);
      System.out.println(off);
      assertThat(off.out())
          .contains(
              "x-k3s-m-2 " + Phrases.IS_LEFT_AS_IT_IS,
              Phrases.NO_SNAPSHOT_WAS_SAVED,
              "x-k3s-m-3",
              Phrases.DOES_NOT_SEEM_TO_SWITCH_OFF);
      awaitOff(AGENT);
      assertThat(hosts.shell(3, "pidof etcd k3s-server containerd").out()).isBlank();
      Wait.until(
          "the Pi that has stayed on sends an alert",
          LONGEST,
          () -> hosts.shell(3, ALERTS).exit() == 0 && !messages.news().isEmpty());

      hosts.powerCut(3);
      Files.delete(laptop.seed("volumes.yml"));
      switchOn(2, 1, 3, AGENT);
      System.out.println(load.endAndFindAll());
    }
  }

  private void awaitOff(int host) {
    Wait.until(
        TestHosts.name(host) + " is off", LONGEST, () -> hosts.exec(host, "true").exit() != 0);
  }

  /** Boots one host after the other, and waits until each node is ready since its new boot. */
  private void switchOn(int... order) {
    IntStream.of(order).forEach(hosts::boot);
    String node =
        """
        timeout 20 k3s kubectl --kubeconfig /var/lib/rancher/k3s/agent/kubelet.kubeconfig \
        get node $(hostname) --no-headers \
        -o 'custom-columns=A:.status.conditions[?(@.type=="Ready")].status,B:.status.nodeInfo.bootID' |
          grep "^True *$(cat /proc/sys/kernel/random/boot_id)"
        """;
    for (int host : order) {
      laptop.letIn(host);
      Wait.until(
          TestHosts.name(host) + " is ready",
          LONGEST,
          () -> hosts.shell(host, ". /etc/profile; " + node).exit() == 0);
    }
  }
}
