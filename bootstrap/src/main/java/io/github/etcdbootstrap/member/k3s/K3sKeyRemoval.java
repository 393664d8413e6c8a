package io.github.etcdbootstrap.member.k3s;

import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.Keys;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.Remedy;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Removes K3s' keys from the cluster, so that K3s can start over. It touches no data folder, and no
 * key of another program.
 */
public final class K3sKeyRemoval {
  private static final List<String> OWN = List.of(Token.ENCRYPTED, "/registry/", TokenChoice.FIRST);

  /** A running K3s renews its leases every few seconds, so it is noticed within this time. */
  private static final Duration OBSERVED = Duration.ofSeconds(30);

  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(3);
  private static final Duration FOR_SNAPSHOT = Duration.ofMinutes(10);

  private final World world;
  private final URI endpoint;
  private final Keys keys;
  private final HostPath snapshot;

  /**
   * @param stamp the time of this run, for the snapshot's name
   */
  public K3sKeyRemoval(World world, NodeConfig config, String stamp) {
    this.world = world;
    this.endpoint = URI.create(config.endpoints().ownClient());
    this.keys = world.cluster().keys(endpoint);
    // Snapshots with this name are not removed when there are newer ones.
    this.snapshot = Layout.SNAPSHOTS.child("k3s-" + stamp + ".db");
  }

  public long count() {
    return OWN.stream().mapToLong(prefix -> keys.summary(prefix).count()).sum();
  }

  public HostPath snapshot() {
    return snapshot;
  }

  /**
   * Saves a snapshot, and then removes the keys if nothing has been written since.
   *
   * @throws RefusedChange if a K3s server still runs
   */
  public void run() {
    long before = newest().revision();
    world.report().applying(new K3sStep(snapshot.value(), "save a snapshot in " + snapshot));
    world.host().makeFolder(Layout.SNAPSHOTS, Ownership.ROOT_ALONE);
    world.host().saveSnapshot(snapshot, Ownership.root(0600), endpoint, FOR_SNAPSHOT);
    Deadline end = Deadline.in(world.clock(), OBSERVED);
    while (!end.isOver()) {
      if (newest().revision() > before) {
        throw new RefusedChange(stillRuns());
      }
      world.report().waiting("to see whether K3s still runs somewhere", end);
      world.clock().sleep(BETWEEN_LOOKS);
    }
    world.report().applying(new K3sStep("/registry/", "remove K3s' keys from the cluster"));
    if (!keys.removeUnchanged(OWN, before)) {
      throw new RefusedChange(stillRuns());
    }
  }

  /** Keys that expire meanwhile were not written, and do not count. */
  private Keys.Summary newest() {
    return OWN.stream()
        .map(keys::summary)
        .max(Comparator.comparingLong(Keys.Summary::revision))
        .orElseThrow();
  }

  private Refusal stillRuns() {
    return Refusal.stands(
        "K3s still runs on a host, and writes to this cluster",
        List.of(newest().newest() + " was written just now"),
        List.of(
            Remedy.of("on every K3s server: rc-service k3s stop"), Remedy.of("then run again")));
  }
}
