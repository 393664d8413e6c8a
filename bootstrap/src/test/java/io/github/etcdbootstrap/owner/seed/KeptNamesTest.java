package io.github.etcdbootstrap.owner.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A certificate that is issued again keeps what the owner has put into it. */
@Needs("openssl")
class KeptNamesTest extends SeedMakerFixture {
  private static final String SHARED = "192.168.7.50";
  private static final String NAME = "etcd.home.example.org";
  private static final String SUBJECT = "/C=DE/O=home/OU=attic/CN=";

  private Path authority;

  /** Makes a seed by hand: one server certificate for all, and the shared address everywhere. */
  @BeforeEach
  void makeSeed() throws IOException {
    authority = Files.createDirectory(top.resolve("ca"));
    Files.createDirectory(seed);
    authority(authority);
    Files.copy(authority.resolve("ca.pem"), seed.resolve("ca.pem"));
    issue("a", "DNS:a.lan,IP:" + SHARED + ",IP:192.168.7.11");
    issue("b", "DNS:b.lan,IP:" + SHARED + ",IP:192.168.7.12");
    issue("client", "URI:spiffe://home/k3s,email:me@example.org");
    issue(
        "server",
        "IP:127.0.0.1,IP:192.168.7.11,IP:192.168.7.12,DNS:b.lan,IP:%s,DNS:%s,DNS:*.pi.example.org"
            .formatted(SHARED, NAME));
    members("a: 192.168.7.11, b: 192.168.7.12");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void renewalKeepsAllNamesAndTheSubject(boolean newKeys) throws Exception {
    Content before = contents().get("server.pem");

    maker(authority).renew(newKeys);

    assertThat(contents().get("server.pem")).isNotEqualTo(before);
    assertKeptIn("");
    assertThat(dropped()).isEmpty();
  }

  @Test
  void aNewCaKeepsThemToo() throws Exception {
    maker(authority).makeNext();

    assertKeptIn("next/");
    assertThat(dropped()).isEmpty();
  }

  @Test
  void dropsOnlyTheOldAddressOfAMemberThatHasMoved() throws Exception {
    members("a: 192.168.7.11, b: 192.168.7.22");

    make(List.of());

    assertKeptIn("");
    assertThat(hosts("server.pem")).contains("192.168.7.22").doesNotContain("192.168.7.12");
    assertThat(dropped())
        .containsExactly(
            "b.pem: no longer covers 192.168.7.12: b has moved to 192.168.7.22",
            "server.pem: no longer covers 192.168.7.12: b has moved to 192.168.7.22");
  }

  @Test
  void dropsOnlyTheHostsOfAMemberThatIsGone() throws Exception {
    members("a: 192.168.7.11");

    maker(authority).renew(false);

    assertThat(hosts("server.pem")).contains(SHARED, NAME).doesNotContain("192.168.7.12", "b.lan");
    assertThat(dropped())
        .containsExactly(
            "server.pem: no longer covers 192.168.7.12: b is no longer in cluster.yml",
            "server.pem: no longer covers b.lan: b is no longer in cluster.yml");
  }

  @Test
  void dropsTheHostsOfAStolenMember() throws Exception {
    members("a: 192.168.7.11");
    Path stolen = Files.createDirectory(seed.resolve("stolen"));
    Files.move(seed.resolve("b.pem"), stolen.resolve("b.pem"));
    Files.writeString(stolen.resolve("stolen.yml"), "member: b\naddress: 192.168.7.12\n");

    maker(authority).makeNext();

    assertThat(hosts("next/server.pem"))
        .contains(SHARED, NAME)
        .doesNotContain("192.168.7.12", "b.lan");
    assertThat(dropped()).hasSize(2).allMatch(line -> line.endsWith("b was stolen"));
  }

  @Test
  void aCopiedPairLosesTheIdentityOfItsMember() throws Exception {
    for (String suffix : List.of(".pem", "-key.pem")) {
      Files.write(seed.resolve("b" + suffix), Files.readAllBytes(seed.resolve("a" + suffix)));
    }

    maker(authority).renew(false);

    assertThat(hosts("b.pem"))
        .contains(SHARED, "192.168.7.12")
        .doesNotContain("a.lan", "192.168.7.11");
    assertThat(certificate("b.pem").getSubjectX500Principal().getName()).contains("CN=b");
    assertThat(dropped()).hasSize(2).allMatch(line -> line.matches("b.pem: .* it belongs to a"));
  }

  @Test
  void membersThatSwapTheirAddressesKeepTheirSubjects() throws Exception {
    members("a: 192.168.7.12, b: 192.168.7.11");

    maker(authority).renew(false);

    assertKeptIn("");
  }

  @Test
  void dropsWhatTheNewCaForbids() throws Exception {
    authority(
        Files.createDirectory(authority.resolve("next")),
        "-addext",
        "nameConstraints=critical,excluded;DNS:home.example.org");

    maker(authority).makeNext();

    assertThat(hosts("next/server.pem")).contains(SHARED).doesNotContain(NAME);
    assertThat(dropped())
        .containsExactly(
            "next/server.pem: no longer covers %s: the CA may not certify it (nameConstraints)"
                .formatted(NAME));
  }

  private void assertKeptIn(String folder) throws Exception {
    assertThat(hosts(folder + "server.pem"))
        .contains(SHARED, NAME, "*.pi.example.org", "b.lan")
        .doesNotHaveDuplicates();
    assertThat(hosts(folder + "b.pem")).contains(SHARED, "b.lan");
    assertThat(hosts(folder + "client.pem")).containsExactly("spiffe://home/k3s", "me@example.org");
    for (String name : List.of("a", "b", "server", "client")) {
      assertThat(certificate(folder + name + ".pem").getSubjectX500Principal().getName())
          .isEqualTo("CN=" + name + ",OU=attic,O=home,C=DE");
    }
  }

  private List<String> dropped() {
    return messages.stream()
        .filter(droppedNames::contains)
        .map(line -> line.replace(seed + "/", ""))
        .toList();
  }

  private List<String> hosts(String file) throws Exception {
    return certificate(file).getSubjectAlternativeNames().stream()
        .map(name -> (String) name.get(1))
        .toList();
  }

  private X509Certificate certificate(String file) throws Exception {
    try (InputStream in = Files.newInputStream(seed.resolve(file))) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  private void members(String members) throws IOException {
    Files.writeString(seed.resolve("cluster.yml"), "cluster: home\nmembers: {" + members + "}\n");
  }

  private void authority(Path folder, String... options) {
    openssl(folder, "ca", "/CN=home CA " + folder.getFileName(), options);
  }

  private void issue(String name, String hosts) {
    String options =
        "-CA %1$s/ca.pem -CAkey %1$s/ca-key.pem -addext basicConstraints=CA:FALSE"
            + " -addext extendedKeyUsage=serverAuth,clientAuth -addext subjectAltName=%2$s";
    openssl(seed, name, SUBJECT + name, options.formatted(authority, hosts).split(" "));
  }

  private static void openssl(Path folder, String name, String subject, String... options) {
    String request =
        "openssl req -x509 -nodes -days 400 -newkey ec -pkeyopt ec_paramgen_curve:P-256"
            + " -keyout %1$s-key.pem -out %1$s.pem";
    List<String> command =
        new ArrayList<>(List.of(request.formatted(folder.resolve(name)).split(" ")));
    command.addAll(List.of("-subj", subject));
    command.addAll(List.of(options));
    LocalCommand.run(Map.of(), Duration.ofMinutes(1), command).expect(0);
  }
}
