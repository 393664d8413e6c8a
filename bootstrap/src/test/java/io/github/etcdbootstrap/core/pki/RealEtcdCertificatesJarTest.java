package io.github.etcdbootstrap.core.pki;

import static io.github.etcdbootstrap.core.pki.CertificateCase.Etcd.ACCEPTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Endpoints;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.member.etcd.RealEtcd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tries a real etcd, etcdctl and curl with certificates that are issued here, and with wrong ones.
 */
@Covers({"bootstrap/src/test/resources/openssl-seed", "core/pki/"})
class RealEtcdCertificatesJarTest {
  private static final Instant NOW = Instant.now();
  private static final int ASKED_IN_EVERY_RUN = 3;

  @TempDir static Path programs;
  @TempDir Path folder;

  private final TestSeed seed = new TestSeed();
  private final String address = "127." + (1 + ProcessHandle.current().pid() % 250) + ".7.1";
  private final NodeConfig config = config(address);
  private KeyPair authorityKey;
  private EtcdVersion version = CertificateCase.OLD;
  private Process etcd;

  @BeforeAll
  static void unpack() throws IOException, InterruptedException {
    for (EtcdVersion version : List.of(CertificateCase.OLD, CertificateCase.NEWEST)) {
      Path unpacked = Files.createDirectory(programs.resolve(version.toString()));
      RealEtcd.unpack(version, unpacked);
    }
  }

  @BeforeEach
  void issue() {
    authorityKey = PrivateKeys.generate();
    Validity tenYears = Validity.of(NOW, Duration.ofDays(3653));
    Authority authority = Authority.make("ca.pem", "x", authorityKey, tenYears);
    seed.files.put("ca.pem", authority.file().content());
    ClusterSpec spec = config.spec();
    for (Profile profile :
        List.of(
            Profile.peer("x-k3s-m-1.pem", spec, config.self()),
            Profile.server("server.pem", spec, List.of(config.self())),
            Profile.client())) {
      KeyPair pair = PrivateKeys.generate();
      Validity validity = Validity.of(NOW, Duration.ofDays(365));
      seed.files.put(
          profile.file(),
          authority.issue("x", profile, Predecessor.NONE, pair.getPublic(), validity));
      seed.files.put(
          profile.file().replace(".pem", "-key.pem"), PrivateKeys.pem(pair.getPrivate()));
    }
  }

  @AfterEach
  void end() throws InterruptedException {
    if (etcd != null) {
      etcd.destroyForcibly().waitFor();
    }
  }

  @Test
  void etcdEtcdctlAndCurlAcceptIssuedCertificates() throws Exception {
    startEtcd();
    assertThat(refused()).isEmpty();
    assertThat(etcdctl("put", "a", "b")).endsWith("OK");
    assertThat(curl("https://" + address + ":2379/health")).contains("\"health\":\"true\"");
    assertThat(curl("-d", "{\"key\":\"YQ==\"}", "https://" + address + ":2379/v3/kv/range"))
        .contains("\"value\":\"Yg==\"");
  }

  /**
   * Checks the results of etcd in {@link CertificateCase}, which {@link CertificateCaseTest}
   * compares with ours.
   */
  @ParameterizedTest
  @MethodSource
  void etcdGivesTheExpectedResult(CertificateCase example) throws Exception {
    seed.files.clear();
    seed.files.putAll(example.files().apply(address));
    for (EtcdVersion next : List.of(CertificateCase.OLD, CertificateCase.NEWEST)) {
      if (example.dependsOnGo(next)) {
        continue;
      }
      version = next;
      // A refused client tries until its timeout. An accepted one may be slow, as with P-521 in Go
      // 1.16.
      String timeout = example.etcdResult(version) == ACCEPTS ? "60s" : "2s";
      boolean taken =
          isUp()
              && etcdctl(
                      "--dial-timeout=" + timeout, "--command-timeout=" + timeout, "put", "a", "b")
                  .endsWith("OK");
      assertThat(taken)
          .as(() -> version + ": " + log())
          .isEqualTo(example.etcdResult(version) == ACCEPTS);
      end();
    }
  }

