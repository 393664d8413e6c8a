package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.EtcdUpgrade;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.List;

/**
 * A remedy that depends on its {@link Reader}, with a spelling for each. {@link OwnersCommands}
 * picks one.
 */
public record ReaderRemedy(String laptop, String managedPi, String stick, String bakedCard) {
  /** Stands for the reader's own `--seed`. No argument of a command can have this character. */
  static final String SEED = "\0";

  private static final String NAME = "etcd-bootstrap ";
  static final String ELSEWHERE = "on your own machine: " + NAME;
  private static final String STICK_SEED = " --seed /media/usb/seed";
  private static final String APPLY_STICK = NAME + "apply --seed /media/usb";

  /** Repairs all Pis with the seed that they have. */
  public static final ReaderRemedy REPAIR_ALL = of("up", "run etcd-bootstrap on each Pi");

  /** Brings a changed seed to all Pis. */
  public static final ReaderRemedy ROLL_OUT =
      of(
          "up",
          "run the JAR from the stick on each Pi",
          "on each Pi, with the stick mounted: " + APPLY_STICK);

  /** Repairs or finishes something that only `up` does. */
  public static final ReaderRemedy UP = needingUp("up");

  public static final ReaderRemedy SET_UP_PIS =
      of("up", "run the JAR from the stick there", "boot their baked cards");
  public static final ReaderRemedy INSTALL_K3S = of("up --k3s", "on that Pi: etcd-bootstrap k3s");
  public static final ReaderRemedy REPAIR_K3S = of("up", INSTALL_K3S.stick);

  /** Writes the settings of a K3s server. */
  public static final ReaderRemedy SET_UP_K3S = onAnyPi("up --k3s", "etcd-bootstrap k3s");

  public static final ReaderRemedy MEET_K3S_NEEDS = onAnyPi("up", "etcd-bootstrap k3s");
  public static final ReaderRemedy REPAIR_HERE = onAnyPi("up", "etcd-bootstrap apply");
  public static final ReaderRemedy DEFRAGMENT =
      onAnyPi("cluster defrag", "run `etcd-bootstrap defrag` there");
  public static final ReaderRemedy SET_UP_ALERTS = of("up --alert", "the seed has no file `alert`");
  public static final ReaderRemedy UPDATE_ALPINE =
      of("host update", "on one Pi at a time: apk -U upgrade && reboot");
  public static final ReaderRemedy CHECK_CERTIFICATES =
      of("certs check", ELSEWHERE + "certs check" + STICK_SEED);

  public static final ReaderRemedy RENEW_CERTIFICATES =
      of("certs renew", ELSEWHERE + "certs renew" + STICK_SEED + " --ca-dir seed-ca")
          .then(ROLL_OUT);

  public static final ReaderRemedy CORRECT_ALERT =
      of("up --alert", ROLL_OUT.stick, ROLL_OUT.bakedCard)
          .after("enter it again: ", "correct the seed's file `alert`, then ");

  public static final ReaderRemedy USE_FIRST_SEED =
      new ReaderRemedy(
          "use the cluster's own seed: cd to the folder that contains it, or add --seed FOLDER",
          "use the cluster's own seed, " + ELSEWHERE + "up",
          "put the cluster's own seed onto the stick, then run again",
          "use the cluster's own seed, on the stick or for a new bake");

  public static final ReaderRemedy ADD_THIRD_PI =
      of("up root@ADDRESS", " to cluster.yml").after("add a third Pi: ", "add a third Pi");

  /**
   * @param command the words after the program's name on the owner's machine
   * @param withoutSsh what the owner of a stick or a baked card does instead
   */
  public static ReaderRemedy of(String command, String withoutSsh) {
    return of(command, withoutSsh, withoutSsh);
  }

  private static ReaderRemedy of(String command, String stick, String bakedCard) {
    return new ReaderRemedy(NAME + command + SEED, ELSEWHERE + command, stick, bakedCard);
  }

