package io.github.etcdbootstrap.owner.card;

import io.github.etcdbootstrap.core.host.FileErrors;
import io.github.etcdbootstrap.core.host.HostFolders;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.seed.FolderOwner;
import io.github.etcdbootstrap.core.text.BadInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An SD card with Alpine's image for the Raspberry Pi, mounted on the owner's machine.
 *
 * @param release the name of Alpine's version in the folders of its mirrors
 */
public record BootMedium(Path folder, String release) implements MountedCard {
  static final String RELEASE = ".alpine-release";
  static final String COMMAND_LINE = "cmdline.txt";
  static final String PACKAGES = "apks/aarch64";
  private static final String ERASE =
      "choose Erase in Raspberry Pi Imager, plug the card back in, and run this again";
  static final String UNLOCK =
      "make sure that the small switch at the card's edge is not on LOCK, and plug the card in again";

  /** The text in the file of the release, for example `alpine-rpi-3.22.1 250715`. */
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

  /** The names in the top folder of Alpine's image. The script `install` has the same list. */
  private static final Pattern OF_ALPINE =
      Pattern.compile(
          "(?i)apks|boot|cache|efi|firmware|overlays|\\.alpine-release|.*\\.apkovl\\.tar\\.gz.*"
              + "|.*\\.dtb|bootcode\\.bin|fixup.*\\.dat|start.*\\.elf|(cmdline|config|usercfg)\\.txt"
              + "|lost\\+found");

  private static final byte[] APPLE_DOUBLE = {0, 5, 22, 7};
  private static final int LARGEST = 1 << 20;

  static boolean isOne(Path folder) {
    return Files.isRegularFile(folder.resolve(RELEASE))
        && Files.isRegularFile(folder.resolve(COMMAND_LINE));
  }

  static BootMedium of(Path folder) {
    Path file = folder.resolve(RELEASE);
    return release(read(file).text())
        .map(release -> new BootMedium(folder, release))
        .orElseThrow(() -> new BadInput(file + " does not say which Alpine this is", ERASE));
  }

  /** Reads the text of the file .alpine-release. Development versions are in the folder edge. */
  static Optional<String> release(String text) {
    return Optional.of(NAMED.matcher(text.strip()))
        .filter(Matcher::matches)
        .map(named -> named.group(1) == null ? "edge" : "v" + named.group(1));
  }

  /** Refuses a release for which `up` would erase the card, and then find no Java. */
  static void requireJava(Path where, String release, String remedy) {
    Matcher old = OLD.matcher(release);
    if (old.matches()) {
      throw new BadInput(
          "%s has Alpine %s, for which there is no Java 17".formatted(where, old.group(1)), remedy);
    }
  }

  private static Content read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return Content.of(in.readNBytes(LARGEST));
    } catch (IOException e) {
      throw FileErrors.of("reading", file, e);
    }
  }

  @Override
  public String place() {
    return folder.toString();
  }

  @Override
  public String describe() {
    return place() + host().map(" for "::concat).orElse("");
  }

  /** Returns the names of what the owner has put beside Alpine's files. */
  List<String> ownersFiles() {
    return FileErrors.reading(folder, folder, HostFolders::names).stream()
        .filter(name -> !OF_ALPINE.matcher(name).matches() && !name.equals(TEMPORARY))
        .filter(name -> !BlankCard.SYSTEM_FILE.matcher(name).matches())
        .sorted()
        .toList();
  }

  /** Checks that a host will start from this card with an overlay of this program. */
  private void requireFree() {
    requireJava(folder, release, ERASE);
    if (!Files.isDirectory(folder.resolve(PACKAGES))) {
      throw new BadInput(folder + " has Alpine's image for a 32-bit Raspberry Pi", ERASE);
    }
    for (Path overlay : overlays()) {
      if (CardOverlay.numberOf(read(overlay)).isEmpty()) {
        throw new BadInput(
            overlay + " is an overlay from another program, and may contain all settings of a Pi",
            "delete it if you do not need it; otherwise use another card");
      }
    }
    if (isReadOnly()) {
      throw new BadInput(folder + " is mounted read-only", UNLOCK);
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
    return FileErrors.reading(folder, folder, HostFolders::names).stream()
        .filter(name -> name.toLowerCase(Locale.ROOT).contains(OVERLAY))
        .map(folder::resolve)
        .filter(file -> !Files.isDirectory(file))
        .toList();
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

  @Override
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
      Files.deleteIfExists(temporary);
      FolderOwner.inherit(Files.write(temporary, content.bytes()));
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
      flushNames(folder);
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
  static void flush(Path path, StandardOpenOption how) throws IOException {
    try (FileChannel channel = FileChannel.open(path, how)) {
      channel.force(true);
    }
  }

  /** Syncs a folder where that is possible. Ejecting the card does it too. */
  static void flushNames(Path folder) {
    try {
      flush(folder, StandardOpenOption.READ);
    } catch (IOException e) {
      // Not every system can sync a folder.
    }
  }
}
