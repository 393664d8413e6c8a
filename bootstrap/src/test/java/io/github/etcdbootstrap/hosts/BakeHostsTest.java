package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.hosts.support.Bake;
import io.github.etcdbootstrap.hosts.support.ListedMember;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.Manifest;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Hosts with cards that were baked on this machine become members as soon as they are switched on.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers({
  "member/change/FoundersMeeting",
  "openrc/at-boot",
  "openrc/etcd-bootstrap.*",
  "owner/bake/"
})
class BakeHostsTest {
  private static final int LOST = 1;
  private static final String LOG = "cat /var/log/etcd-bootstrap.log 2>/dev/null";
  private static final String OUTPUT = "cat /run/etcd-bootstrap/at-boot.out 2>/dev/null";
  private static final String ETCD_STARTS_LATE =
      "rc-update del etcd && rc-update del etcd-bootstrap && sync";
  private static final String ETCD_STARTS =
      "rc-update add etcd && rc-update add etcd-bootstrap && rc-service etcd start";
  private static final String FAILURE_IN_OPENRC = "failed to start";
  private static final Duration LONG_ENOUGH_TO_START = Duration.ofSeconds(20);
  private static final Duration UNTIL_HEALTHY = Duration.ofMinutes(6);
  private static final Duration LATE = Duration.ofMinutes(2);

  /** Longer than a run waits for its peers. */
  private static final Duration SOME_TIME = Duration.ofSeconds(70);

  private static final Duration LIMIT = Duration.ofMinutes(5);

  /**
   * An init script that gives the host its address only once its cable is plugged in, like DHCP.
   */
  private static final String LATE_ADDRESS =
      """
      #!/sbin/openrc-run
      depend() {
      	provide net
      }
      start() {
      	own=$(ip -o -4 addr show scope global | awk '{print $2, $4; exit}')
      	link=${own%% *}
      	ip addr del ${own#* } dev $link
      	(until grep -q 1 /sys/class/net/$link/carrier; do sleep 1; done
      	ip addr add ${own#* } dev $link) >/dev/null 2>&1 </dev/null &
      }
      """;

  private final Path authority = TestFolder.temporary("authority");
  private TestCluster cluster;

  @BeforeAll
  void up() {
    // docs/seed.md describes this folder, where cards without their own seed look for one.
    cluster =
        TestCluster.ofBareHosts(
            BakeHostsTest.class,
            3,
            TestSeed.inFolderOfStick(),
            "--manage-hosts",
            "--ca-dir",
            authority.toString());
  }

  @AfterAll
  void down() {
    if (cluster != null) {
      cluster.close();
    }
    TestFolder.remove(authority);
  }

  @BeforeEach
  void emptyCards() {
    cluster.hosts.newCard(cluster.all());
    cluster.hosts.powerCut(cluster.all());
    cluster.seed.forget();
  }

  @Tag("cards")
  @Test
  void cardsForAnyMemberNeedOnlyTheSeed() {
    Stream.of(cluster.all()).forEach(h -> Bake.card(cluster.hosts, cluster.seed, h));
    bootAndAwait("cards for any member, with the seed");
    isOneClusterOfThree();
    isQuietAtTheNextBoot(2);
  }

  /** Each of the three is late on another host. */
  @Test
  @Tag("variants")
  void seedNetworkAndClockMayComeLate() throws IOException {
    Stream.of(cluster.all()).forEach(h -> Bake.card(cluster.hosts, cluster.seed, h));
    cluster.hosts.unplug(1);
    cluster.hosts.cableOut(2);
    Path networking = cluster.hosts.disk(2).resolve("etc/init.d/networking");
    Files.writeString(networking, LATE_ADDRESS);
    assertThat(networking.toFile().setExecutable(true)).isTrue();
    cluster.hosts.clockIn1970(3);
    Duration boot = cluster.hosts.timedBoot(cluster.all());
    awaitSaid(1, Phrases.WAITING_FOR_SEED_IN + " /media/usb");
    awaitSaid(2, Phrases.WAITING_FOR_ADDRESS_OF_THIS_HOST);
    awaitSaid(3, "waiting for the clock to be set: it says 1970-01-01 ");
    cluster.hosts.shell(1, "rc-service etcd-bootstrap restart").expect(0);

    Wait.never("etcd has started", LATE, () -> cluster.signsOfEtcd(1) + cluster.signsOfEtcd(2));

    long start = System.nanoTime();
    cluster.hosts.plug(1, cluster.seed.stick());
    cluster.hosts.cableIn(2);
    cluster.hosts.clockRight(3);
    awaitAll();
    double took = (System.nanoTime() - start) / 1e9;
    isOneClusterOfThree();
    System.out.printf(
        "late by %d s (booted after %.1f s): healthy %.1f s later%n",
        LATE.toSeconds(), boot.toMillis() / 1e3, took);
    for (int host : cluster.all()) {
      String log = cluster.hosts.shell(host, LOG).out();
      System.out.printf("log of host %d:%n%s", host, log);
      assertThat(log.lines().filter(line -> line.contains("waiting for")).toList()).hasSize(1);
      assertThat(log.lines()).hasSizeLessThan(60);
      isQuietAtTheNextBoot(host);
    }
  }