  private static ReaderRemedy onAnyPi(String command, String onPi) {
    return new ReaderRemedy(NAME + command + SEED, onPi, onPi, onPi);
  }

  /** Returns a command for a feature that a stick or a baked card does not have. */
  public static ReaderRemedy needingUp(String command) {
    return of(command, "this needs `up` and ssh; " + ELSEWHERE + command);
  }

  public static ReaderRemedy repair(List<String> names) {
    return onAnyPi("up", "run etcd-bootstrap on " + String.join(", ", names));
  }

  /** Brings a changed seed to one Pi before the others. */
  public static ReaderRemedy rollOutTo(String name) {
    return of(
        "up",
        "run the JAR from the stick on %s first".formatted(name),
        "on %s first, with the stick mounted: %s".formatted(name, APPLY_STICK));
  }

  /** Replaces a wrong seed with the one that the Pis have. */
  public static ReaderRemedy recoverSeed(String place, IpAddress member) {
    String lost = "if that seed is lost, ";
    String fetch = "up root@" + member;
    String aside = "mv %s %s && ".formatted(Shell.quote(place), Shell.quote(place + "-unused"));
    String fromCards = lost + "copy it from the Pis: see \"The stick is lost\" in docs/stick.md";
    return new ReaderRemedy(
        lost
            + "and `up` has never run, see \"The stick is lost\" in docs/stick.md; otherwise fetch it from the Pis: "
            + aside
            + NAME
            + fetch
            + SEED,
        lost + "fetch it into an empty folder " + ELSEWHERE + fetch,
        fromCards,
        fromCards);
  }

  public static ReaderRemedy remove(String name) {
    return of("host remove " + Shell.quote(name), NAME + "leave " + Shell.quote(name) + SEED);
  }

  public static ReaderRemedy reboot(String name) {
    return of("host reboot " + Shell.quote(name), "on %s: reboot".formatted(name));
  }

  public static ReaderRemedy shutDown(String name) {
    return of("host shutdown " + Shell.quote(name), "on %s: poweroff".formatted(name));
  }

  public static ReaderRemedy replaceCard(String name) {
    return of(
        "host replace-card " + Shell.quote(name),
        "give %s a new card, and run the JAR from the stick there".formatted(name),
        "bake a new card for %s, and boot it".formatted(name));
  }

  public static ReaderRemedy finishK3sUpgrade(String version) {
    return of(
        "up --k3s --k3s-version " + version,
        "install K3s %s on the other Pis, one at a time".formatted(version));
  }

  /**
   * Changes a setting on all Pis.
   *
   * @param edit such as "set `manage-hosts: true`"
   */
  public static ReaderRemedy editing(String edit) {
    return ROLL_OUT.after(
        edit + " in cluster.yml, then: ", edit + " in cluster.yml on the stick, then ");
  }

  /** Doubles a quota, which is given in bytes. */
  public static ReaderRemedy raiseQuota(long quota) {
    return editing("set `%s: %dM` under `tuning:`".formatted(NodeConfig.QUOTA, 2 * quota >> 20));
  }

  /** `up` takes the steps between two versions by itself. */
  public static ReaderRemedy upgradeEtcd(EtcdUpgrade upgrade) {
    ReaderRemedy byHand = editing(upgrade.firstEdit());
    return of(
        "up --etcd " + upgrade.goal(),
        byHand.stick + upgrade.rest(),
        byHand.bakedCard + upgrade.rest());
  }

  /** Puts words in front, which differ for an owner who has no ssh. */
  public ReaderRemedy after(String withUp, String withoutSsh) {
    return new ReaderRemedy(
        withUp + laptop, withUp + managedPi, withoutSsh + stick, withoutSsh + bakedCard);
  }

  private ReaderRemedy then(ReaderRemedy next) {
    String then = "; then ";
    return new ReaderRemedy(
        laptop + " && " + next.laptop,
        managedPi + then + next.managedPi,
        stick + then + next.stick,
        bakedCard + then + next.bakedCard);
  }
}
