package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

/** Acknowledged writes, the last of which the first of three members has missed. */
public record LaggingMember(TestCluster cluster) {
  private static final int WRITES = 20;

  /** Writes, and leaves the etcd of the first host stopped. */
  public static LaggingMember in(TestCluster cluster) {
    LaggingMember writes = new LaggingMember(cluster);
    writes.write("early");
    cluster.hosts.shell(1, "rc-service etcd stop").expect(0);
    cluster.awaitHealthy(2, 3);
    writes.write("late");
    return writes;
  }

  private void write(String when) {
    String puts =
        ". /etc/profile; for i in $(seq %d); do ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 %s etcdctl put acknowledged/%s-$i x || exit; done";
    cluster.hosts.shell(2, puts.formatted(WRITES, TestCluster.PATIENT, when)).expect(0);
  }

  /** Asserts that each member has every write. */
  public void findAll() {
    for (int host : cluster.all()) {
      assertThat(
              cluster
                  .etcdctlOfOne(host, "get --prefix --print-value-only acknowledged/")
                  .expect(0)
                  .lines())
          .hasSize(2 * WRITES);
    }
  }
}
