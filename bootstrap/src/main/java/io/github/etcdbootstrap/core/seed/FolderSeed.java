package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A seed in a folder: on a stick, a card or a network share. */
public final class FolderSeed implements Seed {
  /** The reason why the copy on the card stands in for the seed. */
  record Missing(String cause, boolean isUnreachable) {}

  private final SeedFiles files;
  private final Optional<Missing> missingSeed;
  private final Optional<Object> device;
  private final boolean hadClusterFile;
  private final SeedGuard guard;

  FolderSeed(SeedFiles files, Optional<Missing> missingSeed, SeedGuard guard) {
    this.guard = guard;
    this.files = files;
    this.missingSeed = missingSeed;
    this.device = MountedMedia.device(files.folder());
    this.hadClusterFile = MountedMedia.mayCarrySeed(files.folder());
  }

  /** Returns a seed on the machine with this root folder. Messages name it as that machine does. */
  static FolderSeed under(Path root, Path folder, SeedGuard guard) {
    return new FolderSeed(new SeedFiles(folder, shownFrom(root, folder)), Optional.empty(), guard);
  }

  /**
   * Returns the copy that a successful run left on the card; empty if there is none. Nothing is
   * ever written to it.
   */
  static Optional<Seed> kept(Path root, Missing missing) {
    Path copy = root.resolve(Layout.KEPT_SEED.value().substring(1));
    return MountedMedia.carriesSeed(copy)
        ? Optional.of(
            new FolderSeed(
                new SeedFiles(copy, Layout.KEPT_SEED), Optional.of(missing), SeedGuard.NONE))
        : Optional.empty();
  }

  static HostPath shownFrom(Path root, Path path) {
    Path full = path.toAbsolutePath().normalize();
    Path base = root.toAbsolutePath().normalize();
    return HostPath.of(full.startsWith(base) ? "/" + base.relativize(full) : full.toString());
  }

  @Override
  public String place() {
    return files.shown().value();
  }

  @Override
  public String nameOf(String file) {
    return guarded(() -> files.nameOf(file));
  }

  @Override
  public Optional<HostPath> folder() {
    return Optional.of(files.shown());
  }

  @Override
  public Optional<String> missingSeed() {
    return missingSeed.map(Missing::cause);
  }

  @Override
  public boolean isForUnreachableShare() {
    return missingSeed.filter(Missing::isUnreachable).isPresent();
  }

  @Override
  public boolean writable() {
    return missingSeed.isEmpty() && guarded(() -> Files.isWritable(files.folder()));
  }

  @Override
  public Optional<Content> read(String name) {
    return guarded(() -> ifStillMounted(files.read(name)));
  }

  @Override
  public Optional<URI> uriOf(String name) {
    return missingSeed.isPresent()
        ? Optional.empty()
        : guarded(() -> ifStillMounted(files.find(name).map(Path::toUri)));
  }

  @Override
  public List<String> list(String name) {
    return guarded(() -> listed(name));
  }

  private List<String> listed(String name) {
    Optional<Path> listed = name.isEmpty() ? Optional.of(files.folder()) : files.findFolder(name);
    return ifStillMounted(listed.map(path -> names(name, path)).orElse(List.of()));
  }

  @Override
  public boolean publish(String name, Content content, String author) {
    Folder.Access access = Seed.isSecret(name) ? Folder.Access.OWNER_ALONE : Folder.Access.ALL;
    return guarded(() -> ifStillMounted(writableFiles().publish(name, author, content, access)));
  }

  @Override
  public void put(String name, Content content) {
    guarded(
        () -> {
          writableFiles().put(name, content);
          return ifStillMounted(name);
        });
  }

  @Override
  public void replaceBirth(Content content) {
    guarded(
        () -> {
          writableFiles().replace(Birth.FILE, content, Folder.Access.ALL);
          return ifStillMounted(Birth.FILE);
        });
  }

  @Override
  public <T> T guarded(Supplier<T> access) {
    return guard.call(access);
  }

  boolean isOnShare() {
    return guard != SeedGuard.NONE;
  }

  private SeedFiles writableFiles() {
    if (missingSeed.isPresent()) {
      throw new IllegalStateException("the copy of a seed is never written to");
    }
    return ifStillMounted(files);
  }

  /**
   * Checks that the folder still is the one that this run began with. When a stick is pulled out,
   * its mount point remains as an empty folder on the host's own card. A birth created there would
   * be invisible to the other hosts, which would create another one.
   */
  private <T> T ifStillMounted(T value) {
    Optional<Object> now = MountedMedia.device(files.folder());
    boolean isOtherDevice = device.isPresent() && !now.equals(device);
    if (now.isPresent()
        && (isOtherDevice || hadClusterFile && !MountedMedia.mayCarrySeed(files.folder()))) {
      throw new HostFailure(
          place() + " is no longer the disk or share that this run began with",
          "plug the stick back in and mount it, then run again");
    }
    return value;
  }

  private List<String> names(String name, Path listed) {
    try (Stream<Path> entries = Files.list(listed)) {
      return entries
          .filter(entry -> canBeNamed(entry) && !SeedFiles.isLeftOut(entry))
          .map(entry -> entry.getFileName().toString())
          .filter(file -> SeedFiles.isName(file) && !SystemFiles.has(file))
          .flatMap(file -> Stream.of(file, name.isEmpty() ? MisnamedFiles.correctName(file) : file))
          .distinct()
          .sorted()
          .toList();
    } catch (IOException | UncheckedIOException e) {
      throw SeedFailure.reading(name.isEmpty() ? place() : nameOf(name), e);
    }
  }

  /**
   * Returns false for names that Java lists but cannot open, such as `grün` in the C locale. No
   * file of a seed has such a name.
   */
  private static boolean canBeNamed(Path entry) {
    try {
      return entry.resolveSibling(entry.getFileName().toString()).equals(entry);
    } catch (InvalidPathException e) {
      return false;
    }
  }
}
