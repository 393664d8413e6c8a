package io.github.etcdbootstrap.core.seed;

import static io.github.etcdbootstrap.core.seed.ClusterYml.GOOD;
import static io.github.etcdbootstrap.core.seed.ClusterYml.assertSays;
import static io.github.etcdbootstrap.core.seed.ClusterYml.member;
import static io.github.etcdbootstrap.core.seed.ClusterYml.problems;
import static io.github.etcdbootstrap.core.seed.ClusterYml.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Setting;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.model.SnapshotSchedule;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterFileTest {
  private static final String SUM = "0123456789abcdef".repeat(4);

  /** RKE's configuration file is called cluster.yml too. */
  @Test
  void reportsAnotherProgramsFileOnce() {
    Content rke = Content.of("nodes:\n- {address: 192.168.7.11, user: pi}\nservices: {etcd: {}}\n");
    assertThatThrownBy(() -> ClusterFile.read("cluster.yml", rke))
        .isInstanceOfSatisfying(
            BadInput.class,
            e ->
                assertThat(e.problems())
                    .singleElement()
                    .asString()
                    .contains("has neither `cluster` nor `members`"));
  }

  @Test
  void readsTheExampleAndAllItsCommentedKeys() throws IOException {
    String example = Files.readString(Path.of("../conf/cluster.example.yml"));
    String whole = example.replaceAll("(?m)^# (?=[a-z-]+:|  )", "").replace("64 hex digits", SUM);
    assertThat(read(example).members()).hasSize(3);
    assertThat(read(whole).tuning()).extracting(Setting::key).contains("election-timeout");
    assertThat(read(whole).sums()).containsOnlyKeys(Architecture.ARM64);
  }

  @Test
  void readsEverything() {
    ClusterSpec spec =
        read(
            """
            cluster: k3s-edge
            members: {x-k3s-m-1: 192.168.7.11, X-K3S-M-2: "192.168.7.12", x-k3s-m-3: fd00::13}
            domain: Edge.huatai.me
            service: etcd.edge.huatai.me
            manage-hosts: true
            data-dir: /data/etcd
            etcd:
              version: 3.5.16
              sources: ["https://mirror.example/etcd", "http://192.168.7.1:8080", "file:///media/usb"]
              sha256: {arm64: "%s"}
            tuning: {heartbeat-interval: 500, election-timeout: 5000}
            """
                .formatted(SUM));
    assertThat(spec.cluster()).isEqualTo("k3s-edge");
    assertThat(spec.members())
        .containsExactly(
            member("x-k3s-m-1", "192.168.7.11"),
            member("x-k3s-m-2", "192.168.7.12"),
            member("x-k3s-m-3", "fd00::13"));
    assertThat(spec.domain()).contains("edge.huatai.me");
    assertThat(spec.service()).contains("etcd.edge.huatai.me");
    assertThat(spec.manageHosts()).isTrue();
    assertThat(spec.dataDir()).isEqualTo(HostPath.of("/data/etcd"));
    assertThat(spec.version()).isEqualTo(new EtcdVersion(3, 5, 16));
    assertThat(spec.sources())
        .containsExactly(
            URI.create("https://mirror.example/etcd"),
            URI.create("http://192.168.7.1:8080"),
            URI.create("file:///media/usb"));
    assertThat(spec.sums()).isEqualTo(Map.of(Architecture.ARM64, new Sha256(SUM)));
    assertThat(spec.tuning())
        .extracting(Setting::key)
        .containsExactlyInAnyOrder("heartbeat-interval", "election-timeout");
  }

  @Test
  void hasDefaults() {
    assertThat(read(GOOD))
        .isEqualTo(
            new ClusterSpec(
                "k3s-edge",
                List.of(member("a", "192.168.7.11")),
                Optional.empty(),
                Optional.empty(),
                false,
                HostPath.of("/var/lib/etcd"),
                new EtcdVersion(3, 5, 2),
                false,
                List.of(),
                Map.of(),
                List.of(),
                SnapshotSchedule.DEFAULT));
  }

  @Test
  void reportsAllProblemsTogether() {
    List<Problem> problems =
        problems(
            """
            cluster: 5
            members: {a: 192.168.7.256, b_: 10.0.0.2, c: }
            domain: .edge
            colour: red
            manage-hosts: maybe
            data-dir: /etc
            etcd:
              version: 3.5
              mirror: x
              sources: [ftp://x/]
              sha256: {arm64: abc, riscv: x}
            tuning: {name: x}
            """);
    assertThat(problems)
        .extracting(p -> p.cause().replaceFirst("(:\\d+: `[^`]*`).*", "$1"))
        .containsExactlyInAnyOrder(
            "cluster.yml:4: `colour`",
            "cluster.yml:1: `cluster`",
            "cluster.yml:2: `members.a`",
            "cluster.yml:2: `members.b_`",
            "cluster.yml:2: `members.c`",
            "cluster.yml:3: `domain`",
            "cluster.yml:5: `manage-hosts`",
            "cluster.yml:6: `data-dir`",
            "cluster.yml:8: `etcd.version`",
            "cluster.yml:9: `etcd.mirror`",
            "cluster.yml:10: `etcd.sources`",
            "cluster.yml:11: `etcd.sha256.arm64`",
            "cluster.yml:11: `etcd.sha256.riscv`",
            "cluster.yml:12: `tuning.name`");
    assertThat(problems).allSatisfy(p -> assertThat(Spelled.text(p.remedy())).isNotBlank());
  }

  @Test
  void requiresClusterAndMembers() {
    assertThat(problems("domain: x\n"))
        .extracting(Problem::cause)
        .containsExactly(
            "cluster.yml:1: `cluster` is missing", "cluster.yml:1: `members` is missing");
    assertSays("cluster: c\nmembers: {}\n", "`members` has no value");
    assertSays("cluster: c\nmembers: [a, b]\n", "`members` is a list, expected keys");
    assertSays("cluster: c\nmembers:\n", "`members` has no value");
  }

  @ParameterizedTest
  @CsvSource({
    "3.5, is a decimal number (3.5)",
    "3, is a whole number (3)",
    "three, is three",
    "'', is empty",
    "'\" 3.5.2\"', 'is  3.5.2, expected'",
    "3.4.9, 'is 3.4.9, but only etcd 3.5, 3.6 and 3.7 are supported'",
    "3.8.0, 'is 3.8.0, but only etcd 3.5, 3.6 and 3.7 are supported'",
    "4.5.1, 'is 4.5.1, but only etcd 3.5, 3.6 and 3.7 are supported'"
  })
  void requiresAVersionOfThreeParts(String version, String said) {
    assertSays(GOOD + "etcd: {version: " + version + "}\n", "`etcd.version` " + said);
  }

  @ParameterizedTest
  @CsvSource({"3.6, 3.6.15", "3.7, 3.7.4", "3.5, 3.5.33", "13.5, 3.6.15", "3.4.9, 3.6.15"})
  void suggestsAVersionOfTheSameMinorRelease(String version, String example) {
    assertThat(Spelled.text(problems(GOOD + "etcd: {version: " + version + "}\n").get(0).remedy()))
        .contains(", such as " + example);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ftp://x/y",
        "/media/usb",
        "https:///x",
        "file:x",
        "file://host/x",
        "https://u:p@x/y",
        "https://x/y?z",
        "https://x/ y",
        "https://x/y#z"
      })
  void requiresTheBaseUrlOfAMirror(String source) {
    assertSays(GOOD + "etcd: {sources: [\"" + source + "\"]}\n", "`etcd.sources` has ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"u:word", "u:wo/rd", "u:wo rd", "u:w@rd", "u:w?rd"})
  void neverShowsThePasswordInASource(String account) {
    String source = "https://" + account + "@mirror.example/y";

    assertThat(problems(GOOD + "etcd: {sources: [\"" + source + "\"]}\n").get(0).cause())
        .contains("`etcd.sources` has https://…@mirror.example/y, expected");
  }

  @ParameterizedTest
  @ValueSource(strings = {"service", "domain"})
  void requiresHostNames(String key) {
    for (String name : List.of("-x", "x-", "a..b", "x.", "a_b", "10.0.0.1", "a b")) {
      assertSays(GOOD + key + ": \"" + name + "\"\n", "`" + key + "` is " + name);
    }
    assertSays(GOOD + key + ":\n", "`" + key + "` is empty");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "a.edge"})
  void refusesAServiceThatIsASingleMember(String service) {
    assertSays(GOOD + "domain: edge\nservice: " + service + "\n", "which is only the member a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b", "a/b", "'a:b'", "ü"})
  void limitsTheNameOfTheCluster(String name) {
    assertSays(GOOD.replace("k3s-edge", name), "`cluster` is ");
    assertSays(GOOD.replace("k3s-edge", "x".repeat(64)), "at most 63");
  }

  /** An owner who has only the JAR has no manual that lists the keys. */
  @ParameterizedTest
  @ValueSource(strings = {"", "# only a comment\n"})
  void saysWhatAnEmptyFileNeeds(String text) {
    assertThat(problems(text))
        .containsExactly(
            new Problem(
                "cluster.yml is empty",
                "write `cluster: NAME` and `members: {NAME: ADDRESS}`, or copy it from a Pi of the cluster: /var/lib/etcd-bootstrap/seed/cluster.yml"));
    assertThat(read("cluster: NAME\nmembers: {NAME: 192.168.7.11}\n").members()).hasSize(1);
  }

  @Test
  void namesTheFileThatIsNoUtf8() {
    byte[] latin1 = (GOOD + "domain: gr\u00fcn").getBytes(StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> ClusterFile.read("/seed/cluster.yml", Content.of(latin1)))
        .hasMessageContaining("/seed/cluster.yml:3 is not UTF-8");
  }

  /** Word processors and similar programs save the file in these ways. */
  @Test
  void readsOtherEncodingsAndSpaces() {
    ClusterSpec spec = read(GOOD);
    String remark = GOOD + "# gr\u00fc\u00dfe\r\n";
    assertThat(List.of(StandardCharsets.ISO_8859_1, StandardCharsets.UTF_16))
        .allSatisfy(
            encoding ->
                assertThat(ClusterFile.read("x", Content.of(remark.getBytes(encoding))))
                    .isEqualTo(spec));
    assertThat(read(GOOD.replace(" ", "\u00a0"))).isEqualTo(spec);
  }

  @Test
  void recognizesATemplateThatWasNotFilledIn() {
    assertThat(problems("cluster: {{ name }}\n# {{ x }}\nmembers:\n  {% for h in hosts %}\n"))
        .extracting(Problem::cause)
        .containsExactly(
            "cluster.yml:1 has the placeholder {{ name }}, which was never filled in",
            "cluster.yml:4 has the placeholder {% for h in hosts %}, which was never filled in");
  }
}
