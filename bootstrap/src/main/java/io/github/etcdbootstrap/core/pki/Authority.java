package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.x509.GeneralName;

/**
 * A certificate authority: its own certificate, and the key that signs the certificates of a seed.
 *
 * @param file ca.pem, which may hold certificates of other authorities too
 */
record Authority(PemFile file, X509Certificate certificate, PrivateKey key) {
  private static final Duration TRIAL = Duration.ofHours(1);

  /** Returns a new authority. */
  static Authority make(String file, String cluster, KeyPair pair, Validity validity) {
    return of(file, CertificateBuilder.authority(cluster, pair, validity), pair.getPrivate());
  }

  private static Authority of(String file, X509Certificate certificate, PrivateKey key) {
    PemFile alone = new PemFile(file, CertificateBuilder.pem(certificate));
    return new Authority(alone, certificate, key);
  }

  /**
   * Returns an existing authority, made by this program, cfssl or openssl.
   *
   * @throws BadInput if it cannot issue certificates that etcd accepts
   */
  static Authority of(PemFile certificateFile, PemFile keyFile, PrivateKey key) {
    X509Certificate certificate =
        certificateFile.authorities().stream()
            .filter(c -> PrivateKeys.match(key, c.getPublicKey()))
            .findFirst()
            .orElseThrow(
                () ->
                    new BadInput(
                        keyFile.name() + " is not the key of " + certificateFile.name(),
                        "put the CA's own key there, the one that was created with its certificate. If another machine has replaced the CA, copy that folder from it"));
    if (!Set.of("EC", "RSA").contains(key.getAlgorithm())) {
      throw new BadInput(
          keyFile.name() + " is an " + key.getAlgorithm() + " key, expected EC or RSA",
          "create a certificate authority with an EC P-256 key");
    }
    // Version 1 certificates have no basic constraints.
    if (certificate.getVersion() > 1 && certificate.getBasicConstraints() < 0) {
      throw new BadInput(
          certificateFile.name() + " is not a CA certificate",
          "name the folder of the certificate authority: --ca-dir FOLDER");
    }
    if (isDamaged(certificate)) {
      throw new BadInput(
          certificateFile.name() + " is damaged: its own signature or key identifier is wrong",
          "copy the CA certificate again from where it was created");
    }
    return new Authority(certificateFile, certificate, key);
  }

  /**
   * Returns true if the certificate's own signature or key identifier is wrong. Checking a chain
   * does not find this, since nobody verifies the signature of an authority that is trusted.
   */
  private static boolean isDamaged(X509Certificate certificate) {
    try {
      CertificateBuilder.identifierOf(certificate);
      if (isSelfIssued(certificate)) {
        certificate.verify(certificate.getPublicKey());
      }
      return false;
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return true;
    }
  }

  /** Returns true if the certificate names itself as its issuer. */
  static boolean isSelfIssued(X509Certificate certificate) {
    return certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal());
  }

  /**
   * Returns this authority.
   *
   * @throws BadInput if its certificate is not valid at this time
   */
  Authority validAt(Instant now) {
    BadInput.throwIfAny(
        CertificateFinding.problems(
            CertificateFinding.errors(
                CertificateFinding.ofTime(
                    link(), now, Remedy.of("with `%s`", Remedy.owners("certs renew"))))));
    return this;
  }

  private Chain.Link link() {
    return new Chain.Link(file.name(), certificate);
  }

  /**
   * Returns the reasons why etcd would refuse every certificate that this authority issues. They
   * are found with a trial certificate.
   */
  List<Problem> problems(VerifyOptions options) {
    Validity validity = Validity.of(options.now(), TRIAL);
    Content trial =
        issue("trial", Profile.client(), Predecessor.NONE, certificate.getPublicKey(), validity);
    List<Chain.Link> issued = Chain.Link.of("", new PemFile("", trial).certificates());
    return Chain.of(issued, List.of(link()), options).findings().stream()
        .filter(finding -> finding.isFaultOf(file.name()))
        .map(CertificateFinding::problem)
        .toList();
  }

  /**
   * Returns the profile without the host names that this authority may not certify.
   *
   * @throws BadInput if one of them is required
   */
  Profile permitted(Profile profile) {
    Optional<CaNameConstraints> limits = CaNameConstraints.of(certificate);
    List<String> hosts =
        profile.hosts().stream()
            .filter(host -> limits.stream().allMatch(limit -> limit.permits(host)))
            .toList();
    for (String host : profile.required()) {
      if (!hosts.contains(host)) {
        throw new BadInput(
            "%s may not issue certificates for %s, which %s needs (nameConstraints)"
                .formatted(file.name(), host, profile.file()),
            "name the folder of another certificate authority: --ca-dir FOLDER");
      }
    }
    return new Profile(
        profile.file(), profile.role(), profile.commonName(), hosts, profile.required());
  }

  boolean permits(GeneralName name) {
    return CaNameConstraints.of(certificate).stream().allMatch(limit -> limit.permits(name));
  }

  Instant end() {
    return certificate.getNotAfter().toInstant();
  }

  /**
   * Returns this authority with a certificate of another validity. Its key stays, so what it has
   * issued remains valid.
   */
  Authority renewed(Validity validity) {
    KeyPair pair = new KeyPair(certificate.getPublicKey(), key);
    return of(file.name(), CertificateBuilder.renewed(certificate, pair, validity), key);
  }

  /** Returns a certificate with this profile for the owner of the public key {@code subject}. */
  Content issue(
      String cluster, Profile profile, Predecessor old, PublicKey subject, Validity validity) {
    Validity within = validity.within(certificate);
    return CertificateBuilder.pem(
        CertificateBuilder.leaf(cluster, profile, old, subject, this, within));
  }
}
