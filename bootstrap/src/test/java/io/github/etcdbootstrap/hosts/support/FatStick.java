package io.github.etcdbootstrap.hosts.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** An empty stick with FAT, which has neither modes nor links. */
public final class FatStick implements AutoCloseable {
  private static final String SCRIPT =
      Path.of("..", "test-fixtures", "fat-stick").toAbsolutePath().normalize().toString();
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final int THIS_MACHINE_CANNOT = 3;

  private static final Map<String, String> OWNER = Map.of("OWNER", TestHosts.OWN_PID);

  private final Path folder;

  private FatStick(Path folder) {
    this.folder = folder;
  }

  /**
   * Plugs in a stick. If this machine cannot mount one, the test class is skipped, or fails in CI.
   */
  public static FatStick plug(Class<?> test) {
    try {
      Path folder = Files.createDirectory(TestFolder.temporary("fat").resolve("stick"));
      Result result = script("plug", folder);
      if (result.exit() == THIS_MACHINE_CANNOT) {
        TestHosts.notHere(test, result.err().strip());
      }
      result.expect(0);
      return new FatStick(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Path folder() {
    return folder;
  }

  @Override
  public void close() {
    script("pull", folder).expect(0);
  }

  private static Result script(String verb, Path folder) {
    return LocalCommand.run(OWNER, TIMEOUT, List.of(SCRIPT, verb, folder.toString()));
  }
}
