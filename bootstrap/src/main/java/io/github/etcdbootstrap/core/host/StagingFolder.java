package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Staging;
import io.github.etcdbootstrap.core.text.RandomBytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** A temporary folder `.staging-…` next to the folder that it becomes. */
public final class StagingFolder implements Staging {
  static final String PREFIX = ".staging-";
  private static final Set<StandardOpenOption> APPEND =
      Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND);

  private static final int EXECUTABLE = 0755;
  private static final int READABLE = 0644;

  private final HostPath path;
  private final Path target;
  private final Path folder;
  private final HostFolders folders;
  private final Sha256sum sha256sum = new Sha256sum();

  /** Set if the parent folder is new. It is removed again if the installation fails. */
  private final boolean isNewParent;

  /** The mode that each file gets when the folder is committed. */
  private final Map<String, Integer> modes = new LinkedHashMap<>();

  private boolean committed;

  public StagingFolder(HostPath path, HostFolders folders) {
    this.path = path;
    this.folders = folders;
    this.isNewParent = !Files.isDirectory(folders.root.follow(path.parent()));
    folders.makeMissing(path.parent());
    this.target = folders.root.at(path);
    this.folder = target.resolveSibling(PREFIX + RandomBytes.hex(4));
    try {
      HostFolders.removeLeftovers(target.getParent(), PREFIX);
      Files.createDirectory(folder, HostFolders.OWNER_ONLY);
    } catch (IOException e) {
      throw FileErrors.of("making the folder", path, folder, e);
    }
  }

  @Override
  public OutputStream append(String name) {
    return append(name, EXECUTABLE);
  }

  @Override
  public void note(String name, Content content) {
    byte[] bytes = content.bytes();
    try (Output out = append(name, READABLE)) {
      out.write(bytes, 0, bytes.length);
    }
  }

  private Output append(String name, int mode) {
    modes.put(name, mode);
    HostPath file = path.child(name);
    FileChannel channel =
        FileErrors.doing(
            "writing",
            file,
            file(name),
            real -> FileChannel.open(real, APPEND, AtomicFiles.OWNER_ONLY));
    return new Output(Channels.newOutputStream(channel), file);
  }

  /** Returns where a file is until the folder is committed. */
  public Path file(String name) {
    if (name.indexOf('/') >= 0 || name.startsWith(".")) {
      throw new IllegalArgumentException("not a plain file name: " + name);
    }
    return folder.resolve(name);
  }

  @Override
  public InputStream open(String name) throws IOException {
    return Files.newInputStream(file(name));
  }

  @Override
  public Supplier<Sha256> checksum(String name) {
    Sha256sum.Pending sum = sha256sum.start(file(name));
    return () -> FileErrors.reading(path.child(name), file(name), real -> sum.get());
  }

  @Override
  public void remove(String name) {
    modes.remove(name);
    FileErrors.doing("removing", path.child(name), file(name), Files::deleteIfExists);
  }

  @Override
  public void commit() {
    Path old = target.resolveSibling(PREFIX + "old-" + RandomBytes.hex(4));
    try {
      for (Map.Entry<String, Integer> file : modes.entrySet()) {
        setMode(file(file.getKey()), file.getValue());
        HostFolders.sync(file(file.getKey()));
      }
      HostFolders.sync(folder);
      setMode(folder, EXECUTABLE);
      if (FileStatus.of(target).isPresent()) {
        Files.move(target, old, StandardCopyOption.ATOMIC_MOVE);
      }
      Files.move(folder, target, StandardCopyOption.ATOMIC_MOVE);
      HostFolders.sync(target.getParent());
      HostFolders.removeTree(old);
      folders.setTime(target);
      committed = true;
    } catch (IOException e) {
      throw FileErrors.of("writing", path, target, e);
    }
  }

  private static void setMode(Path path, int mode) throws IOException {
    Files.setAttribute(path, "unix:mode", mode, LinkOption.NOFOLLOW_LINKS);
  }

  @Override
  public void close() {
    try {
      if (!committed && Files.exists(folder)) {
        HostFolders.removeTree(folder);
        if (isNewParent) {
          Files.delete(target.getParent());
        }
        folders.setTime(isNewParent ? target.getParent() : folder);
      }
    } catch (IOException e) {
      // The next run removes the folder. An error here must not hide the one that stopped this run.
    }
  }

  /**
   * Reports a failed write as a fault of this machine. Otherwise it would look like a fault of the
   * source that is copied from.
   */
  private final class Output extends OutputStream {
    private final OutputStream to;
    private final HostPath file;

    Output(OutputStream to, HostPath file) {
      this.to = to;
      this.file = file;
    }

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      try {
        to.write(bytes, from, length);
      } catch (IOException e) {
        throw FileErrors.of("writing", file, target, e);
      }
    }

    @Override
    public void close() {
      try {
        to.close();
      } catch (IOException e) {
        throw FileErrors.of("writing", file, target, e);
      }
    }
  }
}
