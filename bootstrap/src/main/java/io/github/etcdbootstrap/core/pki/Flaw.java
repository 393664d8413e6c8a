package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.text.SafeText;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A reason why Go's crypto/x509 refuses a certificate, whatever it is used for.
 *
 * @param text the reason, written to follow the name of the file
 * @param since the first etcd release that is built with a Go version which refuses the certificate
 */
record Flaw(String text, EtcdVersion since) {
  private static final EtcdVersion ANY = new EtcdVersion(3, 5, 0);
  private static final EtcdVersion WITH_GO_1_19 = new EtcdVersion(3, 5, 8);
  private static final EtcdVersion WITH_GO_1_23 = new EtcdVersion(3, 5, 19);
  private static final EtcdVersion WITH_GO_1_24 = new EtcdVersion(3, 5, 23);

  private static final int MIN_RSA_BITS = 1024;
  private static final Set<Integer> CURVES = Set.of(256, 384, 521);

  private static final String NAME_CONSTRAINTS = "2.5.29.30";

  /**
   * Key usage, subject alternative names, basic constraints, CRL distribution points, certificate
   * policies, extended key usage.
   */
  private static final Set<String> KNOWN =
      Set.of("2.5.29.15", "2.5.29.17", "2.5.29.19", "2.5.29.31", "2.5.29.32", "2.5.29.37");

  private static final Set<String> KNOWN_TO_GO_1_24 = Set.of("2.5.29.33", "2.5.29.36", "2.5.29.54");

  private static final Set<String> SIGNATURES =
      Set.of(
          "1.2.840.113549.1.1.10",
          "1.2.840.113549.1.1.11",
          "1.2.840.113549.1.1.12",
          "1.2.840.113549.1.1.13",
          "1.2.840.10045.4.3.2",
          "1.2.840.10045.4.3.3",
          "1.2.840.10045.4.3.4",
          "1.3.101.112");

  /**
   * Returns the flaw that keeps etcd from reading a file with this certificate, even if it does not
   * use the certificate.
   */
  static Optional<Flaw> ofSerialNumber(X509Certificate certificate) {
    String negative = "has a negative serial number, which etcd refuses since 3.5.19";
    return Optional.of(new Flaw(negative, WITH_GO_1_23))
        .filter(flaw -> certificate.getSerialNumber().signum() < 0);
  }

  /**
   * Returns what this version of etcd refuses about a certificate, and earlier versions accepted.
   */
  static List<String> newIn(X509Certificate certificate, EtcdVersion version) {
    return Stream.of(ofSerialNumber(certificate), ofSignature(certificate, false))
        .flatMap(Optional::stream)
        .filter(flaw -> !flaw.since().equals(ANY) && flaw.since().compareTo(version) <= 0)
        .map(Flaw::text)
        .toList();
  }

  /**
   * Returns the flaw of the issuer's signature. It does not matter for an authority that is trusted
   * itself.
   */
  static Optional<Flaw> ofSignature(X509Certificate certificate, boolean ownBuild) {
    String name = certificate.getSigAlgName();
    if (SIGNATURES.contains(certificate.getSigAlgOID())) {
      return Optional.empty();
    } else if (!name.toUpperCase(Locale.ROOT).startsWith("SHA1")) {
      String unknown = "is signed with " + SafeText.text(name) + ", which etcd does not accept";
      return Optional.of(new Flaw(unknown, ANY));
    }
    String refuses = ownBuild ? "every etcd built today refuses" : "etcd refuses since 3.5.8";
    String sha1 = "is signed with SHA-1, which " + refuses + ", and K3s since 1.24";
    return Optional.of(new Flaw(sha1, ownBuild ? ANY : WITH_GO_1_19));
  }

  /**
   * Returns the reason why every etcd refuses this key. Issuing another certificate for the same
   * key does not help.
   */
  static Optional<String> ofKey(PublicKey key) {
    if (key instanceof RSAKey rsa && rsa.getModulus().bitLength() < MIN_RSA_BITS) {
      int bits = rsa.getModulus().bitLength();
      String java = "this program's Java refuses less than 1024, as etcd does since 3.5.23";
      return Optional.of("has an RSA key of " + bits + " bits: " + java);
    }
    boolean known =
        !key.getAlgorithm().equals("EC")
            || key instanceof ECKey ec && CURVES.contains(ec.getParams().getOrder().bitLength());
    return known
        ? Optional.empty()
        : Optional.of(
            "has an EC key on an unsupported curve; Java supports P-256, P-384 and P-521");
  }

  /** Returns the critical extensions that this version of etcd refuses. */
  static Stream<String> ofExtensions(X509Certificate certificate, EtcdVersion version) {
    return Stream.ofNullable(certificate.getCriticalExtensionOIDs())
        .flatMap(Set::stream)
        .filter(extension -> !isKnown(certificate, extension, version))
        .map(extension -> "has the critical extension " + extension + ", which etcd does not know");
  }

  private static boolean isKnown(
      X509Certificate certificate, String extension, EtcdVersion version) {
    return KNOWN.contains(extension)
        || KNOWN_TO_GO_1_24.contains(extension) && version.compareTo(WITH_GO_1_24) >= 0
        || extension.equals(NAME_CONSTRAINTS)
            && CaNameConstraints.of(certificate).filter(CaNameConstraints::isKnown).isPresent();
  }
}
