package io.github.etcdbootstrap.member.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.LocalMember.OwnHealth;
import io.github.etcdbootstrap.member.plan.HealthCheck.Verdict;
import io.github.etcdbootstrap.member.plan.HealthCheck.Verdict.Result;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthCheckTest {
  private static final OwnHealth HEALTHY = new OwnHealth(true, true, "");
  private static final OwnHealth NO_LEADER = new OwnHealth(true, false, "no leader");

  private static final Sha256 PEER = Sha256.of(new byte[] {1});
  private static final Sha256 SERVER = Sha256.of(new byte[] {2});
  private static final URI PEERS = URI.create("https://192.168.7.11:2380");
  private static final URI CLIENTS = URI.create("https://192.168.7.11:2379");

  private final FakeWorld world = new FakeWorld(ExampleCluster.config());

  @Test
  void aHealthyMemberIsReportedAtOnce() {
    world.cluster.health = () -> HEALTHY;

    assertThat(prove().result()).isEqualTo(Result.HEALTHY);
    assertThat(world.clock.sinceStart()).isZero();
    assertThat(world.cluster.asked).as("no peer needs to be asked").isEmpty();
  }

  /** A learner reports itself healthy too. */
  @Test
  void aHealthyLearnerIsNotEnough() {
    world.cluster.health = () -> HEALTHY;

    Verdict verdict = new HealthCheck(world.world(), world.config, false).await();

    assertThat(verdict.result()).isEqualTo(Result.LOOK_AGAIN);
    assertThat(verdict.reason()).isEqualTo("it is not known to vote");
  }

  @Test
  void etcdMustPresentTheInstalledCertificates() {
    world.cluster.health = () -> HEALTHY;
    installed("x-k3s-m-1.pem", PEER);
    installed("server.pem", SERVER);
    world.cluster.served.put(PEERS, () -> PEER);
    world.cluster.served.put(CLIENTS, () -> PEER);
    world.clock.after(Duration.ofSeconds(3), () -> world.cluster.served.put(CLIENTS, () -> SERVER));

    assertThat(prove().result()).isEqualTo(Result.HEALTHY);
    assertSeconds(3, 4);
  }

  @Test
  void anotherCertificateThanTheInstalledOneIsAFailure() {
    world.cluster.health = () -> HEALTHY;
    installed("x-k3s-m-1.pem", PEER);
    installed("server.pem", SERVER);
    world.cluster.served.put(PEERS, () -> SERVER);
    world.cluster.served.put(CLIENTS, () -> SERVER);

    Verdict verdict = prove();

    assertThat(verdict.result()).isEqualTo(Result.UNHEALTHY);
    assertThat(verdict.reason())
        .isEqualTo(
            "a certificate other than /etc/etcd/x-k3s-m-1.pem is served at"
                + " https://192.168.7.11:2380; restart etcd (rc-service etcd restart), then run"
                + " again");
    assertSeconds(60, 61);
  }

  @Test
  void presentingNoCertificateIsAFailureToo() {
    world.cluster.health = () -> HEALTHY;
    installed("server.pem", SERVER);

    assertThat(prove().reason())
        .isEqualTo(
            "no certificate was served at https://192.168.7.11:2379 within 60 s; run again once"
                + " this host is less busy");
  }

  private void installed(String name, Sha256 sum) {
    Content pem = ExampleCluster.certificates(world.config).get(name);
    world.host.files.put(Layout.ETC.child(name), FileState.file(pem, Ownership.root(0640)));
    world.sums.put(pem, sum);
  }

  /** An alarm stays until somebody clears it. */
  @Test
  void anAlarmEndsTheWait() {
    up(1, 2, 3);
    world.cluster.health = () -> new OwnHealth(true, false, true, "ALARM NOSPACE");

    assertThat(prove().result()).isEqualTo(Result.UNHEALTHY);
    assertThat(world.clock.sinceStart()).isZero();
  }

  @Test
  void aMemberGetsTimeToBecomeHealthy() {
    up(1, 2, 3);
    world.cluster.health = () -> NO_LEADER;
    world.clock.after(Duration.ofSeconds(100), () -> world.cluster.health = () -> HEALTHY);

    assertThat(prove().result()).isEqualTo(Result.HEALTHY);
    assertSeconds(100, 101);
    assertThat(world.report.waits).contains("for the cluster: 3 of 3 up");
  }

  /** etcd counts every member that was added, and waits for it for ever. */
  @Test
  void aMemberThatNeverStartedCountsForTheMajority() {
    world.cluster.health = () -> NO_LEADER;
    MemberList list =
        ExampleCluster.list(
            ExampleCluster.birth(ExampleCluster.spec(), "0b1e55ed"), List.of(1, 2, 3));
    List<ListedMember> voters = new ArrayList<>(list.members());
    voters.add(ExampleCluster.listed(new EtcdId(4), "", "https://192.168.7.14:2380", false));
    MemberList four = new MemberList(list.clusterId(), voters);
    for (int number : List.of(1, 2)) {
      world.cluster.page(number, PeerPage.Answer.FORMED, four);
    }

    assertThat(prove().result()).isEqualTo(Result.WAITING_FOR_OTHERS);
    assertThat(world.clock.sinceStart()).isLessThan(Duration.ofSeconds(20));
    assertThat(Outage.look(world.world(), world.config, List.of()).orElseThrow().words())
        .isEqualTo(
            Phrases.CLUSTER_ACCEPTS_NO_WRITES
                + ": 2 of 4 members up; no answer from x-k3s-m-3 (192.168.7.13),"
                + " https://192.168.7.14:2380 (added, and never started)");
  }

  /** Other hosts that were started at the same time need just as long, but 2 to 10 s are enough. */
  @ParameterizedTest
  @CsvSource({"1, 2", "5, 5", "60, 10"})
  void theFirstOfThreeWaitsAsLongAsTheRunHasTaken(long taken, long alone) {
    world.clock.sleep(Duration.ofSeconds(taken));
    up(1);
    world.cluster.health = () -> NO_LEADER;

    Verdict verdict = prove();

    assertThat(verdict.result()).isEqualTo(Result.WAITING_FOR_OTHERS);
    assertThat(verdict.up()).isEqualTo(1);
    assertThat(verdict.silent())
        .containsExactly(ExampleCluster.member(2), ExampleCluster.member(3));
    assertSeconds(taken + alone, taken + alone + 1);
    assertThat(world.report.waits)
        .containsOnly("for the cluster: 1 of 3 up, not yet: x-k3s-m-2, x-k3s-m-3");
  }

  @Test
  void withAMajorityUpTheOthersAreNotNamedAsTheCause() {
    up(1, 2);
    world.cluster.health = () -> NO_LEADER;

    Verdict verdict = prove();

    assertThat(verdict.result()).isEqualTo(Result.UNHEALTHY);
    assertThat(verdict.reason()).isEqualTo("no leader");
    assertThat(verdict.silent()).containsExactly(ExampleCluster.member(3));
    assertSeconds(120, 122);
  }

  /** The cluster was restored with one member, and the others have not joined yet. */
  @Test
  void theOnlyMemberInEtcdsListDoesNotWaitForOthers() {
    Birth ofOne =
        Birth.of(
            "t",
            List.of(new Birth.Named(ExampleCluster.member(1).name(), "https://192.168.7.11:2380")),
            "now",
            "x-k3s-m-1");
    world.cluster.page(1, PeerPage.Answer.FORMED, ExampleCluster.list(ofOne, List.of(1)));
    world.cluster.health = () -> NO_LEADER;
    world.clock.after(Duration.ofSeconds(30), () -> world.cluster.health = () -> HEALTHY);

    assertThat(prove().result()).isEqualTo(Result.HEALTHY);
    assertThat(world.report.waits).contains("for the cluster: 1 of 1 up");
  }

  /** The wait has to pass without an interruption. */
  @Test
  void aMajorityInBetweenStartsTheWaitAgain() {
    world.clock.sleep(Duration.ofSeconds(10));
    up(1);
    world.cluster.health = () -> NO_LEADER;
    world.clock.after(Duration.ofSeconds(18), () -> up(2));
    world.clock.after(
        Duration.ofSeconds(24), () -> world.cluster.pages.remove(ExampleCluster.member(2)));

    assertThat(prove().result()).isEqualTo(Result.WAITING_FOR_OTHERS);
    assertSeconds(33, 36);
  }

  /** An etcd that does not start is a failure, even if other members are missing too. */
  @Test
  void anEtcdThatNeverAnswersDoesNotWaitForOthers() {
    world.cluster.health = () -> OwnHealth.SILENT;

    Verdict verdict = prove();

    assertThat(verdict.result()).isEqualTo(Result.UNHEALTHY);
    assertThat(verdict.reason()).isEqualTo("nothing answers on its metrics page");
    assertSeconds(120, 122);
  }

  @Test
  void anEtcdWithALargeDatabaseHasTimeToReadIt() {
    world.host.written.put(Layout.database(ExampleCluster.DATA), Instant.EPOCH);
    world.host.bytes = 1_500_000_000;
    world.cluster.health = () -> OwnHealth.SILENT;

    assertThat(prove().result()).isEqualTo(Result.UNHEALTHY);
    assertSeconds(420, 422);
  }

  @Test
  void theWaitBeginsOnceThisHostsEtcdAnswers() {
    world.clock.sleep(Duration.ofSeconds(10));
    world.cluster.health = () -> OwnHealth.SILENT;
    world.clock.after(
        Duration.ofSeconds(40),
        () -> {
          up(1);
          world.cluster.health = () -> NO_LEADER;
        });

    assertThat(prove().result()).isEqualTo(Result.WAITING_FOR_OTHERS);
    assertSeconds(50, 52);
  }

  @Test
  void aClusterOfOneDoesNotWaitForOthers() {
    FakeWorld one = new FakeWorld(ExampleCluster.config(ExampleCluster.spec(1), 1));
    one.cluster.health = () -> NO_LEADER;
    MemberList alone =
        ExampleCluster.list(ExampleCluster.birth(ExampleCluster.spec(1), "0b1e55ed"), List.of(1));
    one.cluster.page(1, PeerPage.Answer.FORMED, alone);

    assertThat(new HealthCheck(one.world(), one.config, true).await().result())
        .isEqualTo(Result.UNHEALTHY);
  }

  private Verdict prove() {
    return new HealthCheck(world.world(), world.config, true).await();
  }

  private void up(int... members) {
    for (int number : members) {
      world.cluster.pages.put(ExampleCluster.member(number), () -> empty(number));
    }
  }

  private static PeerPage empty(int number) {
    return new PeerPage(
        ExampleCluster.member(number),
        PeerPage.Answer.EMPTY,
        Optional.of(ExampleCluster.list(ExampleCluster.BIRTH, List.of())),
        "");
  }

  private void assertSeconds(long least, long most) {
    assertThat(world.clock.sinceStart())
        .isBetween(Duration.ofSeconds(least), Duration.ofSeconds(most));
  }
}
