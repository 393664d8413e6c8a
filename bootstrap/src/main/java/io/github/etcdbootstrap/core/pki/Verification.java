package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Verifies one path from a certificate to an authority, as Go's crypto/x509 does.
 *
 * @param links the path, from the certificate to the trusted authority
 */
record Verification(
    VerifyOptions options, List<Chain.Link> links, Set<CertificateFinding> findings) {
  private static final int DIGITAL_SIGNATURE = 0;
  private static final int KEY_CERT_SIGN = 5;
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
  private static final String ANY_USAGE = "2.5.29.37.0";

  private static final Remedy ANOTHER_AUTHORITY =
      Remedy.of(
          "create a new certificate authority, and all certificates with it: %s, or cfssl gencert -initca",
          Remedy.owners("seed init --seed NEW-FOLDER"));

  /**
   * Returns the findings about a path.
   *
   * @param read all certificates in the files of this path, also those that are not part of it
   */
  static List<CertificateFinding> of(
      List<Chain.Link> links, List<Chain.Link> read, VerifyOptions options) {
    Verification verification = new Verification(options, links, new LinkedHashSet<>());
    Remedy renew = verification.issuing("certs renew");
    links.forEach(
        link ->
            verification.findings.addAll(CertificateFinding.ofTime(link, options.now(), renew)));
    for (Chain.Link link : read) {
      Flaw.ofSerialNumber(link.certificate()).ifPresent(flaw -> verification.flaw(link, flaw));
    }
    for (int i = 0; i < links.size(); i++) {
      verification.check(i);
    }
    return List.copyOf(verification.findings);
  }

  /** Checks the certificate at this position of the path. */
  private void check(int position) {
    Chain.Link link = links.get(position);
    X509Certificate certificate = link.certificate();
    boolean trusted = position == links.size() - 1;
    if (!trusted) {
      Flaw.ofSignature(certificate, options.ownBuild()).ifPresent(flaw -> flaw(link, flaw));
    }
    if (!options.isFull()) {
      return;
    }
    Flaw.ofKey(certificate.getPublicKey()).ifPresent(text -> unusableKey(link, text));
    Flaw.ofExtensions(certificate, options.version())
        .forEach(text -> fault(link, text, issueAgain(link)));
    Role role = options.role();
    if (role.acceptsConnections()) {
      checkUsage(link, SERVER_AUTH, "serverAuth", "connections are accepted with it");
    }
    checkUsage(link, CLIENT_AUTH, "clientAuth", role.whyClientUsage());
    if (isLeaf(link)) {
      refuse(
          !hasKeyUsage(certificate, DIGITAL_SIGNATURE),
          link,
          // Go does not check this usage.
          "lacks the usage digitalSignature, which Java and openssl require",
          withUsages("\"signing\""));
    } else {
      checkAuthority(link, links.subList(0, position), trusted);
    }
  }

  /** Checks that an authority may issue the certificates below it on the path. */
  private void checkAuthority(Chain.Link link, List<Chain.Link> below, boolean trusted) {
    X509Certificate certificate = link.certificate();
    X509Certificate issued = below.get(below.size() - 1).certificate();
    // Go compares the names byte by byte, though the same text may be encoded in several ways.
    refuse(
        !Arrays.equals(
            issued.getIssuerX500Principal().getEncoded(),
            certificate.getSubjectX500Principal().getEncoded()),
        link,
        "writes its name in another encoding than the certificates that it has issued",
        Remedy.of(
            "replace it with the CA certificate that issued them, or issue all again %s",
            issuing("certs renew")));
    int length = certificate.getBasicConstraints();
    refuse(
        // Version 1 certificates lack this field; a trusted one counts as an authority.
        length < 0 && !(trusted && certificate.getVersion() == 1),
        link,
        "is not a CA certificate (basicConstraints without CA)",
        ANOTHER_AUTHORITY);
    refuse(
        length >= 0 && length < below.size() - 1,
        link,
        "allows only " + length + " CA certificates below it (pathlen)",
        ANOTHER_AUTHORITY);
    refuse(
        !hasKeyUsage(certificate, KEY_CERT_SIGN),
        link,
        "may not sign certificates (keyUsage without keyCertSign)",
        ANOTHER_AUTHORITY);
    CaNameConstraints.of(certificate)
        .ifPresent(limits -> below.forEach(lower -> checkNames(lower, limits, link)));
  }

  private void unusableKey(Chain.Link link, String text) {
    if (isLeaf(link)) {
      Remedy remedy =
          Remedy.of("create a new key too, with cfssl or %s", issuing("certs renew --new-keys"));
      findings.add(
          CertificateFinding.of(CertificateFinding.Kind.UNUSABLE_KEY, link.file(), text, remedy));
    } else {
      fault(link, text, ANOTHER_AUTHORITY);
    }
  }

  private void refuse(boolean isBroken, Chain.Link link, String text, Remedy remedy) {
    if (isBroken) {
      fault(link, text, remedy);
    }
  }

  private void fault(Chain.Link link, String text, Remedy remedy) {
    findings.add(CertificateFinding.fault(link.file(), describe(link, text), remedy));
  }

  /**
   * Puts the certificate's subject before the text if it is an authority, since ca.pem may hold
   * several.
   */
  private String describe(Chain.Link link, String text) {
    return isLeaf(link) ? text : "(" + subject(link) + ") " + text;
  }

  private static String subject(Chain.Link link) {
    return "`" + SafeText.text(link.certificate().getSubjectX500Principal().getName()) + "`";
  }

  private boolean isLeaf(Chain.Link link) {
    return link.equals(links.get(0));
  }

  private Remedy issueAgain(Chain.Link link) {
    return isLeaf(link)
        ? Remedy.of("issue it again with cfssl, or %s", issuing("seed init"))
        : Remedy.of("issue it again for the same key %s", issuing("certs renew"));
  }

  private Remedy withUsages(String usages) {
    return Remedy.of(
        "issue it again with a profile of cfssl whose `usages` include %s, or %s",
        usages, issuing("seed init"));
  }

  private Remedy issuing(String command) {
    return Remedies.issuingBeside(command, links.get(0).file());
  }

  /**
   * Adds a warning about a flaw that only a later etcd refuses. A flaw that this etcd refuses is an
   * error, except where the member is known to work with this certificate.
   */
  private void flaw(Chain.Link link, Flaw flaw) {
    if (options.version().compareTo(flaw.since()) < 0) {
      Remedy remedy = Remedy.of("; before you upgrade etcd, %s", issueAgain(link));
      String text = describe(link, flaw.text());
      findings.add(
          CertificateFinding.of(CertificateFinding.Kind.WARNING, link.file(), text, remedy));
    } else if (options.isFull()) {
      fault(link, flaw.text(), issueAgain(link));
    }
  }

  private void checkUsage(Chain.Link link, String identifier, String name, String why) {
    boolean isAllowed = allowsUsage(link.certificate(), identifier);
    if (isLeaf(link)) {
      String own =
          options.role().acceptsConnections()
              ? "\"server auth\" and \"client auth\""
              : "\"client auth\"";
      refuse(!isAllowed, link, "lacks the usage " + name + ": " + why, withUsages(own));
    } else {
      String text =
          "may not issue certificates with the usage " + name + " (extendedKeyUsage): " + why;
      refuse(!isAllowed, link, text, issueAgain(link));
    }
  }

  /** A certificate that names no extended usage allows all of them. */
  private static boolean allowsUsage(X509Certificate checked, String identifier) {
    try {
      List<String> usages = checked.getExtendedKeyUsage();
      return usages == null || usages.contains(identifier) || usages.contains(ANY_USAGE);
    } catch (CertificateParsingException e) {
      return false;
    }
  }

  private static boolean hasKeyUsage(X509Certificate checked, int use) {
    boolean[] uses = checked.getKeyUsage();
    return uses == null || uses[use];
  }

  private void checkNames(Chain.Link issued, CaNameConstraints limits, Chain.Link issuer) {
    Optional<String> forbidden = limits.forbiddenName(issued.certificate());
    if (forbidden.isPresent()) {
      String name = forbidden.get().isEmpty() ? "an empty name" : SafeText.text(forbidden.get());
      fault(
          issued,
          "covers %s, but %s may not issue certificates for it".formatted(name, subject(issuer))
              + " (nameConstraints)",
          Remedy.of(
              "issue it again without that name in cfssl's `hosts`, or %s", issuing("seed init")));
    }
  }
}
