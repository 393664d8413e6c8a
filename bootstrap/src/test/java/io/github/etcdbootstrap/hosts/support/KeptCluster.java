package io.github.etcdbootstrap.hosts.support;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A saved copy of a cluster's cards and stick, which can be restored any number of times. */
public final class KeptCluster {
  private static final String STICK = "stick";

  /**
   * etcd compares the data at a start only after its first snapshot, which therefore comes early.
   * The quota is small because filling a large database takes long.
   */
  private static final String SOON = "snapshot-count: 100, quota-backend-bytes: 20000000";

  /** The saved clusters by version and size. */
  private static final Map<String, KeptCluster> FORMED = new ConcurrentHashMap<>();

  private final Path kept = TestFolder.temporary("cluster");

  /** Saves a cluster, and leaves its hosts switched off. */
  KeptCluster(TestCluster cluster) {
    cluster.hosts.switchOff(cluster.all());
    for (int host : cluster.all()) {
      TestFolder.replaceContent(cluster.hosts.disk(host), kept.resolve(TestHosts.name(host)));
    }
    TestFolder.replaceContent(cluster.seed.stick(), kept.resolve(STICK));
  }

  /** Returns a newly formed cluster, which all test classes share. */
  public static KeptCluster formed(Class<?> test, int size, String version) {
    return FORMED.computeIfAbsent(version + " " + size, key -> form(test, size, version));
  }

  private static KeptCluster form(Class<?> test, int size, String version) {
    try (var cluster = TestCluster.off(test, size).make("--manage-hosts").want(version)) {
      cluster.nameCards();
      cluster.hosts.boot(cluster.all());
      if (version.equals(TestCluster.CURRENT)) {
        cluster.seed.tune(SOON);
      }
      cluster.form();
      cluster.awaitHealthy(cluster.all());
      return new KeptCluster(cluster);
    }
  }

  /** Replaces everything on the cards and the stick of a cluster. */
  public void putInto(TestCluster cluster) {
    cluster.hosts.powerCut(cluster.all());
    startIn(cluster);
  }

  /** Does the same for hosts that are off. */
  void startIn(TestCluster cluster) {
    for (int host : cluster.all()) {
      TestFolder.replaceContent(kept.resolve(TestHosts.name(host)), cluster.hosts.disk(host));
    }
    TestFolder.replaceContent(kept.resolve(STICK), cluster.seed.stick());
    cluster.nameCards();
    cluster.hosts.boot(cluster.all());
    cluster.awaitHealthy(cluster.all());
  }
}
