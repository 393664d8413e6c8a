package io.github.etcdbootstrap.core.pki;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Certificates.Depth;
import io.github.etcdbootstrap.core.port.Certificates.Verdict;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import java.security.KeyPair;
import java.security.cert.CertificateEncodingException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class CertificateCheckTest {
  private static final TestAuthority CA = TestAuthority.named("test CA");
  private static final String[] PEER_HOSTS = {"x-k3s-m-1.edge.huatai.me", "192.168.7.11"};

  private final TestSeed seed = TestSeed.good(CA);

  @Test
  void findsNothingWrongWithTheOwnersSeed() {
    assertThat(check())
        .isEqualTo(new Verdict(List.of(), List.of(), List.of(), List.of(), TestAuthority.FROM));
  }

  @Test
  void warnsAboutCertificatesThatExpireWithinSixtyDays() {
    seed.put(
        "client",
        CA.request()
            .usages(KeyPurposeId.id_kp_clientAuth)
            .valid(TestAuthority.FROM, TestAuthority.NOW.plus(Duration.ofDays(60)))
            .issue());
    assertThat(Spelled.texts(check().expiring())).isEmpty();
    seed.put(
        "client",
        CA.request()
            .usages(KeyPurposeId.id_kp_clientAuth)
            .valid(TestAuthority.FROM, TestAuthority.NOW.plus(Duration.ofDays(59)))
            .issue());
    assertThat(check().problems()).isEmpty();
    assertThat(Spelled.texts(check().expiring()))
        .singleElement()
        .asString()
        .startsWith("/seed/client.pem expires on 2027-01-21, in 59 days: renew it ");
    assertThat(
            Spelled.texts(
                new CertificateCheck(seed, TestSeed.at(TestAuthority.NOW))
                    .check(TestSeed.config(), Depth.UNCHANGED)
                    .expiring()))
        .hasSize(1);
  }

  /** A server presents this certificate, whatever else the file holds. */
  @Test
  void returnsTheFingerprintOfTheFirstCertificate() {
    TestAuthority.Issued first = CA.request().issue();
    CertificateCheck check = new CertificateCheck(seed, TestSeed.at(TestAuthority.NOW));

    assertThat(check.fingerprint(Content.of("text\n" + first.pem() + CA.pem().text())))
        .contains(Sha256.of(der(first)));
    assertThat(check.fingerprint(Content.of("-----BEGIN CERTIFICATE-----\nAAAA\n"))).isEmpty();
  }

  /** The CA certificate may have been renewed, or be one of several in the file. */
  @Test
  void recognizesTheIssuerByItsKey() {
    Content issued = Content.of(CA.request().issue().pem());
    Content other = TestAuthority.named("test CA").pem();
    CertificateCheck check = new CertificateCheck(seed, TestSeed.at(TestAuthority.NOW));

    assertThat(check.isSignedBy(issued, CA.pem())).isTrue();
    assertThat(check.isSignedBy(issued, other)).isFalse();
    assertThat(check.isSignedBy(issued, Content.of(other.text() + CA.pem().text()))).isTrue();
    assertThat(check.isSignedBy(issued, Content.of("cut"))).isTrue();
  }

  private static byte[] der(TestAuthority.Issued issued) {
    try {
      return issued.certificate().getEncoded();
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void acceptsKeysInAnyFormatAndRsa() {
    TestAuthority.Issued rsa = CA.request(TestAuthority.rsaKey()).hosts(PEER_HOSTS).issue();
    seed.put("x-k3s-m-1", rsa);
    seed.files.put(
        "client-key.pem", CA.request().usages(KeyPurposeId.id_kp_clientAuth).issue().pkcs8());
    assertThat(check().problems()).hasSize(1);
    assertSays("/seed/client-key.pem is not the key of /seed/client.pem");
  }

  @Test
  void namesEveryMissingFile() {
    seed.files.clear();
    assertThat(check().problems())
        .extracting(Problem::cause)
        .containsExactlyInAnyOrderElementsOf(
            TestSeed.config().certificates().all().stream()
                .map(f -> "/seed/" + f + " is missing")
                .toList());
  }

  @Test
  void reportsAllProblemsTogether() {
    seed.put("server", CA.request().usages(KeyPurposeId.id_kp_serverAuth).issue());
    assertSays("server.pem " + Phrases.LACKS_USAGE_CLIENTAUTH + ": etcd's gRPC gateway");
    assertSays("server.pem does not cover 192.168.7.11 (it covers no host)");
    assertSays("server.pem does not cover 127.0.0.1");
    assertThat(Spelled.texts(check().warnings()))
        .singleElement()
        .asString()
        .contains("etcd.edge.huatai.me");
    assertThat(check().problems()).hasSize(3);
  }

  @Test
  void requiresServerAuthForAPeer() {
    seed.put(
        "x-k3s-m-1", CA.request().usages(KeyPurposeId.id_kp_clientAuth).hosts(PEER_HOSTS).issue());
    assertSays("x-k3s-m-1.pem lacks the usage serverAuth");
    assertThat(check().problems()).hasSize(1);
  }

  @Test
  void requiresOnlyClientAuthForAClient() {
    seed.put("client", CA.request().usages(KeyPurposeId.id_kp_serverAuth).issue());
    assertSays("client.pem lacks the usage clientAuth");
    seed.put("client", CA.request().usages().issue());
    assertThat(check().problems()).isEmpty();
  }

  @Test
  void requiresTheUsageDigitalSignature() {
    seed.put(
        "x-k3s-m-1", CA.request().keyUsage(KeyUsage.keyEncipherment).hosts(PEER_HOSTS).issue());
    assertSays("x-k3s-m-1.pem lacks the usage digitalSignature");
  }

  @Test
  void showsTheClockAndTheValidityOfAnExpiredCertificate() {
    Instant end = Instant.parse("2026-02-01T00:00:00Z");
    seed.put("x-k3s-m-1", CA.request().valid(TestAuthority.FROM, end).hosts(PEER_HOSTS).issue());
    assertSays(
        "x-k3s-m-1.pem is valid from 2026-01-01 00:00 UTC to 2026-02-01 00:00 UTC, but this host's"
            + " clock says 2026-11-23 00:00 UTC");
  }

  @Test
  void suggestsSettingTheClockWhereCertificatesAreNotYetValid() {
    Verdict verdict = check(Instant.parse("2022-01-01T00:00:00Z"));
    assertThat(verdict.problems())
        .hasSize(4)
        .allSatisfy(p -> assertThat(Spelled.text(p.remedy())).startsWith("set the clock"))
        .extracting(p -> p.cause().split(" ")[0])
        .containsOnlyOnce("/seed/ca.pem");
    assertThat(verdict.clockProblems()).isEqualTo(verdict.problems());
  }

  @Test
  void separatesClockProblemsFromOthers() {
    seed.put("x-k3s-m-1", TestAuthority.named("another CA").request().hosts(PEER_HOSTS).issue());
    Verdict early = check(Instant.parse("2022-01-01T00:00:00Z"));
    assertThat(early.problems()).containsAll(early.clockProblems()).containsAll(check().problems());
    assertThat(early.clockProblems()).isNotEmpty().doesNotContainAnyElementsOf(check().problems());
  }

  /**
   * Nothing can connect before all certificates are valid, so the clock is compared with this time.
   */
  @Test
  void returnsTheTimeSinceWhichAllAreValid() {
    Instant late = Instant.parse("2026-03-01T00:00:00Z");
    seed.put("client", CA.request().valid(late, TestAuthority.NOW.plusSeconds(60)).issue());

    assertThat(check().validFrom()).isEqualTo(late);
    assertThat(check(seed, TestAuthority.NOW, Depth.UNCHANGED).validFrom()).isEqualTo(late);
  }

  @Test
  void checksOnlyTheValidityOfUnchangedFiles() {
    seed.put("x-k3s-m-1", TestAuthority.named("another CA").request().hosts(PEER_HOSTS).issue());
    assertThat(check(seed, TestAuthority.NOW, Depth.UNCHANGED).problems()).isEmpty();
    Instant late = Instant.parse("2099-01-01T00:00:00Z");
    assertThat(check(seed, late, Depth.UNCHANGED).problems())
        .extracting(p -> p.cause().split(" ")[0])
        .containsExactlyInAnyOrder(
            "/seed/x-k3s-m-1.pem", "/seed/server.pem", "/seed/client.pem", "/seed/ca.pem");
  }

  @Test
  void distinguishesAnotherCaFromOneWithTheSameName() {
    TestAuthority.Request client =
        TestAuthority.named("other CA").request().usages(KeyPurposeId.id_kp_clientAuth);
    seed.put("client", client.issue());
    assertSays("client.pem was issued by CN=other CA, which is not in /seed/ca.pem");
    seed.put("client", TestAuthority.named("test CA").request().issue());
    assertSays(
        "client.pem is signed by a different key than that of /seed/ca.pem, though both CAs have"
            + " the same name");
  }

  /** If three certificates come from the same authority, ca.pem is the wrong file. */
  @Test
  void reportsTheCaCertificateIfItIssuedNoneOfThem() {
    seed.files.put("ca.pem", TestAuthority.named("other CA").pem());
    assertThat(check().problems())
        .singleElement()
        .extracting(Problem::cause)
        .asString()
        .startsWith("/seed/ca.pem has issued none of this host's certificates (")
        .endsWith(" " + Phrases.WAS_ISSUED_BY + " CN=test CA, which is not in /seed/ca.pem)");
  }

  @Test
  void reportsAnAddressThatIsStoredAsADnsName() {
    seed.put(
        "x-k3s-m-1",
        CA.request()
            .hosts(new GeneralName(GeneralName.dNSName, "192.168.7.11"))
            .hosts("x-k3s-m-1.edge.huatai.me")
            .issue());
    assertThat(check().problems())
        .singleElement()
        .asString()
        .startsWith("/seed/x-k3s-m-1.pem has 192.168.7.11 as a DNS name, ")
        .contains("issue it again with IP:192.168.7.11 in place of DNS:192.168.7.11");
  }

  /** Serial numbers are random, so one member's may be negative and the others' not. */
  @Test
  void findsOtherMembersCertificatesThatALaterEtcdRefuses() {
    String address = CertificateCase.OTHER;
    seed.files.clear();
    seed.files.putAll(ExampleCertificates.good("192.168.7.11"));
    seed.put("b", CA.request().hosts(address).serial(-7).issue());
    seed.put("old", CA.request().hosts("10.0.0.1").serial(-7).issue());
    HostCertificates host = CertificateCase.host("192.168.7.11", CertificateCase.NEWEST);
    CertificateCheck check = new CertificateCheck(seed, TestSeed.at(Instant.now()));

    assertThat(check.check(host, Depth.FULL).problems()).isEmpty();
    assertThat(check.check(host, Depth.UPGRADE).problems())
        .singleElement()
        .asString()
        .startsWith("/seed/b.pem has a negative serial number, which etcd refuses since 3.5.19");
  }

  /** An etcd that the owner builds uses a current Go. */
  @Test
  void refusesSha1ForAnEtcdThatTheOwnerBuilt() {
    seed.put("client", CA.request().signedBy("SHA1withECDSA").issue());
    assertThat(check().problems()).isEmpty();
    assertThat(Spelled.texts(check().warnings()))
        .singleElement()
        .asString()
        .contains("is signed with SHA-1");
    NodeConfig config = TestSeed.config(Map.of(Architecture.ARM64, new Sha256("0".repeat(64))));
    assertThat(
            new CertificateCheck(seed, TestSeed.at(TestAuthority.NOW))
                .check(config, Depth.FULL)
                .problems())
        .singleElement()
        .asString()
        .startsWith("/seed/client.pem is signed with SHA-1");
  }

  @Test
  void acceptsAnIntermediateInTheSameFile() {
    TestAuthority middle = TestAuthority.of(CA.request().name("middle").authority());
    TestAuthority.Issued peer = middle.request().hosts(PEER_HOSTS).issue();
    seed.put("x-k3s-m-1", peer);
    assertSays("x-k3s-m-1.pem was issued by CN=middle");
    seed.files.put("x-k3s-m-1.pem", Content.of(peer.pem() + middle.own().pem()));
    assertThat(check().problems()).isEmpty();
  }

  /** Each of them may have signed each other, which gives too many paths to try. */
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void stopsAfterTooManyIssuersOfTheSameName() {
    KeyPair pair = TestAuthority.ecKey();
    StringBuilder file = new StringBuilder();
    for (int i = 0; i < 15; i++) {
      file.append(TestAuthority.selfSigned("one of many", pair).serial(i).issue().pem());
    }
    TestAuthority one = TestAuthority.of(TestAuthority.selfSigned("one of many", pair));
    TestAuthority.Issued client = one.request().issue();
    seed.put("client", client);
    seed.files.put("client.pem", Content.of(client.pem() + file));
    assertSays("client.pem was issued by CN=one of many, which is not in /seed/ca.pem");
  }

  @Test
  void refusesIssuersThatAreNotAuthorities() {
    TestAuthority leaf = TestAuthority.of(CA.request().name("leaf CA"));
    TestAuthority.Issued peer = leaf.request().hosts(PEER_HOSTS).issue();
    seed.put("x-k3s-m-1", peer);
    seed.files.put("x-k3s-m-1.pem", Content.of(peer.pem() + leaf.own().pem()));
    assertSays("(`CN=leaf CA`) is not a CA certificate");
    assertSays("(`CN=leaf CA`) may not sign certificates");
  }

  @Test
  void checksTheLengthOfThePath() {
    TestAuthority root =
        TestAuthority.of(TestAuthority.selfSigned("short CA").constraints(new BasicConstraints(0)));
    TestSeed good = TestSeed.good(root);
    assertThat(check(good, TestAuthority.NOW).problems()).isEmpty();
    TestAuthority middle = TestAuthority.of(root.request().name("middle").authority());
    TestAuthority.Issued client = middle.request().issue();
    good.put("client", client);
    good.files.put("client.pem", Content.of(client.pem() + middle.own().pem()));
    assertThat(check(good, TestAuthority.NOW).problems())
        .singleElement()
        .extracting(Problem::cause)
        .isEqualTo("/seed/ca.pem (`CN=short CA`) allows only 0 CA certificates below it (pathlen)");
  }

  @Test
  void requiresThePeersAddressAndAdvertisedName() {
    seed.put("x-k3s-m-1", CA.request().hosts("x-k3s-m-1", "127.0.0.1").issue());
    assertSays("x-k3s-m-1.pem does not cover 192.168.7.11 (it covers 127.0.0.1, x-k3s-m-1): etcd");
    assertSays("x-k3s-m-1.pem does not cover x-k3s-m-1.edge.huatai.me");
    seed.put("x-k3s-m-1", CA.request().hosts("*.edge.huatai.me", "192.168.7.11").issue());
    assertThat(check().problems()).isEmpty();
  }

  @Test
  void acceptsNoWildcardForAnAddress() {
    seed.put("x-k3s-m-1", CA.request().hosts("*.168.7.11", "x-k3s-m-1.edge.huatai.me").issue());
    assertSays("does not cover 192.168.7.11");
  }

  @Test
  void continuesAfterAnUnreadableFile() {
    seed.files.put("ca.pem", Content.of("garbage"));
    seed.files.put("server-key.pem", seed.files.get("server.pem"));
    seed.put("x-k3s-m-1", CA.request().hosts("nobody").issue());
    assertSays("/seed/ca.pem holds no PEM");
    assertSays("/seed/server-key.pem is a certificate, expected a private key");
    assertSays("/seed/x-k3s-m-1.pem does not cover 192.168.7.11");
  }

  private Verdict check() {
    return check(TestAuthority.NOW);
  }

  private Verdict check(Instant now) {
    return check(seed, now);
  }

  private static Verdict check(TestSeed seed, Instant now) {
    return check(seed, now, Depth.FULL);
  }

  private static Verdict check(TestSeed seed, Instant now, Depth depth) {
    return new CertificateCheck(seed, TestSeed.at(now)).check(TestSeed.config(), depth);
  }

  private void assertSays(String cause) {
    assertThat(check().problems()).extracting(Problem::cause).anyMatch(c -> c.contains(cause));
  }
}
