package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.YamlFields;
import io.github.etcdbootstrap.core.text.YamlReader;
import java.net.URI;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds the seed: in the place that the owner named, or otherwise on a stick or beside the JAR.
 *
 * @param root the root folder of the machine: `/`, except in tests
 * @param isNeeded whether the run cannot do with the copy on the card, and so waits for a share
 */
public record SeedPlaces(Path root, NetworkShares shares, boolean isNeeded) {
  public static final String VARIABLE = "ETCD_BOOTSTRAP_SEED";

  static final String FILE = Layout.SEED_SETTING.value();
  private static final String KEY = "seed";
  private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+:.*");

  public static SeedPlaces onThisMachine(NetworkShares shares, boolean isNeeded) {
    return new SeedPlaces(Path.of("/"), shares, isNeeded);
  }

  /**
   * Returns the seed in the first place that the owner named, or otherwise the first that is found.
   * If there is none, returns the copy that is kept on the card. So does a share that cannot be
   * read, unless `--seed` names it.
   *
   * @param flag the value of `--seed`
   * @param jarFolder the folder of the running JAR
   * @throws BadInput if a named place is invalid, if two media carry a seed, or if there is no seed
   */
  public Seed find(Optional<String> flag, Map<String, String> environment, Path jarFolder) {
    boolean mustWait =
        flag.isPresent()
            || !MountedMedia.carriesSeed(root.resolve(Layout.KEPT_SEED.value().substring(1)));
    if (mustWait && !isNeeded) {
      return new SeedPlaces(root, shares, true).find(flag, environment, jarFolder);
    }
    try {
      return named(flag, environment)
          .or(() -> found(jarFolder))
          .orElseThrow(() -> nowhere(display(jarFolder)));
    } catch (NoSeed e) {
      return FolderSeed.kept(root, new FolderSeed.Missing(e.problems().get(0).cause(), false))
          .orElseThrow(() -> e);
    } catch (NetworkShares.Unreachable e) {
      if (flag.isPresent()) {
        throw e;
      }
      return FolderSeed.kept(root, new FolderSeed.Missing(e.problem().cause(), true))
          .orElseThrow(() -> e);
    }
  }

  /**
   * Returns the seed beside the JAR if another one is used. The owner may expect it to take effect.
   */
  public Optional<String> unusedSeedBesideJar(Seed used, Path jarFolder) {
    Path folder = root.resolve(used.place().substring(1));
    return MountedMedia.seedAt(jarFolder, MountedMedia::carriesSeed)
        .filter(beside -> !MountedMedia.real(beside).equals(MountedMedia.real(folder)))
        .map(this::display);
  }

  /**
   * Returns the seed in the place that the owner named. If it is not there, that is an error, and
   * no other place is tried.
   */
  private Optional<Seed> named(Optional<String> flag, Map<String, String> environment) {
    Optional<String> variable =
        Optional.ofNullable(environment.get(VARIABLE)).filter(place -> !place.isBlank());
    return flag.map(place -> named("--seed", place))
        .or(() -> variable.map(place -> named(VARIABLE, place)))
        .or(this::inFile);
  }

  /**
   * A share that does not answer may have the seed. Then only a seed beside the JAR or on a stick
   * counts.
   */
  private Optional<Seed> found(Path jarFolder) {
    Map<Path, NetworkShares.Unreachable> unknown = new LinkedHashMap<>();
    for (Predicate<Path> carries :
        List.<Predicate<Path>>of(MountedMedia::carriesSeed, MountedMedia::looksLikeSeed)) {
      Optional<Found> found = at(jarFolder, carries, true).or(() -> onMedium(carries, unknown));
      if (found.isPresent()) {
        return Optional.of(found.get().seed());
      }
    }
    if (unknown.isEmpty()) {
      return Optional.empty();
    } else if (!isNeeded) {
      throw unknown.values().iterator().next();
    }
    unknown.keySet().forEach(medium -> at(medium, MountedMedia::carriesSeed, true));
    return new SeedPlaces(root, shares, false).found(jarFolder);
  }

  /** A seed, and its folder without links. */
  private record Found(FolderSeed seed, Path real) {}

  private Optional<Found> at(Path place, Predicate<Path> carries, boolean waits) {
    return shares.search(
        place.resolve(MountedMedia.SEED),
        waits,
        guard ->
            MountedMedia.seedAt(place, carries)
                .map(folder -> new Found(open(folder, guard), MountedMedia.real(folder))));
  }

  /** Reads from a share at once, since a NAS whose disks hang may still answer a probe. */
  private FolderSeed open(Path folder, SeedGuard guard) {
    FolderSeed seed = FolderSeed.under(root, folder, guard);
    if (seed.isOnShare()) {
      FolderSeed.under(root, folder, SeedGuard.NONE).read(ClusterSpec.FILE);
    }
    return seed;
  }

