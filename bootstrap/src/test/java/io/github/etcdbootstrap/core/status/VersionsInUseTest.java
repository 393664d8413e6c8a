package io.github.etcdbootstrap.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.EtcdVersion;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VersionsInUseTest {

  @Test
  void mixedVersionsAreReportedWithTheWayBack() {
    assertThat(on("2026-12-22", "3.6.17", "3.5.36", "3.6.17"))
        .isEqualTo(
            "note: Members run etcd 3.5 and 3.6: you can go back to 3.5.36 until the last one runs"
                + " 3.6");
  }

  @Test
  void anOldMinorVersionIsReportedNearItsEnd() {
    assertThat(on("2027-08-01", "3.5.36")).contains("got fixes only until July 2027");
    assertThat(on("2027-04-09", "3.5.36", "3.5.33", ""))
        .isEqualTo(
            "note: etcd 3.5 gets fixes until July 2027\n  do: etcd-bootstrap up --etcd 3.6.15");
  }

  @Test
  void aVersionThatCanLoseDataIsReportedWithTheUpgrade() {
    assertThat(on("2026-12-22", "3.5.36", "3.5.2", ""))
        .isEqualTo(
            "note: etcd 3.5.2 has bugs that can lose data\n  do: etcd-bootstrap up --etcd 3.6.15");
    assertThat(on("2026-12-22", "3.6.14", "3.6.17", "3.6.17"))
        .startsWith("note: etcd 3.6.14 has bugs that can lose data")
        .endsWith(" up --etcd 3.6.15");
  }

  @Test
  void otherVersionsAreNotReported() {
    assertThat(on("2027-04-07", "3.5.36", "3.5.23")).isEmpty();
    assertThat(on("2028-04-09", "3.6.17", "3.6.15")).isEmpty();
    assertThat(on("2028-04-09", "", "")).isEmpty();
  }

  private static EtcdVersion newest(EtcdVersion like) {
    return EtcdVersion.parse(like.minor() == 5 ? "3.5.33" : "3.6.15");
  }

  private static String on(String day, String... versions) {
    List<EtcdVersion> running =
        Stream.of(versions).flatMap(text -> EtcdVersion.read(text).stream()).toList();
    return VersionsInUse.note(
            running, versions.length, VersionsInUseTest::newest, Instant.parse(day + "T00:00:00Z"))
        .map(Finding::toString)
        .orElse("");
  }
}
