package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.BadInput;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads and writes the small files of a seed's folder, and nothing outside it. After a power cut
 * during a write there is the old file, the new one, or a hidden file.
 *
 * @param shown the folder as messages name it
 * @param mayWrite false for {@code up --plan}: an attempt to write is a fault in this program
 */
record SeedFiles(Path folder, HostPath shown, Linker linker, boolean mayWrite) {
  private static final int MAX_BYTES = 1 << 20;

  /**
   * Valid names are at most one folder deep, without `.` or `..`. A stick may hold names with
   * spaces.
   */
  private static final Pattern NAME =
      Pattern.compile("(?!\\.{1,2}(/|$))[^/\\p{Cntrl}]+(/(?!\\.{1,2}$)[^/\\p{Cntrl}]+)?");

  /** The errors of FAT, 9p, CIFS and FUSE, which have no hard links. */
  private static final Pattern NO_LINKS =
      Pattern.compile("(?i)operation not permitted|not supported|not implemented");

  private static final Pattern NO_FOLDER_SYNC =
      Pattern.compile("(?i)invalid argument|not supported|not implemented");

  private static final Set<StandardOpenOption> NEW =
      Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);

  SeedFiles(Path folder, HostPath shown) {
    this(folder, shown, Files::createLink, true);
  }

  SeedFiles readOnly() {
    return new SeedFiles(folder, shown, linker, false);
  }

  /** Creates a hard link; fails if its name exists. */
  interface Linker {
    void link(Path name, Path file) throws IOException;
  }

  static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  /**
   * Returns the regular file with this name, or with one that means the same; empty if there is
   * none.
   */
  Optional<Path> find(String name) {
    return existingName(name).flatMap(this::regularFile);
  }

  private Optional<Path> regularFile(String name) {
    Optional<Path> path = existingPath(name);
    if (path.isPresent() && !Files.isRegularFile(path.get())) {
      throw new BadInput(
          shown.child(name) + " is not a file", "remove it, or put the right file there");
    }
    return path;
  }

  Optional<Path> findFolder(String name) {
    Optional<Path> path = existingPath(name);
    if (path.isPresent() && !Files.isDirectory(path.get())) {
      throw new BadInput(shown.child(name) + " is not a folder", "move it out of the seed");
    }
    return path;
  }

  /** Returns the full name for messages, as the owner sees it in the folder. */
  String nameOf(String name) {
    List<String> existing = MisnamedFiles.of(folder, name);
    return shown.child(existing.size() == 1 ? existing.get(0) : name).value();
  }

  /** Returns the name to open; empty if the folder's listing shows that there is no such file. */
  private Optional<String> existingName(String name) {
    List<String> existing = MisnamedFiles.of(folder, checked(name));
    if (existing.size() > 1) {
      throw new BadInput(
          "%s is missing, but %s exist"
              .formatted(shown.child(name), String.join(" and ", existing)),
          "rename the right one to " + name);
    }
    if (existing.isEmpty() && !canBeListed()) {
      return Optional.of(name);
    }
    return existing.stream().findFirst();
  }

  /** Tries a listing, since a share that has timed out may still look readable. */
  private boolean canBeListed() {
    return folder.toFile().list() != null;
  }

  Optional<Content> read(String name) {
    return existingName(name)
        .flatMap(found -> regularFile(found).map(path -> read(shown.child(found).value(), path)));
  }

  /**
   * Reads any small file.
   *
   * @param name its name in messages
   */
  static Content read(String name, Path path) {
    try (InputStream in = Files.newInputStream(path)) {
      // Java 21's stream of a file would seek, which fails for a pipe.
      byte[] bytes = new DataInputStream(in).readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new BadInput(
            name + " is larger than 1 MiB", "check that this is the file you meant to put there");
      }
      return Content.of(bytes);
    } catch (IOException e) {
      throw SeedFailure.reading(name, e);
    }
  }

  /** Returns the path for writing a file. Its folder must not lead out of the seed either. */
  Path writablePath(String name) {
    requireWritable();
    Path path = folder.resolve(existingName(name).orElse(name));
    if (!path.getParent().equals(folder)) {
      findFolder(folder.relativize(path.getParent()).toString());
    }
    return path;
  }

  void requireWritable() {
    if (!mayWrite) {
      throw new IllegalStateException("`up --plan` must not change " + shown);
    }
  }

  /** Returns whether this belongs to snapshots that this user may not read. They stop no repair. */
  static boolean isLeftOut(Path path) {
    return (path.endsWith(Seed.SNAPSHOTS) || path.resolveSibling("").endsWith(Seed.SNAPSHOTS))
        && isDenied(path);
  }

  static boolean isDenied(Path path) {
    try {
      path.getFileSystem().provider().checkAccess(path, AccessMode.READ);
      return false;
    } catch (IOException e) {
      return e instanceof AccessDeniedException;
    }
  }

  private Optional<Path> existingPath(String name) {
    Path path = folder.resolve(checked(name));
    if (isLeftOut(path)) {
      return Optional.empty();
    }
    try {
      boolean isThroughLink =
          Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                  .isSymbolicLink()
              || name.contains("/") && Files.isSymbolicLink(path.getParent());
      return Optional.of(isThroughLink ? targetInSeed(name, path) : path);
    } catch (NoSuchFileException e) {
      if (Files.isSymbolicLink(path)) {
        throw new BadInput(shown.child(name) + " is a broken link", "put the file itself there");
      }
      if (!Files.isDirectory(folder)) {
        throw SeedFailure.reading(shown.value(), e);
      }
      return Optional.empty();
    } catch (IOException e) {
      throw SeedFailure.reading(shown.child(name).value(), e);
    }
  }

  private Path targetInSeed(String name, Path link) throws IOException {
    Path real = link.toRealPath();
    if (!real.startsWith(folder.toRealPath())) {
      throw new BadInput(
          shown.child(name) + " is a link that leads out of the seed, to " + real,
          "put the file itself there: other hosts can read only the seed's folder");
    }
    return real;
  }

  private String checked(String name) {
    if (!isName(name)) {
      throw new IllegalArgumentException("not the name of a file in a seed: " + name);
    }
    return name;
  }

  /**
   * Creates a file, unless it exists. Returns true if this call created it; if another host was
   * faster, that host's content is on the disk.
   *
   * @param author a name that no other host uses at the same time
   */
  boolean publish(String name, String author, Content content, Folder.Access access) {
    Path target = writablePath(name);
    Path temporary = hidden(target, name, author);
    try {
      boolean isCreated =
          !Files.exists(target, LinkOption.NOFOLLOW_LINKS)
              && create(target, temporary, content, access);
      sync(target);
      if (isCreated) {
        readBack(target, content);
      }
      return isCreated;
    } catch (IOException e) {
      throw SeedFailure.writing(nameOf(name), e);
    } finally {
      discard(temporary);
    }
  }

  /** Writes a file that nobody else writes, unless it exists. */
  void put(String name, Content content) {
    Path target = writablePath(name);
    try {
      makeFolder(target.getParent());
      if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
        sync(target);
      } else {
        replace(name, content, Folder.Access.ALL);
        readBack(target, content);
      }
    } catch (IOException e) {
      throw SeedFailure.writing(nameOf(name), e);
    }
  }

  /** Replaces a file. Only one run at a time may write to this folder. */
  void replace(String name, Content content, Folder.Access access) {
    Path target = writablePath(name);
    Path temporary = hidden(target, name, "new");
    try {
      write(temporary, content, access);
      Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
      sync(target);
    } catch (IOException e) {
      throw SeedFailure.writing(nameOf(name), e);
    } finally {
      discard(temporary);
    }
  }

  /** Removes a file if it exists. */
  void remove(String name) {
    Path target = writablePath(name);
    try {
      if (Files.deleteIfExists(target)) {
        syncFolder(target.getParent());
      }
    } catch (IOException e) {
      throw SeedFailure.writing(nameOf(name), e);
    }
  }

  /**
   * Returns a hidden name, always the same for the same author: so the next run replaces what a
   * killed run left.
   */
  private static Path hidden(Path target, String name, String author) {
    return target.resolveSibling("." + Path.of(name).getFileName() + "-" + author);
  }

  private boolean create(Path target, Path temporary, Content content, Folder.Access access)
      throws IOException {
    write(temporary, content, access);
    try {
      link(target, temporary);
      return true;
    } catch (FileAlreadyExistsException e) {
      // NFS repeats a request whose answer was lost. Then the existing file is our own.
      return Files.isSameFile(target, temporary);
    }
  }

  private void link(Path target, Path temporary) throws IOException {
    try {
      linker.link(target, temporary);
    } catch (FileSystemException e) {
      if (e instanceof FileAlreadyExistsException || e instanceof NoSuchFileException) {
        throw e;
      } else if (!NO_LINKS.matcher(String.valueOf(e.getReason())).find()) {
        // A rename in its place could let two hosts win.
        throw SeedFailure.linking(shown.child(target.getFileName().toString()).value(), e);
      }
      Files.move(temporary, target);
    }
  }

  private static void write(Path temporary, Content content, Folder.Access access)
      throws IOException {
    Files.deleteIfExists(temporary);
    String mode = access == Folder.Access.ALL ? "rw-r--r--" : "rw-------";
    var permissions = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
    try (FileChannel file = FileChannel.open(temporary, NEW, permissions)) {
      FolderOwner.inherit(temporary);
      ByteBuffer bytes = ByteBuffer.wrap(content.bytes());
      while (bytes.hasRemaining()) {
        file.write(bytes);
      }
      file.force(true);
    }
    readBack(temporary, content);
  }

  private static void readBack(Path file, Content content) throws IOException {
    if (!Content.of(Files.readAllBytes(file)).equals(content)) {
      throw new FileSystemException(file.toString(), null, SeedFailure.READS_DIFFERENT);
    }
  }

  /**
   * Flushes the file and its folder, also if the file existed: an earlier run may have been
   * interrupted before it got here.
   */
  private static void sync(Path target) throws IOException {
    try (FileChannel file = FileChannel.open(target, StandardOpenOption.READ)) {
      file.force(true);
    }
    syncFolder(target.getParent());
  }

  /**
   * Creates a folder inside the seed. The seed's own folder is never created: if it is missing, its
   * stick is gone.
   */
  private void makeFolder(Path parent) throws IOException {
    if (!parent.equals(folder) && !Files.isDirectory(parent)) {
      try {
        FolderOwner.inherit(Files.createDirectory(parent));
      } catch (FileAlreadyExistsException e) {
        // Another host that has mounted the same seed was faster.
      }
      syncFolder(parent.getParent());
    }
  }

  private static void syncFolder(Path folder) throws IOException {
    try (FileChannel entries = FileChannel.open(folder, StandardOpenOption.READ)) {
      entries.force(true);
    } catch (IOException e) {
      if (!NO_FOLDER_SYNC.matcher(String.valueOf(e.getMessage())).find()) {
        throw e;
      }
    }
  }

  private static void discard(Path temporary) {
    try {
      Files.deleteIfExists(temporary);
    } catch (IOException e) {
      // A hidden file that remains is harmless, and an earlier error matters more.
    }
  }
}
