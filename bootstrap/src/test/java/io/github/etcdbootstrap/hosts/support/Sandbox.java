package io.github.etcdbootstrap.hosts.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs a program on a copy of this machine's files, except for some real folders. Whatever it
 * writes to the copy is reported.
 */
final class Sandbox {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private static final String SCRIPT =
      """
      set -eu
      sandbox=$1
      mount -t tmpfs sandbox "$sandbox"
      mkdir "$sandbox/written" "$sandbox/work" "$sandbox/all"
      mount -t overlay -o "lowerdir=/,upperdir=$sandbox/written,workdir=$sandbox/work" all "$sandbox/all"
      shift
      while [ "$1" != -- ]; do
        mkdir -p "$sandbox/all$1"
        mount --rbind "$1" "$sandbox/all$1"
        shift
      done
      shift
      written() {
        (cd "$sandbox/written" && find . -printf '%p %y %m %U:%G %s %T@ %l\\n' | sort)
        (cd "$sandbox/written" && find . -type f -exec sha256sum {} + | sort -k 2)
      }
      before=$(written)
      status=0
      chroot "$sandbox/all" "$@" || status=$?
      [ "$(written)" = "$before" ] || { echo "written elsewhere:"; written; } >&2
      exit $status
      """;

  private Sandbox() {}

  /**
   * @param own the folders that are the real ones
   */
  static Result run(List<Path> own, List<String> command) {
    Path sandbox = TestFolder.temporary("sandbox");
    try {
      // As a slave, it does not keep the cards of other test hosts busy.
      List<String> line = new ArrayList<>(List.of("unshare", "--mount", "--propagation", "slave"));
      line.addAll(List.of("sh", "-c", SCRIPT, "sandbox", sandbox.toString(), "/proc", "/dev"));
      own.forEach(folder -> line.add(folder.toString()));
      line.add("--");
      line.addAll(command);
      return LocalCommand.run(Map.of(), LIMIT, line);
    } finally {
      remove(sandbox);
    }
  }

  private static void remove(Path sandbox) {
    try {
      Files.delete(sandbox);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
