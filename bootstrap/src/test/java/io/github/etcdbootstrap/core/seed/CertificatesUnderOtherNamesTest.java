package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Endpoints;
import io.github.etcdbootstrap.core.model.HostPlacement;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.pki.CertificateCheck;
import io.github.etcdbootstrap.core.pki.HostCertificates;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.owner.seed.SeedMakerFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Needs({"jq", "openssl"})
class CertificatesUnderOtherNamesTest extends SeedMakerFixture {
  private ClusterSpec spec;

  @BeforeEach
  void makeSeed() {
    spec = make(TWO);
  }

  private void move(String from, String to) throws IOException {
    Files.createDirectories(seed.resolve(to).getParent());
    Files.move(seed.resolve(from), seed.resolve(to));
  }

  private void find() {
    SeedCertificates.of(
        OwnersFolder.at(seed.toString()).asSeed(), spec, spec.members().get(0).name());
  }

  private String check() {
    Member self = spec.members().get(0);
    CertificateFiles files =
        SeedCertificates.toCreate(OwnersFolder.at(seed.toString()).asSeed(), spec, self.name());
    HostCertificates host =
        new HostCertificates(
            spec, self, Endpoints.of(spec, self, false, HostPlacement.MACHINE), files);
    return new CertificateCheck(OwnersFolder.at(seed.toString()).asSeed(), clock)
        .check(host, Certificates.Depth.FULL)
        .problems()
        .toString();
  }

  @ParameterizedTest
  @CsvSource({
    "ca.pem, rootCA.pem, a CA certificate",
    "x-k3s-m-1.pem, x-k3s-m-1+2.pem, a certificate for x-k3s-m-1",
    "x-k3s-m-1.pem, issued/01.crt, a certificate for x-k3s-m-1",
    "x-k3s-m-1-key.pem, privkey, that key",
    "client.pem, apiserver-etcd-client.txt, a certificate for clients"
  })
  void findsAFileByItsContent(String expected, String name, String what) throws IOException {
    move(expected, name);
    String cause = "%s is missing, but %s has %s".formatted(expected, name, what);

    assertThatThrownBy(this::find).hasMessageContaining(cause);
    assertThat(check()).contains(cause);
  }

  @Test
  void offersNoCertificateThatHasAnotherTask() throws IOException {
    Files.delete(seed.resolve("x-k3s-m-1.pem"));

    assertThat(check()).contains("x-k3s-m-1.pem is missing\n");
  }

  /** Leaves ca.pem, and one certificate under this name that serves all members and clients. */
  private void keepOneForAll(String certificate, String key) throws IOException {
    for (Member member : spec.members()) {
      Files.delete(seed.resolve(member.name() + "-server.pem"));
      Files.delete(seed.resolve(member.name() + "-server-key.pem"));
    }
    // A server.pem that does not fit is issued again, for all members.
    Files.copy(seed.resolve("client.pem"), seed.resolve("server.pem"));
    Files.copy(seed.resolve("client-key.pem"), seed.resolve("server-key.pem"));
    make(TWO);
    for (String name : List.of("x-k3s-m-1", "x-k3s-m-2", "client")) {
      Files.delete(seed.resolve(name + ".pem"));
      Files.delete(seed.resolve(name + "-key.pem"));
    }
    move("server.pem", certificate);
    move("server-key.pem", key);
  }

  @ParameterizedTest
  @CsvSource({
    "etcd.pem, etcd-key.pem",
    "server.pem, server-key.pem",
    "kubernetes.crt, kubernetes.key",
    "-my cert.pem, key"
  })
  void oneCertificateForAllTakesOneCommand(String certificate, String key) throws Exception {
    keepOneForAll(certificate, key);

    List<Problem> problems = catchThrowableOfType(BadInput.class, this::find).problems();

    assertThat(problems).hasSize(1);
    Files.delete(top.resolve("ca/ca-key.pem"));
    assertThatThrownBy(() -> make(TWO)).hasMessage(problems.get(0).toString());
    String command = Spelled.text(problems.get(0).remedy()).split(": ", 2)[1];
    assertThat(new ProcessBuilder("sh", "-c", command).start().waitFor()).isZero();
    assertThat(check()).isEqualTo("[]");
    assertThat(make(TWO)).as("all members, without the CA's key").isEqualTo(spec);
  }

