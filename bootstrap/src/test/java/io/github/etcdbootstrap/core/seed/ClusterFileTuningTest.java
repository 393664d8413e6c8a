package io.github.etcdbootstrap.core.seed;

import static io.github.etcdbootstrap.core.seed.ClusterYml.GOOD;
import static io.github.etcdbootstrap.core.seed.ClusterYml.problems;
import static io.github.etcdbootstrap.core.seed.ClusterYml.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Setting;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterFileTuningTest {
  @Test
  void readsTheOwnersSettingsInTheirOrder() {
    assertThat(tuning("{election-timeout: 5000, heartbeat-interval: 500}"))
        .containsExactly(
            new Setting("election-timeout", Setting.Type.INTEGER, List.of("5000")),
            new Setting("heartbeat-interval", Setting.Type.INTEGER, List.of("500")));
    assertThat(read(GOOD).tuning()).isEmpty();
  }

  @Test
  void reportsEachOtherSettingWithItsLine() {
    String text =
        """
        tuning:
          name: other
          force-new-cluster: true
          snapshot-cuont: 1
          tls-min-version: TLS1.2
          cors:
          log-outputs: stderr
          debug: true
          host-whitelist: "${HOSTS}"
        """;
    assertThat(problems(text + GOOD))
        .extracting(Problem::cause)
        .containsExactly(
            "cluster.yml:2: `tuning.name` cannot be set here: this program sets it",
            "cluster.yml:3: `tuning.force-new-cluster` cannot be set here: it cuts this member off"
                + " from the others for good",
            "cluster.yml:4: `tuning.snapshot-cuont` is unknown to etcd 3.5.2",
            "cluster.yml:5: `tuning.tls-min-version` is unknown to etcd 3.5.2: 3.5.8 has it",
            "cluster.yml:6: `tuning.cors` has no value",
            "cluster.yml:7: `tuning.log-outputs` is a string (stderr), expected a list of strings",
            "cluster.yml:8: `tuning.debug` cannot be set here: etcd 3.5 reads log-level instead",
            "cluster.yml:9: `tuning.host-whitelist` has the placeholder ${HOSTS}, which has no"
                + " value here");
  }

  @Test
  void saysHowPrometheusGetsTheMetrics() {
    assertThat(problems("tuning:\n  listen-metrics-urls: http://0.0.0.0:2381\n" + GOOD))
        .extracting(Spelled::remedy)
        .singleElement()
        .asString()
        .contains("https://ADDRESS:2379/metrics", "client.pem");
  }

  @Test
  void requiresAnElectionTimeoutOfFiveHeartbeats() {
    assertThat(problems("tuning:\n  heartbeat-interval: 500\n  election-timeout: 2000\n" + GOOD))
        .containsExactly(
            new Problem(
                "cluster.yml:3: `tuning.election-timeout` does not fit: election-timeout is 2000,"
                    + " but must be at least 5 times heartbeat-interval, which is 500",
                "write an election-timeout of 5000"));
  }

  /** The unit is missing: etcd would start, and then accept no write. */
  @Test
  void refusesASizeThatCannotWork() {
    assertThat(problems("tuning: {quota-backend-bytes: 10, max-request-bytes: 2}\n" + GOOD))
        .contains(
            new Problem(
                "cluster.yml:1: `tuning.quota-backend-bytes` is 10 bytes, so the cluster would soon"
                    + " reject all writes",
                "write it with its unit, such as 4G, or leave it out"))
        .hasSize(2);
    assertThat(tuning("{quota-backend-bytes: 0, max-request-bytes: 2M}")).hasSize(2);
  }

  @Test
  void refusesAnEndlessTimeWithAShortMessage() {
    String time = "1h".repeat(50_000);

    assertThat(problems("tuning: {auto-compaction-retention: \"" + time + "\"}\n" + GOOD).get(0))
        .extracting(Problem::cause)
        .asString()
        .endsWith("1h1h…, expected a number or a time")
        .hasSizeLessThan(200);
  }

  private static List<Setting> tuning(String keys) {
    return read(GOOD + "tuning: " + keys + "\n").tuning();
  }
}
