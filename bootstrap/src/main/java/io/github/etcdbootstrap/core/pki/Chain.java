package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the path from a certificate to an authority in ca.pem, through intermediates in the
 * certificate's own file. Paths are verified as Go's crypto/x509 does it: one good path is enough.
 */
final class Chain {
  private static final int MAX_LENGTH = 8;

  /**
   * The number of signatures that Go checks before it gives up. Authorities of the same name may
   * have signed each other, so there can be very many paths.
   */
  private static final int MAX_SIGNATURES = 100;

  private final List<Link> own;
  private final List<Link> authorities;
  private final VerifyOptions options;
  private int signatures;
  private List<Link> longest = List.of();

  private Chain(List<Link> own, List<Link> authorities, VerifyOptions options) {
    this.own = own;
    this.authorities = authorities;
    this.options = options;
  }

  /** A certificate, and the full name of its file. */
  record Link(String file, X509Certificate certificate) {
    static List<Link> of(String file, List<X509Certificate> certificates) {
      return certificates.stream().map(certificate -> new Link(file, certificate)).toList();
    }
  }

  /**
   * A path that begins with the certificate and leads up as far as possible, with the findings
   * about it.
   */
  record Path(List<Link> links, List<CertificateFinding> findings) {}

  /**
   * Returns the best path.
   *
   * @param own the certificate, followed by the others in its file
   * @param authorities the certificates in ca.pem; none if it could not be read, which is reported
   *     elsewhere
   */
  static Path of(List<Link> own, List<Link> authorities, VerifyOptions options) {
    Chain chain = new Chain(own, authorities, options);
    List<Link> leaf = own.subList(0, 1);
    X509Certificate certificate = leaf.get(0).certificate();
    boolean trusted = authorities.stream().anyMatch(a -> a.certificate().equals(certificate));
    return (trusted ? Stream.of(leaf) : chain.paths(leaf))
        .map(links -> new Path(links, chain.verify(links)))
        .min(Comparator.comparing(path -> CertificateFinding.errors(path.findings()).size()))
        .orElseGet(() -> chain.incomplete(leaf));
  }

  private Path incomplete(List<Link> leaf) {
    List<CertificateFinding> findings = new ArrayList<>(verify(leaf));
    if (options.isFull() && !authorities.isEmpty()) {
      findings.add(noIssuer());
    }
    return new Path(longest, findings);
  }

  private List<CertificateFinding> verify(List<Link> path) {
    List<Link> read = Stream.concat(own.stream(), authorities.stream()).toList();
    return Verification.of(path, read, options);
  }

  private Stream<List<Link>> paths(List<Link> path) {
    if (path.size() > longest.size()) {
      longest = path;
    }
    X509Certificate last = path.get(path.size() - 1).certificate();
    Stream<List<Link>> complete =
        authorities.stream()
            .filter(link -> isIssuer(link.certificate(), last))
            .map(link -> append(path, link));
    return path.size() == MAX_LENGTH
        ? complete
        : Stream.concat(
            complete,
            own.stream()
                .filter(link -> !path.contains(link) && isIssuer(link.certificate(), last))
                .flatMap(link -> paths(append(path, link))));
  }

  private static List<Link> append(List<Link> path, Link link) {
    return Stream.concat(path.stream(), Stream.of(link)).toList();
  }

  private boolean isIssuer(X509Certificate issuer, X509Certificate issued) {
    return isNamedAsIssuer(issuer, issued)
        && ++signatures <= MAX_SIGNATURES
        && (!options.isFull() || isSignedBy(issued, issuer));
  }

  private static boolean isNamedAsIssuer(X509Certificate issuer, X509Certificate issued) {
    return issuer.getSubjectX500Principal().equals(issued.getIssuerX500Principal());
  }

  /** An unsupported algorithm is reported as a finding of its own. */
  static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
    return SignatureCheck.of(certificate, issuer) != SignatureCheck.INVALID;
  }

  private CertificateFinding noIssuer() {
    X509Certificate last = longest.get(longest.size() - 1).certificate();
    String caFile = authorities.get(0).file();
    return CertificateFinding.of(
        CertificateFinding.Kind.UNTRUSTED,
        own.get(0).file(),
        authorities.stream().anyMatch(link -> isNamedAsIssuer(link.certificate(), last))
            ? "is signed by a different key than that of "
                + caFile
                + ", though both CAs have the same name"
            : "was issued by %s, which is not in %s"
                .formatted(SafeText.text(last.getIssuerX500Principal().getName()), caFile),
        Remedy.of(
            "replace that file with the ca.pem of its CA; or move it and its key away, and issue both again with cfssl, or %s",
            Remedies.issuingBeside("seed init", caFile)));
  }
}
