package io.github.etcdbootstrap.hosts.support;

import java.util.Arrays;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;

/** The state of a host before a run that is killed at each of its points. */
public enum StopScenario {
  FIRST_INSTALL(1, formed(TestCluster::startFromBare)),

  /** Nothing is left to change. */
  NOTHING_TO_DO(1, formed(cluster -> {})),

  LOCAL_REPAIR(1, formed(StopScenario::doMuchDamage)),

  LOST_DATA(3, formed(StopScenario::wipeData)),

  NEW_CARD(3, formed(cluster -> cluster.hosts.newCard(StopScenario.HOST))),

  TAKE_OVER(3, StopScenario::makeByHand),

  /** The owner restores a backup, and has stopped etcd. */
  RESTORE(1, StopScenario::stopAfterASnapshot, "restore", "/root/backup.db", "--yes"),

  DEFRAG(1, formed(cluster -> {}), "defrag");

  static final int HOST = 1;

  private static final String MUCH_DAMAGE =
      """
      set -e
      rc-service etcd stop
      release=/usr/local/lib/etcd
      printf X | dd of=$release/current/etcd bs=1 seek=50000 conv=notrunc
      mkdir -m 700 $release/.staging-0123abcd
      cp $release/current/SHA256SUMS $release/.staging-0123abcd/etcd
      rm $release/current /usr/local/bin/etcdctl /etc/init.d/etcd /etc/profile.d/etcd.sh
      rm /usr/local/lib/etcd-bootstrap/etcd-run /etc/etcd/x-k3s-m-1.pem
      sed -i 's/^heartbeat-interval: .*/heartbeat-interval: 77/' /etc/etcd/conf.yml
      sed -i 's|^ETCD_DATA_DIR=.*|ETCD_DATA_DIR=/var/lib/elsewhere|' /etc/conf.d/etcd
      mv /etc/runlevels/default/etcd /etc/runlevels/boot/etcd
      chmod 644 /etc/etcd/x-k3s-m-1-key.pem
      chown -R root:root /var/lib/etcd /var/log/etcd
      sed -i '/x-k3s-m-1/d' /etc/hosts
      rm -r /var/lib/etcd-bootstrap/seed /media/usb/members
      """;

  final int size;
  private final Function<TestCluster, Runnable> begin;

  /** The command that is killed; `apply` if it is empty. */
  final String[] command;

  StopScenario(int size, Function<TestCluster, Runnable> begin, String... command) {
    this.size = size;
    this.begin = begin;
    this.command = command;
  }

  /** Returns the scenario with a name such as `first-install`. */
  public static StopScenario called(String name) {
    return Arrays.stream(values())
        .filter(scenario -> scenario.toString().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no such scenario: " + name));
  }

  /** Creates the cluster, and returns a step that creates the state before each run. */
  Runnable begin(TestCluster cluster) {
    return begin.apply(cluster);
  }

  /**
   * Returns whether a difference is allowed. A restore that is killed just before it starts etcd is
   * repeated, and keeps one more birth.
   */
  boolean mayAdd(String difference) {
    return this == RESTORE && difference.startsWith("seed: +/birth-DRAWN.yml ");
  }

  private static Function<TestCluster, Runnable> formed(Consumer<TestCluster> damage) {
    return cluster -> {
      cluster.startFromBare();
      cluster.form();
      write(cluster);
      return () -> damage.accept(cluster);
    };
  }

  /** Writes a key that must exist in the end, unless the cluster is created again. */
  private static void write(TestCluster cluster) {
    cluster.etcdctl(HOST, "put written before").expect(0);
  }

  private static void doMuchDamage(TestCluster cluster) {
    cluster.hosts.shell(HOST, MUCH_DAMAGE).expect(0);
  }

  private static void wipeData(TestCluster cluster) {
    String wipe = "rc-service etcd stop; rm -rf /var/lib/etcd/* /var/lib/etcd-bootstrap/snapshots";
    cluster.hosts.shell(HOST, wipe).expect(0);
  }

  private static Runnable makeByHand(TestCluster cluster) {
    cluster.startFromBare();
    cluster.makeByHand("/usr/local/bin", "supervised");
    write(cluster);
    return saveState(cluster);
  }

  private static Runnable stopAfterASnapshot(TestCluster cluster) {
    cluster.startFromBare();
    cluster.form();
    write(cluster);
    String save = "cp \"$(etcd-snapshot save)\" /root/backup.db";
    cluster.hosts.shell(HOST, "PATH=$PATH:/etc/periodic/hourly; mkdir -p /root; " + save).expect(0);
    Runnable saveState = saveState(cluster);
    return () -> {
      saveState.run();
      cluster.hosts.shell(HOST, "rc-service etcd stop").expect(0);
    };
  }

  /** Saves the present state, and returns a step that restores it. */
  private static Runnable saveState(TestCluster cluster) {
    KeptCluster now = KeptCluster.of(cluster);
    cluster.hosts.boot(cluster.all());
    return () -> now.putInto(cluster);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
