package io.github.etcdbootstrap.owner.bake;

import io.github.etcdbootstrap.core.host.FileErrors;
import io.github.etcdbootstrap.core.host.HostOnDisk;
import io.github.etcdbootstrap.core.host.HostRoot;
import io.github.etcdbootstrap.core.host.LiveHost;
import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.seed.OwnersFile;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A machine that is switched off, whose card is in this machine. Its root is a folder here. Nothing
 * runs on it, none of its programs is started, and links never lead out of the folder.
 */
final class ImageHost extends HostOnDisk {
  private static final HostPath TOP = HostPath.of("/");
  private static final String UNKNOWN = "unknown";

  private final Host thisMachine = LiveHost.readOnly();
  private final ImageCheck check = new ImageCheck(root, this);

  /**
   * Opens an image.
   *
   * @param folder the root of the image, on this machine
   * @param time the time of all files that are written, so that the same input gives the same image
   * @throws BadInput if there is no such folder, or if it is this machine's own root and not an
   *     image that is being built
   */
  ImageHost(String folder, Instant time) {
    super(new HostRoot(path(folder)), time);
  }

  private static Path path(String folder) {
    String remedy = "mount the card's root partition, and name that folder";
    if (folder.isBlank()) {
      // An empty path would stand for the current folder.
      throw new BadInput("--root is empty", remedy);
    }
    try {
      Path top = Path.of(folder);
      if (!Files.isDirectory(top)) {
        if (!Files.exists(top)) {
          BadInput.throwIfAny(OwnersFile.explainMissing("--root ", folder).stream().toList());
        }
        throw new BadInput("--root %s: there is no such folder".formatted(folder), remedy);
      } else if (Files.isSameFile(top, Path.of("/")) && !isBeingBuilt(top)) {
        throw new BadInput(
            "--root %s: that is this machine's own root".formatted(folder),
            Remedy.of(
                "name the folder where the card is mounted; for this machine itself, run: %s",
                Remedy.program("apply")));
      }
      return top;
    } catch (InvalidPathException e) {
      throw new BadInput("--root is not a valid path", remedy);
    } catch (IOException e) {
      throw FileErrors.of("opening", Path.of(folder), e);
    }
  }

  /**
   * Returns whether the root of this process is an Alpine that has not booted, as in the chroot or
   * container of an image builder. A chroot may share /run with the build machine, so the first
   * process counts too.
   */
  static boolean isBeingBuilt(Path top) throws IOException {
    Path ofInit = top.resolve("proc/1/root");
    Path booted = Files.isDirectory(ofInit) ? ofInit : top;
    // OpenRC writes its runlevel there. Builders create an empty file, to use its commands.
    boolean runs =
        Files.isSameFile(top, booted)
            && booted.resolve("run/openrc/softlevel").toFile().length() > 0;
    return !runs && Files.exists(top.resolve("etc/alpine-release"));
  }

  List<Problem> problems() {
    return check.problems();
  }

  @Override
  public Identity identity() {
    OptionalInt elf = check.machine();
    Optional<Architecture> architecture =
        elf.isPresent() ? Architecture.ofElf(elf.getAsInt()) : Optional.empty();
    return new Identity(
        hostname(),
        List.of(),
        architecture,
        architecture.map(Architecture::toString).orElse("ELF machine " + elf.orElse(0)),
        thisMachine.identity().root(),
        hasOpenRc());
  }

  private String hostname() {
    String text = look(Layout.HOSTNAME).content().map(Content::text).orElse("");
    return text.lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .findFirst()
        .orElse("");
  }

  /** Returns a stopped service: whether a runlevel starts it is up to the first boot. */
  @Override
  public ServiceState service(String name) {
    return new ServiceState(ServiceState.Status.STOPPED, List.of(), List.of());
  }

  /**
   * Returns the file system of this machine that contains the image, with the paths of the image.
   * The disk's serial number counts as unknown, because the card may be in another card reader the
   * next time.
   */
  @Override
  public Mount mount(HostPath path) {
    Path nearest = root.nearest(path);
    Mount mount;
    try {
      mount = thisMachine.mount(HostPath.of(nearest.toString()));
    } catch (HostFailure e) {
      // In a chroot to a plain folder, the kernel lists no mount for the root.
      return new Mount(
          TOP,
          UNKNOWN,
          Files.isWritable(nearest),
          Set.of(),
          UNKNOWN,
          UNKNOWN,
          nearest.toFile().getUsableSpace());
    }
    Path point = Path.of(mount.point().value());
    return new Mount(
        point.startsWith(root.at(TOP)) ? root.pathOf(point) : TOP,
        mount.type(),
        mount.writable(),
        mount.disks(),
        UNKNOWN,
        UNKNOWN,
        mount.freeBytes());
  }

  @Override
  public boolean hasUsedWal(HostPath folder) {
    return list(folder).stream().anyMatch(Layout::isWalFile);
  }

  /** Does not read whose log it is: nothing is baked over any log. */
  @Override
  public Optional<Wal> wal(HostPath folder) {
    return Optional.of(new Wal(Optional.empty(), Optional.empty(), Optional.empty()));
  }
}
