package io.github.etcdbootstrap.member.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Setting;
import io.github.etcdbootstrap.core.port.HostData.FsyncTimes;
import io.github.etcdbootstrap.core.port.HostFailure;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskLatencyTest {
  private static final String TUNING =
      "; set in cluster.yml, for all members, tuning: {heartbeat-interval: %d, election-timeout:"
          + " %d}";

  private static String words(long p99Micros, NodeConfig config) {
    return measured(p99Micros, config).words();
  }

  private static DiskLatency measured(long p99Micros, NodeConfig config) {
    FsyncTimes times =
        new FsyncTimes(Duration.ofNanos(1_234_000), Duration.ofNanos(p99Micros * 1000), 1000);
    return DiskLatency.of(times, config);
  }

  private static NodeConfig tuned(long heartbeat, long election) {
    return ExampleCluster.config()
        .withSettings(
            List.of(
                new Setting("heartbeat-interval", Setting.Type.INTEGER, List.of("" + heartbeat)),
                new Setting("election-timeout", Setting.Type.INTEGER, List.of("" + election))));
  }

  @Test
  void aFastDisk() {
    assertThat(measured(9_940, ExampleCluster.config()).tooSlow()).isFalse();
    assertThat(words(9_940, ExampleCluster.config()))
        .isEqualTo("fast enough: 99 % of flushes within 9.9 ms");
  }

  @Test
  void aSlowDiskThatTheSettingsAllowFor() {
    assertThat(words(10_000, ExampleCluster.config()))
        .isEqualTo("fast enough with these settings: 99 % of flushes within 10 ms");
    assertThat(words(500_000, ExampleCluster.config()))
        .startsWith("fast enough with these settings: ");
  }

  @ParameterizedTest
  @CsvSource({
    "500000, 100, 1000, 500, 5000",
    "450000, 900, 4500, 500, 5000",
    "150000, 100, 1000, 200, 2000",
    "150000, 300, 1900, 300, 3000",
    "300000, 100, 9000, 300, 3000"
  })
  void settingsThatAreTooSmall(
      long p99, long heartbeat, long election, long wantedHeartbeat, long wantedElection) {
    assertThat(measured(p99, tuned(heartbeat, election)).tooSlow()).isTrue();
    assertThat(words(p99, tuned(heartbeat, election)))
        .startsWith("too slow for these settings: 99 % of flushes within ")
        .endsWith(TUNING.formatted(wantedHeartbeat, wantedElection));
  }

  @Test
  void missingSettingsHaveTheDefaultsOfEtcd() {
    NodeConfig bare = ExampleCluster.config().withSettings(List.of());

    assertThat(words(99_000, bare)).startsWith("fast enough with these settings: ");
    assertThat(words(101_000, bare)).endsWith(TUNING.formatted(200, 2000));
  }

  @ParameterizedTest
  @CsvSource({"500001, 500", "3064000, 3064"})
  void suggestsNoTimeoutThatK3sWouldNotOutlast(long p99, long shown) {
    assertThat(measured(p99, ExampleCluster.config()).tooSlow()).isTrue();
    assertThat(words(p99, ExampleCluster.config()))
        .isEqualTo(
            "too slow for any timeout that K3s outlasts: 99 %% of flushes within %d ms; use another card or disk"
                .formatted(shown));
  }

  @Test
  void acceptsLongerTimeoutsThatTheOwnerHasSet() {
    assertThat(measured(900_000, tuned(1000, 10_000)).tooSlow()).isFalse();
  }

  @Test
  void aDiskThatCannotBeMeasuredIsReportedWithoutFailing() {
    FakeWorld world = new FakeWorld(ExampleCluster.config());
    world.host.fsyncTimes =
        () -> {
          throw new HostFailure("the disk is full", "make room");
        };
    DiskLatency verdict = DiskLatency.measure(world.host, ExampleCluster.config());

    assertThat(verdict.words()).isEqualTo("not measured: the disk is full");
    assertThat(verdict.times()).isEmpty();
    assertThat(verdict.tooSlow()).isFalse();
  }
}