  /**
   * Returns the seed below /media. A folder with two names, through a link, counts once.
   *
   * @param unknown receives the shares that do not answer
   */
  private Optional<Found> onMedium(
      Predicate<Path> carries, Map<Path, NetworkShares.Unreachable> unknown) {
    Map<Path, Found> seeds = new LinkedHashMap<>();
    for (Path medium :
        MisnamedFiles.entries(root.resolve("media"))
            .filter(one -> !unknown.containsKey(one))
            .toList()) {
      try {
        at(medium, carries, false).ifPresent(found -> seeds.putIfAbsent(found.real(), found));
      } catch (NetworkShares.Unreachable e) {
        unknown.put(medium, e);
      }
    }
    List<String> places = seeds.values().stream().map(found -> found.seed().place()).toList();
    if (places.size() > 1) {
      throw new BadInput(
          "two media carry a seed: " + String.join(" and ", places),
          "take one out, or name the right one: --seed " + places.get(0));
    }
    return seeds.values().stream()
        .filter(found -> unknown.isEmpty() || !found.seed().isOnShare())
        .findFirst();
  }

  private String display(Path folder) {
    return FolderSeed.shownFrom(root, folder).value();
  }

  private static BadInput nowhere(String jarFolder) {
    return new NoSeed(
        "no seed found (a folder with cluster.yml); looked at %s (not set), %s (missing), %s, %s"
                .formatted(VARIABLE, FILE, jarFolder, jarFolder)
            + "/seed, /media/* and /media/*/seed",
        "plug in the stick and mount it, or name the folder: --seed FOLDER. For certificates without a cluster.yml, `seed init` writes one");
  }

  /** No seed was found where one should be. The copy on the card may be used instead. */
  public static final class NoSeed extends BadInput {
    private static final long serialVersionUID = 1L;

    NoSeed(String cause, String remedy) {
      super(cause, remedy);
    }

    NoSeed(String cause, Remedy remedy) {
      super(cause, remedy);
    }
  }

  /**
   * Returns the seed in a place from the command line or the environment, relative to the working
   * folder.
   */
  private Seed named(String where, String place) {
    String prefix = where + " " + SafeText.uri(place) + ": ";
    return seedIn(prefix, path(prefix, place));
  }

  /** Returns the seed that `/etc/etcd-bootstrap.yml` names; empty if that file does not exist. */
  Optional<Seed> inFile() {
    Path file = root.resolve(FILE.substring(1));
    if (Files.notExists(file)) {
      return Optional.empty();
    } else if (!Files.isRegularFile(file)) {
      throw new BadInput(
          FILE + " is not a file", "write `seed: /media/usb` in a file, or remove it");
    }
    byte[] bytes = SeedFiles.read(FILE, file).bytes();
    YamlFields fields = new YamlFields(FILE, YamlReader.readMapping(FILE, bytes));
    boolean isThere =
        fields.allowOnly(Set.of(KEY)).required(KEY, "write `seed: /media/usb`, or remove the file");
    String place = isThere ? fields.string(KEY).orElse("") : "";
    fields.throwIfBad();
    String named = fields.place(fields.mapping().lineOf(KEY), KEY) + SafeText.uri(place) + ": ";
    Path path = path(named, place);
    if (!path.isAbsolute()) {
      throw new BadInput(
          named + "not an absolute path", "begin it with a slash, or write a file: URI");
    }
    return Optional.of(seedIn(named, root.resolve(path.getRoot().relativize(path))));
  }

  private static Path path(String prefix, String place) {
    if (place.isBlank()) {
      throw new BadInput(prefix + "an empty name", "name the folder that holds cluster.yml");
    }
    boolean isFile = place.regionMatches(true, 0, "file:", 0, "file:".length());
    if (!isFile && SCHEME.matcher(place).matches()) {
      throw new BadInput(
          prefix + "not supported yet; a seed must be a folder",
          "copy the seed to a folder or a stick and name that");
    }
    try {
      return isFile ? Path.of(URI.create(place)) : Path.of(place);
    } catch (IllegalArgumentException | FileSystemNotFoundException e) {
      throw new BadInput(
          prefix + (isFile ? "not a file: URI of a folder" : "not a path"),
          "name the folder that holds cluster.yml, such as file:///media/usb/seed");
    }
  }

  private Seed seedIn(String prefix, Path path) {
    return shares.search(
        path.toAbsolutePath().resolve(MountedMedia.SEED),
        isNeeded,
        guard -> seedIn(prefix, path, guard));
  }

  private Seed seedIn(String prefix, Path path, SeedGuard guard) {
    Path absolute = path.toAbsolutePath().normalize();
    Optional<Path> seed = MountedMedia.seedAt(absolute);
    if (seed.isPresent()) {
      return open(seed.get(), guard);
    }
    String folder = SafeText.text(display(absolute));
    if (!Files.exists(path)) {
      throw new NoSeed(
          prefix + "there is no folder " + folder,
          Remedy.of(
              "mount it (is the stick plugged in?) or correct the name%s",
              OwnersFile.explainMissing("", absolute.toString())
                  .map(near -> near.remedy().after("; "))
                  .orElse(Remedy.NONE)));
    } else if (!Files.isDirectory(path)) {
      throw new BadInput(prefix + folder + " is a file", "name the folder that holds cluster.yml");
    }
    throw new NoSeed(
        prefix + "there is no " + folder + "/" + ClusterSpec.FILE,
        MisnamedFiles.hint(path, ClusterSpec.FILE)
            + "name the folder that holds cluster.yml, or one whose folder `seed` does");
  }
}
