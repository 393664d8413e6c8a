package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A cluster grows from one member to two or five and shrinks again while a client writes. Each step
 * is a line in cluster.yml and a command.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class Growth {
  public static final int REFUSED = 4;
  private static final String MARKS = "/var/lib/etcd-bootstrap/marks/";
  private static final Duration LONG_ENOUGH_TO_START = Duration.ofSeconds(12);

  public final int most;
  @AutoClose public final TestCluster cluster;

  public Growth(int most) {
    this.most = most;
    cluster = TestCluster.ofTable(getClass(), most, "--manage-hosts");
  }

  @BeforeAll
  void one() {
    cluster.seed.members(1);
    cluster.run(1).expect(0);
  }

  @Test
  @Order(2)
  void growsWhileAClientWrites() {
    try (WriteLoad load = WriteLoad.begin(cluster)) {
      for (int host = 2; host <= most; host++) {
        cluster.seed.members(upTo(host));
        // The members have to resolve the new name before a host can be added under it.
        for (int older : upTo(host - 1)) {
          assertThat(cluster.run(older).expect(0).out()).doesNotContain("restart");
        }
        Result run = cluster.run(host).expect(0);
        System.out.printf("%d → %d members in %.1f s%n", host - 1, host, run.seconds());
        areHealthyVoters(host);
        load.awaitMore();
      }
      System.out.println("1 → " + most + ": " + load.endAndFindAll());
    }
    Agreement.isReachedIn(cluster);
  }

  /**
   * Even after a boot, the host stays out of the cluster until the owner asks for it. Then it joins
   * as a new member.
   */
  @Test
  @Order(4)
  void aHostThatLeftStaysOutUntilItRejoins() {
    String id = ListedMember.idsByName(cluster, 1).get(TestHosts.name(most));
    leaves(most);

    cluster.hosts.powerCut(most);
    cluster.hosts.boot(most);
    assertStaysOut(most);
    Result again = cluster.run(most, "leave");
    assertThat(again.exit()).as(again.toString()).isIn(0, REFUSED);

    cluster.run(most, "apply", "--rejoin").expect(0);
    areHealthyVoters(most);
    assertThat(ListedMember.idsByName(cluster, 1).get(TestHosts.name(most))).isNotEqualTo(id);
    assertThat(cluster.run(most).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
  }

  private void assertStaysOut(int host) {
    Result run = cluster.run(host, TestCluster.IMPATIENT).expect(REFUSED);
    assertThat(run.err()).contains(Phrases.HAS_LEFT, "--rejoin");
    Wait.never("etcd runs", LONG_ENOUGH_TO_START, () -> cluster.signsOfEtcd(host));
    areHealthyVoters(host - 1);
  }

  public void leaves(int host) {
    String name = TestHosts.name(host);
    String id = ListedMember.idsByName(cluster, 1).get(name);

    Result run = cluster.run(host, "leave").expect(0);

    System.out.printf("%d → %d members in %.1f s%n", host, host - 1, run.seconds());
    areHealthyVoters(host - 1);
    assertThat(ListedMember.idsByName(cluster, 1)).doesNotContainValue(id);
    assertThat(cluster.signsOfEtcd(host)).isEmpty();
    String look =
        "rc-service -q etcd status && echo runs; ls /etc/runlevels/*/etcd /var/lib/etcd/member;"
            + " ls -d /var/lib/etcd/aside/member-*/wal "
            + (MARKS + name + "-" + id + ".left");
    assertThat(cluster.hosts.shell(host, look).out().lines())
        .hasSizeGreaterThan(1)
        .allMatch(line -> line.startsWith("/var/lib/etcd/aside/") || line.startsWith(MARKS))
        .anyMatch(line -> line.startsWith(MARKS));
    assertThat(cluster.seed.file("members/" + name + "-" + id + ".left")).exists();
  }

  public void areHealthyVoters(int count) {
    cluster.awaitHealthy(upTo(count));
    List<ListedMember> listed = ListedMember.all(cluster, 1);
    assertThat(listed).hasSize(count).allMatch(m -> m.started() && !m.learner());
  }

  public static Integer[] upTo(int last) {
    return IntStream.rangeClosed(1, last).boxed().toArray(Integer[]::new);
  }
}