  @Test
  @Tag("cards")
  void cardsWithPrivateSeedsFormAClusterAndReplaceADeadCard() {
    withoutStick(
        () -> {
          bakeEach();
          bootAndAwait("three cards with a seed of their own");
          isOneClusterOfThree();
          isQuietAtTheNextBoot(LOST);
          newCertificatesStay();
          String first = idOfLost();
          putNewCardIn();
          awaitReplaced(first);
          isOneClusterOfThree();
        });
  }

  /**
   * The run of the next boot uses the private seed of the card, which must have been updated too.
   */
  private void newCertificatesStay() {
    LocalCommand.run(Map.of(), LIMIT, renewal()).expect(0);
    cluster.hosts.plug(LOST, cluster.seed.stick());
    Result run = cluster.run(LOST, "apply", "--verbose", "--seed", "/media/usb").expect(0);
    assertThat(run.out()).contains(Phrases.KEEP_COPY_OF_SEED_IN + " /etc/etcd-bootstrap/seed: ");
    cluster.hosts.unplug(LOST);
    isQuietAtTheNextBoot(LOST);
    String name = TestHosts.name(LOST);
    for (String file : List.of("client.pem", name + ".pem", name + "-key.pem")) {
      String there = cluster.hosts.shell(LOST, "cat /etc/etcd/" + file).expect(0).out();
      assertThat(there).isEqualTo(cluster.seed.text(file));
    }
    String modes = "cd /etc/etcd-bootstrap; stat -c '%a %u' seed seed/* | sort -u";
    assertThat(cluster.hosts.shell(LOST, modes).out()).isEqualTo("600 0\n700 0\n");
  }

  private List<String> renewal() {
    String seed = cluster.seed.folder().toString();
    List<String> command = new ArrayList<>(List.of("java", "-jar", "target/etcd-bootstrap.jar"));
    command.addAll(List.of("certs", "renew", "--new-keys"));
    command.addAll(List.of("--seed", seed, "--ca-dir", authority.toString()));
    return command;
  }

  /**
   * An old image of the card must not start a second cluster, whether its peers are off or late.
   */
  @Test
  @Tag("variants")
  void aDeadCardIsReplacedOnlyOnceWithoutAPerson() {
    withoutStick(
        () -> {
          bakeEach();
          Path image = cluster.hosts.imageOfCard(LOST);
          bootAndAwait("three cards with a seed of their own");
          cluster.etcdctl(2, "put acknowledged before").expect(0);
          String clusterId = ListedMember.clusterId(cluster, 2);
          String first = idOfLost();

          assertAnOldImageDoesNotStartAlone(image);
          assertItDoesNotStartBesideLatePeers();
          String second = awaitReplaced(first);
          assertThat(ListedMember.clusterId(cluster, LOST)).isEqualTo(clusterId);
          cluster.run(LOST).expect(0);

          putNewCardIn();
          awaitReplaced(second);
          assertThat(cluster.readFrom(LOST, "acknowledged")).isEqualTo("before");
          isOneClusterOfThree();

          putNewCardIn();
          awaitSaid(LOST, Phrases.AFTER_UNATTENDED_RUN_REPLACED_IT);
          assertThat(cluster.signsOfEtcd(LOST)).isEmpty();
        });
  }

  private void assertAnOldImageDoesNotStartAlone(Path image) {
    onPeers(ETCD_STARTS_LATE);
    cluster.hosts.powerCut(2, 3);
    cluster.hosts.writeImage(LOST, image);
    cluster.hosts.boot(LOST);
    Wait.never("etcd has started", LONG_ENOUGH_TO_START, () -> cluster.signsOfEtcd(LOST));
    String whom = "waiting for " + TestHosts.name(2);
    Wait.until(
        "it says for whom it waits",
        UNTIL_HEALTHY,
        () -> cluster.hosts.shell(LOST, OUTPUT).out().contains(whom));
  }

  private void assertItDoesNotStartBesideLatePeers() {
    cluster.hosts.boot(2, 3);
    Wait.never("etcd has started", SOME_TIME, () -> cluster.signsOfEtcd(LOST));
    onPeers(ETCD_STARTS);
  }

  private void onPeers(String script) {
    Stream.of(2, 3).forEach(peer -> cluster.hosts.shell(peer, script).expect(0));
  }

  private void putNewCardIn() {
    cluster.hosts.powerCut(LOST);
    emptyCardIn(LOST);
    Bake.named(cluster.hosts, cluster.seed, LOST);
    cluster.hosts.boot(LOST);
  }

