package io.github.etcdbootstrap.core.port;

import static io.github.etcdbootstrap.core.text.Reader.BAKED_CARD;
import static io.github.etcdbootstrap.core.text.Reader.LAPTOP;
import static io.github.etcdbootstrap.core.text.Reader.MANAGED_PI;
import static io.github.etcdbootstrap.core.text.Reader.STICK;
import static io.github.etcdbootstrap.core.text.Remedy.PROGRAM;
import static io.github.etcdbootstrap.core.text.Remedy.of;
import static io.github.etcdbootstrap.core.text.Remedy.owners;
import static io.github.etcdbootstrap.core.text.Remedy.program;
import static io.github.etcdbootstrap.core.text.Remedy.when;

import io.github.etcdbootstrap.core.model.EtcdUpgrade;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPart;
import io.github.etcdbootstrap.core.text.RemedyPart.Command.Kind;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.List;
import java.util.Map;

/** The remedies that several rules give, most of them with other steps for each {@link Reader}. */
public final class Remedies {
  /** The place of the seed in docs/install.md. */
  public static final String USUAL_SEED = "/media/usb/seed";

  private static final String ELSEWHERE = "on your own machine: ";
  private static final Remedy APPLY_STICK = program("apply --seed /media/usb");
  private static final Remedy K3S_THERE = program("k3s").after("on that Pi: ");

  /** The command `up`, for messages that only the owner's machine prints. */
  public static final Remedy UP = owners("up");

  /** The command `status`, for messages that only the owner's machine prints. */
  public static final Remedy STATUS = owners("status");

  /** The repair of the Pi that has the problem. */
  public static final Remedy APPLY = program("apply");

  /** Repairs all Pis with the seed that they have. */
  public static final Remedy REPAIR_ALL = withUpOr("up", of("run %s on each Pi", PROGRAM));

  private static final Remedy RUN_FROM_STICK = of("run the JAR from the stick on each Pi");
  private static final Remedy MOUNT_STICK =
      APPLY_STICK.after("on each Pi, with the stick mounted: ");

  /** Brings a changed seed to all Pis. */
  public static final Remedy ROLL_OUT = withUpOr("up", RUN_FROM_STICK, MOUNT_STICK);

  /** Repairs or finishes something that only `up` does. */
  public static final Remedy NEEDS_UP = needingUp("up");

  public static final Remedy SET_UP_PIS =
      withUpOr("up", of("run the JAR from the stick there"), of("boot their baked cards"));
  public static final Remedy INSTALL_K3S = withUpOr("up --k3s", K3S_THERE);
  public static final Remedy REPAIR_K3S = withUpOr("up", K3S_THERE);

  /** Writes the settings of a K3s server. */
  public static final Remedy SET_UP_K3S = onLaptopOr(owners("up --k3s"), program("k3s"));

  public static final Remedy MEET_K3S_NEEDS = onLaptopOr(UP, program("k3s"));
  public static final Remedy REPAIR_HERE = onLaptopOr(UP, APPLY);
  public static final Remedy DEFRAGMENT =
      onLaptopOr(owners("cluster defrag"), of("run `%s` there", program("defrag")));
  public static final Remedy SET_UP_ALERTS =
      withUpOr("up --alert", of("the seed has no file `alert`"));
  public static final Remedy UPDATE_ALPINE =
      withUpOr("host update", of("on one Pi at a time: apk -U upgrade && reboot"));
  public static final Remedy CHECK_CERTIFICATES =
      withUpOr("certs check", elsewhere("certs check --seed " + USUAL_SEED));
  public static final Remedy RENEW_CERTIFICATES =
      withUpOr("certs renew", issuing("certs renew", USUAL_SEED))
          .then(onLaptopOr(of(" && "), of("; then ")))
          .then(ROLL_OUT);
  public static final Remedy CORRECT_ALERT =
      bySsh("enter it again: ", "correct the seed's file `alert`, then ")
          .then(withUpOr("up --alert", RUN_FROM_STICK, MOUNT_STICK));
  public static final Remedy USE_FIRST_SEED =
      byReader(
          of("use the cluster's own seed: cd to the folder that contains it, or add --seed FOLDER"),
          elsewhere("up").after("use the cluster's own seed, "),
          of("put the cluster's own seed onto the stick, then run again"),
          of("use the cluster's own seed, on the stick or for a new bake"));
  public static final Remedy ADD_THIRD_PI =
      bySsh("add a third Pi: ", "add a third Pi")
          .then(withUpOr("up root@ADDRESS", of(" to cluster.yml")));

  private Remedies() {}

  private static Remedy byReader(Remedy laptop, Remedy managedPi, Remedy stick, Remedy bakedCard) {
    Map<Reader, Remedy> steps =
        Map.of(LAPTOP, laptop, MANAGED_PI, managedPi, STICK, stick, BAKED_CARD, bakedCard);
    return new Remedy(List.of(new RemedyPart.ByReader(steps)));
  }

  public static Remedy onLaptopOr(Remedy laptop, Remedy onPi) {
    return byReader(laptop, onPi, onPi, onPi);
  }

  /** Returns words that differ for an owner who has no ssh. */
  public static Remedy bySsh(String withUp, String withoutSsh) {
    return byReader(of(withUp), of(withUp), of(withoutSsh), of(withoutSsh));
  }

  /**
   * @param command the words after the program's name on the owner's machine
   * @param withoutSsh what the owner of a stick or a baked card does instead
   */
  public static Remedy withUpOr(String command, Remedy withoutSsh) {
    return withUpOr(command, withoutSsh, withoutSsh);
  }