  static List<CertificateCase> etcdGivesTheExpectedResult() {
    return CertificateCase.all().subList(0, ASKED_IN_EVERY_RUN);
  }

  @ParameterizedTest
  @MethodSource
  @Tag("restarts")
  void etcdGivesTheExpectedResultInAllOtherCases(CertificateCase example) throws Exception {
    etcdGivesTheExpectedResult(example);
  }

  static List<CertificateCase> etcdGivesTheExpectedResultInAllOtherCases() {
    List<CertificateCase> all = CertificateCase.all();
    return all.subList(ASKED_IN_EVERY_RUN, all.size());
  }

  @Test
  void bothRefuseAnotherChain() throws Exception {
    startEtcd();
    TestAuthority other = TestAuthority.named("x");
    seed.put(
        "client",
        other
            .request()
            .valid(NOW.minusSeconds(60), NOW.plusSeconds(6000))
            .usages(KeyPurposeId.id_kp_clientAuth)
            .issue());
    write();
    assertThat(refused()).contains("client.pem " + Phrases.WAS_ISSUED_BY);
    assertThat(etcdctl("--command-timeout=3s", "get", "a")).doesNotContain("OK").contains("rror");
    assertThat(log()).containsAnyOf(Phrases.UNKNOWN_AUTHORITY, "bad certificate");
  }

  @Test
  void bothRefuseAnotherUsage() throws Exception {
    startEtcd();
    seed.put("client", own().usages(KeyPurposeId.id_kp_serverAuth).issue());
    write();
    assertThat(refused()).contains("client.pem " + Phrases.LACKS_USAGE_CLIENTAUTH);
    assertThat(etcdctl("--command-timeout=3s", "get", "a")).contains("rror");
    assertLogged(Phrases.INCOMPATIBLE_KEY_USAGE);
  }

  @Test
  void clientsAndThisProgramRefuseAnotherHostsCertificate() throws Exception {
    seed.put("server", own().hosts("10.0.0.1").issue());
    startEtcd();
    assertThat(refused()).contains("server.pem " + Phrases.DOES_NOT_COVER + " " + address);
    assertThat(etcdctl("--command-timeout=3s", "get", "a")).contains("rror");
    assertThat(curl("https://" + address + ":2379/health")).contains("curl: (60)");
  }

  /** When a peer connects, etcd checks that its certificate covers its address. */
  @Test
  void bothRefuseAnotherHostsPeerCertificate() throws Exception {
    startEtcd();
    String[] ask = {
      "curl",
      "-sS",
      "--http1.1",
      "--cacert",
      "ca.pem",
      "--cert",
      "x-k3s-m-1.pem",
      "--key",
      "x-k3s-m-1-key.pem",
      "--interface",
      address,
      "https://" + address + ":2380/members"
    };
    assertThat(run(ask)).contains("\"name\":\"x-k3s-m-1\"");
    seed.put("x-k3s-m-1", own().hosts("10.0.0.1").issue());
    assertThat(refused()).contains("x-k3s-m-1.pem " + Phrases.DOES_NOT_COVER + " " + address);
    write();
    assertThat(run(ask)).contains("curl: (");
    assertLogged("rejected connection", Phrases.IS_VALID_FOR + " 10.0.0.1, not " + address);
  }

