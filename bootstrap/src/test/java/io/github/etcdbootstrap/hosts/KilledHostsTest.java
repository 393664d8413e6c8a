package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.Background;
import io.github.etcdbootstrap.hosts.support.KeptCluster;
import io.github.etcdbootstrap.hosts.support.KilledCase;
import io.github.etcdbootstrap.hosts.support.RunTimes;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Hosts lose their power at random moments, whatever the cluster is doing. Afterwards the work can
 * be finished, and no acknowledged write is lost. test-fixtures/kill-hosts sets the number of
 * cases.
 */
@Covers({
  "core/host/",
  "member/change/",
  "member/membership/Evidence",
  "test-fixtures/hosts",
  "test-fixtures/hosts-selftest",
  "test-fixtures/hosts.d/"
})
class KilledHostsTest {
  private static final int COUNT = Integer.getInteger("kill.count", 1);
  private static final int HOSTS = Integer.getInteger("kill.hosts", 3);
  private static final int FLEETS = Integer.getInteger("kill.fleets", 1);
  private static final Optional<Path> NOTES =
      Optional.ofNullable(System.getProperty("kill.resume")).map(Path::of);
  private static final String SEED = "seed ";
  private static final String PASSED = "passed ";

  /**
   * Without the first setting, each member would wait 15 s for each other one after a power cut of
   * all hosts.
   */
  private static final String QUICK =
      "experimental-initial-corrupt-check: false, heartbeat-interval: 100, election-timeout: 1000,"
          + " snapshot-count: 100, quota-backend-bytes: 100000000";

  private final RunTimes times = new RunTimes();
  private final List<String> failures = Collections.synchronizedList(new ArrayList<>());

  /** The number of power cuts in each case that passed, by the number of the case. */
  private final Map<Integer, Integer> passed = new HashMap<>();

  private long seed = Long.getLong("kill.seed", System.currentTimeMillis());
  private int begun;

  @Test
  void noAcknowledgedWriteIsLost() {
    resume();
    note(SEED + seed);
    long start = System.nanoTime();

    IntStream.range(0, FLEETS)
        .mapToObj(i -> Background.begin(this::work))
        .toList()
        .forEach(Background::end);

    System.out.printf(
        "%d cuts in %d cases, %d of them failed; this time %d s; seed %d%n%s%n",
        cuts(),
        passed.size() + failures.size(),
        failures.size(),
        Duration.ofNanos(System.nanoTime() - start).toSeconds(),
        seed,
        times);
    assertThat(failures).isEmpty();
    assertThat(cuts()).isGreaterThanOrEqualTo(COUNT);
  }

  private Void work() {
    try (var cluster = TestCluster.formed(KilledHostsTest.class, HOSTS, TestCluster.CURRENT)) {
      if (COUNT > 1) {
        cluster.seed.tune(QUICK);
        Stream.of(cluster.all()).forEach(host -> cluster.run(host).expect(0));
      }
      for (Optional<Integer> number = next(); number.isPresent(); number = next()) {
        if (!passes(number.get(), cluster)) {
          cluster.hosts.bootThoseThatAreOff(cluster.all());
          KeptCluster.formed(KilledHostsTest.class, HOSTS, TestCluster.CURRENT).putInto(cluster);
        }
      }
    }
    return null;
  }

  private boolean passes(int number, TestCluster cluster) {
    KilledCase killed = new KilledCase(cluster, seed + number, times, COUNT);
    try {
      killed.run();
      passed(number, killed);
      return true;
    } catch (AssertionError | RuntimeException e) {
      failed(number, killed, e);
      return false;
    }
  }

  private synchronized Optional<Integer> next() {
    if (cuts() >= COUNT || failures.size() > FLEETS) {
      return Optional.empty();
    }
    do {
      begun++;
    } while (passed.containsKey(begun));
    return Optional.of(begun);
  }

  private synchronized void passed(int number, KilledCase killed) {
    passed.put(number, killed.cuts());
    note(PASSED + number + " " + killed.cuts() + " cuts: " + killed.story());
    System.out.printf("%d of %d cuts%n", cuts(), COUNT);
  }

  private synchronized void failed(int number, KilledCase killed, Throwable why) {
    failures.add("case " + number + " of seed " + seed + ": " + killed.story() + ": " + why);
    note("failed " + number + ": " + killed.story() + ": " + why);
  }

  private synchronized int cuts() {
    return passed.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** Reads the cases that have passed in an earlier run, which are not repeated. */
  private void resume() {
    for (String line : NOTES.filter(Files::exists).map(KilledHostsTest::lines).orElse(List.of())) {
      if (line.startsWith(SEED)) {
        seed = Long.parseLong(line.substring(SEED.length()));
      } else if (line.startsWith(PASSED)) {
        String[] words = line.split(" ");
        passed.put(Integer.valueOf(words[1]), Integer.valueOf(words[2]));
      }
    }
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void note(String line) {
    System.out.println(line);
    NOTES.ifPresent(
        file -> {
          try {
            Files.writeString(
                file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }
}
