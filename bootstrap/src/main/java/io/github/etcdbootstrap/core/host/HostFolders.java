package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes, syncs and removes folders below the host's root folder. */
public class HostFolders {
  static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  /**
   * New folders get this mode at once: a run that is interrupted must not leave /usr/local/lib/etcd
   * unreadable for etcd.
   */
  private static final FileAttribute<Set<PosixFilePermission>> READABLE_BY_ALL =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x"));

  private static final Pattern TEMPORARY =
      Pattern.compile(
          "\\..+"
              + Pattern.quote(AtomicFiles.MIDDLE)
              + "[0-9a-f]{8}("
              + Pattern.quote(InstalledEtcdctl.PART)
              + ")?");

  static final HostPath ETC = HostPath.of("/etc");

  /**
   * The temporary files of busybox' adduser, addgroup and passwd. As long as one of them exists,
   * these programs assume that another of them is running, and refuse to work.
   */
  private static final Set<String> NEW_ACCOUNTS =
      Set.of("passwd+", "group+", "shadow+", "gshadow+");

  private static final Ownership OWNED_BY_ROOT = Ownership.root(0755);

  protected final HostRoot root;
  final AccountFiles accounts;
  private final Optional<FileTime> time;

  /**
   * Creates an object for the host with this root folder.
   *
   * @param time the modification time of everything that is written; empty for the current time
   */
  HostFolders(HostRoot root, Optional<Instant> time) {
    this.root = root;
    this.accounts = new AccountFiles(root);
    this.time = time.map(FileTime::from);
  }

  final Optional<FileStatus> stat(HostPath path) {
    return FileErrors.reading(path, root.at(path), FileStatus::of);
  }

  public final void makeFolder(HostPath path, Ownership ownership) {
    Path real = root.follow(path);
    boolean isNew = !Files.isDirectory(real);
    if (isNew) {
      if (stat(path).isPresent()) {
        throw AtomicFiles.unexpectedFile(path + " is in the way: a folder belongs there");
      }
      makeMissing(path.parent());
    }
    try {
      if (isNew) {
        Files.createDirectory(real, ownership.equals(OWNED_BY_ROOT) ? READABLE_BY_ALL : OWNER_ONLY);
      }
      accounts.setOwnership(real, ownership);
      if (isNew) {
        makeDurable(real);
      }
    } catch (IOException e) {
      throw FileErrors.of("making the folder", path, real, e);
    }
  }

  /** Makes a folder that belongs to root, with mode 0755, unless it exists. */
  final void makeMissing(HostPath path) {
    if (!Files.isDirectory(root.follow(path))) {
      if (path.value().equals("/")) {
        throw new HostFailure(root + " is gone", "put it back, then run again");
      }
      makeFolder(path, OWNED_BY_ROOT);
    }
  }

  /**
   * Makes sure that a file or folder that was created, changed or removed has the right time and
   * survives a power cut.
   */
  final void makeDurable(Path changed) throws IOException {
    setTime(changed);
    sync(changed.getParent());
  }

  /**
   * Sets the time of a file or folder, of everything in it, and of its parent folder, if a fixed
   * time is to be used.
   */
  final void setTime(Path changed) throws IOException {
    if (time.isPresent()) {
      if (Files.exists(changed, LinkOption.NOFOLLOW_LINKS)) {
        for (Path path : tree(changed)) {
          setTime(path, time.get());
        }
      }
      setTime(changed.getParent(), time.get());
    }
  }

  private static void setTime(Path path, FileTime time) throws IOException {
    Files.getFileAttributeView(path, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
        .setTimes(time, time, null);
  }

  /** Makes sure that the files created, renamed or removed in a folder survive a power cut. */
  static void sync(Path folder) throws IOException {
    try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /**
   * Returns the temporary files that interrupted programs left in a folder, recognised by their
   * names.
   */
  public final List<HostPath> leftovers(HostPath folder) {
    return list(folder).stream()
        .filter(name -> isLeftover(folder, name))
        .map(folder::child)
        .filter(path -> !isInUse(path))
        .toList();
  }

  /**
   * Returns whether a running program still writes to this temporary file. A machine that is
   * switched off has none.
   */
  boolean isInUse(HostPath leftover) {
    return false;
  }

  public final List<String> list(HostPath folder) {
    return FileErrors.reading(folder, root.follow(folder), HostFolders::names);
  }

  /** Returns the sorted names in a folder; empty if there is no such folder. */
  public static List<String> names(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
    } catch (NoSuchFileException | NotDirectoryException e) {
      return List.of();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  public final void removeLeftover(HostPath path) {
    if (!isLeftover(path.parent(), path.name())) {
      throw new IllegalArgumentException("not left by an interrupted run: " + path);
    } else if (isInUse(path)) {
      return;
    }
    Path real = root.at(path);
    try {
      removeTree(real);
      setTime(real);
    } catch (NoSuchFileException e) {
      // Another run has already removed it.
    } catch (IOException e) {
      throw FileErrors.of("removing", path, real, e);
    }
  }

  private static boolean isLeftover(HostPath folder, String name) {
    boolean staging = folder.equals(Layout.RELEASES) && name.startsWith(StagingFolder.PREFIX);
    boolean accounts = folder.equals(ETC) && NEW_ACCOUNTS.contains(name);
    return staging || accounts || TEMPORARY.matcher(name).matches();
  }

  /**
   * Removes everything in {@code folder} that starts with {@code prefix}, which an interrupted run
   * left there.
   */
  public static void removeLeftovers(Path folder, String prefix) throws IOException {
    for (String name : names(folder)) {
      if (name.startsWith(prefix)) {
        removeTree(folder.resolve(name));
      }
    }
  }

  /** Removes a folder and everything in it, if it exists. Follows no links. */
  static void removeTree(Path tree) throws IOException {
    if (FileStatus.of(tree).isEmpty()) {
      return;
    }
    for (Path path : tree(tree).stream().sorted(Comparator.reverseOrder()).toList()) {
      Files.delete(path);
    }
  }

  /** Returns a folder and everything in it. Follows no links. */
  static List<Path> tree(Path top) throws IOException {
    try (Stream<Path> all = Files.walk(top)) {
      return all.toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
