package io.github.etcdbootstrap.core.k3s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeReportTest {
  @Test
  void readsWhatTheScriptWrites() {
    VolumeReport report =
        VolumeReport.read(
            """
            {"at":"2027-01-31T02:10:00Z","written":1234567890,"trouble":"","volumes":[\
            {"claim":"home/photos","good":"2027-01-31T02:10:00Z","trouble":""},\
            {"claim":"home/db","good":"","trouble":"it says \\"no\\": full"}]}\
            """);

    assertThat(report.written()).isEqualTo(1_234_567_890);
    assertThat(report.volumes())
        .extracting(
            VolumeReport.Volume::claim, VolumeReport.Volume::good, VolumeReport.Volume::trouble)
        .containsExactly(
            tuple("home/photos", Optional.of(Instant.parse("2027-01-31T02:10:00Z")), ""),
            tuple("home/db", Optional.empty(), "it says \"no\": full"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{}",
        "[1]",
        "{\"volumes\":3}",
        "{\"volumes\":[1]}",
        "{\"written\":\"x\"}",
        "{"
      })
  void anythingElseIsEmpty(String text) {
    assertThat(VolumeReport.read(text)).isEqualTo(VolumeReport.NONE);
  }
}
