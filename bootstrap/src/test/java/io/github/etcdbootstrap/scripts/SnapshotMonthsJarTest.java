package io.github.etcdbootstrap.scripts;

import static io.github.etcdbootstrap.scripts.CronHost.HOUR;
import static io.github.etcdbootstrap.scripts.CronHost.SNAPSHOTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.core.model.Retention;
import io.github.etcdbootstrap.core.text.Cases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulates a month of the script that cron runs. At random times, the host is off, its clock is
 * wrong, its card is full, or its cluster has no quorum or is restored. Each snapshot contains the
 * hour at which it was really taken.
 */
@Timeout(300)
@Tag("simulation")
@Covers({"sh/cron/etcd-snapshot", "core/model/Retention"})
class SnapshotMonthsJarTest {
  private static final int KEEP = 3;
  private static final int STEP = 6;
  private static final int PERIOD = 12;
  private static final int HOURS = 30 * 24;
  private static final long YEAR = 365 * 24;
  private static final String COPIES = "nas/x-k3s-m-1";

  @TempDir Path root;
  private CronHost host;
  private Random random;

  /** The error of the clock in hours. */
  private long clockError;

  private final List<Integer> taken = new ArrayList<>();

  /** The snapshots that should exist according to {@link Retention}. */
  private final List<Kept> kept = new ArrayList<>();

  private final List<String> story = new ArrayList<>();

  private record Kept(int hour, Instant when) {}

  /** The seeds of the simulated months. A usual run has only the first one. */
  static IntStream seeds() {
    return IntStream.rangeClosed(1, Cases.of(10));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void keepsTheNewestDataDespiteAWrongClock(int seed) throws Exception {
    simulateAMonth(seed, Retention.ofNewest(KEEP));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void keepsDailyAndWeeklySnapshotsDespiteAWrongClock(int seed) throws Exception {
    simulateAMonth(seed, Retention.DEFAULT);
  }

  private void simulateAMonth(int seed, Retention keep) throws Exception {
    random = new Random(seed);
    host = new CronHost(root);
    host.keep = keep;
    host.mount("nas");
    long begin = host.now;
    int restored = 0;
    for (int hour = 0; hour < HOURS; hour += STEP) {
      maybeChangeClock(hour);
      host.now = begin + (hour + clockError) * HOUR;
      host.revision += 1 + random.nextInt(3);
      if (keep.days() == 0 && hour - restored > 2 * KEEP * PERIOD && happens(40)) {
        restored = hour;
        host.revision /= 2;
        host.setBirth("x" + hour, "%d-01-01T00:00:00Z".formatted(2020 + random.nextInt(20)));
        story.add(hour + ": restored");
      }
      boolean answers = !happens(6);
      boolean full = happens(6);
      host.command("df", "echo x x x %d x /".formatted(full ? 100 : 900_000));
      if (answers) {
        Files.deleteIfExists(root.resolve("no-quorum"));
      } else {
        host.put("no-quorum", "");
      }
      if (!happens(6)) {
        runs(hour, answers && !full);
      }
    }
    assertThat(taken).hasSizeGreaterThan(HOURS / PERIOD * 2 / 3);
  }

  private boolean happens(int once) {
    return random.nextInt(once) == 0;
  }

  /** Sometimes sets the clock to a wrong time, or corrects it. */
  private void maybeChangeClock(int hour) {
    if (happens(15)) {
      clockError =
          clockError != 0 ? 0 : List.of(10 * YEAR, -4 * YEAR, 30L, -30L).get(random.nextInt(4));
      story.add(hour + ": the clock is wrong by " + clockError);
    }
  }

  private void runs(int hour, boolean possible) throws Exception {
    host.put("data", hour + "\n");
    boolean due = taken.isEmpty() || period(host.now) != period(newestOnCard());
    assertThat(host.run()).isZero();
    assertThat(host.text("out")).as("%s", story).isEmpty();
    if (due && possible) {
      taken.add(hour);
      kept.add(0, new Kept(hour, Instant.ofEpochSecond(host.now)));
      kept.removeAll(host.keep.surplus(kept, Kept::when));
    }
    int newest = Math.min(taken.size(), host.keep.newest());
    int all = newest + host.keep.days() + host.keep.weeks();
    assertThat(hours(SNAPSHOTS))
        .as("%d: %s", hour, story)
        .hasSize(Math.min(taken.size(), all))
        .endsWith(taken.subList(taken.size() - newest, taken.size()).toArray(Integer[]::new))
        .isEqualTo(kept.stream().map(Kept::hour).sorted().toList());
    if (possible) {
      assertThat(hours(COPIES))
          .as("copies, %d: %s", hour, story)
          .endsWith(taken.get(taken.size() - 1));
    }
  }

  private static long period(long time) {
    return time / (PERIOD * HOUR);
  }

  /** Returns the date of the newest snapshot, which may be wrong like the clock. */
  private long newestOnCard() throws Exception {
    int last = taken.get(taken.size() - 1);
    for (String name : host.snapshots()) {
      if (hour(root.resolve(SNAPSHOTS).resolve(name)) == last) {
        return Files.getLastModifiedTime(root.resolve(SNAPSHOTS).resolve(name)).toMillis() / 1000;
      }
    }
    throw new AssertionError("the newest is gone: " + story);
  }

  private List<Integer> hours(String folder) throws Exception {
    try (Stream<Path> files = Files.list(root.resolve(folder))) {
      return files
          .filter(file -> file.getFileName().toString().matches("scheduled-.*\\.db"))
          .map(SnapshotMonthsJarTest::hour)
          .sorted()
          .toList();
    }
  }

  /** Returns the hour in the first line of a snapshot. */
  private static int hour(Path snapshot) {
    try {
      String text =
          new String(Files.readAllBytes(snapshot), java.nio.charset.StandardCharsets.ISO_8859_1);
      return Integer.parseInt(text.substring(0, text.indexOf('\n')));
    } catch (java.io.IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
