package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.Members;
import io.github.etcdbootstrap.hosts.support.PrivateSeeds;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.RunInHost;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Each of three hosts has its own read-only copy of the seed. If all copies have the same birth,
 * the hosts wait for each other and form one cluster, in whatever order they start.
 */
@Tag("clusters")
@Order(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers({"core/seed/", "member/change/FoundersMeeting", "member/plan/PrivateSeed"})
class PrivateSeedHostsTest {
  private static final int REFUSED = 4;
  private static final Duration LONG_ENOUGH_TO_START = Duration.ofSeconds(12);

  @AutoClose
  private final TestCluster cluster = TestCluster.ofTable(getClass(), 3, "--manage-hosts");

  private PrivateSeeds seeds;
  private String birth;

  /** A birth that was replaced before any member started. */
  private String earlier;

  /** Without a birth, each host refuses to start, and prints one for all copies. */
  @BeforeAll
  void refusedWithoutABirth() {
    seeds = PrivateSeeds.plugIn(cluster);
    Map<Integer, DiskSnapshot> disks = new TreeMap<>();
    Stream.of(cluster.all()).forEach(host -> disks.put(host, cluster.disk(host)));

    List<Result> runs = cluster.runAtOnce(cluster.all());

    for (int host : cluster.all()) {
      Result run = runs.get(host - 1).expect(REFUSED);
      birth = PrivateSeeds.birthIn(run);
      assertThat(run.err()).contains("refused: ", "read-only", Phrases.IN_EVERY_COPY_OF_SEED);
      assertThat(birth).contains("token: ", "cluster-id: ", "x-k3s-m-1", "x-k3s-m-2", "x-k3s-m-3");
      assertThat(cluster.disk(host).changesSince(disks.get(host))).isEmpty();
    }
    earlier = PrivateSeeds.birthIn(runs.get(0));
    assertThat(earlier).isNotEqualTo(birth);
    seeds.putBirth(birth);
  }

  @BeforeEach
  void bare() {
    cluster.hosts.cableIn(cluster.all());
    cluster.hosts.newCard(cluster.all());
  }

  @Test
  @Tag("variants")
  void hostsFormAClusterAllAtOnce() {
    List<Result> results = cluster.runAtOnce(cluster.all());

    for (Result result : results) {
      System.out.printf("private seeds, all at once: %.1f s%n", result.expect(0).seconds());
    }
    assertClusterOfTheBirth();
  }

  @Test
  void hostsFormAClusterOneAfterTheOther() {
    formInOrder(1, 2, 3);
  }

  /** `up` replaces a birth that no member has used, even while a host waits for the others. */
  @Test
  @Tag("variants")
  void aWaitingHostContinuesWithAnotherBirth() {
    seeds.putBirth(earlier);
    formInOrder(3, 2, 1);
  }

  private void formInOrder(int first, int second, int last) {
    RunInHost one = cluster.begin(first);
    one.awaitSaid(TestHosts.name(last));
    seeds.putBirth(birth);
    RunInHost two = cluster.begin(second);
    two.awaitSaid(TestHosts.name(last));
    assertThat(cluster.signsOfEtcd(first) + cluster.signsOfEtcd(second)).isEmpty();

    Result three = cluster.run(last).expect(0);

    System.out.printf("private seeds, the last of them: %.1f s%n", three.seconds());
    one.end().expect(0);
    two.end().expect(0);
    assertClusterOfTheBirth();
  }

  @Test
  @Tag("variants")
  void aSingleHostNamesTheHostsForWhichItWaits() {
    RunInHost alone = cluster.begin(2);
    alone.awaitSaid(TestHosts.name(1));
    alone.awaitSaid(TestHosts.name(3));
    Wait.never("etcd has started", LONG_ENOUGH_TO_START, () -> cluster.signsOfEtcd(2));
    assertThat(alone.hasEnded()).isFalse();
    assertUnchanged(2);

    Result ended = alone.terminate();

    assertThat(ended.exit()).isNotZero();
    assertThat(cluster.signsOfEtcd(2)).isEmpty();
    cluster.hosts.powerCut(2);
    cluster.hosts.boot(2);
    Wait.never("etcd has started", LONG_ENOUGH_TO_START, () -> cluster.signsOfEtcd(2));
    cluster.runAtOnce(cluster.all()).forEach(result -> result.expect(0));
    assertClusterOfTheBirth();
  }

  /** The card shows that the member has run, and no other member can replace it. */
  @Test
  @Tag("variants")
  void refusesAMemberWithoutDataWhileBothOthersAreUnreachable() {
    formAndHide();
    cluster.hosts.shell(1, "rc-service etcd stop; rm -r /var/lib/etcd/member").expect(0);
    DiskSnapshot disk = cluster.disk(1);

    Result run = cluster.run(1).expect(REFUSED);

    assertThat(run.err())
        .contains(
            "refused: ",
            "x-k3s-m-1 " + Phrases.HAS_RUN_AS_MEMBER + " ",
            Phrases.NO_QUORUM_IS_REACHABLE,
            "  do: ")
        .contains(
            "x-k3s-m-2 (192.168.7.12) " + Phrases.DOES_NOT_ANSWER,
            "x-k3s-m-3 (192.168.7.13) " + Phrases.DOES_NOT_ANSWER);
    assertThat(run.out()).isEmpty();
    isUntouched(disk);
    isReplacedOnceTheyAreBack();
  }

  /**
   * Neither the card nor the seed shows that the member has run, so the host waits for the others.
   */
  @Test
  void aNewCardWaitsForTheOthers() {
    formAndHide();
    cluster.hosts.newCard(1);
    RunInHost run = cluster.begin(1);
    run.awaitSaid(TestHosts.name(2));
    run.awaitSaid(TestHosts.name(3));
    Wait.never("etcd has started", LONG_ENOUGH_TO_START, () -> cluster.signsOfEtcd(1));

    assertThat(run.terminate().exit()).isNotZero();

    assertUnchanged(1);
    isReplacedOnceTheyAreBack();
  }

  /** Asserts that the program has changed nothing on a host except its log. */
  private void assertUnchanged(int host) {
    String ours =
        "ls -d /etc/etcd /etc/init.d/etcd /var/lib/etcd* /usr/local/lib/etcd* 2>/dev/null";
    assertThat(cluster.hosts.shell(host, ours).out()).as("files on the host").isEmpty();
  }

  private void formAndHide() {
    cluster.runAtOnce(cluster.all()).forEach(result -> result.expect(0));
    cluster.hosts.cableOut(2, 3);
  }

  private void isUntouched(DiskSnapshot disk) {
    assertThat(cluster.disk(1).changesSince(disk)).isEmpty();
    assertThat(cluster.signsOfEtcd(1)).isEmpty();
  }

  private void isReplacedOnceTheyAreBack() {
    cluster.hosts.cableIn(2, 3);
    cluster.awaitHealthy(2, 3);
    cluster.run(1).expect(0);
    cluster.awaitVoters(1, TestCluster.CURRENT);
    Members members = new Members(cluster.status(1));
    assertThat(birth).doesNotContain(members.idsByName().get(TestHosts.name(1)));
  }

  private void assertClusterOfTheBirth() {
    for (int host : cluster.all()) {
      assertThat(cluster.run(host).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
      cluster.awaitVoters(host, TestCluster.CURRENT);
      Members members = new Members(cluster.status(host));
      assertThat(birth).contains(members.clusterId());
      assertThat(members.idsByName().values()).allSatisfy(id -> assertThat(birth).contains(id));
    }
  }
}
