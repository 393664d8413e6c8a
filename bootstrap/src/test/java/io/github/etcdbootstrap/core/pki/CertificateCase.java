package io.github.etcdbootstrap.core.pki;

import static io.github.etcdbootstrap.core.pki.CertificateCase.Etcd.ACCEPTS;
import static io.github.etcdbootstrap.core.pki.CertificateCase.Etcd.REFUSES;
import static io.github.etcdbootstrap.core.pki.CertificateCase.Result.BAD;
import static io.github.etcdbootstrap.core.pki.CertificateCase.Result.GOOD;
import static io.github.etcdbootstrap.core.pki.CertificateCase.Result.WARNED;
import static io.github.etcdbootstrap.core.pki.ExampleCertificates.authority;
import static io.github.etcdbootstrap.core.pki.ExampleCertificates.constrained;
import static io.github.etcdbootstrap.core.pki.ExampleCertificates.issuedBy;
import static io.github.etcdbootstrap.core.pki.ExampleCertificates.leaves;
import static io.github.etcdbootstrap.core.pki.ExampleCertificates.permitted;
import static io.github.etcdbootstrap.core.pki.ExampleCertificates.rsa;
import static io.github.etcdbootstrap.core.pki.ExampleCertificates.text;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Endpoints;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.SpecBuilder;
import java.math.BigInteger;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.PolicyConstraints;

/**
 * One member's certificates, with the results of two real etcds and of this program.
 *
 * @param old the result of etcd 3.5.2, built with Go 1.26 and the settings of its own go.mod
 * @param newest the result of etcd 3.5.35
 * @param resultForOld this program's result where cluster.yml asks for 3.5.2
 * @param message part of this program's message, with the name of the bad file
 * @param difference why this program's result differs from that etcd's; empty if it does not
 */
