package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.TimeFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Something that is wrong with a certificate, or soon will be.
 *
 * @param file full name of the file to fix
 */
record CertificateFinding(Kind kind, String file, Problem problem) {
  enum Kind {
    NOT_YET_VALID,
    EXPIRED,
    /** It is refused at any time. */
    FAULT,
    /** Its key is refused, so a new certificate for the same key does not help. */
    UNUSABLE_KEY,
    /** It was not issued by a trusted authority. */
    UNTRUSTED,
    /** It works now, but a later etcd will refuse it. */
    WARNING,
    EXPIRES_SOON
  }

  /**
   * Returns the finding about the validity of a certificate, if there is one.
   *
   * @param renew the words after "renew it"
   */
  static List<CertificateFinding> ofTime(Chain.Link link, Instant now, Remedy renew) {
    Instant from = link.certificate().getNotBefore().toInstant();
    Instant to = link.certificate().getNotAfter().toInstant();
    String bounds =
        "is valid from %s to %s, but this host's clock says %s"
            .formatted(TimeFormat.utc(from), TimeFormat.utc(to), TimeFormat.utc(now));
    if (now.isBefore(from)) {
      String remedy = "set the clock: start chronyd or ntpd, or use `date -u -s`";
      return List.of(of(Kind.NOT_YET_VALID, link.file(), bounds, Remedy.of(remedy)));
    } else if (now.isAfter(to)) {
      Remedy remedy =
          Remedy.when(
              "if the clock is wrong, ", "set it; otherwise renew it with cfssl, or %s", renew);
      return List.of(of(Kind.EXPIRED, link.file(), bounds, remedy));
    } else if (now.isAfter(to.minus(Certificates.NOTICE))) {
      String text =
          "expires on %s, in %d days"
              .formatted(TimeFormat.day(to), Duration.between(now, to).toDays());
      Remedy remedy = renew.after(": renew it before the next run on each host, with cfssl or ");
      return List.of(of(Kind.EXPIRES_SOON, link.file(), text, remedy));
    }
    return List.of();
  }

  /**
   * Returns a finding.
   *
   * @param text the fault, written to follow the name of the file
   * @param remedy that of a warning continues the line of {@code text}
   */
  static CertificateFinding of(Kind kind, String file, String text, Remedy remedy) {
    return new CertificateFinding(kind, file, new Problem(file + " " + text, remedy));
  }

  static CertificateFinding fault(String file, String text, Remedy remedy) {
    return of(Kind.FAULT, file, text, remedy);
  }

  String text() {
    return problem.cause().substring(file.length() + 1);
  }

  boolean isFaultOf(String checked) {
    return kind == Kind.FAULT && file.equals(checked);
  }

  /** Returns the findings for which a certificate is refused, except {@link Kind#UNTRUSTED}. */
  static List<CertificateFinding> errors(List<CertificateFinding> findings) {
    return ofKind(findings, Kind.NOT_YET_VALID, Kind.EXPIRED, Kind.FAULT, Kind.UNUSABLE_KEY);
  }

  static List<CertificateFinding> ofKind(List<CertificateFinding> findings, Kind... kinds) {
    return findings.stream().filter(f -> List.of(kinds).contains(f.kind)).toList();
  }

  static List<Problem> problems(List<CertificateFinding> findings) {
    return findings.stream().map(CertificateFinding::problem).toList();
  }

  static List<Remedy> warnings(List<CertificateFinding> findings, Kind kind) {
    return ofKind(findings, kind).stream()
        .map(f -> f.problem.remedy().after(f.problem.cause()))
        .toList();
  }
}
