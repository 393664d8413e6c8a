package io.github.etcdbootstrap.hosts.support;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Alpine's own apk, with a mirror for test hosts. `test-fixtures/alpine/apk` explains both. */
public record AlpineOnLaptop(Path folder) {
  private static final Duration FETCHING = Duration.ofMinutes(10);

  /** Copies them to a folder of the laptop that hosts see. If apk cannot be had, skips the test. */
  public static AlpineOnLaptop of(Laptop laptop, Class<?> test) {
    return in(laptop.shared("apk"), test);
  }

  /** Copies them to a folder. If apk cannot be had, skips the test. */
  public static AlpineOnLaptop in(Path folder, Class<?> test) {
    String script = Path.of("..", "test-fixtures", "alpine", "apk").toAbsolutePath().toString();
    Result made = LocalCommand.run(Map.of(), FETCHING, List.of(script, folder.toString()));
    if (made.exit() != 0) {
      TestHosts.notHere(test, made.err());
    }
    return new AlpineOnLaptop(folder);
  }

  /** Runs a part of a test while the mirror lacks Alpine 3.20. */
  public void whileMirrorIsAway(Runnable part) {
    move("mirror/v3.20", "mirror/away");
    try {
      part.run();
    } finally {
      move("mirror/away", "mirror/v3.20");
    }
  }

  private void move(String from, String to) {
    List<String> command = List.of("mv", "" + folder.resolve(from), "" + folder.resolve(to));
    LocalCommand.run(Map.of(), FETCHING, command).expect(0);
  }

  /** Lets the mirror have another version of its packages. */
  public void release(int version) {
    LocalCommand.run(
            Map.of(), FETCHING, List.of(folder.resolve("release").toString(), "" + version))
        .expect(0);
  }
}
