package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelPi;

/** The third of three servers, whose volumes have copies of November 2026 on the other two. */
abstract class VolumesFixture {
  static final LocalVolume PHOTOS = volume("1", "photos");

  final ModelFleet fleet = ModelFleets.servers(3);
  final ModelPi host = fleet.pi(3);

  static LocalVolume volume(String uid, String name) {
    return new LocalVolume(
        "x-k3s-m-3",
        "home/" + name,
        ModelK3s.DATA + "/storage/pvc-%s_home_%s".formatted(uid, name),
        false);
  }

  /** Returns a node's report of a good copy of home/photos. */
  static String reportOf(int day) {
    return "{\"volumes\":[{\"claim\":\"home/photos\",\"good\":\"2026-11-%02dT12:00:00Z\"}]}"
        .formatted(day);
  }

  /** Gives the first Pi a copy of a volume that was on the card. Its text is `day DAY`. */
  void copy(LocalVolume volume, int day, String kind) {
    copy(volume, day, kind, 1, "/");
  }

  void copy(LocalVolume volume, int day, String kind, int store, String disk) {
    String line =
        String.join(
            "\t",
            volume.name(),
            "2026-11-%02dT12:00:00Z".formatted(day),
            kind,
            "5000",
            volume.claim().replace("home/", "") + day,
            fleet.pi(store).address,
            volume.folder(),
            volume.claim(),
            disk);
    fleet.at(volume.node()).orElseThrow().volumes().putCopy(fleet.pi(store), line, "day " + day);
  }

  void damageCopyOf(int day) {
    host.answer(
        "k3s-volumes restore .*=photos" + day,
        1,
        "the copy in 192.168.7.11 " + Phrases.CANNOT_BE_RESTORED);
  }

  void breakSecondStore() {
    fleet.pi(2).delete("/etc/init.d/volume-store");
    fleet.pi(2).answer("volume-store install", 1, "");
  }

  /** Returns the text of a volume, or `empty`, or `missing`. */
  String contentOf(LocalVolume volume) {
    String text = host.read(volume.folder() + "/data");
    return !text.isEmpty() ? text : host.has(volume.folder()) ? "empty" : "missing";
  }
}
