package io.github.etcdbootstrap.hosts.support;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.github.etcdbootstrap.core.text.Unchecked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three Pis and their laptop as `up` has left them. The first test that needs them runs `up`, and
 * saves the cards for the tests in all JVMs.
 */
public enum SavedCluster {
  /** Runs the first version of etcd. */
  ETCD {
    @Override
    void create(Laptop laptop) {
      laptop.forget();
      laptop.newCards(MEMBERS);
      laptop.seedWithRelease(MEMBERS.length);
      laptop.up().expect(0);
    }

    @Override
    public void putInto(Laptop laptop) {
      restore(laptop);
    }
  },

  /** Runs K3s too, and copies volumes between the Pis. */
  K3S {
    @Override
    void create(Laptop laptop) {
      ETCD.putInto(laptop);
      for (int host : MEMBERS) {
        ResticOnLaptop.connect(laptop, host);
        if (K3sOnLaptop.IS_REAL) {
          K3sPod.prepare(laptop.hosts, host);
        }
      }
      laptop.up("--k3s", "--yes").expect(0);
    }

    @Override
    public void putInto(Laptop laptop) {
      K3sOnLaptop.into(laptop.shared("k3s"), SavedCluster.class);
      ResticOnLaptop.into(laptop);
      restore(laptop);
      // It waits for the nodes.
      laptop.up().expect(0);
    }
  };

  private static final Integer[] MEMBERS = {1, 2, 3};
  private static final List<String> SSH_FILES = List.of("key", "key.pub", "known_hosts");

  /** An older cluster would have missed its hourly jobs, which `up` and `status` report. */
  private static final Duration MAX_AGE = Duration.ofMinutes(45);

  abstract void create(Laptop laptop);

  /**
   * Replaces the laptop's files and the first three cards. The other hosts get new cards. Copied
   * host keys have other ctimes, so the first `up` on them fetches the owner's settings again.
   */
  public abstract void putInto(Laptop laptop);

  void restore(Laptop laptop) {
    TestHosts hosts = laptop.hosts;
    laptop.forgetChecksums();
    synchronized (this) {
      try (FileChannel lock = FileChannel.open(saved("lock"), CREATE, WRITE)) {
        lock.lock();
        if (!isCurrent()) {
          save(laptop);
        }
        hosts.cutPowerOfThoseThatAreOn(MEMBERS);
        for (int host : MEMBERS) {
          TestFolder.replaceContent(saved(TestHosts.name(host)), hosts.disk(host));
        }
        TestFolder.replaceContent(saved("laptop"), laptop.home());
        SSH_FILES.forEach(file -> copy(saved(file), laptop.sshFile(file)));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    hosts.boot(MEMBERS);
    Integer[] others =
        IntStream.rangeClosed(MEMBERS.length + 1, laptop.count).boxed().toArray(Integer[]::new);
    if (others.length > 0) {
      hosts.newCard(others);
    }
    Stream.concat(Stream.of(MEMBERS), Stream.of(others)).forEach(laptop::letIn);
    TestCluster.of(laptop, MEMBERS.length).awaitHealthy(MEMBERS);
  }

  private void save(Laptop laptop) throws IOException {
    Files.deleteIfExists(saved("complete"));
    create(laptop);
    laptop.hosts.switchOff(MEMBERS);
    for (int host : MEMBERS) {
      TestFolder.replaceContent(laptop.hosts.disk(host), saved(TestHosts.name(host)));
    }
    TestFolder.replaceContent(laptop.home(), saved("laptop"));
    SSH_FILES.forEach(file -> copy(laptop.sshFile(file), saved(file)));
    Files.writeString(saved("complete"), origin());
  }

  /** Returns whether the copy is recent, and was made with this JAR and these fixtures. */
  private boolean isCurrent() throws IOException {
    Path complete = saved("complete");
    if (Files.notExists(complete) || !Files.readString(complete).equals(origin())) {
      return false;
    }
    List<String> findChanged =
        List.of("find", Laptop.JAR.toString(), "../test-fixtures", "-newer", complete.toString());
    return Files.getLastModifiedTime(complete).toInstant().isAfter(Instant.now().minus(MAX_AGE))
        && LocalCommand.run(Map.of(), Duration.ofMinutes(1), findChanged).expect(0).out().isEmpty();
  }

  private String origin() {
    return Laptop.JAR + (this == K3S && K3sOnLaptop.IS_REAL ? " with K3s itself" : "");
  }

  private Path saved(String name) {
    return Unchecked.of(() -> Files.createDirectories(Path.of("target", "saved-clusters", name())))
        .resolve(name);
  }

  private static void copy(Path from, Path to) {
    Unchecked.of(
        () ->
            Files.copy(
                from, to, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES));
  }
}