  private String awaitReplaced(String old) {
    Duration took =
        Wait.until(
            "replaced",
            UNTIL_HEALTHY,
            () ->
                cluster.isHealthy(2)
                    && cluster.isHealthy(LOST)
                    && isOver(LOST)
                    && !old.equals(idOfLost()));
    System.out.printf("replaced without a hand: %.1f s%n", took.toMillis() / 1e3);
    return idOfLost();
  }

  /** baked-files.txt lists the remaining differences. */
  @Tag("cards")
  @Test
  void afterItsFirstBootABakedCardHasTheFilesOfApply() throws IOException {
    cluster.hosts.boot(LOST);
    cluster.run(LOST).expect(0);
    cluster.hosts.switchOff(LOST);
    Manifest applied = Manifest.of(cluster.hosts.disk(LOST));
    emptyCardIn(LOST);
    cluster.seed.forget();
    Bake.card(cluster.hosts, cluster.seed, LOST);
    cluster.hosts.boot(LOST);
    Wait.until(
        "the first boot's run is over",
        UNTIL_HEALTHY,
        () -> !cluster.hosts.shell(LOST, OUTPUT).out().isEmpty() && isOver(LOST));
    cluster.hosts.switchOff(LOST);
    List<String> differences = Manifest.of(cluster.hosts.disk(LOST)).differencesFrom(applied);

    System.out.println("baked (+), applied (-):\n" + String.join("\n", differences));
    assertThat(differences.stream().map(line -> line.split(" ")[0]))
        .containsExactlyInAnyOrderElementsOf(
            Bake.listedFiles("\\+").stream()
                .filter(file -> !HostPath.of(file).isUnder(Layout.PRIVATE_SEED.parent()))
                .map(file -> "+" + file)
                .toList());
  }

  private String idOfLost() {
    return ListedMember.idsByName(cluster, 2).get(TestHosts.name(LOST));
  }

  private void emptyCardIn(int host) {
    cluster.hosts.newCard(host);
    cluster.hosts.powerCut(host);
  }

  private void bakeEach() {
    Stream.of(cluster.all()).forEach(h -> Bake.named(cluster.hosts, cluster.seed, h));
  }

  private void withoutStick(Runnable test) {
    Stream.of(cluster.all()).forEach(cluster.hosts::unplug);
    try {
      test.run();
    } finally {
      Stream.of(cluster.all()).forEach(h -> cluster.hosts.plug(h, cluster.seed.stick()));
    }
  }

  private void bootAndAwait(String what) {
    long start = System.nanoTime();
    cluster.hosts.boot(cluster.all());
    awaitAll();
    assertThat(cluster.hosts.console(LOST))
        .contains(Phrases.ETCD_WAITS_FOR_ETCD_BOOTSTRAP)
        .doesNotContain(FAILURE_IN_OPENRC);
    System.out.printf("%s: healthy after %.1f s%n", what, (System.nanoTime() - start) / 1e9);
  }

  private void awaitAll() {
    Wait.until(
        "all are healthy, and their boots' runs over",
        UNTIL_HEALTHY,
        () -> Stream.of(cluster.all()).allMatch(h -> cluster.isHealthy(h) && isOver(h)));
  }

  /**
   * Returns whether the run of the boot has ended. The first host may only have reported that it
   * waits for the others.
   */
  private boolean isOver(int host) {
    return cluster.hosts.shell(host, "pidof at-boot").exit() != 0;
  }

  private static String healthy(int host) {
    return TestHosts.name(host) + " is a healthy member";
  }

  private void awaitSaid(int host, String what) {
    Wait.until(
        "%d logs %s, but: %s".formatted(host, what, cluster.hosts.shell(host, LOG).out()),
        UNTIL_HEALTHY,
        () -> cluster.hosts.shell(host, LOG).out().contains(what));
  }

  private void isOneClusterOfThree() {
    String id = ListedMember.clusterId(cluster, 1);
    for (int host : cluster.all()) {
      assertThat(ListedMember.clusterId(cluster, host)).isEqualTo(id);
      assertThat(ListedMember.all(cluster, host))
          .hasSize(3)
          .allMatch(m -> m.started() && !m.learner());
    }
  }

  private void isQuietAtTheNextBoot(int host) {
    String log = cluster.hosts.shell(host, LOG).out();
    cluster.hosts.switchOff(host);
    Manifest before = Manifest.of(cluster.hosts.disk(host));
    cluster.hosts.boot(host);
    Wait.until(
        "the run of this boot is over, and well",
        UNTIL_HEALTHY,
        () -> isOver(host) && cluster.hosts.shell(host, OUTPUT).out().contains(healthy(host)));
    assertThat(cluster.hosts.shell(host, LOG).out()).isEqualTo(log);
    assertThat(Manifest.of(cluster.hosts.disk(host)).differencesFrom(before)).isEmpty();
    assertThat(cluster.hosts.shell(host, "rc-status -f ini").out()).doesNotContain("crashed");
  }
}
