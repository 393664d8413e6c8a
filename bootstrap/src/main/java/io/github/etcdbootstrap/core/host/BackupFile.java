package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * A file that the user has named as a backup: an etcd database, as it is, compressed, or in an
 * archive among other files.
 */
public final class BackupFile {
  public static final String ACCEPTED_FILES =
      "use a snapshot from etcd or K3s, or the file `member/snap/db` of a member";

  /** The largest database that is unpacked. etcd itself warns about databases of half this size. */
  private static final long MAX_BYTES = 16L << 30;

  /**
   * The number of archives and compressions that may contain each other. K3s packs its snapshots
   * once, and people may pack them again. Without a limit, a malicious file could be unpacked for
   * ever.
   */
  private static final int MAX_LAYERS = 3;

  /** The number of databases that an error message names. */
  private static final int MAX_NAMED = 5;

  private static final int HEADER_LENGTH = 300;

  /** bbolt's magic number, which follows the header of the first page. */
  private static final Signature DATABASE = new Signature(16, "edda0ced");

  private static final Signature GZIP = new Signature(0, "1f8b");
  private static final Signature ZIP = new Signature(0, "504b0304");
  private static final Signature TAR = new Signature(257, "7573746172");

  private static final List<OtherFormat> OTHER_FORMATS =
      List.of(
          new OtherFormat(GZIP, "is compressed by gzip", "unpack it first: gunzip -k %s"),
          new OtherFormat(ZIP, "is a zip archive", "unpack it first: unzip %s"),
          new OtherFormat(TAR, "is a tar archive", "unpack it first: tar -xkf %s"),
          new OtherFormat(0, "fd377a585a00", "is compressed by xz", "unpack it first: xz -dk %s"),
          new OtherFormat(0, "28b52ffd", "is compressed by zstd", "unpack it first: zstd -d %s"),
          new OtherFormat(0, "425a68", "is compressed by bzip2", "unpack it first: bzip2 -dk %s"),
          new OtherFormat(
              0,
              "53514c697465",
              "is an SQLite database, which K3s uses when it has no etcd",
              ACCEPTED_FILES),
          new OtherFormat(0, "", "is not an etcd database", ACCEPTED_FILES));

  private final Path file;
  private final Path target;

  /**
   * The names of the databases in this file; those in an archive have the names that they have
   * there.
   */
  private final List<String> databases = new ArrayList<>();

  private long unpacked;

  private BackupFile(Path file, Path target) {
    this.file = file;
    this.target = target;
  }

  /**
   * The bytes that identify a format.
   *
   * @param at their position in the file
   * @param bytes their values in hexadecimal
   */
  private record Signature(int at, String bytes) {
    boolean matches(String header) {
      return header.startsWith(bytes, 2 * at);
    }
  }

  /**
   * A format that cannot be restored, with what to do about it.
   *
   * @param is the end of a sentence that starts with the file's name
   */
  private record OtherFormat(Signature signature, String is, String remedy) {
    OtherFormat(int at, String bytes, String is, String remedy) {
      this(new Signature(at, bytes), is, remedy);
    }
  }

  /**
   * Copies the database in a backup file to another file.
   *
   * @return its name; in an archive, the name that it has there
   * @throws BadInput if there is no database, or more than one, or it is damaged
   */
  public static String unpack(Path file, Path target) throws IOException {
    BackupFile backup = new BackupFile(file, target);
    try (InputStream in = Files.newInputStream(file)) {
      backup.read(new BufferedInputStream(in), file.toString(), MAX_LAYERS, false);
    } catch (IOException e) {
      if (FileErrors.isMachineError(e)) {
        throw e;
      }
      throw String.valueOf(e.getMessage()).contains("encrypted")
          ? new BadInput(printable(file) + " is encrypted", "unpack it first, with its password")
          : damaged(file);
    }
    return backup.onlyDatabase();
  }

  public static BadInput damaged(Path file) {
    return new BadInput(
        printable(file) + " is damaged or incomplete",
        "copy it here again, or use another snapshot");
  }

