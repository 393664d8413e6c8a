package io.github.etcdbootstrap.scripts;

import io.github.etcdbootstrap.Executables;
import io.github.etcdbootstrap.SkipReporter;
import io.github.etcdbootstrap.TestMachine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Installs the busybox of the test hosts, which has the same shell and commands as Alpine. */
final class Applets {
  private Applets() {}

  /**
   * Returns a folder of its commands below {@code root}; empty if no test host was ever created
   * here.
   */
  static Optional<Path> install(Path root) throws Exception {
    Optional<Path> busybox = TestMachine.busybox();
    if (busybox.isEmpty()) {
      SkipReporter.report("the scripts with busybox", "test-fixtures/hosts build makes it");
      return Optional.empty();
    }
    Path applets = Files.createDirectory(root.resolve("applets"));
    Path copy = Executables.copy(busybox.get(), applets.resolve("busybox"));
    new ProcessBuilder(copy.toString(), "--install", "-s", applets.toString()).start().waitFor();
    return Optional.of(applets);
  }
}
