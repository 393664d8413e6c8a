package io.github.etcdbootstrap.scripts;

import io.github.etcdbootstrap.Executables;
import io.github.etcdbootstrap.SkipReporter;
import io.github.etcdbootstrap.TestMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Installs the busybox of the test hosts, which has the same shell and commands as Alpine. */
final class Applets {
  private Applets() {}

  /**
   * Returns a folder of its commands below {@code root}; empty if no test host was ever created
   * here.
   */
  static Optional<Path> install(Path root) throws Exception {
    Optional<Path> busybox = busybox();
    if (busybox.isEmpty()) {
      SkipReporter.report("the scripts with busybox", "test-fixtures/hosts build makes it");
      return Optional.empty();
    }
    Path applets = Files.createDirectory(root.resolve("applets"));
    Path copy = Executables.copy(busybox.get(), applets.resolve("busybox"));
    new ProcessBuilder(copy.toString(), "--install", "-s", applets.toString()).start().waitFor();
    return Optional.of(applets);
  }

  private static Optional<Path> busybox() throws IOException {
    if (TestMachine.isAlpine()) {
      return Optional.of(Path.of("/bin/busybox"));
    }
    Path folder = TestMachine.cache();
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
}
