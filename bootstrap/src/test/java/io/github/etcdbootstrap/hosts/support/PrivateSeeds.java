package io.github.etcdbootstrap.hosts.support;

import io.github.etcdbootstrap.Phrases;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A read-only copy of the seed for each host. */
public final class PrivateSeeds {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final Map<Integer, Path> copies = new TreeMap<>();

  private PrivateSeeds() {}

  /** Replaces the shared stick by a copy for each host. */
  public static PrivateSeeds plugIn(TestCluster cluster) {
    PrivateSeeds seeds = new PrivateSeeds();
    for (int host : cluster.all()) {
      Path copy = TestFolder.temporary("copy");
      List<String> command = List.of("cp", "-a", cluster.seed.folder() + "/.", copy.toString());
      LocalCommand.run(Map.of(), TIMEOUT, command).expect(0);
      cluster.hosts.unplug(host);
      cluster.hosts.plugReadOnly(host, copy);
      seeds.copies.put(host, copy);
    }
    return seeds;
  }

  /** Returns the complete birth.yml that a refusal prints. */
  public static String birthIn(Result refusal) {
    return refusal
        .err()
        .lines()
        .dropWhile(line -> !line.contains("# " + Phrases.HOW_THIS_CLUSTER_WAS_BORN))
        .map(line -> line + "\n")
        .collect(Collectors.joining())
        .stripIndent();
  }

  /** Writes the same birth.yml to every copy, as the refusal asks. */
  public void putBirth(String birth) {
    try {
      for (Path copy : copies.values()) {
        Files.writeString(copy.resolve("birth.yml"), birth);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
