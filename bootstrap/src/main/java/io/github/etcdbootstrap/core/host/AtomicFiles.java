package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.RandomBytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Changes files atomically: at any time, either the complete old file or the complete new one
 * exists.
 */
public class AtomicFiles extends HostFolders {
  static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  static final Set<StandardOpenOption> NEW =
      Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);

  /** The part of a temporary file's name between the name of the final file and a random number. */
  static final String MIDDLE = ".etcd-bootstrap-";

  public AtomicFiles(HostRoot root) {
    this(root, Optional.empty());
  }

  AtomicFiles(HostRoot root, Optional<Instant> time) {
    super(root, time);
  }

  public final void write(NodeFile file) {
    byte[] bytes = file.content().bytes();
    save(
        file.path(),
        file.ownership(),
        bytes.length,
        temporary -> {
          try (OutputStream out = create(temporary)) {
            out.write(bytes);
          }
        });
  }

  /**
   * Creates a file that only its owner can read. Fails if something exists there, even a link: some
   * folders belong to etcd, which could have put a link there.
   */
  static OutputStream create(Path file) throws IOException {
    return Channels.newOutputStream(Files.newByteChannel(file, NEW, OWNER_ONLY));
  }

  /**
   * Creates or replaces a file with what {@code content} writes.
   *
   * @param size the size in bytes, or 0 if it is not known yet
   */
  final void save(HostPath file, Ownership ownership, long size, FileWriter content) {
    change(
        "writing",
        file,
        size,
        temporary -> {
          content.writeTo(temporary);
          accounts.setOwnership(temporary, ownership);
          sync(temporary);
        });
  }

  public final void link(HostPath path, String target) {
    change("linking", path, 0, temporary -> Files.createSymbolicLink(temporary, Path.of(target)));
  }

  public final void copy(HostPath from, HostPath to) {
    refuseExisting(to);
    Path source = root.at(from);
    FileStatus stat =
        stat(from)
            .filter(s -> s.isFile() || s.isLink())
            .orElseThrow(() -> unexpectedFile(from + " is not a regular file"));
    FileWriter content =
        stat.isLink()
            ? temporary -> Files.createSymbolicLink(temporary, Files.readSymbolicLink(source))
            : temporary -> copy(source, stat, temporary);
    change("copying to", to, stat.size(), content);
  }

  private void copy(Path source, FileStatus stat, Path temporary) throws IOException {
    try (InputStream in = Files.newInputStream(source, LinkOption.NOFOLLOW_LINKS);
        OutputStream out = create(temporary)) {
      in.transferTo(out);
    }
    accounts.setOwnership(temporary, stat.uid(), stat.gid(), stat.permissions());
    sync(temporary);
  }

  public final void move(HostPath from, HostPath to) {
    makeMissing(to.parent());
    refuseExisting(to);
    Path source = root.at(from);
    Path target = root.at(to);
    try {
      // An atomic move fails between file systems, where an ordinary one would copy and delete.
      Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
      makeDurable(target);
      makeDurable(source);
    } catch (IOException e) {
      throw FileErrors.of("moving " + from + " to", to, target, e);
    }
  }

  public final void setOwnership(HostPath path, Ownership ownership) {
    Path real = root.at(path);
    try {
      accounts.setOwnership(real, ownership);
    } catch (IOException e) {
      throw FileErrors.of("setting the owner of", path, real, e);
    }
  }

  public final void remove(HostPath file) {
    Path real = root.at(file);
    Optional<FileStatus> stat = stat(file);
    if (stat.filter(FileStatus::isFolder).isPresent()) {
      throw unexpectedFile(file + " is a folder");
    }
    try {
      if (stat.isPresent() && Files.deleteIfExists(real)) {
        makeDurable(real);
      }
    } catch (IOException e) {
      throw FileErrors.of("removing", file, real, e);
    }
  }

  /** Writes the content of a new file. */
  interface FileWriter {
    void writeTo(Path temporary) throws IOException;
  }

  private void change(String doing, HostPath path, long size, FileWriter content) {
    makeMissing(path.parent());
    Path target = root.at(path);
    String prefix = "." + target.getFileName() + MIDDLE;
    try {
      removeLeftovers(target.getParent(), prefix);
      Path temporary = target.resolveSibling(prefix + RandomBytes.hex(4));
      try {
        content.writeTo(temporary);
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(temporary);
      }
      makeDurable(target);
    } catch (IOException e) {
      throw FileErrors.of(doing, path, target, size, e);
    }
  }

  private void refuseExisting(HostPath path) {
    if (stat(path).isPresent()) {
      throw unexpectedFile(path + " already exists");
    }
  }

  static HostFailure unexpectedFile(String what) {
    return new HostFailure(what, "move it aside, then run again");
  }
}