  /** Returns the problem if the file is anything but an uncompressed database. */
  static Optional<Problem> wrongFormat(Path file, String name) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      String header = header(new BufferedInputStream(in));
      return DATABASE.matches(header) ? Optional.empty() : Optional.of(wrongFormat(name, header));
    }
  }

  /**
   * Returns the name of the database. If there are several, only the user knows which one to
   * restore.
   */
  private String onlyDatabase() {
    if (databases.isEmpty()) {
      throw new BadInput(printable(file) + " contains no etcd database", ACCEPTED_FILES);
    } else if (databases.size() > 1) {
      String more = databases.size() > MAX_NAMED ? ", …" : "";
      throw new BadInput(
          "%s contains %d etcd databases: %s%s"
              .formatted(
                  printable(file),
                  databases.size(),
                  String.join(
                      ", ", databases.stream().limit(MAX_NAMED).map(SafeText::text).toList()),
                  more),
          "unpack it, and name the database that you want");
    }
    return databases.get(0);
  }

  private void read(BufferedInputStream in, String name, int layers, boolean archived)
      throws IOException {
    String header = header(in);
    if (DATABASE.matches(header)) {
      if (databases.isEmpty()) {
        copy(in);
      }
      databases.add(name);
    } else if (layers > 0 && GZIP.matches(header)) {
      read(new BufferedInputStream(new GZIPInputStream(in)), name, layers - 1, archived);
    } else if (layers > 0 && ZIP.matches(header)) {
      ZipInputStream zip = new ZipInputStream(in);
      for (ZipEntry e = zip.getNextEntry(); e != null; e = zip.getNextEntry()) {
        entry(zip, e.getName(), layers - 1);
      }
    } else if (layers > 0 && TAR.matches(header)) {
      TarArchiveInputStream tar = new TarArchiveInputStream(in);
      for (ArchiveEntry e = tar.getNextEntry(); e != null; e = tar.getNextEntry()) {
        entry(tar, e.getName(), layers - 1);
      }
    } else if (!archived) {
      throw new BadInput(List.of(wrongFormat(name, header)));
    }
  }

  /**
   * Reads one file of an archive to its end, so that its length counts towards the limit. An
   * archive would skip the rest of it without a limit.
   */
  private void entry(InputStream archive, String name, int layers) throws IOException {
    BufferedInputStream entry = new BufferedInputStream(archive);
    read(entry, name, layers, true);
    copyAll(entry, OutputStream.nullOutputStream());
  }

  private void copy(InputStream database) throws IOException {
    Files.deleteIfExists(target);
    try (OutputStream out = AtomicFiles.create(target)) {
      copyAll(database, out);
    }
  }

  private void copyAll(InputStream in, OutputStream out) throws IOException {
    byte[] chunk = new byte[64 << 10];
    for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
      unpacked += read;
      if (unpacked > MAX_BYTES) {
        throw new BadInput(
            printable(file)
                + " unpacks to more than "
                + (MAX_BYTES >> 30)
                + " GB, which is too large for an etcd database",
            ACCEPTED_FILES);
      }
      out.write(chunk, 0, read);
    }
  }

  /** Returns the first bytes in hexadecimal, without consuming them. */
  private static String header(BufferedInputStream in) throws IOException {
    in.mark(HEADER_LENGTH);
    byte[] header = in.readNBytes(HEADER_LENGTH);
    in.reset();
    return HexFormat.of().formatHex(header);
  }

  private static Problem wrongFormat(String name, String header) {
    OtherFormat other =
        OTHER_FORMATS.stream().filter(o -> o.signature.matches(header)).findFirst().orElseThrow();
    return new Problem(
        SafeText.text(name) + " " + (header.isEmpty() ? "is empty" : other.is),
        other.remedy.formatted(Shell.quote(name)));
  }

  public static String printable(Path path) {
    return SafeText.text(path.toString());
  }
}
