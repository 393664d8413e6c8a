package io.github.etcdbootstrap.hosts.support;

import java.nio.file.Path;
import java.util.function.Consumer;

/** A saved copy of a cluster's cards and stick, which can be restored any number of times. */
public final class KeptCluster {
  private static final String STICK = "stick";

  /**
   * etcd compares the data at a start only after its first snapshot, which therefore comes early.
   * The quota is small because filling a large database takes long.
   */
  private static final String SOON = "snapshot-count: 100, quota-backend-bytes: 20000000";

  /** Passes the folder with the copy to a reader. */
  private final Consumer<Consumer<Path>> withCopy;

  private KeptCluster(Consumer<Consumer<Path>> withCopy) {
    this.withCopy = withCopy;
  }

  /** Saves a cluster, and leaves its hosts switched off. */
  static KeptCluster of(TestCluster cluster) {
    Path kept = TestFolder.temporary("cluster");
    save(cluster, kept);
    return new KeptCluster(read -> read.accept(kept));
  }

  /** Returns a newly formed cluster, which the tests in all JVMs share. */
  public static KeptCluster formed(Class<?> test, int size, String version) {
    SavedFolder saved = SavedFolder.named(size + "-with-" + version);
    return new KeptCluster(read -> saved.use(kept -> form(test, size, version, kept), read));
  }

  private static void save(TestCluster cluster, Path kept) {
    cluster.hosts.switchOff(cluster.all());
    for (int host : cluster.all()) {
      TestFolder.replaceContent(cluster.hosts.disk(host), kept.resolve(TestHosts.name(host)));
    }
    TestFolder.replaceContent(cluster.seed.stick(), kept.resolve(STICK));
  }

  private static void load(Path kept, TestCluster cluster) {
    for (int host : cluster.all()) {
      TestFolder.replaceContent(kept.resolve(TestHosts.name(host)), cluster.hosts.disk(host));
    }
    TestFolder.replaceContent(kept.resolve(STICK), cluster.seed.stick());
  }

  private static void form(Class<?> test, int size, String version, Path kept) {
    try (var cluster = TestCluster.off(test, size).make("--manage-hosts").want(version)) {
      cluster.nameCards();
      cluster.hosts.boot(cluster.all());
      if (version.equals(TestCluster.CURRENT)) {
        cluster.seed.tune(SOON);
      }
      cluster.form();
      cluster.awaitHealthy(cluster.all());
      save(cluster, kept);
    }
  }

  /** Replaces everything on the cards and the stick of a cluster. */
  public void putInto(TestCluster cluster) {
    cluster.hosts.powerCut(cluster.all());
    startIn(cluster);
  }

  /** Does the same for hosts that are off. */
  void startIn(TestCluster cluster) {
    withCopy.accept(kept -> load(kept, cluster));
    cluster.nameCards();
    cluster.hosts.boot(cluster.all());
    cluster.awaitHealthy(cluster.all());
  }
}
