package io.github.etcdbootstrap.hosts.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * The work that a cluster does while its hosts lose their power.
 *
 * @param prepare creates the need for the work on one host
 * @param work does or continues the work like an owner, and returns the first failed run or the
 *     last one
 */
record Situation(String name, Writes writes, Prepare prepare, Work work) {
  /** Another current version, between which the cluster switches. */
  /** Another release of the same minor version. */
  static final String OTHER_VERSION =
      TestCluster.CURRENT.startsWith("3.6.")
          ? otherOf("3.6.15", "3.6.17")
          : otherOf("3.5.35", "3.5.36");

  private static final String ANOTHER_AUTHORITY = "another authority";
  private static final String CA = "ca.pem";

  /** The time at which clients write. */
  enum Writes {
    /** Clients write all the time, and the cluster has no other work. */
    ALONE,
    MEANWHILE,
    BEFORE,
    AFTERWARDS
  }

  interface Prepare {
    void on(TestCluster cluster, int host);
  }

  interface Work {
    Result on(TestCluster cluster, int host);
  }

  static Situation repair(MemberFailure wreck) {
    return new Situation(
        "repair: " + wreck,
        Writes.MEANWHILE,
        (cluster, host) -> wreck.of(host, cluster),
        (cluster, host) -> cluster.run(host));
  }

  /** Returns the situation with this number. Each kind has its turn. */
  static Situation of(long number, Random random) {
    List<Situation> kinds =
        List.of(
            new Situation("load", Writes.ALONE, (c, host) -> {}, TestCluster::run),
            repair(MemberFailure.values()[random.nextInt(MemberFailure.values().length)]),
            new Situation(
                "founding", Writes.AFTERWARDS, (c, host) -> c.startFromBare(), Situation::found),
            new Situation("restore", Writes.BEFORE, Situation::loseOthers, Situation::restore),
            new Situation(
                "defragmentation",
                Writes.MEANWHILE,
                (cluster, host) -> {},
                (cluster, host) -> cluster.run(host, "defrag")),
            new Situation(
                "another version of etcd",
                Writes.MEANWHILE,
                (cluster, host) -> wantAnotherVersion(cluster),
                (cluster, host) -> runOnEach(cluster)),
            new Situation(
                ANOTHER_AUTHORITY,
                Writes.MEANWHILE,
                (cluster, host) -> nextAuthority(cluster.seed),
                (cluster, host) -> runOnEach(cluster)),
            new Situation(
                "snapshots", Writes.MEANWHILE, (cluster, host) -> {}, Situation::takeSnapshots));
    return kinds.get((int) (number % kinds.size()));
  }

  /**
   * Returns whether the work can be repeated while the same clients write. They do not read new
   * certificates.
   */
  boolean canBeginAgain() {
    return !name.equals(ANOTHER_AUTHORITY);
  }

  private static Result found(TestCluster cluster, int host) {
    return worst(cluster.runAtOnce("apply --wait 15", cluster.all()));
  }

  private static void loseOthers(TestCluster cluster, int host) {
    cluster.hosts.newCard(others(cluster, host));
  }

  private static Result restore(TestCluster cluster, int host) {
    Result run = cluster.run(host, TestCluster.IMPATIENT);
    if (run.exit() != 0) {
      List<String> restore = new ArrayList<>(List.of("restore", "--yes", "--wait", "3"));
      for (int other : others(cluster, host)) {
        restore.addAll(List.of("--lost", TestHosts.name(other)));
      }
      run = cluster.run(host, restore.toArray(String[]::new));
    }
    return run.exit() == 0 ? runOnEach(cluster) : run;
  }

  static Integer[] others(TestCluster cluster, int host) {
    return Stream.of(cluster.all()).filter(other -> other != host).toArray(Integer[]::new);
  }

  private static void wantAnotherVersion(TestCluster cluster) {
    boolean other = cluster.seed.version().equals(OTHER_VERSION);
    cluster.seed.want(other ? TestCluster.CURRENT : OTHER_VERSION);
  }

  private static Result takeSnapshots(TestCluster cluster, int host) {
    return worst(cluster.runAtOnce("snapshot save", cluster.all()));
  }

  private static Result worst(List<Result> results) {
    return results.stream().filter(run -> run.exit() != 0).findFirst().orElse(results.get(0));
  }

  private static Result runOnEach(TestCluster cluster) {
    Result run = null;
    for (int host : cluster.all()) {
      run = cluster.run(host);
      if (run.exit() != 0) {
        break;
      }
    }
    return run;
  }

  /**
   * Makes the next of the three steps with which `up` replaces a CA: trust both, replace the
   * certificates, and trust only the new one.
   */
  private static void nextAuthority(TestSeed seed) {
    Path next = seed.folder().resolveSibling(seed.folder().getFileName() + "-next");
    try {
      if (Files.notExists(next)) {
        TestSeed.at(next).make("--manage-hosts");
      }
      String authority = Files.readString(next.resolve(CA));
      if (!seed.text(CA).contains(authority)) {
        Files.writeString(seed.file(CA), seed.text(CA) + authority);
      } else if (Files.mismatch(seed.file("client.pem"), next.resolve("client.pem")) >= 0) {
        for (Path file : TestFolder.list(next)) {
          String name = file.getFileName().toString();
          if (name.endsWith(".pem") && !name.equals(CA)) {
            Files.copy(file, seed.file(name), StandardCopyOption.REPLACE_EXISTING);
          }
        }
      } else {
        Files.writeString(seed.file(CA), authority);
        TestFolder.remove(next);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return name;
  }

  private static String otherOf(String one, String two) {
    return TestCluster.CURRENT.equals(one) ? two : one;
  }
}