  @ParameterizedTest
  @CsvSource({"ca-key.pem", "root.key"})
  void theKeyOfTheAuthorityIsMovedOutOfTheSeed(String name) throws Exception {
    Files.move(top.resolve("ca/ca-key.pem"), seed.resolve(name));
    Files.delete(seed.resolve("client.pem"));

    String remedy =
        Spelled.text(
            catchThrowableOfType(BadInput.class, () -> make(TWO)).problems().get(0).remedy());

    assertThat(new ProcessBuilder("sh", "-c", remedy.split(": ", 2)[1]).start().waitFor()).isZero();
    make(TWO);
    assertThat(seed.resolve("client.pem")).exists();
    assertThat(seed.resolve(name)).doesNotExist();
  }

  @Test
  void findsTheKeyOfTheAuthority() throws IOException {
    Files.move(top.resolve("ca/ca-key.pem"), top.resolve("ca/rootCA-key.pem"));

    assertThatThrownBy(() -> maker(top.resolve("ca")).renew(false))
        .hasMessageContaining("but rootCA-key.pem has that key");
  }

  @Test
  void namesTheFieldOfVaultsAnswer() throws IOException {
    Path file = seed.resolve("x-k3s-m-1.pem");
    Files.writeString(
        file,
        "{\"data\": %s}"
            .formatted(
                Json.line(
                    "issuing_ca",
                    Files.readString(seed.resolve("ca.pem")),
                    "certificate",
                    Files.readString(file))));

    assertThat(check())
        .contains("is JSON with PEM in the field .data.certificate", "jq -r .data.certificate")
        .doesNotContain("sed");
  }

  @Test
  void findsACertificateInAKubernetesSecret() throws IOException {
    String encoded = Base64.getEncoder().encodeToString(Files.readAllBytes(seed.resolve("ca.pem")));
    Files.writeString(
        seed.resolve("secret.yaml"), "kind: Secret\ndata:\n  ca.crt: " + encoded + "\n");
    Files.delete(seed.resolve("ca.pem"));

    assertThat(check())
        .contains(
            "secret.yaml has a CA certificate: it is YAML with Base64 of PEM in the field .data.\"ca.crt\"");
  }

  @Test
  void offersNoCertificateOfADeadPiToItsSuccessor() {
    spec =
        ClusterFile.read(
            ClusterSpec.FILE,
            clusterYml(List.of(Map.entry("x-k3s-m-4", "192.168.7.14"), TWO.get(1))));

    assertThatThrownBy(this::find)
        .hasMessageContaining("; x-k3s-m-1.pem is for 192.168.7.11")
        .hasMessageNotContaining("rename")
        .hasMessageEndingWith("etcd-bootstrap seed init --seed " + seed);
  }

  @Test
  void theCommandThatIssuesACertificateAgainNamesTheSeed() {
    spec =
        ClusterFile.read(
            ClusterSpec.FILE,
            clusterYml(List.of(Map.entry("x-k3s-m-1", "192.168.7.111"), TWO.get(1))));

    assertThat(check()).contains("on your own machine: etcd-bootstrap seed init --seed " + seed);
  }

  @ParameterizedTest
  @CsvSource({
    "/media/usb/seed, ' --seed /media/usb/seed --ca-dir seed-ca'",
    "/var/lib/etcd-bootstrap/seed, ' --seed /media/usb/seed --ca-dir seed-ca'",
    "/etc/etcd-bootstrap/seed, ''"
  })
  void certificatesAreIssuedIntoTheSeedThatTheOwnerEdits(String place, String options) {
    assertThat(Spelled.text(Remedies.issuing("seed init", place))).endsWith("seed init" + options);
  }
}
