package io.github.etcdbootstrap.owner.card;

import io.github.etcdbootstrap.core.host.FileErrors;
import io.github.etcdbootstrap.core.host.Folders;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.seed.OwnersFile;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An SD card with Alpine's image for the Raspberry Pi, mounted on the owner's machine.
 *
 * @param release the name of Alpine's version in the folders of its mirrors
 */
public record BootMedium(Path folder, String release) {
  private static final String RELEASE = ".alpine-release";
  private static final String COMMAND_LINE = "cmdline.txt";
  private static final String PACKAGES = "apks/aarch64";

  /** The text in that file, for example `alpine-rpi-3.22.1 250715`. */
  private static final Pattern NAMED =
      Pattern.compile("alpine-[a-z-]+-(?:(\\d+\\.\\d+)\\.\\d+(?:_rc\\d+)?|[\\w.]+)(?:\\s.*)?");

  /** Matches the versions before 3.15, the first one with Java 17. */
  private static final Pattern OLD = Pattern.compile("v([0-2]\\.\\d+|3\\.(\\d|1[0-4]))");

  /**
   * The end of an overlay's name. Alpine's boot takes any file for an overlay whose name contains
   * this.
   */
  private static final String OVERLAY = ".apkovl.tar.gz";

  /** The name of a file that is not finished. Alpine's boot ignores it. */
  private static final String TEMPORARY = "etcd-bootstrap.new";

  /**
   * The start of the names under which macOS stores extra data on file systems that have no place
   * for it.
   */
  private static final String BESIDE = "._";

  private static final byte[] APPLE_DOUBLE = {0, 5, 22, 7};
  private static final int LARGEST = 1 << 20;

  /**
   * Returns the cards that are mounted on this machine: by hand, by a desktop, or as a drive in
   * WSL.
   */
  public static List<BootMedium> mounted() {
    return mounted(Path.of("/"));
  }

  public static List<BootMedium> mounted(Path root) {
    Path media = root.resolve("media");
    return Stream.of(
            Stream.of(media, root.resolve("Volumes"), root.resolve("mnt")),
            entries(media).stream(),
            entries(root.resolve("run/media")).stream())
        .flatMap(places -> places)
        .flatMap(place -> entries(place).stream())
        .filter(BootMedium::isOne)
        .map(BootMedium::of)
        .toList();
  }

  /**
   * Returns the card that is mounted in this folder.
   *
   * @throws BadInput if the folder does not contain Alpine's image
   */
  public static BootMedium at(String place) {
    try {
      Path folder = Path.of(place).toAbsolutePath().normalize();
      if (!Files.exists(folder)) {
        BadInput.throwIfAny(OwnersFile.explainMissing("", place).stream().toList());
      }
      if (!isOne(folder)) {
        throw new BadInput(
            SafeText.uri(place)
                + (Files.isDirectory(folder)
                    ? " does not have Alpine's image for the Raspberry Pi"
                    : " is not a folder"),
            "write the image to the card, plug it in once more, and name the folder where it is"
                + " mounted");
      }
      return of(folder);
    } catch (InvalidPathException e) {
      throw new BadInput(SafeText.text(place) + " is not a path", "name a folder");
    }
  }

  private static boolean isOne(Path folder) {
    return Files.isRegularFile(folder.resolve(RELEASE))
        && Files.isRegularFile(folder.resolve(COMMAND_LINE));
  }

  private static BootMedium of(Path folder) {
    Path file = folder.resolve(RELEASE);
    Matcher named = NAMED.matcher(read(file).text().strip());
    if (!named.matches()) {
      throw new BadInput(
          file + " does not say which Alpine this is", "write Alpine's image to the card again");
    }
    // Development versions are in the folder edge.
    return new BootMedium(folder, named.group(1) == null ? "edge" : "v" + named.group(1));
  }

