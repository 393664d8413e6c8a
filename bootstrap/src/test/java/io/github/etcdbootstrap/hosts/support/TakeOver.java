package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * After one run on each host, a cluster that was made by hand has the state of a new installation,
 * and keeps its data and members.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class TakeOver {
  private static final String KEPT = "/var/lib/etcd-bootstrap/replaced";

  private final String programs;
  private final String kind;
  private final List<String> replaced;
  final Map<Integer, DiskSnapshot> takenOver = new TreeMap<>();
  @AutoClose protected final TestCluster cluster = TestCluster.ofTable(getClass(), 3);
  Map<String, String> ids;
  private String clusterId;

  /**
   * @param programs the folder of etcd's programs
   * @param kind the kind of init script, see test-fixtures/by-hand
   * @param replaced the files that are replaced, of which copies must be kept
   */
  public TakeOver(String programs, String kind, List<String> replaced) {
    this.programs = programs;
    this.kind = kind;
    this.replaced = replaced;
  }

  /** Changes the seed before any run. */
  public abstract void prepare(TestSeed seed);

  /** Returns the expected peer URL of a member that was taken over. */
  public abstract String peerUrl(int host);

  @BeforeAll
  void madeByHand() {
    prepare(cluster.seed);
    cluster.makeByHand(programs, kind);
    cluster.etcdctl(1, "put made by-hand").expect(0);
    ids = ListedMember.idsByName(cluster, 1);
    clusterId = ListedMember.clusterId(cluster, 1);
  }

  @Test
  @Order(2)
  void oneRunOnEachHostTakesTheClusterOver() {
    try (WriteLoad load = WriteLoad.begin(cluster)) {
      for (int host : cluster.all()) {
        isTakenOver(host);
        load.awaitMore();
      }
      System.out.println(name() + " taken over: " + load.endAndFindAll());
    }
    Agreement.isReachedIn(cluster);
    cluster.awaitVoters(1, TestCluster.CURRENT);
    assertThat(ListedMember.idsByName(cluster, 1)).isEqualTo(ids);
    assertThat(ListedMember.clusterId(cluster, 1)).isEqualTo(clusterId);
    for (int host : cluster.all()) {
      assertThat(cluster.readFrom(host, "made")).isEqualTo("by-hand");
      takenOver.put(host, cluster.contents(host));
    }
    isRememberedInTheSeed();
  }

  private void isTakenOver(int host) {
    String sums = "sha256sum " + String.join(" ", replaced) + " | cut -d ' ' -f 1";
    String before = cluster.hosts.shell(host, sums).expect(0).out();
    Map<Integer, String> others = cluster.etcdPids();
    others.remove(host);

    Result run = cluster.run(host).expect(0);

    assertThat(run.out()).contains("\n  disk          ");
    System.out.printf("%s: %s taken over in %.1f s%n", name(), TestHosts.name(host), run.seconds());
    assertThat(cluster.etcdPids()).containsAllEntriesOf(others);
    String kept = "cd %s; sha256sum %s | cut -d ' ' -f 1".formatted(KEPT, keptNames());
    assertThat(cluster.hosts.shell(host, kept).expect(0).out()).isEqualTo(before);
    assertStartedByEtcdRun(host);
    assertThat(ListedMember.all(cluster, host))
        .filteredOn(member -> member.name().equals(TestHosts.name(host)))
        .singleElement()
        .satisfies(member -> assertThat(member.peerUrl()).isEqualTo(peerUrl(host)))
        .satisfies(member -> assertThat(member.id()).isEqualTo(ids.get(member.name())));
  }

  private String keptNames() {
    return String.join(" ", replaced.stream().map(path -> "." + path + ".*").toList());
  }

  /** Asserts that the service starts etcd through `etcd-run`. */
  private void assertStartedByEtcdRun(int host) {
    String pid = cluster.etcdPid(host);
    assertThat(pid).matches("\\d+");
    String look = "rc-service -q etcd status && head -1 /run/etcd-bootstrap/first/running.yml";
    assertThat(cluster.hosts.shell(host, look).expect(0).out()).isEqualTo("# process %s\n", pid);
    cluster.run(host, "plan").expect(0);
  }

  void isRememberedInTheSeed() {
    assertThat(cluster.seed.text("birth.yml"))
        .containsPattern("(?m)^token: \"?x-k3s-[0-9a-f]+\"?$")
        .containsPattern("(?m)^observed: true$");
    ids.forEach(
        (name, id) -> {
          assertThat(cluster.seed.text("birth.yml")).contains(name, id);
          assertThat(cluster.seed.file("members/%s-%s.started".formatted(name, id))).exists();
        });
  }

  String name() {
    return getClass().getSimpleName();
  }
}
