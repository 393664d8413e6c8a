package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * One host gets another address. The owner writes it into cluster.yml, creates certificates for it,
 * and runs the program there and then on the other hosts.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class Address {
  private static final int MOVED = 2;
  public static final String NEW = "192.168.7.22";

  private final String names;
  private final String peerUrl;
  private final Path ca = TestFolder.temporary("ca");
  @AutoClose private final TestCluster cluster;

  /**
   * @param names an option of cfssl-seed
   * @param peerUrl the peer URL of that host afterwards
   */
  public Address(String names, String peerUrl) {
    this.names = names;
    this.peerUrl = peerUrl;
    cluster = TestCluster.ofTable(getClass(), 3, names, "--ca-dir", ca.toString());
  }

  @BeforeAll
  void formed() {
    cluster.form();
    // After this, its card has the marks of two IDs, and only its etcd knows which one is current.
    cluster.hosts.shell(MOVED, "rc-service etcd stop && rm -r /var/lib/etcd/member").expect(0);
    cluster.run(MOVED).expect(0);
  }

  @Test
  void theMemberMovesWithItsHost() {
    Map<String, String> before = ListedMember.idsByName(cluster, 1);
    try (WriteLoad load = WriteLoad.begin(cluster)) {
      move(cluster, MOVED, TestHosts.address(MOVED), NEW, names, ca);

      Result moved = cluster.run(MOVED).expect(0);
      System.out.printf("%s: moved in %.1f s%n", name(), moved.seconds());
      assertThat(isHealthyAtItsNewAddress()).isTrue();
      for (int other : new int[] {1, 3}) {
        Result run = cluster.run(other).expect(0);
        System.out.printf("%s: the others in %.1f s%n", name(), run.seconds());
      }
      System.out.println(name() + ": " + load.endAndFindAll());
    }
    Agreement.isReachedIn(cluster);
    assertThat(ListedMember.idsByName(cluster, 1)).isEqualTo(before);
    cluster.awaitHealthy(1, 3);
    assertThat(ListedMember.all(cluster, 1))
        .filteredOn(member -> member.name().equals(TestHosts.name(MOVED)))
        .singleElement()
        .satisfies(member -> assertThat(member.peerUrl()).isEqualTo(peerUrl))
        .satisfies(member -> assertThat(member.clientUrl()).contains(NEW));
    assertNothingToChange();
  }

  /**
   * Changes the address in the inventory, in the certificates and on the host. There the old
   * address goes first, because the kernel removes the others of a network together with the first
   * one.
   *
   * @param more options of cfssl-seed
   */
  public static void move(
      TestCluster cluster,
      int host,
      String from,
      String to,
      String names,
      Path ca,
      String... more) {
    List<String> options = new ArrayList<>(List.of("--force", "--address", host + "=" + to));
    options.addAll(List.of("--members", "" + cluster.all().length));
    options.addAll(List.of(names, "--ca-dir", ca.toString()));
    options.addAll(List.of(more));
    cluster.seed.make(options.toArray(String[]::new));
    cluster.want(TestCluster.CURRENT);
    String move = "ip addr del %s/24 dev eth0 && ip addr add %s/24 brd + dev eth0";
    cluster.hosts.shell(host, move.formatted(from, to)).expect(0);
  }

  private boolean isHealthyAtItsNewAddress() {
    return cluster.healthOf("https://" + NEW + ":2379").contains("\"health\":\"true\"");
  }

  private void assertNothingToChange() {
    Map<Integer, String> pids = cluster.etcdPids();
    for (int host : cluster.all()) {
      assertThat(cluster.run(host).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
    }
    assertThat(cluster.etcdPids()).isEqualTo(pids);
    assertThat(isHealthyAtItsNewAddress()).isTrue();
  }

  private String name() {
    return getClass().getSimpleName();
  }
}