  /** Keys with their parameters before them, and a chain of two certificates. */
  @Test
  void bothAcceptWhatOpensslCreates() throws Exception {
    assertBothAccept("intermediate");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sec1", "pkcs8", "rsa", "rsa-pkcs8", "crlf", "text"})
  @Tag("restarts")
  void bothAcceptOtherFormatsOfOpenssl(String form) throws Exception {
    assertBothAccept(form);
  }

  /** The rest of the seed is also created with openssl. */
  private void assertBothAccept(String form) throws Exception {
    String script = Path.of("src/test/resources/openssl-seed").toAbsolutePath().toString();
    assertThat(run("sh", script, form, address)).isEmpty();
    for (String name : seed.files.keySet()) {
      seed.files.put(name, Content.of(Files.readAllBytes(folder.resolve(name))));
    }
    assertThat(refused()).isEmpty();
    assertThat(
            new CertificateList(seed, TestSeed.at(Instant.now()))
                .add(HostCertificates.of(config))
                .rows())
        .allMatch(row -> row.isGoodFor(Duration.ofDays(300), NOW));
    startEtcd();
    assertThat(etcdctl("put", "a", "b")).endsWith("OK");
  }

  /** Issued by the authority that etcd trusts. */
  private TestAuthority.Request own() throws Exception {
    PemFile ca = new PemFile("ca.pem", seed.files.get("ca.pem"));
    return TestAuthority.by(ca.leaf(), authorityKey)
        .request()
        .valid(NOW.minusSeconds(60), NOW.plusSeconds(6000));
  }

  private String refused() {
    return new CertificateCheck(seed, TestSeed.at(Instant.now()))
        .check(config, Certificates.Depth.FULL)
        .problems()
        .toString()
        .replaceAll("^\\[]$", "");
  }

  private void write() throws IOException {
    for (var file : seed.files.entrySet()) {
      Files.write(folder.resolve(file.getKey()), file.getValue().bytes());
    }
  }

  private void startEtcd() throws Exception {
    assertThat(isUp()).as(this::log).isTrue();
  }

  /** Returns true if etcd works. It exits if it cannot read its certificates. */
  private boolean isUp() throws Exception {
    write();
    String peers = "https://" + address + ":2380";
    String clients = "https://" + address + ":2379";
    etcd =
        new ProcessBuilder(
                program("etcd"),
                "--name=x-k3s-m-1",
                "--data-dir=" + folder.resolve("data-" + version),
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=x-k3s-m-1=" + peers,
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-metrics-urls=http://" + address + ":2381",
                "--trusted-ca-file=ca.pem",
                "--cert-file=server.pem",
                "--key-file=server-key.pem",
                "--client-cert-auth",
                "--peer-trusted-ca-file=ca.pem",
                "--peer-cert-file=x-k3s-m-1.pem",
                "--peer-key-file=x-k3s-m-1-key.pem",
                "--peer-client-cert-auth")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    while (etcd.isAlive()) {
      if (run("curl", "-s", "http://" + address + ":2381/health").contains("true")) {
        return true;
      }
      Thread.sleep(100);
    }
    return false;
  }

  private String program(String name) {
    return programs.resolve(version.toString()).resolve(name).toString();
  }

  private String curl(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("curl", "-sS", "--cacert", "ca.pem"));
    command.addAll(List.of("--cert", "client.pem", "--key", "client-key.pem"));
    command.addAll(List.of(arguments));
    return run(command.toArray(String[]::new));
  }

  private String etcdctl(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(program("etcdctl"));
    command.addAll(
        List.of(
            "--endpoints=https://" + address + ":2379", "--cacert=ca.pem", "--cert=client.pem"));
    command.add("--key=client-key.pem");
    command.addAll(Arrays.asList(arguments));
    return run(command.toArray(String[]::new));
  }

  private String run(String... command) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    Process process = builder.start();
    String said =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    process.waitFor();
    return said;
  }

  /** etcd writes to its log a moment after it has closed a connection. */
  private void assertLogged(String... texts) throws InterruptedException {
    for (int i = 0; i < 100 && !Stream.of(texts).allMatch(log()::contains); i++) {
      Thread.sleep(50);
    }
    assertThat(log()).contains(texts);
  }

  private String log() {
    try {
      return Files.readString(folder.resolve("log"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static NodeConfig config(String address) {
    NodeConfig model = TestSeed.config();
    Member self = new Member(new MemberName("x-k3s-m-1"), new IpAddress(address));
    String url = "https://" + address;
    Endpoints endpoints =
        new Endpoints(
            url + ":2380",
            List.of(url + ":2379", "https://127.0.0.1:2379"),
            url + ":2380",
            url + ":2379",
            URI.create("http://" + address + ":2381"));
    return new NodeConfig(
        model.spec(), self, endpoints, model.release(), model.certificates(), List.of(), "");
  }
}
