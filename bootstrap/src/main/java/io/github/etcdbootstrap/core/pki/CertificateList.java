package io.github.etcdbootstrap.core.pki;

import static io.github.etcdbootstrap.core.model.CertificateFiles.CA;
import static io.github.etcdbootstrap.core.model.CertificateFiles.keyOf;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists the certificates of a folder: their contents, and the reasons why etcd or its clients would
 * refuse them.
 */
public final class CertificateList {
  private static final Map<String, String> USAGES =
      Map.of("1.3.6.1.5.5.7.3.1", "serverAuth", "1.3.6.1.5.5.7.3.2", "clientAuth");

  private final SmallFiles seed;
  private final CertificateCheck check;
  private final Map<String, String> uses = new LinkedHashMap<>();

  /**
   * The expiry of each file, by its full name: the earliest date among its certificates that are
   * part of a chain to the authority.
   */
  private final Map<String, Instant> expiries = new HashMap<>();

  private final Set<CertificateFinding> errors = new LinkedHashSet<>();
  private final Set<Remedy> warnings = new LinkedHashSet<>();

  public CertificateList(SmallFiles seed, Clock clock) {
    this.seed = seed;
    this.check = new CertificateCheck(seed, clock);
    uses.put(CA, "authority");
  }

  /**
   * A certificate file.
   *
   * @param use its use, such as `peer x-k3s-m-1`
   * @param certificate empty if it cannot be read
   * @param problems the reasons why etcd or its clients would refuse it
   */
  public record Row(
      String file, String use, Optional<Details> certificate, List<Problem> problems) {
    /** Returns true if the certificate is accepted now, and will be for this time. */
    public boolean isGoodFor(Duration time, Instant now) {
      return problems.isEmpty()
          && certificate.filter(c -> !c.to.isBefore(now.plus(time))).isPresent();
    }
  }

  /**
   * The contents of a certificate.
   *
   * @param to when the certificate, or an intermediate in its file that it needs, expires
   */
  public record Details(
      String subject,
      String issuer,
      List<String> hosts,
      List<String> usages,
      Instant from,
      Instant to) {
    /** Returns the number of whole days until it expires; negative afterwards. */
    public long daysLeft(Instant now) {
      return Math.floorDiv(Duration.between(now, to).getSeconds(), Duration.ofDays(1).getSeconds());
    }
  }

  public CertificateList add(HostCertificates host) {
    String name = host.self().name().value();
    CertificateFiles files = host.certificates();
    uses.merge(files.peer(), "peer " + name, CertificateList::joinUses);
    uses.merge(files.server(), "server " + name, CertificateList::joinUses);
    uses.put(CertificateFiles.CLIENT, "client");
    List<Chain.Path> paths = check.paths(host, Certificates.Depth.FULL);
    errors.addAll(check.errors(paths));
    warnings.addAll(check.verdict(paths).warnings());
    for (Chain.Path path : paths) {
      for (Chain.Link link : path.links()) {
        Instant to = link.certificate().getNotAfter().toInstant();
        expiries.merge(link.file(), to, (end, other) -> end.isBefore(other) ? end : other);
      }
    }
    return this;
  }

  /** Returns warnings about certificates that are accepted now. */
  public List<Remedy> warnings() {
    return List.copyOf(warnings);
  }

  public List<Row> rows() {
    return uses.entrySet().stream().map(use -> row(use.getKey(), use.getValue())).toList();
  }

  private static String joinUses(String one, String other) {
    return one + ", " + other.substring(other.indexOf(' ') + 1);
  }

  private Row row(String file, String use) {
    Optional<Details> details =
        seed.read(file).flatMap(PemFile::leaf).map(leaf -> details(file, leaf));
    List<String> files = List.of(seed.nameOf(file), seed.nameOf(keyOf(file)));
    List<CertificateFinding> own =
        errors.stream().filter(error -> files.contains(error.file())).toList();
    return new Row(file, use, details, CertificateFinding.problems(own));
  }

  private Details details(String file, X509Certificate leaf) {
    SubjectNames names = SubjectNames.of(leaf);
    List<String> hosts = new ArrayList<>(names.addresses());
    names.dns().forEach(n -> hosts.add(IpAddress.read(n).isPresent() ? "DNS:" + n : n));
    return new Details(
        leaf.getSubjectX500Principal().getName(),
        leaf.getIssuerX500Principal().getName(),
        hosts,
        usages(leaf),
        leaf.getNotBefore().toInstant(),
        expiries.getOrDefault(seed.nameOf(file), leaf.getNotAfter().toInstant()));
  }

  static List<String> usages(X509Certificate leaf) {
    try {
      return Stream.ofNullable(leaf.getExtendedKeyUsage())
          .flatMap(List::stream)
          .map(usage -> USAGES.getOrDefault(usage, usage))
          .toList();
    } catch (CertificateParsingException e) {
      return List.of();
    }
  }
}
