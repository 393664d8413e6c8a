package io.github.etcdbootstrap.core.host;

import static io.github.etcdbootstrap.core.host.TestRoot.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.port.HostData.FsyncTimes;
import io.github.etcdbootstrap.core.port.HostFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Needs(Needs.LINUX)
class FsyncProbeTest {
  @TempDir Path top;
  TestRoot host;

  @BeforeEach
  void make() {
    host = new TestRoot(top);
    host.folder("var/lib/etcd");
  }

  /** Measures a disk on which measure flush takes this long. */
  private FsyncTimes measure(Duration flush) {
    AtomicLong now = new AtomicLong(1L << 62);
    return new FsyncProbe(host.root, () -> now.getAndAdd(flush.toNanos()))
        .times(path("/var/lib/etcd"));
  }

  @Test
  void takesThreeHundredSamplesOfAFastDisk() {
    assertThat(measure(Duration.ofMillis(1)))
        .isEqualTo(new FsyncTimes(Duration.ofMillis(1), Duration.ofMillis(1), 300));
  }

  @Test
  void measuresASlowDiskForTwoSecondsButAtLeastFiftyTimes() {
    assertThat(measure(Duration.ofMillis(20)).samples()).isEqualTo(100);
    assertThat(measure(Duration.ofMillis(100)).samples()).isEqualTo(50);
  }

  @Test
  void limitsTheTimeForAVerySlowDisk() {
    assertThat(measure(Duration.ofSeconds(4)).samples()).isEqualTo(5);
  }

  @Test
  void returnsTheMedianAndThe99thPercentile() {
    assertThat(
            FsyncTimes.of(
                IntStream.rangeClosed(1, 200).mapToObj(i -> Duration.ofMillis(201 - i)).toList()))
        .isEqualTo(new FsyncTimes(Duration.ofMillis(100), Duration.ofMillis(198), 200));
    assertThat(FsyncTimes.of(IntStream.of(7).mapToObj(Duration::ofMillis).toList()).p99())
        .isEqualTo(Duration.ofMillis(7));
  }

  @ParameterizedTest
  @CsvSource({"1, 117", "2, 3064"})
  void oneStallAmongFewSamplesDoesNotDecide(int stalls, long p99) {
    List<Duration> samples = new ArrayList<>(Collections.nCopies(48, Duration.ofMillis(117)));
    samples.addAll(Collections.nCopies(stalls, Duration.ofMillis(3064)));

    assertThat(FsyncTimes.of(samples).p99()).isEqualTo(Duration.ofMillis(p99));
  }

  @Test
  void deletesItsFileWhichCountsAsALeftover() {
    LongSupplier looking =
        () -> {
          assertThat(host.names("/var/lib/etcd")).hasSize(1);
          assertThat(host.files.leftovers(path("/var/lib/etcd"))).hasSize(1);
          return System.nanoTime();
        };

    FsyncTimes times = new FsyncProbe(host.root, looking).times(path("/var/lib/etcd"));

    assertThat(times.samples()).isBetween(1, 300);
    assertThat(times.p50()).isPositive().isLessThanOrEqualTo(times.p99());
    assertThat(host.names("/var/lib/etcd")).isEmpty();
  }

  @Test
  void eachSampleAppendsARecord() {
    List<Long> sizes = new ArrayList<>();
    LongSupplier looking =
        () -> {
          sizes.add(host.names("/var/lib/etcd").stream().mapToLong(this::size).sum());
          return sizes.size() * 1_000_000L;
        };

    new FsyncProbe(host.root, looking).times(path("/var/lib/etcd"));

    assertThat(sizes).hasSize(301).startsWith(0L, 2300L, 4600L).endsWith(300 * 2300L);
  }

  private long size(String name) {
    return top.resolve("var/lib/etcd").resolve(name).toFile().length();
  }

  @Test
  void deletesItsFileAfterAFailure() {
    LongSupplier failing =
        () -> {
          throw new IllegalStateException("a bug");
        };
    assertThatThrownBy(() -> new FsyncProbe(host.root, failing).times(path("/var/lib/etcd")))
        .isInstanceOf(IllegalStateException.class);
    assertThat(host.names("/var/lib/etcd")).isEmpty();
  }

  @Test
  void reportsAMissingFolder() {
    assertThatThrownBy(
            () -> new FsyncProbe(host.root, System::nanoTime).times(path("/var/lib/none")))
        .isInstanceOf(HostFailure.class)
        .hasMessage("measuring the disk of /var/lib/none: no such file or folder");
  }

  /** A file system on which nothing is free and nothing may be written. */
  @Test
  void writesNothingToAFullDisk() {
    assertThatThrownBy(
            () -> new FsyncProbe(new HostRoot(Path.of("/")), System::nanoTime).times(path("/proc")))
        .isInstanceOf(HostFailure.class)
        .hasMessage("less than 16 MiB are free on the disk of /proc");
  }
}