  private static Remedy withUpOr(String command, Remedy stick, Remedy bakedCard) {
    return byReader(owners(command), elsewhere(command), stick, bakedCard);
  }

  /** Returns a command for the owner's machine, after words that say so. */
  public static Remedy elsewhere(String command) {
    return owners(command).after(ELSEWHERE);
  }

  /** Returns a command for a feature that a stick or a baked card does not have. */
  public static Remedy needingUp(String command) {
    return withUpOr(command, elsewhere(command).after("this needs `up` and ssh; "));
  }

  /**
   * Returns a command that issues certificates into the seed that a run has read. A card's seed is
   * a copy of the owner's, and the CA's key is never beside a seed on a stick.
   *
   * @param place the folder of that seed
   */
  public static Remedy issuing(String command, String place) {
    if (place.equals(Layout.PRIVATE_SEED.value())) {
      return elsewhere(command);
    }
    String seed = place.equals(Layout.KEPT_SEED.value()) ? USUAL_SEED : place;
    boolean isMounted = seed.matches("/(media|run/media|mnt|Volumes)/.+");
    return elsewhere(
        command + " --seed " + Shell.quote(seed) + (isMounted ? " --ca-dir seed-ca" : ""));
  }

  /** Returns {@link #issuing} for the seed that has this file, given by its full name. */
  public static Remedy issuingBeside(String command, String file) {
    return issuing(command, file.replaceFirst("/[^/]*$", ""));
  }

  public static Remedy repair(List<String> names) {
    return onLaptopOr(UP, runOn(String.join(", ", names)));
  }

  /** Repairs other Pis. Only a stick brings this program to a new card that was not baked. */
  public static Remedy runOn(String names) {
    Remedy run = of("run %s on %s", PROGRAM, names);
    return byReader(run, run, run.then(" (on a new card, the JAR from the stick)"), run);
  }

  /** Brings a changed seed to one Pi before the others. */
  public static Remedy rollOutTo(String name) {
    return withUpOr(
        "up",
        of("run the JAR from the stick on %s first", name),
        of("on %s first, with the stick mounted: %s", name, APPLY_STICK));
  }

  /** Makes the other members join a cluster that was restored on one Pi. */
  public static Remedy joinAfterRestore(String names) {
    Remedy withUp =
        of(
            "Next, for %s, with new cards or old ones, on the machine that has the seed: %s\n",
            names, UP);
    Remedy byHand = of("Next, with new cards or old ones: %s\n", runOn(names));
    return byReader(withUp, withUp, byHand, byHand);
  }

  /** Replaces a wrong seed with the one that the Pis have. */
  public static Remedy recoverSeed(String place, IpAddress member) {
    String fetch = "up root@" + member;
    String aside = "mv %s %s".formatted(Shell.quote(place), Shell.quote(place + "-unused"));
    Remedy fromCards = of("copy it from the Pis: see \"The stick is lost\" in docs/each-pi.md");
    Remedy onLaptop =
        of(
            "and `up` has never run, see \"The stick is lost\" in docs/each-pi.md; otherwise fetch it from the Pis: %s && %s",
            aside, owners(fetch));
    Remedy onPi = elsewhere(fetch).after("fetch it into an empty folder ");
    return when("if that seed is lost, ", byReader(onLaptop, onPi, fromCards, fromCards));
  }

  public static Remedy remove(String name) {
    Remedy leave = Remedy.command(Kind.WITH_SEED, "leave " + Shell.quote(name), Place.HERE);
    return withUpOr("host remove " + Shell.quote(name), leave);
  }

  public static Remedy reboot(String name) {
    return withUpOr("host reboot " + Shell.quote(name), of("on %s: reboot", name));
  }

  public static Remedy shutDown(String name) {
    return withUpOr("host shutdown " + Shell.quote(name), of("on %s: poweroff", name));
  }

  public static Remedy replaceCard(String name) {
    return withUpOr(
        "host replace-card " + Shell.quote(name),
        of("give %s a new card, and run the JAR from the stick there", name),
        of("bake a new card for %s, and boot it", name));
  }

  public static Remedy finishK3sUpgrade(String version) {
    return withUpOr(
        "up --k3s --k3s-version " + version,
        of("install K3s %s on the other Pis, one at a time", version));
  }

  /**
   * Changes a setting on all Pis.
   *
   * @param edit such as "set `manage-hosts: true`"
   */
  public static Remedy editing(String edit) {
    return bySsh(edit + " in cluster.yml, then: ", edit + " in cluster.yml on the stick, then ")
        .then(ROLL_OUT);
  }

  /** Doubles a quota, which is given in bytes. */
  public static Remedy raiseQuota(long quota) {
    return editing("set `%s: %dM` under `tuning:`".formatted(NodeConfig.QUOTA, 2 * quota >> 20));
  }

  /** `up` takes the steps between two versions by itself. */
  public static Remedy upgradeEtcd(EtcdUpgrade upgrade) {
    return withUpOr(
        "up --etcd " + upgrade.goal(), editing(upgrade.firstEdit()).then(upgrade.rest()));
  }

  /**
   * Returns the way to found a cluster whose seed one Pi shares from its own card. Only the others
   * count that seed as shared, and that Pi can join once they have a quorum.
   */
  public static Remedy seedFromOwnCard(int members) {
    if (members < 3) {
      return Remedy.of(
          "interrupt the run on that Pi, mount the share there too, and run from that mount on both");
    }
    return Remedy.of("interrupt the run on that Pi, run on all the others, and on that Pi last");
  }
}
