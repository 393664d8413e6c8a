package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.pki.K3sCertificate;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.SeedCertificates;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.member.plan.Session;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The certificates in the seed, those on the Pis, and those that the members serve. */
final class CertificateState {
  private final Session session;
  private final Reader reader;
  private final Instant now;
  private final List<String> filesInSeed;
  private final Optional<Certificates.End> inSeed;

  /** The certificate that expires first on each Pi. */
  private final Map<KnownPi, Certificates.End> onPis = new LinkedHashMap<>();

  CertificateState(Session session, List<KnownPi> pis, NetworkAnswers network, Reader reader) {
    this.session = session;
    this.reader = reader;
    this.now = session.world().clock().now();
    NodeConfig config = session.config();
    this.filesInSeed =
        (reader.isOnPi() ? List.of(config.self()) : config.members())
            .stream()
                .flatMap(member -> filesOf(member).all().stream())
                .filter(file -> !Seed.isSecret(file))
                .distinct()
                .toList();
    this.inSeed = session.world().certificates().firstToEnd(filesInSeed);
    for (KnownPi pi : pis) {
      Stream.concat(installed(pi), served(pi, network).stream())
          .min(Comparator.comparing(Certificates.End::time))
          .ifPresent(first -> onPis.put(pi, first));
    }
  }

  private CertificateFiles filesOf(Member member) {
    return SeedCertificates.toCreate(
        session.world().seed(), session.config().spec(), member.name());
  }

  private Optional<Certificates.End> served(KnownPi pi, NetworkAnswers network) {
    return pi.member()
        .filter(network.served()::containsKey)
        .map(
            member -> new Certificates.End(filesOf(member).server(), network.served().get(member)));
  }

  /** Leaves out files in etcd's folder that it does not use. */
  private Stream<Certificates.End> installed(KnownPi pi) {
    List<String> used = pi.member().map(member -> filesOf(member).all()).orElse(List.of());
    return pi.vitals().stream()
        .flatMap(vitals -> vitals.files().certificates())
        .flatMap(line -> read(line).stream())
        .filter(end -> !end.file().startsWith(Layout.ETC + "/") || used.contains(name(end)));
  }

  /** Reads a line with a certificate in base64 and its path. */
  private static Optional<Certificates.End> read(String line) {
    String[] parts = line.split(" ", 2);
    return Parse.of(Base64.getDecoder()::decode, parts[0])
        .filter(any -> parts.length == 2)
        .flatMap(pem -> K3sCertificate.read(SafeText.text(parts[1]), Content.of(pem), ""))
        .map(certificate -> new Certificates.End(certificate.file(), certificate.end()));
  }

  Overview.Fact fact() {
    Optional<Certificates.End> first =
        Stream.concat(inSeed.stream(), onPis.values().stream())
            .min(Comparator.comparing(Certificates.End::time));
    return new Overview.Fact(
        "certificate",
        "certificate",
        Remedy.of(first.map(end -> name(end) + " " + expiry(end)).orElse("unknown")),
        first.map(Certificates.End::time));
  }

  List<Finding> findings() {
    if (inSeed.isEmpty()) {
      return List.of(
          new Finding(
              FindingKind.UNREAD,
              Severity.UNKNOWN,
              "no certificate in the seed could be read",
              Remedies.CHECK_CERTIFICATES));
    }
    // Certificates that are renewed in the seed reach the Pis only by `up`.
    boolean needsRenewal = isExpiring(inSeed.get()) && filesInSeed.contains(inSeed.get().file());
    Remedy remedy = needsRenewal ? Remedies.RENEW_CERTIFICATES : Remedies.ROLL_OUT;
    Findings findings = new Findings();
    onPis.forEach(
        (pi, end) -> {
          if (isExpiring(end)) {
            String text = "a certificate on %%s %s: %s".formatted(expiry(end), name(end));
            findings.add(kind(end), severity(end), text, pi, remedy);
          }
        });
    List<Finding> ofPis = findings.all();
    if (isExpiring(inSeed.get()) && ofPis.isEmpty()) {
      String text = "the certificate %s %s".formatted(name(inSeed.get()), expiry(inSeed.get()));
      return List.of(new Finding(kind(inSeed.get()), severity(inSeed.get()), text, remedy));
    }
    return ofPis;
  }

  private boolean isExpiring(Certificates.End end) {
    return end.time().isBefore(now.plus(Certificates.NOTICE));
  }

  private FindingKind kind(Certificates.End end) {
    return end.time().isBefore(now) ? FindingKind.EXPIRED : FindingKind.EXPIRING;
  }

  private Severity severity(Certificates.End end) {
    return end.time().isBefore(now) ? Severity.FAILURE : Severity.WARNING;
  }

  private static String name(Certificates.End end) {
    return end.file().replaceFirst(".*/", "");
  }

  private String expiry(Certificates.End end) {
    return "%s on %s"
        .formatted(
            end.time().isBefore(now) ? "expired" : "expires",
            LocalDate.ofInstant(end.time(), ZoneOffset.UTC));
  }
}
