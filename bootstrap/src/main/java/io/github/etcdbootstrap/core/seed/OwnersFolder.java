package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A folder on the owner's machine. What root writes there gets {@link FolderOwner its owner}. */
public final class OwnersFolder implements Folder {
  private static final Set<PosixFilePermission> PRIVATE =
      PosixFilePermissions.fromString("rwx------");
  private static final Set<PosixFilePermission> PUBLIC =
      PosixFilePermissions.fromString("rwxr-xr-x");
  private static final Pattern LEFTOVER = Pattern.compile("\\..+\\.(pem|yml)-new");

  private static final String SETTINGS_FOR_GIT =
      """
      # The settings may be in Git. Everything else is secret, or can be created again.
      *
      !.gitignore
      !%s
      !%s
      """
          .formatted(ClusterSpec.FILE, Seed.TEMPLATE);

  private final Path folder;
  private final SeedFiles files;
  private final Optional<GitIgnore> gitIgnore;

  /**
   * The `.gitignore` that covers this folder. It is in {@code top}, which is this folder or one
   * above it.
   */
  private record GitIgnore(OwnersFolder top, String rules) {}

  private OwnersFolder(Path folder) {
    this(new SeedFiles(folder, FolderSeed.shownFrom(Path.of("/"), folder)), Optional.empty());
  }

  private OwnersFolder(SeedFiles files, Optional<GitIgnore> gitIgnore) {
    this.folder = files.folder();
    this.files = files;
    this.gitIgnore = gitIgnore;
  }

  /**
   * Returns the folder with this path, relative to the working folder. It need not exist yet.
   *
   * @throws BadInput if there cannot be a folder
   */
  public static OwnersFolder at(String path) {
    try {
      Path folder = Path.of(typedFor("this command", path)).toAbsolutePath().normalize();
      if (Files.exists(folder) && !Files.isDirectory(folder)) {
        throw new BadInput(
            SafeText.text(path) + " is not a folder",
            "name the folder that it is in, or another one");
      }
      return new OwnersFolder(folder);
    } catch (InvalidPathException e) {
      throw new BadInput(SafeText.text(path) + " is not a path", "name a folder");
    }
  }

  /**
   * Returns the path that was typed for an option.
   *
   * @throws BadInput if it is empty, as from a script with an unset variable
   */
  public static String typedFor(String option, String path) {
    if (path.isBlank()) {
      throw new BadInput(option + " needs a folder, but got an empty name", "name the folder");
    }
    return path;
  }

  /** Returns the seed that this path means, by the same rule as on hosts. It need not exist yet. */
  public static OwnersFolder ofSeed(String path) {
    OwnersFolder named = at(path);
    return MountedMedia.seedAt(named.folder)
        .map(OwnersFolder::new)
        .orElse(named)
        .withOnlySettingsInGit();
  }

  /** Returns this folder as a seed, which gets its `.gitignore` when it is made. */
  public OwnersFolder withOnlySettingsInGit() {
    return ignoring(SETTINGS_FOR_GIT);
  }

  /** Returns this folder as that of a CA, which gets its `.gitignore` when it is made. */
  public OwnersFolder withNothingInGit() {
    return ignoring("*\n");
  }

  private OwnersFolder ignoring(String rules) {
    return new OwnersFolder(files, gitIgnore.or(() -> Optional.of(new GitIgnore(this, rules))));
  }

  /** Returns this folder for {@code up --plan}, which can change nothing in it. */
  public OwnersFolder readOnly() {
    return new OwnersFolder(files.readOnly(), gitIgnore);
  }

  /** Returns a folder that belongs to this one. If this one is read-only, so is that. */
  public OwnersFolder related(String path) {
    OwnersFolder other = at(path);
    return new OwnersFolder(
        files.mayWrite() ? other.files : other.files.readOnly(),
        gitIgnore.filter(file -> other.folder.startsWith(file.top.folder)));
  }

