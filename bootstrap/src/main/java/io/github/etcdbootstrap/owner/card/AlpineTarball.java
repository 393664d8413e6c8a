package io.github.etcdbootstrap.owner.card;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.etcdbootstrap.core.host.FileErrors;
import io.github.etcdbootstrap.core.host.Sha256sum;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.seed.FolderOwner;
import io.github.etcdbootstrap.core.seed.OwnersFile;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** A file alpine-rpi-…-aarch64.tar.gz, which has the same files as Alpine's image for the Pi. */
public final class AlpineTarball {
  /** The end of the name of the file that has a tarball's checksum, as on Alpine's mirrors. */
  static final String SUM = ".sha256";

  private static final int BUFFER = 1 << 16;
  private static final int LONGEST_RELEASE = 200;

  /** A file takes whole clusters on a card, which have up to this many bytes. */
  private static final int CLUSTER = 32 << 10;

  private static final String NAME_IT =
      "pass an unmodified alpine-rpi-…-aarch64.tar.gz to --alpine";

  private final Path file;

  /** The size of each file and folder, by its path in the tarball. */
  private final Map<Path, Long> sizes = new LinkedHashMap<>();

  private String releaseText = "";

  private AlpineTarball(Path file) {
    this.file = file;
  }

  /**
   * Returns the tarball that an option names. It is compared with the checksum beside it.
   *
   * @param warning is told if there is no such checksum
   */
  public static AlpineTarball named(String option, String path, Consumer<String> warning) {
    String name = option + " " + SafeText.uri(path);
    try {
      Path file = Path.of(path);
      if (!Files.isRegularFile(file)) {
        BadInput.throwIfAny(OwnersFile.explainMissing(option + " ", path).stream().toList());
        throw new BadInput(name + " is not a file", NAME_IT);
      } else if (path.matches("(?i).*\\.(img|iso)(\\.gz)?")) {
        throw new BadInput(name + " is a disk image", NAME_IT);
      }
      boolean hasSum = Files.exists(sumFile(file));
      if (hasSum && !matchesItsSum(file)) {
        throw new BadInput(
            name + " does not have the checksum in " + sumFile(file), "download both files again");
      }
      AlpineTarball tarball = read(file);
      if (!hasSum) {
        warning.accept(
            "there is no %s; compare this SHA-256 with the one that Alpine publishes: %s"
                .formatted(sumFile(file), sumOf(file)));
      }
      return tarball;
    } catch (InvalidPathException e) {
      throw new BadInput(name + " is not a path", NAME_IT);
    }
  }

  private static Path sumFile(Path file) {
    return file.resolveSibling(file.getFileName() + SUM);
  }

  /** Returns whether the file beside this one has its checksum. */
  static boolean matchesItsSum(Path file) {
    return Files.isRegularFile(sumFile(file))
        && OwnersFile.at(sumFile(file)).text().toLowerCase(Locale.ROOT).contains(sumOf(file).hex());
  }

  static Sha256 sumOf(Path file) {
    return FileErrors.reading(file, file, real -> new Sha256sum().start(real).get());
  }

  /**
   * Reads the whole tarball, so that a wrong one is refused before the card is changed.
   *
   * @throws BadInput if it is damaged, or is not Alpine for a 64-bit Pi
   */
  static AlpineTarball read(Path file) {
    AlpineTarball tarball = new AlpineTarball(file);
    try {
      tarball.forEach(tarball::list);
    } catch (FileSystemException e) {
      throw FileErrors.of("reading", file, e);
    } catch (IOException | InvalidPathException e) {
      throw new BadInput(
          file
              + " is damaged, or is not a tarball: "
              + SafeText.text(Objects.toString(e.getMessage(), "it ends too early")),
          "delete it and download it again, or " + NAME_IT);
    }
    if (!Stream.of(BootMedium.RELEASE, BootMedium.COMMAND_LINE, BootMedium.PACKAGES)
        .allMatch(
            needed -> tarball.sizes.keySet().stream().anyMatch(at -> at.startsWith(needed)))) {
      throw new BadInput(file + " is not Alpine for a 64-bit Raspberry Pi", NAME_IT);
    }
    BootMedium.requireJava(file, tarball.release(), "use a newer release");
    return tarball;
  }

  private void list(Path path, TarArchiveEntry entry, InputStream content) throws IOException {
    Long size = entry.isLink() ? sizes.get(inside(entry.getLinkName())) : (Long) entry.getSize();
    if (size == null || entry.isSymbolicLink()) {
      throw new IOException("FAT cannot store the link " + path);
    }
    sizes.put(path, size);
    if (path.toString().equals(BootMedium.RELEASE)) {
      releaseText = new String(content.readNBytes(LONGEST_RELEASE), UTF_8);
    }
  }

  /** Returns the name of this version in the folders of Alpine's mirrors, such as v3.22. */
  public String release() {
    return BootMedium.release(releaseText)
        .orElseThrow(() -> new BadInput(file + " does not say which Alpine this is", NAME_IT));
  }

  /** Returns the most bytes that the files take on a card. */
  long size() {
    return sizes.values().stream().mapToLong(size -> size + CLUSTER).sum();
  }

  /** Returns the names that the top folder of a card gets. */
  List<String> topNames() {
    return sizes.keySet().stream().map(path -> path.getName(0).toString()).distinct().toList();
  }

  /**
   * Writes and syncs all files. FAT has neither owners, modes nor links.
   *
   * @param progress receives the percentage that is written, before each file
   */
  void unpack(Path folder, IntConsumer progress) throws IOException {
    long total = size();
    AtomicLong written = new AtomicLong();
    forEach(
        (path, entry, content) -> {
          progress.accept((int) (100 * written.getAndAdd(entry.getSize() + CLUSTER) / total));
          Path target = folder.resolve(path);
          FolderOwner.createFolders(entry.isDirectory() ? target : target.getParent());
          if (entry.isLink()) {
            try (InputStream same =
                Files.newInputStream(folder.resolve(inside(entry.getLinkName())))) {
              write(same, target);
            }
          } else if (!entry.isDirectory()) {
            write(content, target);
          }
        });
    sizes.keySet().stream()
        .map(path -> folder.resolve(path).getParent())
        .distinct()
        .forEach(BootMedium::flushNames);
  }

  private static void write(InputStream content, Path target) throws IOException {
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(target), BUFFER)) {
      content.transferTo(out);
    }
    BootMedium.flush(FolderOwner.inherit(target), StandardOpenOption.WRITE);
  }

  private interface EntryAction {
    void accept(Path path, TarArchiveEntry entry, InputStream content) throws IOException;
  }

  private void forEach(EntryAction action) throws IOException {
    try (InputStream packed = Files.newInputStream(file);
        InputStream gzip = new GZIPInputStream(packed, BUFFER);
        TarArchiveInputStream tar = new TarArchiveInputStream(gzip)) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        Path path = inside(entry.getName());
        if (!path.toString().isEmpty()) {
          action.accept(path, entry, tar);
        }
      }
      // gzip's own checksum comes after the last entry.
      gzip.transferTo(OutputStream.nullOutputStream());
    }
  }

  private static Path inside(String name) throws IOException {
    Path path = Path.of(name).normalize();
    if (path.isAbsolute() || path.startsWith("..")) {
      throw new IOException(name + " is outside of the card");
    }
    return path;
  }
}
