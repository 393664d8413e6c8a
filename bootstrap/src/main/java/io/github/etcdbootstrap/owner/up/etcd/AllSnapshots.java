package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.owner.up.host.HostSnapshot;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The snapshots of a cluster, on all its hosts and on this machine.
 *
 * @param localFolder the folder on this machine
 * @param missing hosts that were not reached
 */
public record AllSnapshots(
    List<StoredSnapshot> newestFirst, String localFolder, List<HostSurvey.Missing> missing) {
  /** The name of this machine in lists of hosts. */
  private static final String HERE = "here";

  /**
   * A snapshot, of which several places may have a copy.
   *
   * @param givenUp true if its cluster was given up
   * @param places the names of the hosts that have a copy; `here` stands for this machine
   */
  public record StoredSnapshot(HostSnapshot snapshot, boolean givenUp, List<String> places) {}

  /** Lists the snapshots on the hosts that were reached, and those on this machine. */
  public static AllSnapshots of(UpSeed seed, HostSurvey survey, Instant now) {
    SeedSnapshots local = seed.snapshots();
    Map<String, HostSnapshot> snapshots = new HashMap<>();
    Map<String, List<String>> places = new HashMap<>();
    for (ReachedHost host : survey.hosts()) {
      host.report().snapshots().forEach(s -> add(s, host.name(), snapshots, places));
    }
    local.newestFirst(now).forEach(s -> add(s, HERE, snapshots, places));
    String birth =
        seed.restoredBirth(survey.hosts()).map(Birth::token).orElseGet(local::clusterToken);
    List<StoredSnapshot> kept =
        HostSnapshot.newestFirst(List.copyOf(snapshots.values()), birth, now).stream()
            .map(s -> new StoredSnapshot(s, isGivenUp(s, birth), places.get(s.key())))
            .toList();
    return new AllSnapshots(kept, local.folder().place(), survey.missing());
  }

  /** Adds a copy. Only one of the copies may have the K3s token beside it, so that one is shown. */
  private static void add(
      HostSnapshot copy,
      String place,
      Map<String, HostSnapshot> snapshots,
      Map<String, List<String>> places) {
    snapshots.merge(copy.key(), copy, (first, other) -> first.hasToken() ? first : other);
    places.computeIfAbsent(copy.key(), any -> new ArrayList<>()).add(place);
  }

  private static boolean isGivenUp(HostSnapshot snapshot, String birth) {
    return !snapshot.birth().isEmpty() && !birth.isEmpty() && !snapshot.birth().equals(birth);
  }
}
