package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Unchecked;
import java.io.ByteArrayOutputStream;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A certificate and its key, as one of several copies of a seed holds them. */
public record CertificateWithKey(Content certificate, Content key) {
  public static final int FINGERPRINT_DIGITS = 12;

  /**
   * Returns the copy that replaces all others of the same name; empty if no complete pair is from a
   * trusted authority. If several authorities are trusted, the later one counts. Then the highest
   * rank wins, and only then the latest date: tools date their certificates back by different
   * times.
   *
   * @param trusted the authorities' certificates, the latest at the end
   * @param pairs of several with the same certificate, the first one counts
   */
  public static Optional<CertificateWithKey> newest(
      Content trusted, List<CertificateWithKey> pairs, Comparator<CertificateWithKey> rank) {
    return pairs.stream()
        .distinct()
        .filter(pair -> pair.isIssuedBy(trusted))
        .max(
            Comparator.comparing((CertificateWithKey pair) -> pair.issuerPosition(trusted))
                .thenComparing(rank)
                .thenComparing(pair -> pair.leaf().getNotBefore())
                .thenComparing(CertificateWithKey::fingerprint));
  }

  /** Returns a short checksum of the certificate, whatever surrounds it in its file. */
  public String fingerprint() {
    ByteArrayOutputStream encoded = new ByteArrayOutputStream();
    for (X509Certificate one : certificatesIn(certificate)) {
      encoded.writeBytes(Unchecked.of(one::getEncoded));
    }
    return Sha256.of(encoded.toByteArray()).hex().substring(0, FINGERPRINT_DIGITS);
  }

  /** Returns a short checksum of the public key; an empty text if the certificate is damaged. */
  public String keyFingerprint() {
    if (!hasCertificates(certificate)) {
      return "";
    }
    return Sha256.of(leaf().getPublicKey().getEncoded()).hex().substring(0, FINGERPRINT_DIGITS);
  }

  /** Returns whether a file has at least one certificate, and none that is damaged. */
  public static boolean hasCertificates(Content pem) {
    return !certificatesIn(pem).isEmpty();
  }

  private static List<X509Certificate> certificatesIn(Content pem) {
    return Parse.unlessBad(file(pem)::certificates).orElse(List.of());
  }

  private static PemFile file(Content content) {
    return new PemFile("", content);
  }

  private X509Certificate leaf() {
    return file(certificate).leaf();
  }

  /** Returns whether this pair is complete, and from one of these authorities. */
  public boolean isIssuedBy(Content trusted) {
    return isComplete() && issuerPosition(trusted) >= 0;
  }

  /** Returns whether both can be read, and belong together. */
  public boolean isComplete() {
    return Parse.unlessBad(() -> PrivateKeys.match(file(key).key(), leaf().getPublicKey()))
        .orElse(false);
  }

  /** Returns the position of the last authority that signed this certificate, or -1 if none did. */
  private int issuerPosition(Content authorities) {
    try {
      List<X509Certificate> trusted = file(authorities).certificates();
      List<X509Certificate> own = file(certificate).certificates();
      return IntStream.range(0, trusted.size())
          .filter(i -> own.stream().anyMatch(c -> isSignedBy(c, trusted.get(i))))
          .max()
          .orElse(-1);
    } catch (BadInput e) {
      return -1;
    }
  }

  private static boolean isSignedBy(X509Certificate certificate, X509Certificate authority) {
    return SignatureCheck.of(certificate, authority) == SignatureCheck.VALID;
  }
}
