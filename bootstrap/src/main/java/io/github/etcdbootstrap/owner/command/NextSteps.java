package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The instructions that `seed init` prints after it has made a seed. Every command in them can be
 * pasted as it is.
 *
 * @param jar the running JAR, which has to be copied too
 * @param hasKey whether the CA's key is in its folder; false also if nothing had to be issued
 * @param started whether hosts had run with this seed before
 */
record NextSteps(
    ClusterSpec spec,
    OwnersFolder seed,
    OwnersFolder authority,
    boolean hasKey,
    HostPath jar,
    Started started) {
  private static final String SEED_NAME = "seed";
  private static final String STICK = "/media/usb";
  private static final String RUN_ON_EACH =
      "Take the stick from host to host, mount it at the same place, and run:\n";
  private static final Remedy FOR_RUNNING_CLUSTER =
      Remedy.of(
          """
          2. Run %s with this seed on each host, one after the other.
             New members join, and the others apply what has changed.
          """,
          Remedy.PROGRAM);

  /** Tells whether hosts have run with this seed. */
  enum Started {
    NO,
    /**
     * Hosts may have run with a stick that was made from this folder, and left their records there.
     */
    MAYBE,
    YES;

    /** Returns the answer for a folder before the seed in it is changed. */
    static Started of(OwnersFolder seed) {
      if (seed.read(ClusterSpec.FILE).isEmpty()) {
        return NO;
      }
      return seed.asSeed().list(Seed.MARKS).isEmpty() ? MAYBE : YES;
    }
  }

  Remedy text() {
    String key =
        hasKey
            ? "Keep %s, and never copy it to a host.\n"
                + "   Its key is needed to add members and renew certificates.\n"
            : "The CA's key is not in %s.\n"
                + "   To add members or renew certificates, name its folder: --ca-dir FOLDER\n";
    return Remedy.of(
        "\n%s is ready. Next:\n1. %s%s%s",
        seed.place(),
        key.formatted(authority.place()),
        started == Started.YES
            ? FOR_RUNNING_CLUSTER
            : seed.isOnMedium() ? Remedy.of(onThisStick()) : anywhere(),
        started == Started.NO && !spec.versionNamed() ? recommendedEtcd() : Remedy.NONE);
  }

  /**
   * Recommends another version of etcd. It is not simply used, because older scripts put the
   * release for the default version next to the seed.
   */
  private Remedy recommendedEtcd() {
    return Remedy.of(
        "You named no etcd, so the seed uses %s. To choose a newer one, before any host runs:\n  %s\n",
        spec.version(),
        Remedy.owners(
            "seed init --seed "
                + Shell.quote(seed.place())
                + " --etcd "
                + PinnedReleases.load().recommended()));
  }

  /**
   * Returns the steps for a seed that was made on a stick. The JAR belongs next to the folder if it
   * has the name that the JAR looks for, otherwise into it.
   */
  private String onThisStick() {
    HostPath folder = HostPath.of(seed.place());
    HostPath top = folder.name().equals(SEED_NAME) ? folder.parent() : folder;
    String put =
        jar.parent().equals(top)
            ? ""
            : "Put this JAR on the stick:\n" + line("cp", jar.value(), top + "/") + "   ";
    return "2. " + put + RUN_ON_EACH + line("java", "-jar", top.child(jar.name()).value());
  }

  private Remedy anywhere() {
    return Remedy.of(
        """
        %s the seed and this JAR to one stick, mounted at %s here:
        %s   %s%s   With ssh to the Pis you need no stick:
        %s\
        """,
        started == Started.MAYBE
            ? forRunningCluster().then("3. If none has run yet, copy")
            : Remedy.of("2. Copy"),
        STICK,
        line("cp", "-r", seed.place(), jar.value(), STICK + "/"),
        RUN_ON_EACH,
        runFromStick(),
        Remedy.of("     %s\n", Remedies.UP.with("--seed " + Shell.quote(seed.place()))));
  }

  /**
   * Returns the step for a cluster that may run already. The stick has newer records than the
   * folder that it was made from, so only new files are copied.
   */
  private Remedy forRunningCluster() {
    return Remedy.of(
        """
        2. If hosts have run with this seed: copy only the new files to the stick that
           they use, and run %s on each, one after the other:
             cp %s/cluster.yml %s/*.pem %s
        """,
        Remedy.PROGRAM,
        Shell.quote(seed.place()),
        Shell.quote(seed.place()),
        Shell.quote(STICK + "/" + name() + "/"));
  }

  private String runFromStick() {
    String run = STICK + "/" + jar.name();
    return name().equals(SEED_NAME)
        ? line("java", "-jar", run)
        : line("java", "-jar", run, "--seed", STICK + "/" + name());
  }

  private String name() {
    return HostPath.of(seed.place()).name();
  }

  private static String line(String... words) {
    return Stream.of(words).map(Shell::quote).collect(Collectors.joining(" ", "     ", "\n"));
  }
}
