package io.github.etcdbootstrap.core.conf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.Setting;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TemplateLintTest {
  private static final Path OWNERS = Path.of("../test-fixtures/seeds/owner/conf.yml.in");
  private static final Map<String, String> PLACEHOLDERS =
      Map.of("NODENAME", "x-k3s-m-1", "NODEIP", "192.168.7.11", "DOMAIN", "edge.huatai.me");
  private static final Map<String, String> OURS =
      Map.ofEntries(
          Map.entry("name", "x-k3s-m-1"),
          Map.entry("data-dir", "/var/lib/etcd"),
          Map.entry("listen-peer-urls", "https://192.168.7.11:2380"),
          Map.entry("listen-client-urls", "https://127.0.0.1:2379,https://192.168.7.11:2379"),
          Map.entry("initial-advertise-peer-urls", "https://x-k3s-m-1.edge.huatai.me:2380"),
          Map.entry("advertise-client-urls", "https://192.168.7.11:2379"),
          Map.entry("initial-cluster-state", "existing"),
          Map.entry("client-transport-security.cert-file", "/etc/etcd/server.pem"),
          Map.entry("client-transport-security.key-file", "/etc/etcd/server-key.pem"),
          Map.entry("client-transport-security.client-cert-auth", "true"),
          Map.entry("client-transport-security.trusted-ca-file", "/etc/etcd/ca.pem"),
          Map.entry("peer-transport-security.cert-file", "/etc/etcd/x-k3s-m-1.pem"),
          Map.entry("peer-transport-security.key-file", "/etc/etcd/x-k3s-m-1-key.pem"),
          Map.entry("peer-transport-security.client-cert-auth", "true"),
          Map.entry("peer-transport-security.trusted-ca-file", "/etc/etcd/ca.pem"));

  @Test
  void acceptsTheOwnersSampleUnchanged() throws IOException {
    TemplateLint linted = lint(Files.readString(OWNERS));

    assertThat(linted.settings())
        .extracting(setting -> setting.key() + " = " + setting.text())
        .containsExactly(
            "snapshot-count = 5000",
            "heartbeat-interval = 100",
            "election-timeout = 1000",
            "quota-backend-bytes = 0",
            "max-snapshots = 5",
            "max-wals = 5",
            "log-level = debug",
            "logger = zap",
            "log-outputs = stderr",
            "auto-compaction-mode = periodic",
            "auto-compaction-retention = 1",
            "pre-vote = true");
    assertThat(linted.warnings())
        .singleElement()
        .asString()
        .startsWith("conf.yml.in:114: `log-level` is debug");
    assertThat(linted.leftOutLine())
        .contains(
            "conf.yml.in: left out: wal-dir, cors, discovery, discovery-proxy, discovery-srv (empty);"
                + " advertise-client-urls, initial-cluster-state (set by this program);"
                + " discovery-fallback, proxy, proxy-failure-wait, proxy-refresh-interval, proxy-dial-timeout,"
                + " proxy-write-timeout, proxy-read-timeout, self-signed-cert-validity, force-new-cluster"
                + " (outdated or without effect); strict-reconfig-check, enable-v2, enable-pprof (unsafe);"
                + " cipher-suites (useless with ECDSA certificates); tls-min-version, tls-max-version (unknown to etcd 3.5.2)");
    assertThat(linted.unsafeLine())
        .contains("conf.yml.in: left out: strict-reconfig-check, enable-v2, enable-pprof (unsafe)");
  }

  @Test
  void reportsAllUnknownAndInvalidKeysWithTheirLines() {
    assertThat(
            problems(
                """
                snapshot-cuont: 1
                log-outputs: stderr
                auto-compaction-retention: 1
                quota-backend-bytes: much
                grpc-keepalive-interval: often
                log-rotation-config-json: '${X}'
                host-whitelist: NODE1,NODE4
                peer-transport-security:
                  cert-fiel: x
                heartbeat-interval: 500
                election-timeout: 1000
                """))
        .containsExactly(
            "conf.yml.in:1: `snapshot-cuont` is unknown to etcd 3.5.2",
            "conf.yml.in:2: `log-outputs` is a string (stderr), expected a list of strings",
            "conf.yml.in:3: `auto-compaction-retention` is a whole number (1), expected a string",
            "conf.yml.in:4: `quota-backend-bytes` is a string (much), expected a whole number",
            "conf.yml.in:5: `grpc-keepalive-interval` is a string (often), expected a whole number"
                + " of nanoseconds",
            "conf.yml.in:6: `log-rotation-config-json` has the placeholder ${X}, which has no"
                + " value here",
            "conf.yml.in:7: `host-whitelist` has the placeholder NODE1, which has no value"
                + " here",
            "conf.yml.in:9: `peer-transport-security.cert-fiel` is unknown to etcd 3.5.2",
            "conf.yml.in:11: `election-timeout` does not fit: election-timeout is 1000, but must"
                + " be at least 5 times heartbeat-interval, which is 500");
  }

  @Test
  void warnsAboutTheProgramsKeysOnlyWhereValuesDiffer() {
    TemplateLint linted =
        lint(
            """
            name: NODENAME
            data-dir: /data
            listen-client-urls: https://NODEIP:2379, https://127.0.0.1:2379
            initial-cluster: NODE7=https://NODE7:2380
            initial-cluster-token: mine
            client-transport-security:
              client-cert-auth: yes
              cert-file: ${CERT}
              auto-tls: true
            """);

    assertThat(linted.settings()).isEmpty();
    assertThat(linted.warnings())
        .containsExactly(
            "conf.yml.in:2: `data-dir` is /data, but is left out: another folder for the data goes into `data-dir` in cluster.yml");
    assertThat(linted.leftOutLine())
        .contains(
            "conf.yml.in: left out: initial-cluster-token (set by this program); client-transport-security.auto-tls (unsafe)");
  }

  /** An older program on a prepared card would stop at it. */
  @Test
  void refusesNullAsAValue() {
    assertThatThrownBy(() -> lint("snapshot-count: ~\n"))
        .hasMessageContaining("`snapshot-count` is nothing (~), expected a whole number");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "#[Member]\nETCD_NAME=\"NODENAME\"\nETCD_HEARTBEAT_INTERVAL=\"250\"\nETCD_LOG_LEVEL=warn\n",
        "[Service]\nEnvironment=\"ETCD_HEARTBEAT_INTERVAL=250\"\nEnvironment=ETCD_LOG_LEVEL=warn\n",
        "etcd --name a \\\n  --heartbeat-interval 250 \\\n  --log-level=warn\n"
      })
  void translatesVariablesAndFlags(String text) {
    assertThatThrownBy(() -> lint(text))
        .hasMessage(
            "conf.yml.in has etcd's variables or flags, expected `key: value` lines\n  remove the file, and write into cluster.yml: tuning: {heartbeat-interval: 250, log-level: \"warn\"}");
  }

  @Test
  void namesTheKeyForAVariableInYaml() {
    assertThatThrownBy(() -> lint("ETCD_MAX_WALS: 3\n"))
        .hasMessageContaining("did you mean `max-wals`?");
  }

  /** A host may be called 101, and its name must still be a string. */
  @Test
  void keepsAPlaceholderAString() {
    TemplateLint linted =
        TemplateLint.lint(
            "conf.yml.in",
            "host-whitelist: NODENAME\n",
            Map.of("NODENAME", "101"),
            Map.of(),
            EtcdVersion.DEFAULT,
            false);

    assertThat(linted.settings()).extracting(Setting::text).containsExactly("101");
  }

  @Test
  void keepsRsaCipherSuitesWithRsaCertificates() {
    String text = "cipher-suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]\n";

    TemplateLint linted =
        TemplateLint.lint("conf.yml.in", text, Map.of(), Map.of(), EtcdVersion.DEFAULT, false);

    assertThat(linted.settings()).extracting(Setting::key).containsExactly("cipher-suites");
    assertThat(linted.warnings()).isEmpty();
  }

  @Test
  void aRotatedLogNeedsAFolderThatEtcdMayWriteIn() {
    String text = "enable-log-rotation: true\nlog-outputs: [%s]\n";
    TemplateLint inRootsFolder = lint(text.formatted("/var/log/etcd.log"));
    assertThat(inRootsFolder.settings().get(1).values()).containsExactly("/var/log/etcd/etcd.log");
    assertThat(inRootsFolder.leftOutLine().orElseThrow()).contains("log-outputs");

    TemplateLint elsewhere = lint(text.formatted("/ssd/etcd.log"));
    assertThat(elsewhere.settings().get(1).values()).containsExactly("/ssd/etcd.log");
    assertThat(elsewhere.warnings()).hasSize(1);
    assertThat(lint(text.formatted("/var/log/etcd/etcd.log")).warnings()).isEmpty();
  }

  @Test
  void acceptsUnusualValidYaml() {
    TemplateLint linted = lint("%YAML 1.1\n---\n{\"pre-vote\": yes,\n 'snapshot-count': 5}\n...\n");

    assertThat(linted.settings())
        .containsExactly(
            Setting.bool("pre-vote", true),
            new Setting("snapshot-count", Setting.Type.INTEGER, List.of("5")));
  }

  private static List<String> problems(String text) {
    BadInput bad = catchThrowableOfType(BadInput.class, () -> lint(text));
    return bad.problems().stream().map(Problem::cause).toList();
  }

  private static TemplateLint lint(String text) {
    return TemplateLint.lint("conf.yml.in", text, PLACEHOLDERS, OURS, EtcdVersion.DEFAULT, true);
  }
}
