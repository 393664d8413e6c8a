package io.github.etcdbootstrap.scripts;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;

/**
 * A made-up year of an SD card, as `etcd-disk` records it. Each day has the median of 24 hours.
 *
 * <p>Single flushes are distributed as in a histogram of `etcd_disk_wal_fsync_duration_seconds`
 * that a user of etcd has published (github.com/etcd-io/etcd/issues/10273): most take about as
 * long, one in ninety four times that, and a few take seconds. Cards that have been used for years
 * are about five times as slow as new ones of the same model, and erratic
 * (blog.wirelessmoves.com/2025/05/aging-micro-sd-cards.html).
 */
final class CardYear {
  static final LocalDate BEGIN = LocalDate.of(2027, 1, 1);
  static final int DAYS = 365;

  /** The upper limits of the histogram's buckets in milliseconds, and the flushes in each. */
  private static final double[][] FLUSHES = {
    {16, 132}, {32, 47463}, {64, 8823}, {128, 611}, {256, 4}, {8192, 2}
  };

  private static final double ALL = Arrays.stream(FLUSHES).mapToDouble(b -> b[1]).sum();
  private static final double MEDIAN = 25;

  /** Ninety-nine of a hundred flushes take less than this many times the median. */
  private static final double SLOWEST = 64 / MEDIAN;

  private static final int FLUSHES_OF_AN_HOUR = 100;
  private static final double KILOBYTES_AN_HOUR = 200_000;

  private final Random random;
  private final double milliseconds;

  /** How many times slower the card itself is on a day than it was when it was new. */
  private DoubleUnaryOperator wear = day -> 1;

  /** How much more is written from a day on, which also makes each flush slower. */
  private DoubleUnaryOperator load = day -> 1;

  /**
   * @param milliseconds the time of a flush while the card is new and has little to do
   */
  CardYear(long seed, double milliseconds) {
    this.random = new Random(seed);
    this.milliseconds = milliseconds;
  }

  /** Lets the card become twice as slow every so many days, from a day on. */
  CardYear wearsOutFrom(int begin, double doubling) {
    wear = day -> Math.pow(2, Math.max(0, day - begin) / doubling);
    return this;
  }

  CardYear writesMoreFrom(int begin, double times) {
    load = day -> day < begin ? 1 : times;
    return this;
  }

  /** Lets more be written from a day on, and flushes slow down by another factor. */
  CardYear writesHarderFrom(int begin, double more, double slower) {
    wear = day -> day < begin ? 1 : slower / more;
    return writesMoreFrom(begin, more);
  }

  /** Returns the first day on which one flush in a hundred takes longer than etcd's heartbeat. */
  LocalDate tooSlow() {
    int day = 0;
    while (milliseconds * wear.applyAsDouble(day) * SLOWEST < 100) {
      day++;
    }
    return BEGIN.plusDays(day);
  }

  /** Returns the lines of the record. */
  String record() {
    List<String> lines = new ArrayList<>(List.of("card 0x1b534d45"));
    int busyUntil = -1;
    for (int day = 0; day < DAYS; day++) {
      if (random.nextInt(60) == 0) {
        // Somebody copies photos, or installs something, for up to nine days.
        busyUntil = day + random.nextInt(9);
      }
      if (random.nextInt(50) > 0) {
        lines.add(BEGIN.plusDays(day) + " " + typical(day, day <= busyUntil) + " 0");
      }
    }
    return String.join("\n", lines) + "\n";
  }

  /** Returns the medians of the time and of what was written. */
  private String typical(int day, boolean isBusy) {
    double[] times = new double[24];
    double[] written = new double[24];
    int night = random.nextInt(7);
    for (int hour = 0; hour < times.length; hour++) {
      // Volumes are copied each night, and some nights it takes long.
      boolean isCopying = hour < night;
      double busy =
          load.applyAsDouble(day) * (isBusy || isCopying ? 2 + 4 * random.nextDouble() : 1);
      double worn = wear.applyAsDouble(day);
      double erratic = worn > 2 && random.nextInt(4) == 0 ? 1 + 4 * random.nextDouble() : 1;
      double noise = Math.exp(0.2 * random.nextGaussian());
      times[hour] = milliseconds * worn * erratic * busy * noise * average();
      written[hour] = KILOBYTES_AN_HOUR * busy * noise;
    }
    Arrays.sort(times);
    Arrays.sort(written);
    return String.format(Locale.ROOT, "%.1f %.0f", times[11], written[11]);
  }

  /** Returns the average of an hour's flushes, as a multiple of the median. */
  private double average() {
    double all = 0;
    for (int i = 0; i < FLUSHES_OF_AN_HOUR; i++) {
      all += flush();
    }
    return all / FLUSHES_OF_AN_HOUR / MEDIAN;
  }

  private double flush() {
    double flush = random.nextDouble() * ALL;
    int bucket = 0;
    while (flush >= FLUSHES[bucket][1]) {
      flush -= FLUSHES[bucket][1];
      bucket++;
    }
    return FLUSHES[bucket][0] * (0.5 + random.nextDouble() / 2);
  }
}
