package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.stream.Stream;

/** Thrown if a command is typed in a folder without the seed it needs. */
public final class SeedNotHere extends BadInput {
  private static final long serialVersionUID = 1L;
  private static final String SEED = "seed";

  public static final Remedy OR_NEW_CLUSTER =
      Remedy.of(
          "; or, for a new cluster: %s",
          Remedy.owners("up root@192.168.7.11 root@192.168.7.12 root@192.168.7.13"));

  public SeedNotHere(String cause, String remedy) {
    super(cause, remedy);
  }

  public SeedNotHere(String cause, Remedy remedy) {
    super(cause, remedy);
  }

  /** Returns how to get to a seed that exists. */
  public static String remedy() {
    return Files.exists(Path.of(ClusterSpec.FILE))
        ? "if this folder is the seed, add --seed ."
        : "cd to the folder that contains `seed`, or add --seed FOLDER";
  }

  /**
   * Stops a command that is typed inside `seed` or `seed-ca`, where it would miss the seed, or make
   * a second one.
   */
  public static void requireOutsideOfSeed() {
    requireOutsideOfSeed(Path.of("").toAbsolutePath());
  }

  static void requireOutsideOfSeed(Path here) {
    if (isSeed(here.resolve(SEED))) {
      return;
    }
    for (Path folder = here; folder.getParent() != null; folder = folder.getParent()) {
      String name = folder.getFileName().toString();
      if (name.matches("seed(-ca)?") && isSeed(folder.resolveSibling(SEED))) {
        int levels = here.getNameCount() - folder.getParent().getNameCount();
        throw new SeedNotHere(
            "you are inside `%s`; commands are typed in the folder that contains it"
                .formatted(name),
            "cd " + String.join("/", Collections.nCopies(levels, "..")));
      }
    }
  }

  /** Before the first `up`, a seed has only the files about its cards. */
  private static boolean isSeed(Path folder) {
    return Stream.of(ClusterSpec.FILE, CardSettings.FILE, SpareCards.FILE)
        .anyMatch(file -> Files.exists(folder.resolve(file)));
  }
}
