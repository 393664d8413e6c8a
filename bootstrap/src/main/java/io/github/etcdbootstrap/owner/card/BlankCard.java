package io.github.etcdbootstrap.owner.card;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.etcdbootstrap.core.host.FileErrors;
import io.github.etcdbootstrap.core.host.HostFolders;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.FolderOwner;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;

/**
 * A card without Alpine. A Pi boots from it once Alpine's files are on its FAT partition. Nothing
 * here formats a card or deletes a file of the owner's.
 */
public final class BlankCard implements MountedCard {
  /**
   * The file that is written before Alpine's files, and removed after them. It lists their names in
   * the top folder, to tell them from files that the owner may have added.
   */
  static final String MARKER = "etcd-bootstrap.unfinished";

  /** Files that Windows, macOS and Linux desktops leave on an empty drive. */
  static final Pattern SYSTEM_FILE =
      Pattern.compile(
          "(?i)\\._.*|\\.Trash(es|-\\d+)?|\\.fseventsd|\\.Spotlight-.*|\\.DS_Store"
              + "|\\.TemporaryItems|System Volume Information|\\$RECYCLE\\.BIN");

  /** The size of the smallest card on which `up` installs Alpine. */
  private static final long SMALLEST = 3_500_000L * 512;

  private static final int LARGEST_MARKER = 1 << 16;

  private final Drive drive;
  private final Path folder;
  private final Function<Path, Optional<Drive>> drives;

  BlankCard(Drive drive, Function<Path, Optional<Drive>> drives) {
    this.drive = drive;
    this.folder = drive.folder();
    this.drives = drives;
  }

  static boolean isUnfinished(Path folder) {
    return Files.isRegularFile(folder.resolve(MARKER));
  }

  /** Returns whether an earlier run has begun to write Alpine to this card. */
  public boolean isUnfinished() {
    return isUnfinished(folder);
  }

  /** Returns whether `up` will refuse this card, unless it is larger than its partition. */
  public boolean isSmall() {
    return drive.size() < SMALLEST;
  }

  @Override
  public String place() {
    return folder.toString();
  }

  @Override
  public String describe() {
    return drive.describe();
  }

  @Override
  public List<String> numbers() {
    return List.of();
  }

  /** Returns why Alpine must not be written here, or why a Pi would not boot it. */
  Optional<Problem> problem() {
    if (drive.isInternal()) {
      return drive.internalProblem();
    } else if (drive.format().equals(Drive.UNKNOWN)) {
      return drive.problem(
          "is a Windows drive, and powershell.exe does not say which format it has",
          "write alpine-rpi-…-aarch64.img.gz to the card with Raspberry Pi Imager, and mount it"
              + " again");
    } else if (!drive.format().equals(Drive.FAT)) {
      return drive.bootProblem();
    }
    List<String> files = ownersFiles();
    if (!files.isEmpty()) {
      return drive.problem(
          "is not empty: it has " + SafeText.text(String.join(", ", files)), Drive.ERASE);
    } else if (drive.sharingProblem().isPresent()) {
      return drive.sharingProblem();
    } else if (drive.isReadOnly()) {
      return drive.problem("is mounted read-only", BootMedium.UNLOCK);
    } else if (!Files.isWritable(folder)) {
      return drive.problem(
          "is mounted for another user",
          "mount it with your file manager, or with -o uid=$(id -u)");
    }
    return drive.bootProblem();
  }

  private List<String> ownersFiles() {
    Set<String> ours = begun();
    return FileErrors.reading(folder, folder, HostFolders::names).stream()
        .filter(name -> !SYSTEM_FILE.matcher(name).matches() && !name.equals(MARKER))
        .filter(name -> !ours.contains(name))
        .sorted()
        .toList();
  }

  /** Returns the names in the marker. Capital letters do not matter, because FAT ignores them. */
  private Set<String> begun() {
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    if (isUnfinished()) {
      Path marker = folder.resolve(MARKER);
      try (InputStream in = Files.newInputStream(marker)) {
        new String(in.readNBytes(LARGEST_MARKER), UTF_8).lines().forEach(names::add);
      } catch (IOException e) {
        throw FileErrors.of("reading", marker, e);
      }
    }
    return names;
  }

  /**
   * Writes Alpine's files, and returns the card that now has them.
   *
   * @param progress receives the percentage that is on the card
   * @throws BadInput if the card is too small, or is no longer blank
   */
  public BootMedium write(AlpineTarball alpine, IntConsumer progress) {
    // The download may have taken minutes.
    if (drives.apply(folder).filter(drive::equals).isEmpty()) {
      throw new BadInput(
          describe() + " is no longer mounted",
          "plug the card back in, and run the same command again");
    }
    BadInput.throwIfAny(problem().stream().toList());
    try {
      requireRoom(alpine);
      mark(alpine);
      alpine.unpack(
          folder,
          percent -> {
            requireMarker();
            progress.accept(percent);
          });
      Files.delete(folder.resolve(MARKER));
      BootMedium.flushNames(folder);
    } catch (IOException e) {
      throw interrupted(FileErrors.of("writing Alpine to", folder, e).problem().cause());
    }
    return BootMedium.of(folder);
  }

  private void requireRoom(AlpineTarball alpine) throws IOException {
    long room = isUnfinished() ? drive.size() : Files.getFileStore(folder).getUsableSpace();
    if (Math.min(room, drive.size()) < alpine.size()) {
      throw new BadInput(
          "%s is too small: Alpine's files need %s"
              .formatted(describe(), SafeText.mebibytesNeeded(alpine.size())),
          "use a card of 2 GB or more; if this is one, choose Erase in Raspberry Pi Imager, which"
              + " frees all of it");
    }
  }

  private void mark(AlpineTarball alpine) throws IOException {
    Set<String> names = begun();
    if (names.addAll(alpine.topNames())) {
      Path marker = FolderOwner.inherit(Files.write(folder.resolve(MARKER), names));
      BootMedium.flush(marker, StandardOpenOption.WRITE);
      BootMedium.flushNames(folder);
    }
  }

  /** Stops if the card is gone. Its folder may still exist, on this machine's own disk. */
  private void requireMarker() {
    if (!isUnfinished()) {
      throw interrupted(folder + " was unmounted while Alpine was written to it");
    }
  }

  private static HostFailure interrupted(String cause) {
    return new HostFailure(
        cause,
        "plug the card back in, and run the same command again, which finishes it; if that fails"
            + " too, choose Erase in Raspberry Pi Imager");
  }
}
