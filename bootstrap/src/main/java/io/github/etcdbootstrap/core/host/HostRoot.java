package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.HostFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;

/** The folder that contains the files of the managed host. Links in it cannot lead out of it. */
public final class HostRoot {
  private static final int MAX_LINKS = 40;

  private final Path folder;

  public HostRoot(Path folder) {
    this.folder = FileErrors.doing("opening the root folder", folder, folder, Path::toRealPath);
  }

  /** Returns where {@code path} really is. Follows all links but the last part. */
  public Path at(HostPath path) {
    return path.value().equals("/") ? folder : follow(path.parent()).resolve(path.name());
  }

  /** Returns where {@code path} really is. Follows all links; the last part need not exist. */
  public Path follow(HostPath path) {
    Deque<String> remaining = new ArrayDeque<>();
    pushParts(path.value(), remaining);
    Path current = folder;
    int links = 0;
    while (!remaining.isEmpty()) {
      String part = remaining.pop();
      if (part.equals("..")) {
        current = parentOf(current);
        continue;
      }
      Path next = current.resolve(part);
      if (!Files.isSymbolicLink(next)) {
        current = next;
        continue;
      }
      if (++links > MAX_LINKS) {
        throw new HostFailure(
            path + ": its links form a loop",
            "find the link that points back (`ls -l` shows each target), and remove it");
      }
      String target =
          FileErrors.doing("reading a link", next, next, Files::readSymbolicLink).toString();
      current = target.startsWith("/") ? folder : current;
      pushParts(target, remaining);
    }
    return current;
  }

  /** Returns {@code path} if it exists, otherwise the nearest folder above it that does. */
  public Path nearest(HostPath path) {
    Path current = follow(path);
    while (!current.equals(folder) && !Files.exists(current)) {
      current = current.getParent();
    }
    return current;
  }

  /**
   * Returns the path that the host itself uses for a real path. A path outside the folder stays as
   * it is.
   */
  public HostPath pathOf(Path path) {
    return HostPath.of(path.startsWith(folder) ? "/" + folder.relativize(path) : path.toString());
  }

  /** Returns the folder's path on the machine that this program runs on. */
  @Override
  public String toString() {
    return folder.toString();
  }

  private Path parentOf(Path current) {
    return current.equals(folder) ? folder : current.getParent();
  }

  private static void pushParts(String path, Deque<String> remaining) {
    String[] parts = path.split("/");
    for (int i = parts.length - 1; i >= 0; i--) {
      if (!parts[i].isEmpty() && !parts[i].equals(".")) {
        remaining.push(parts[i]);
      }
    }
  }
}
