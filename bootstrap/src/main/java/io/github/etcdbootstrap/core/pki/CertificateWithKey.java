package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Parse;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A certificate and its key, as one of several copies of a seed holds them. */
public record CertificateWithKey(Content certificate, Content key) {
  /**
   * Returns the copy that replaces all others of the same name, whatever their order; empty if no
   * complete pair is from a trusted authority. If several authorities are trusted, the later one
   * counts. Then the certificate that was issued last wins.
   *
   * @param trusted the authorities' certificates, the latest at the end
   */
  public static Optional<CertificateWithKey> newest(
      Content trusted, List<CertificateWithKey> pairs) {
    return pairs.stream()
        .distinct()
        .filter(CertificateWithKey::isComplete)
        .filter(pair -> pair.issuerPosition(trusted) >= 0)
        .max(
            Comparator.comparing((CertificateWithKey pair) -> pair.issuerPosition(trusted))
                .thenComparing(pair -> pair.leaf().getNotBefore())
                .thenComparing(pair -> pair.certificate.text())
                .thenComparing(pair -> pair.key.text()));
  }

  private static PemFile file(Content content) {
    return new PemFile("", content);
  }

  private X509Certificate leaf() {
    return file(certificate).leaf();
  }

  private boolean isComplete() {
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
    try {
      certificate.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
