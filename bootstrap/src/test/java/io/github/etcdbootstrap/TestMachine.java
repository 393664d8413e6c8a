package io.github.etcdbootstrap;

import io.github.etcdbootstrap.core.text.Unchecked;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The machine on which the tests run. */
public final class TestMachine {
  private TestMachine() {}

  /** Returns the folder that the fixtures fill. They go by HOME, which `user.home` ignores. */
  public static Path cache() {
    String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
    return Path.of(cache.isEmpty() ? System.getenv("HOME") + "/.cache" : cache, "etcd-bootstrap");
  }

  /** Returns whether this is Alpine, where the scripts' tests use the machine's own programs. */
  public static boolean isAlpine() {
    return Files.exists(Path.of("/etc/alpine-release"));
  }

  public static Optional<Path> busybox() throws IOException {
    if (isAlpine()) {
      return Optional.of(Path.of("/bin/busybox"));
    }
    Path folder = cache();
    if (!Files.isDirectory(folder)) {
      return Optional.empty();
    }
    try (Stream<Path> roots = Files.list(folder)) {
      return roots
          .filter(path -> path.getFileName().toString().startsWith("root-"))
          .map(path -> path.resolve("bin/busybox"))
          .filter(Files::isExecutable)
          .sorted()
          .findFirst();
    }
  }

  /** Returns whether this is Linux, and has a value of {@link Needs}. */
  static boolean has(String need) {
    if (!System.getProperty("os.name").equals("Linux")) {
      return false;
    }
    return switch (need) {
      case Needs.BUSYBOX -> Unchecked.of(TestMachine::busybox).isPresent();
      case Needs.OWN_NETWORK ->
          Unchecked.of(NetworkInterface::networkInterfaces)
              .allMatch(device -> device.getName().equals("lo"));
      default ->
          Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
              .anyMatch(folder -> Files.isExecutable(Path.of(folder, need)));
    };
  }
}
