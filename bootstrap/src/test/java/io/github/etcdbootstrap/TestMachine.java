package io.github.etcdbootstrap;

import java.nio.file.Files;
import java.nio.file.Path;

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
}