  @Override
  public void make(Access access) {
    files.requireWritable();
    try {
      FolderOwner.createFolders(
          folder, PosixFilePermissions.asFileAttribute(access == Access.ALL ? PUBLIC : PRIVATE));
      if (access == Access.OWNER_ALONE && !Files.getPosixFilePermissions(folder).equals(PRIVATE)) {
        Files.setPosixFilePermissions(folder, PRIVATE);
      }
    } catch (FileAlreadyExistsException e) {
      throw new BadInput(
          e.getFile() + " is not a folder", "move it away, or name another folder than " + place());
    } catch (IOException e) {
      throw SeedFailure.writing(place(), e);
    }
    gitIgnore.ifPresent(file -> file.top.add(".gitignore", Content.of(file.rules), Access.ALL));
  }

  /** Locks the folder against other runs. It must exist. */
  public FolderLock lock() {
    return FolderLock.of(folder);
  }

  /** Returns true if {@code other} is this folder or inside it, also through links. */
  public boolean holds(OwnersFolder other) {
    return real(other.folder).startsWith(real(folder));
  }

  /** Returns true if the folder is on a stick or a card, which may be carried to hosts. */
  public boolean isOnMedium() {
    return MountedMedia.isBelowMedia(real(folder));
  }

  @Override
  public Folder onOwnDisk() {
    String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
    boolean isElsewhere = isOnMedium() || MountedMedia.isShareOrStick(nearestExisting(folder));
    return isElsewhere ? at(home + "/" + folder.getFileName()) : this;
  }

  /** Returns true if both folders are on the same stick or card. */
  public boolean isOnOneMediumWith(OwnersFolder other) {
    return isOnMedium()
        && other.isOnMedium()
        && MountedMedia.device(nearestExisting(folder))
            .equals(MountedMedia.device(nearestExisting(other.folder)));
  }

  /** Returns this folder as a host would read it. */
  public FolderSeed asSeed() {
    return new FolderSeed(files, Optional.empty(), SeedGuard.NONE);
  }

  @Override
  public String place() {
    return folder.toString();
  }

  @Override
  public String nameOf(String file) {
    return files.nameOf(file);
  }

  @Override
  public Optional<Content> read(String name) {
    return Files.isDirectory(folder) ? files.read(name) : Optional.empty();
  }

  @Override
  public boolean add(String name, Content content, Access access) {
    return files.publish(name, "new", content, access);
  }

  @Override
  public void replace(String name, Content content, Access access) {
    files.replace(name, content, access);
  }

  @Override
  public void remove(String name) {
    files.remove(name);
  }

  /** Removes the folder itself, unless something is left in it. */
  public void removeIfEmpty() {
    files.requireWritable();
    try {
      Files.deleteIfExists(folder);
    } catch (DirectoryNotEmptyException e) {
      // The owner's own files stay.
    } catch (IOException e) {
      throw SeedFailure.writing(place(), e);
    }
  }

  /** Removes half-written files of runs that were killed. */
  public void removeLeftovers() {
    names().stream().filter(LEFTOVER.asMatchPredicate()).forEach(this::remove);
  }

  /** Returns a warning if this user may not read the folder, or a file in it. */
  public Optional<String> unreadableFiles() {
    String warning =
        "%s has files that this user may not read, which are left out: sudo chown -R \"$USER\" %s";
    return hasUnreadable()
        ? Optional.of(warning.formatted(place(), Shell.quote(place())))
        : Optional.empty();
  }

  private boolean hasUnreadable() {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries
          .filter(entry -> !SystemFiles.has(entry.getFileName().toString()))
          .anyMatch(SeedFiles::isDenied);
    } catch (IOException e) {
      return e instanceof AccessDeniedException;
    }
  }

  /** Returns the files in the folder; none if it does not exist yet. */
  @Override
  public List<String> names() {
    return Files.isDirectory(folder) && !SeedFiles.isLeftOut(folder)
        ? asSeed().list("")
        : List.of();
  }

  /**
   * Returns the path without links. If it does not exist yet, the links in its nearest existing
   * parent are followed.
   */
  private static Path real(Path path) {
    Path parent = nearestExisting(path);
    try {
      return parent.toRealPath().resolve(parent.relativize(path));
    } catch (IOException e) {
      return path;
    }
  }

  private static Path nearestExisting(Path path) {
    Path parent = path;
    while (parent.getParent() != null && !Files.exists(parent, LinkOption.NOFOLLOW_LINKS)) {
      parent = parent.getParent();
    }
    return parent;
  }
}