record CertificateCase(
    String name,
    Etcd old,
    Etcd newest,
    Result resultForOld,
    Result resultForNewest,
    String message,
    String difference,
    Function<String, Map<String, Content>> files) {
  static final EtcdVersion OLD = new EtcdVersion(3, 5, 2);
  static final EtcdVersion NEWEST = new EtcdVersion(3, 5, 35);

  /** The address of another member. */
  static final String OTHER = "192.168.7.99";

  private static final String OLDER_GO =
      "the release is built with Go 1.16, and this one with Go 1.26";
  private static final String JAVA_REFUSES = "this program's Java refuses it";
  private static final String PARTLY_READ = "etcd silently reads the rest of the file";

  enum Etcd {
    ACCEPTS,
    REFUSES
  }

  enum Result {
    GOOD,
    WARNED,
    BAD
  }

  /** Returns all cases. Every run of the tests tries the first three with a real etcd. */
  static List<CertificateCase> all() {
    return List.of(
        refusedLater(
                "leaf signed with SHA-1",
                "server.pem is signed with SHA-1",
                leaves(r -> r.signedBy("SHA1withECDSA")))
            .olderGo(REFUSES),
        refusedLater(
            "authority with a negative serial number",
            "ca.pem (`CN=home`) has a negative serial",
            authority(r -> r.serial(-5))),
        bad(
            "a name outside of name constraints",
            "server.pem covers localhost, but `CN=home` may not",
            permitted("edge.example.org")),
        bad(
            "authority for servers alone",
            "ca.pem (`CN=home`) may not issue certificates with the usage clientAuth",
            authority(r -> r.usages(KeyPurposeId.id_kp_serverAuth))),
        good("authority of version 1", ExampleCertificates::ofVersion1),
        bad(
            "two authorities, one line",
            "ca.pem:9 ends one block and begins the next",
            text("ca.pem", pem -> pem.stripTrailing() + TestAuthority.named("other").pem().text())),
        good("good certificates", leaves(r -> r)),
        bad(
            "leaf signed with MD5",
            "server.pem is signed with MD5withRSA",
            rsa(r -> r.signedBy("MD5withRSA"))),
        bad(
            "leaf signed with SHA-224",
            "server.pem is signed with SHA224withRSA",
            rsa(r -> r.signedBy("SHA224withRSA"))),
        good("leaf signed with SHA-512", rsa(r -> r.signedBy("SHA512withRSA"))),
        good("authority signed with SHA-1", authority(r -> r.signedBy("SHA1withECDSA"))),
        refusedLater(
            "leaf with a negative serial number",
            "client.pem has a negative serial",
            leaves(r -> r.serial(-5))),
        good("serial number 0", leaves(r -> r.serial(0))),
        new CertificateCase(
            "RSA of 1000 bits",
            ACCEPTS,
            REFUSES,
            BAD,
            BAD,
            "server.pem has an RSA key of 1000 bits",
            JAVA_REFUSES,
            leaves(TestAuthority.rsaKey(1000))),
        new CertificateCase(
            "authority with RSA of 768 bits",
            ACCEPTS,
            REFUSES,
            BAD,
            BAD,
            "ca.pem (`CN=home`) has an RSA key of 768 bits",
            JAVA_REFUSES,
            issuedBy(TestAuthority.selfSigned("home", TestAuthority.rsaKey(768)))),
        good("RSA of 1024 bits", leaves(TestAuthority.rsaKey(1024))),
        good("P-521", leaves(TestAuthority.ecKey("secp521r1"))),
        good("Ed25519", leaves(TestAuthority.key("Ed25519"))),
        bad(
            "leaf with an unknown critical extension",
            "server.pem has the critical extension 1.2.3.4",
            leaves(r -> r.extension(new ASN1ObjectIdentifier("1.2.3.4"), true, DERNull.INSTANCE))),
        good(
            "leaf with an unknown extension",
            leaves(r -> r.extension(new ASN1ObjectIdentifier("1.2.3.4"), false, DERNull.INSTANCE))),
        bad(
            "authority with an unknown critical extension",
            "ca.pem (`CN=home`) has the critical extension 1.2.3.4",
            authority(
                r -> r.extension(new ASN1ObjectIdentifier("1.2.3.4"), true, DERNull.INSTANCE))),
        new CertificateCase(
            "authority with policy constraints",
            ACCEPTS,
            ACCEPTS,
            BAD,
            GOOD,
            "ca.pem (`CN=home`) has the critical extension 2.5.29.36",
            OLDER_GO,
            authority(
                r ->
                    r.extension(
                        Extension.policyConstraints,
                        true,
                        new PolicyConstraints(BigInteger.ZERO, null)))),
        good("names within name constraints", permitted("localhost")),
        good("a name below the permitted one", permitted("localhost", "a.localhost")),
        bad(
            "a name that only ends like the permitted one",
            "covers alocalhost, but",
            permitted("localhost", "alocalhost")),
        bad(
            "an empty name, as cfssl makes it, under name constraints",
            "covers an empty name, but",
            permitted("localhost", "")),
        bad(
            "localhost excluded",
            "server.pem covers localhost, but",
            constrained(null, new GeneralName(GeneralName.dNSName, "localhost"))),
        bad(
            "other addresses permitted",
            "but `CN=home` may not issue",
            constrained(new GeneralName(GeneralName.iPAddress, "10.0.0.0/8"), null)),
        bad(
            "name constraints on a directory",
            "ca.pem (`CN=home`) has the critical extension 2.5.29.30",
            constrained(new GeneralName(new X500Name("O=home")), null)),
        good(
            "authority for servers and clients",
            authority(r -> r.usages(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth))),
        bad(
            "authority that may not sign",
            "ca.pem (`CN=home`) may not sign certificates",
            authority(r -> r.keyUsage(KeyUsage.digitalSignature))),
        bad(
            "authority that is not a CA",
            "ca.pem (`CN=home`) is not a CA certificate",
            authority(r -> r.constraints(new BasicConstraints(false)))),
        new CertificateCase(
            "leaf that may not sign",
            ACCEPTS,
            ACCEPTS,
            BAD,
            BAD,
            "server.pem lacks the usage digitalSignature",
            JAVA_REFUSES,
            leaves(r -> r.keyUsage(KeyUsage.keyEncipherment))),
        good("authority of the same key that has ended beside it", ExampleCertificates::renewed),
        bad(
            "issuer's name in another encoding",
            "ca.pem (`CN=home`) writes its name in another encoding",
            ExampleCertificates::otherEncoding),
        bad(
            "byte order mark before the authority",
            "ca.pem:1 has a byte order mark",
            text("ca.pem", pem -> "\ufeff" + pem)),
        bad(
            "byte order mark before a key",
            "server-key.pem:1 has a byte order mark",
            text("server-key.pem", pem -> "\ufeff" + pem)),
        bad("authority in UTF-16", "ca.pem is UTF-16", ExampleCertificates::inUtf16),
        bad(
            "line breaks as two characters",
            "ca.pem:1 has \\n as two characters",
            text("ca.pem", pem -> pem.replace("\n", "\\n"))),
        bad(
            "without line breaks",
            "ca.pem:1 has more than -----BEGIN",
            text("ca.pem", pem -> pem.replace("\n", " "))),
        bad(
            "line breaks of an old Mac",
            "ca.pem:1 has more than -----BEGIN",
            text("ca.pem", pem -> pem.replace("\n", "\r"))),
        bad("indented", "ca.pem:1 has more than -----BEGIN", text("ca.pem", pem -> pem.indent(2))),
        bad(
            "in quotes",
            "ca.pem:1 has more than -----BEGIN",
            text("ca.pem", pem -> '"' + pem + '"')),
        bad(
            "non-breaking spaces",
            "ca.pem:1 has more than -----BEGIN",
            text("ca.pem", pem -> pem.replace("\n", "\u00a0\n"))),
        bad(
            "dashes of a chat program",
            "ca.pem:1 has other dashes",
            text("ca.pem", pem -> pem.replace("-----", "\u2014\u2014-"))),
        good("as Windows saves it", text("ca.pem", pem -> pem.replace("\n", "\r\n"))),
        good("without an end of line", text("ca.pem", String::strip)),
        good(
            "blanks behind, lines doubled, text around",
            text("ca.pem", pem -> "Subject: home\n\n" + pem.replace("\n", " \t\n\n") + "```\n")),
        new CertificateCase(
            "a block without an end before it",
            ACCEPTS,
            ACCEPTS,
            BAD,
            BAD,
            "ca.pem:1 begins a block that is cut short",
            PARTLY_READ,
            text("ca.pem", pem -> "-----BEGIN CERTIFICATE-----\nMIIB\n" + pem)));
  }

  private static CertificateCase good(String name, Function<String, Map<String, Content>> files) {
    return new CertificateCase(name, ACCEPTS, ACCEPTS, GOOD, GOOD, "", "", files);
  }

  private static CertificateCase bad(
      String name, String message, Function<String, Map<String, Content>> files) {
    return new CertificateCase(name, REFUSES, REFUSES, BAD, BAD, message, "", files);
  }

  /** Returns a case that the old etcd accepts and the newest refuses. */
  private static CertificateCase refusedLater(
      String name, String message, Function<String, Map<String, Content>> files) {
    return new CertificateCase(name, ACCEPTS, REFUSES, WARNED, BAD, message, "", files);
  }

  private CertificateCase olderGo(Etcd etcdResult) {
    return new CertificateCase(
        name, etcdResult, newest, resultForOld, resultForNewest, message, OLDER_GO, files);
  }

  @Override
  public String toString() {
    return name;
  }

  Etcd etcdResult(EtcdVersion version) {
    return version.equals(OLD) ? old : newest;
  }

  Result result(EtcdVersion version) {
    return version.equals(OLD) ? resultForOld : resultForNewest;
  }

  static HostCertificates host(String address, EtcdVersion version) {
    Member self = new Member(new MemberName("x-k3s-m-1"), new IpAddress(address));
    Member other = new Member(new MemberName("x-k3s-m-2"), new IpAddress(OTHER));
    String url = "https://" + address;
    return new HostCertificates(
        SpecBuilder.of("x", List.of(self, other)).version(version).build(),
        self,
        new Endpoints(
            url + ":2380",
            List.of(url + ":2379"),
            url + ":2380",
            url + ":2379",
            URI.create("http://" + address + ":2381")),
        new CertificateFiles("x-k3s-m-1.pem", "server.pem"));
  }

  /**
   * Returns whether the result differs between the official release and a build with a newer Go.
   */
  boolean dependsOnGo(EtcdVersion version) {
    return version.equals(OLD) && difference.equals(OLDER_GO);
  }
}
