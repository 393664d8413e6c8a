package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.Cleanup;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Fleets that `up` has set up. Each is built once, and every test gets a copy. */
public final class ModelFleets {
  public static final String K3S_VERSION = "v1.34.3+k3s1";

  /** The folder of the volume home/photos. */
  public static final String PHOTOS = ModelK3s.DATA + "/storage/pvc-1_home_photos";

  private static final Map<String, ModelFleet> BUILT = new HashMap<>();

  private ModelFleets() {}

  /** Returns Pis with nothing but Alpine, and no seed. */
  public static ModelFleet bare() {
    return new ModelFleet(ModelHome.create());
  }

  /** Returns such Pis with an inventory of the first ones. */
  public static ModelFleet listed(int members) {
    ModelFleet fleet = bare();
    String lines =
        fleet.pis.stream()
            .limit(members)
            .map(pi -> "  %s: %s\n".formatted(pi, pi.address))
            .collect(Collectors.joining());
    fleet.seed().make(Folder.Access.ALL);
    fleet
        .seed()
        .replace(
            ClusterSpec.FILE,
            Content.of("cluster: k3s\netcd:\n  version: 3.5.33\nmembers:\n" + lines),
            Folder.Access.ALL);
    return fleet;
  }

  public static ModelFleet etcd(int members) {
    return saved("etcd " + members, () -> after(listed(members), "up"));
  }

  public static ModelFleet servers(int members) {
    return saved(
        "k3s " + members,
        () -> after(etcd(members), "up --k3s --yes --k3s-version " + K3S_VERSION));
  }

  /** Returns three servers, the fourth Pi as an agent, and a volume with a copy on the third. */
  public static ModelFleet complete() {
    return saved(
        "complete",
        () -> {
          ModelFleet fleet = servers(3);
          fleet.pi(3).volumes().create("home/photos", "tree");
          after(fleet, "up --agent " + fleet.pi(4).login()).pi(3).volumes().copy(PHOTOS);
          fleet.rest();
          return fleet;
        });
  }

  /** Returns the same with the seventh Pi as a second agent. */
  public static ModelFleet withTwoAgents() {
    return saved("two agents", () -> after(complete(), "up --agent root@192.168.7.17"));
  }

  /**
   * Returns three servers with a choice of the rest.
   *
   * @param hasNas true if the copies of volumes go only to the owner's own store
   */
  public static ModelFleet servers(boolean hasAgents, boolean hasVolume, boolean hasNas) {
    return saved(
        "servers " + List.of(hasAgents, hasVolume, hasNas),
        () -> {
          ModelFleet fleet = servers(3);
          if (hasNas) {
            fleet
                .seed()
                .replace(Seed.VOLUME_STORE, Content.of("/mnt/nas\n"), Folder.Access.OWNER_ALONE);
            after(fleet, "up --volume-copies elsewhere");
          }
          if (hasVolume) {
            fleet.pi(3).volumes().create("home/photos", "tree");
            fleet.pi(3).volumes().copy(PHOTOS);
          }
          return after(
              fleet, hasAgents ? "up --agent root@192.168.7.14 --agent root@192.168.7.17" : "up");
        });
  }

  private static ModelFleet after(ModelFleet fleet, String line) {
    fleet.type(line).expect(0);
    fleet.rest();
    return fleet;
  }

  private static synchronized ModelFleet saved(String name, Supplier<ModelFleet> builder) {
    if (!BUILT.containsKey(name)) {
      BUILT.put(name, Cleanup.never(builder));
    }
    return BUILT.get(name).copyInto(ModelHome.create());
  }
}
