package io.github.etcdbootstrap.core.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Certificates.Depth;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.junit.jupiter.api.Test;

/** Issuing certificates with an authority that the owner brought. */
class IssuanceTest {
  private static final ClusterSpec SPEC = TestSeed.config().spec();

  private final KeyPair pair = TestAuthority.ecKey();
  private final TestAuthority.Request root = TestAuthority.selfSigned("home", pair);
  private final MemoryFolder seed = MemoryFolder.of("/seed", Map.of());
  private final MemoryFolder authority = MemoryFolder.of("/ca", Map.of());
  private final List<String> log = new ArrayList<>();

  @Test
  void issuesWithAVersion1Authority() {
    useAuthority(root.inUtf8().issueVersion1());
    complete();
    assertThat(problems()).isEmpty();
  }

  @Test
  void namesACertificateThatIsThereUnderAnotherName() {
    useAuthority(root.issue());
    complete();
    seed.files().put("first+2.pem", seed.files().remove("x-k3s-m-1.pem"));
    log.clear();

    complete();

    assertThat(log.get(0))
        .startsWith(
            "warning: /seed/x-k3s-m-1.pem is missing, but first+2.pem has a certificate for x-k3s-m-1");
    assertThat(problems()).isEmpty();
  }

  @Test
  void keepsWithinNameConstraints() {
    useAuthority(permitting("edge.huatai.me").issue());
    complete();
    assertThat(problems()).isEmpty();
    assertThat(names("x-k3s-m-1.pem").dns()).containsExactly("x-k3s-m-1.edge.huatai.me");
  }

  @Test
  void writesNothingIfConstraintsForbidARequiredName() {
    useAuthority(permitting("example.org").issue());
    assertThatThrownBy(this::complete)
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith(
            "/ca/ca.pem may not issue certificates for x-k3s-m-1.edge.huatai.me, which ");
    assertThat(seed.files()).isEmpty();
  }

  @Test
  void writesNothingThatEtcdWouldRefuse() {
    useAuthority(root.usages(KeyPurposeId.id_kp_serverAuth).issue());
    assertThatThrownBy(this::complete)
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith(
            "/ca/ca.pem (`CN=home`) may not issue certificates with the usage clientAuth");
    assertThat(seed.files()).isEmpty();
  }

  @Test
  void reissuesWhatALaterEtcdWouldRefuse() {
    useAuthority(root.issue());
    complete();
    Content before = seed.files().get("server.pem");
    TestAuthority.Issued old =
        TestAuthority.of(root)
            .request()
            .usages(KeyPurposeId.id_kp_clientAuth)
            .signedBy("SHA1withECDSA")
            .issue();
    seed.files().put("client.pem", old.content());
    seed.files().put("client-key.pem", old.pkcs8());
    log.clear();

    complete();

    assertThat(log)
        .singleElement()
        .asString()
        .startsWith("/seed/client.pem: issued again, for the same key: it is signed with SHA-1");
    assertThat(seed.files().get("server.pem")).isEqualTo(before);
  }

  /** A new certificate for the same key would be refused again. */
  @Test
  void replacesAShortKeyOnlyWhenAskedForNewKeys() {
    useAuthority(root.issue());
    complete();
    TestAuthority.Issued old =
        TestAuthority.of(root)
            .request(TestAuthority.rsaKey(1000))
            .usages(KeyPurposeId.id_kp_clientAuth)
            .issue();
    seed.files().put("client.pem", old.content());
    seed.files().put("client-key.pem", old.pkcs8());
    log.clear();

    complete();
    assertThat(log).isEmpty();
    assertThat(problems())
        .singleElement()
        .extracting(Spelled::remedy)
        .asString()
        .startsWith(
            "create a new key too, with cfssl or on your own machine: etcd-bootstrap certs renew --new-keys");

    issuance().renew(SPEC, profiles(), true);
    assertThat(problems()).isEmpty();
  }

  /** The renewed certificate keeps the owner's name constraints. */
  @Test
  void renewsACaCertificateThatEtcdRefuses() {
    useAuthority(permitting("edge.huatai.me").serial(-5).issue());
    complete();

    assertThat(issuance().renew(SPEC, profiles(), false)).isTrue();

    X509Certificate renewed = certificate("ca.pem");
    assertThat(renewed.getSerialNumber()).isPositive();
    assertThat(CaNameConstraints.of(renewed).orElseThrow().permits("localhost")).isFalse();
    assertThat(authority.files().get("ca.pem")).isEqualTo(seed.files().get("ca.pem"));
    assertThat(problems()).isEmpty();
  }

  private TestAuthority.Request permitting(String domain) {
    GeneralSubtree permitted = new GeneralSubtree(new GeneralName(GeneralName.dNSName, domain));
    return root.extension(
        Extension.nameConstraints,
        true,
        new NameConstraints(new GeneralSubtree[] {permitted}, null));
  }

  private void useAuthority(TestAuthority.Issued own) {
    authority.files().put("ca.pem", own.content());
    authority.files().put("ca-key.pem", own.pkcs8());
  }

  private void complete() {
    issuance().complete(SPEC, profiles());
  }

  private Issuance issuance() {
    return new Issuance(
        seed,
        new AuthorityFolder(authority, Passphrase.NONE),
        new Issuance.Earlier(seed, spec -> Map.of()),
        TestSeed.at(TestAuthority.NOW),
        Duration.ofDays(365),
        (kind, line) -> log.add(line));
  }

  private static List<Profile> profiles() {
    Member self = SPEC.members().get(0);
    return List.of(
        Profile.peer("x-k3s-m-1.pem", SPEC, self),
        Profile.server("server.pem", SPEC, List.of(self)),
        Profile.client());
  }

  private List<Problem> problems() {
    TestSeed made = new TestSeed();
    made.files.putAll(seed.files());
    return new CertificateCheck(made, TestSeed.at(TestAuthority.NOW))
        .check(TestSeed.config(), Depth.FULL)
        .problems();
  }

  private SubjectNames names(String file) {
    return SubjectNames.of(certificate(file));
  }

  private X509Certificate certificate(String file) {
    return new PemFile(file, seed.files().get(file)).leaf();
  }
}