  private static List<Path> entries(Path folder) {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of();
    }
  }

  private static Content read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return Content.of(in.readNBytes(LARGEST));
    } catch (IOException e) {
      throw FileErrors.of("reading", file, e);
    }
  }

  public String place() {
    return folder.toString();
  }

  /** Checks that a host will start from this card with an overlay of this program. */
  private void requireFree() {
    Matcher old = OLD.matcher(release);
    if (old.matches()) {
      throw new BadInput(
          "%s has Alpine %s, for which there is no Java 17".formatted(folder, old.group(1)),
          "write a newer image to the card");
    }
    if (!Files.isDirectory(folder.resolve(PACKAGES))) {
      throw new BadInput(
          folder + " has Alpine's image for a 32-bit Raspberry Pi",
          "write alpine-rpi-…-aarch64.img.gz to the card");
    }
    for (Path overlay : overlays()) {
      if (CardOverlay.numberOf(read(overlay)).isEmpty()) {
        throw new BadInput(
            overlay + " is an overlay from another program, and may contain all settings of a Pi",
            "delete it if nobody needs it; otherwise use another card");
      }
    }
    if (isReadOnly()) {
      throw new BadInput(
          folder + " is mounted read-only",
          "see that the small switch at the card's edge is not on LOCK, and plug it in once more");
    }
  }

  private boolean isReadOnly() {
    try {
      return Files.getFileStore(folder).isReadOnly();
    } catch (IOException e) {
      // If the file system is read-only after all, writing to it will fail.
      return false;
    }
  }

  /**
   * Returns the overlays on the card, in any order. Alpine's boot uses the first one that the file
   * system lists.
   */
  private List<Path> overlays() {
    return named().stream().filter(file -> !isBeside(file)).toList();
  }

  /**
   * Returns all files that are named like overlays. Capital letters do not matter, because FAT
   * ignores them.
   */
  private List<Path> named() {
    try {
      return Folders.names(folder).stream()
          .filter(name -> name.toLowerCase(Locale.ROOT).contains(OVERLAY))
          .map(folder::resolve)
          .filter(file -> !Files.isDirectory(file))
          .toList();
    } catch (IOException e) {
      throw FileErrors.of("reading", folder, e);
    }
  }

  private static boolean isBeside(Path file) {
    return file.getFileName().toString().startsWith(BESIDE)
        && Arrays.equals(Arrays.copyOf(read(file).bytes(), APPLE_DOUBLE.length), APPLE_DOUBLE);
  }

  /**
   * Returns the name of the host for which the card has already been prepared, taken from its
   * overlay.
   */
  public Optional<String> host() {
    return overlays().stream()
        .map(overlay -> overlay.getFileName().toString().replace(OVERLAY, ""))
        .findFirst();
  }

  /** Returns the card numbers for which the card has already been prepared. */
  public List<String> numbers() {
    return overlays().stream()
        .flatMap(overlay -> CardOverlay.numberOf(read(overlay)).stream())
        .toList();
  }

  /**
   * Writes an overlay, and removes any earlier one of this program. The new file appears only when
   * it is complete and synced.
   *
   * @throws BadInput if a host would not start from this card with the overlay
   */
  public void write(CardOverlay overlay) {
    requireFree();
    Content content = overlay.toContent();
    Path target = folder.resolve(overlay.host() + OVERLAY);
    Path temporary = folder.resolve(TEMPORARY);
    try {
      Files.write(temporary, content.bytes());
      flush(temporary, StandardOpenOption.WRITE);
      if (!read(temporary).equals(content)) {
        throw new FileSystemException(
            target.toString(), null, "what was written there reads back differently");
      }
      for (Path old : overlays()) {
        if (!old.equals(target)) {
          Files.delete(old);
        }
      }
      Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
      for (Path file : named()) {
        if (isBeside(file)) {
          Files.delete(file);
        }
      }
      flushNames();
    } catch (IOException e) {
      throw FileErrors.of("writing", target, e);
    } finally {
      temporary.toFile().delete();
    }
  }

  /**
   * Syncs a file or folder. On drives of Windows in WSL, that only works for files that are open
   * for writing.
   */
  private static void flush(Path path, StandardOpenOption how) throws IOException {
    try (FileChannel channel = FileChannel.open(path, how)) {
      channel.force(true);
    }
  }

  /** Syncs the folder where that is possible. Ejecting the card does it too. */
  private void flushNames() {
    try {
      flush(folder, StandardOpenOption.READ);
    } catch (IOException e) {
      // Not every system can sync a folder.
    }
  }
}
