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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the seed: in the place that the owner named, or otherwise on a stick or beside the JAR.
 *
 * @param root the root folder of the machine: `/`, except in tests
 */
public record SeedPlaces(Path root) {
  public static final String VARIABLE = "ETCD_BOOTSTRAP_SEED";

  static final String FILE = Layout.SEED_SETTING.value();
  private static final String KEY = "seed";
  private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+:.*");

  /**
   * Returns the seed in the first place that the owner named, or otherwise the first that is found.
   * If there is none, returns the copy that is kept on the card.
   *
   * @param flag the value of `--seed`
   * @param jarFolder the folder of the running JAR
   * @throws BadInput if a named place is invalid, if two media carry a seed, or if there is no seed
   */
  public Seed find(Optional<String> flag, Map<String, String> environment, Path jarFolder) {
    try {
      return named(flag, environment)
          .or(() -> found(jarFolder, MountedMedia::carriesSeed))
          .or(() -> found(jarFolder, MountedMedia::looksLikeSeed))
          .orElseThrow(() -> nowhere(display(jarFolder)));
    } catch (NoSeed e) {
      return FolderSeed.kept(root, e.problems().get(0).cause()).orElseThrow(() -> e);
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

  private Optional<Seed> found(Path jarFolder, Predicate<Path> carries) {
    return MountedMedia.seedAt(jarFolder, carries)
        .or(() -> onMedium(carries))
        .map(folder -> FolderSeed.under(root, folder));
  }

  private Optional<Path> onMedium(Predicate<Path> carries) {
    List<Path> seeds = MountedMedia.seeds(root.resolve("media"), carries);
    if (seeds.size() > 1) {
      throw new BadInput(
          "two media carry a seed: "
              + seeds.stream().map(this::display).collect(Collectors.joining(" and ")),
          "take one out, or name the right one: --seed " + display(seeds.get(0)));
    }
    return seeds.stream().findFirst();
  }

  private String display(Path folder) {
    return FolderSeed.shownFrom(root, folder).value();
  }

  private static BadInput nowhere(String jarFolder) {
    return new NoSeed(
        "no seed found (a folder with cluster.yml); looked at %s (not set), %s (missing), %s, %s"
                .formatted(VARIABLE, FILE, jarFolder, jarFolder)
            + "/seed, /media/* and /media/*/seed",
        "plug in the stick and mount it, or name the folder: --seed FOLDER");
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
    Path absolute = path.toAbsolutePath().normalize();
    Optional<Path> seed = MountedMedia.seedAt(absolute);
    if (seed.isPresent()) {
      return FolderSeed.under(root, seed.get());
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
