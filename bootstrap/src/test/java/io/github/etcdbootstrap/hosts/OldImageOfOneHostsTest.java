package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.ListedMember;
import io.github.etcdbootstrap.hosts.support.PrivateSeeds;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * One member starts a cluster with a private seed, and two others join. Then its card is
 * overwritten with an image from before that, and its copy of the seed lists no other member.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("variants")
@Covers({"member/membership/FoundingRules", "member/plan/PrivateSeed"})
class OldImageOfOneHostsTest {
  private static final int FIRST = 1;
  private static final int REFUSED = 4;

  @AutoClose
  private final TestCluster cluster = TestCluster.ofTable(getClass(), 3, "--manage-hosts");

  private String birth;

  @Test
  void doesNotStartASecondCluster() {
    plugInSeedsWith(1);
    birth = PrivateSeeds.birthIn(cluster.run(FIRST).expect(REFUSED));
    plugInSeedsWith(1);
    cluster.hosts.switchOff(FIRST);
    Path image = cluster.hosts.imageOfCard(FIRST);
    cluster.hosts.boot(FIRST);
    for (int host = 1; host <= 3; host++) {
      plugInSeedsWith(host);
      cluster.run(host).expect(0);
      // The run asks for this, because the /etc/hosts of the others lack the new member.
      for (int other = 1; other < host; other++) {
        cluster.run(other).expect(0);
      }
    }
    cluster.etcdctl(FIRST, "put acknowledged before").expect(0);
    Map<String, String> before = ListedMember.idsByName(cluster, 2);

    cluster.hosts.writeImage(FIRST, image);
    waitForAKeepalive();
    cluster.hosts.boot(FIRST);
    plugInSeedsWith(1);
    Result run = cluster.run(FIRST).expect(REFUSED);
    assertThat(run.err())
        .contains(
            "x-k3s-m-1 " + Phrases.HAS_RUN_BEFORE + ": https://",
            Phrases.JOINED_ITS_CLUSTER_LATER,
            "--seed");
    assertThat(cluster.signsOfEtcd(FIRST)).isEmpty();

    assertStillRefusesWithoutPeers();

    plugInSeedsWith(3);
    cluster.run(FIRST).expect(0);
    cluster.awaitHealthy(cluster.all());
    Map<String, String> now = ListedMember.idsByName(cluster, 2);
    assertThat(now).containsOnlyKeys(before.keySet());
    assertThat(now.get(TestHosts.name(FIRST))).isNotEqualTo(before.get(TestHosts.name(FIRST)));
    assertThat(cluster.readFrom(FIRST, "acknowledged")).isEqualTo("before");
  }

  /**
   * Waits until the other members notice that their connections to this host are dead. The first
   * keepalive comes after 30 s, and the next one 15 s later.
   */
  private static void waitForAKeepalive() {
    try {
      Thread.sleep(30_500);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private void assertStillRefusesWithoutPeers() {
    cluster.hosts.powerCut(2, 3);
    Result alone = cluster.run(FIRST).expect(REFUSED);
    assertThat(alone.err())
        .contains(Phrases.HAS_RUN_AS_MEMBER + " ", Phrases.TAKE_SEED_THAT_LISTS_ALL_MEMBERS);
    assertThat(cluster.signsOfEtcd(FIRST)).isEmpty();
    cluster.hosts.boot(2, 3);
    cluster.awaitHealthy(2, 3);
  }

  /** Gives each host a private copy of the seed that lists this number of members. */
  private void plugInSeedsWith(int members) {
    Integer[] hosts = IntStream.rangeClosed(1, members).boxed().toArray(Integer[]::new);
    cluster.seed.members(hosts);
    PrivateSeeds seeds = PrivateSeeds.plugIn(cluster);
    if (birth != null) {
      seeds.putBirth(birth);
    }
  }
}
