package io.github.etcdbootstrap.hosts.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A stick with a seed whose certificates come from cfssl. */
public final class TestSeed implements AutoCloseable {
  /** The version of etcd in a new seed, which is the oldest supported one. */
  public static final String FIRST = "3.5.2";

  private static final Path FIXTURES = Path.of("..", "test-fixtures").toAbsolutePath().normalize();
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String CLUSTER_YML = "cluster.yml";

  /** The answers of the script `release`, which reads the whole tarball at each call. */
  private static final Map<List<String>, String> RELEASES = new ConcurrentHashMap<>();

  private final Path stick;
  private final Path folder;
  private final Runnable pull;

  private TestSeed(Path stick, Path folder, Runnable pull) {
    this.stick = stick;
    this.folder = folder;
    this.pull = pull;
  }

  /** Returns a stick whose top folder becomes the seed. */
  public static TestSeed onStick() {
    Path stick = TestFolder.temporary("stick");
    return new TestSeed(stick, stick, () -> {});
  }

  /** Returns the seed in an existing folder. */
  public static TestSeed at(Path folder) {
    return new TestSeed(folder, folder, () -> {});
  }

  /** Returns a FAT stick whose top folder becomes the seed. */
  public static TestSeed on(FatStick stick) {
    return new TestSeed(stick.folder(), stick.folder(), stick::close);
  }

  /** Returns a stick whose folder `seed` becomes the seed. */
  public static TestSeed inFolderOfStick() {
    Path stick = TestFolder.temporary("stick");
    return new TestSeed(stick, stick.resolve("seed"), () -> {});
  }

  /** Creates certificates, cluster.yml and the release of etcd with these options of cfssl-seed. */
  public TestSeed make(String... options) {
    List<String> command = new ArrayList<>();
    command.add(FIXTURES.resolve("seeds/cfssl-seed").toString());
    command.add(folder.toString());
    command.addAll(List.of("--etcd", release(FIRST)));
    command.addAll(List.of(options));
    LocalCommand.run(Map.of(), TIMEOUT, command).expect(0);
    return this;
  }

  private static String release(String... version) {
    return releaseFor("amd64", version);
  }

  /** Returns the tarball of etcd for a processor. */
  public static String releaseFor(String processor, String... version) {
    List<String> command = new ArrayList<>(List.of(FIXTURES.resolve("etcd/release").toString()));
    command.addAll(List.of(version));
    command.add(processor);
    return RELEASES.computeIfAbsent(
        command, any -> LocalCommand.run(Map.of(), TIMEOUT, command).expect(0).out().strip());
  }

  /** Sets the version of etcd in cluster.yml, and adds its tarball. */
  public void want(String version) {
    Path tarball = Path.of(release(version));
    Path here = file(tarball.getFileName().toString());
    if (Files.notExists(here)) {
      try {
        Files.copy(tarball, here);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    wantOnly(version, "  sha256: {amd64: \"" + release("--sum", version) + "\"}\n");
  }

  /** Returns the version of etcd in cluster.yml. */
  public String version() {
    return text(CLUSTER_YML).replaceFirst("(?s).*\n  version: \"?([0-9.]+).*", "$1");
  }

  /** Sets a version of etcd in cluster.yml that cannot be installed here. */
  public void wantWithoutTarball(String version) {
    wantOnly(version, "");
  }

  private void wantOnly(String version, String sum) {
    String old = text(CLUSTER_YML).replaceAll("(?m)^  sha256: .*\n", "");
    write(old.replaceFirst("(?m)^  version: .*\n", "  version: " + version + "\n" + sum));
  }

  /** Replaces all tuning in cluster.yml. */
  public void tune(String settings) {
    String old = text(CLUSTER_YML).replaceAll("(?m)^tuning: .*\n", "");
    write(old + "tuning: {" + settings + "}\n");
  }

  /** Replaces a text in cluster.yml. */
  public void edit(String text, String replacement) {
    write(text(CLUSTER_YML).replace(text, replacement));
  }

  /** Removes the domain from cluster.yml, so that it has only addresses. */
  public void dropDomain() {
    write(text(CLUSTER_YML).replaceAll("(?m)^domain: .*\n", ""));
  }

  /** Sets the members in cluster.yml. */
  public void members(Integer... hosts) {
    String members =
        Stream.of(hosts)
            .map(host -> TestHosts.name(host) + ": " + TestHosts.address(host))
            .collect(Collectors.joining(", ", "members: {", "}\n"));
    write(text(CLUSTER_YML).replaceFirst("(?m)^members: .*\n", members));
  }

  private void write(String clusterYml) {
    try {
      Files.writeString(file(CLUSTER_YML), clusterYml);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the folder of the whole stick. */
  public Path stick() {
    return stick;
  }

  public Path folder() {
    return folder;
  }

  public Path file(String name) {
    return folder.resolve(name);
  }

  public String text(String name) {
    try {
      return Files.readString(file(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Deletes the records of the cluster: its birth and its marks. */
  public void forget() {
    try {
      for (Path file : TestFolder.list(folder)) {
        String name = file.getFileName().toString();
        if (name.equals("members")) {
          TestFolder.remove(file);
        } else if (name.startsWith("birth") || name.startsWith(".")) {
          Files.delete(file);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    pull.run();
    TestFolder.remove(stick);
  }
}
