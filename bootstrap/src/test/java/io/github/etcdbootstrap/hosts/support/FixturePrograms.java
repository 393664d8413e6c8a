package io.github.etcdbootstrap.hosts.support;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Copies programs that a script in `test-fixtures` downloads or builds. The script is started
 * directly, because only then it has a network, and nothing is copied if it fails.
 */
public final class FixturePrograms {
  private static final Duration BUILDING = Duration.ofMinutes(30);

  private FixturePrograms() {}

  /** Copies the programs of a Debian package, with the libraries that test hosts lack. */
  public static void copyPackage(String name, Path to) {
    copy(to, "hosts", "package", name);
  }

  /** Builds the JAR of an earlier commit, unless the file exists. */
  public static void buildOldJar(String commit, Path jar) {
    run(List.of("../test-fixtures/old-jar", commit, jar.toString()));
  }

  /** Copies the content of the folder that a script prints. */
  static void copy(Path to, String script, String... arguments) {
    String path = Path.of("..", "test-fixtures", script).toAbsolutePath().normalize().toString();
    String folder = run(Stream.concat(Stream.of(path), Stream.of(arguments)).toList()).strip();
    run(List.of("mkdir", "-p", to.toString()));
    run(List.of("cp", "-aT", folder, to.toString()));
  }

  private static String run(List<String> command) {
    return LocalCommand.run(Map.of(), BUILDING, command).expect(0).out();
  }
}
