package io.github.etcdbootstrap.core.pki;

import static io.github.etcdbootstrap.core.model.CertificateFiles.CA;
import static io.github.etcdbootstrap.core.model.CertificateFiles.keyOf;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Unchecked;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks the seed's certificates and keys for one host, as etcd and its clients will. */
public record CertificateCheck(SmallFiles seed, Clock clock) implements Certificates {
  @Override
  public Verdict check(NodeConfig config, Depth depth) {
    return check(HostCertificates.of(config), depth);
  }

  public Verdict check(HostCertificates config, Depth depth) {
    return verdict(paths(config, depth));
  }

  /** Returns the paths of the peer, server and client certificates, and the findings about them. */
  List<Chain.Path> paths(HostCertificates config, Depth depth) {
    Instant now = clock.now();
    Stream<Role> roles = Role.OF_ETCD.stream();
    // In parallel, because keys and signatures take a quarter of the time that the first run on a
    // new host needs before it changes anything.
    Stream<Chain.Path> own =
        (depth == Depth.UNCHANGED ? roles : roles.parallel())
            .map(role -> path(config, VerifyOptions.of(config.spec(), role, now, depth)));
    return depth == Depth.UPGRADE
        ? Stream.concat(own, Stream.of(new Chain.Path(List.of(), ofOtherMembers(config)))).toList()
        : own.toList();
  }

  /**
   * Returns the path of one certificate, and the findings about it and its key. The path is empty
   * if the certificate cannot be read.
   */
  private Chain.Path path(HostCertificates config, VerifyOptions options) {
    List<CertificateFinding> findings = new ArrayList<>();
    String name = config.file(options.role());
    List<X509Certificate> authorities = read(config, CA, PemFile::authorities, findings);
    List<PrivateKey> key =
        read(config, keyOf(name), f -> options.isFull() ? List.of(f.key()) : List.of(), findings);
    List<X509Certificate> certificates = read(config, name, PemFile::certificates, findings);
    if (certificates.isEmpty()) {
      return new Chain.Path(List.of(), findings);
    }
    String file = seed.nameOf(name);
    Chain.Path path =
        Chain.of(
            Chain.Link.of(file, certificates),
            Chain.Link.of(seed.nameOf(CA), authorities),
            options);
    findings.addAll(path.findings());
    X509Certificate leaf = certificates.get(0);
    if (!key.stream().allMatch(k -> PrivateKeys.match(k, leaf.getPublicKey()))) {
      findings.add(
          CertificateFinding.fault(
              seed.nameOf(keyOf(name)),
              "is not the key of " + file,
              Remedy.of(
                  "copy the certificate and its own key again; or move both away, and create new ones with cfssl, or %s",
                  Remedies.issuingBeside("seed init", file))));
    }
    SubjectNames names = SubjectNames.of(leaf);
    config.requiredHosts(options.role()).entrySet().stream()
        .filter(required -> !names.covers(required.getKey()))
        .map(required -> missingHost(file, names, required.getKey(), required.getValue()))
        .forEach(findings::add);
    config
        .spec()
        .service()
        .filter(service -> options.role() == Role.SERVER && !names.covers(service))
        .ifPresent(service -> findings.add(missingService(file, service)));
    return new Chain.Path(path.links(), findings);
  }

  /** Returns the contents of a file. If it cannot be read, returns nothing and adds a finding. */
  private <T> List<T> read(
      HostCertificates config,
      String name,
      Function<PemFile, List<T>> reader,
      List<CertificateFinding> findings) {
    try {
      if (PemFile.of(seed, name).isEmpty()) {
        BadInput.throwIfAny(
            new CertificateSearch(seed)
                .inPlaceOf(name, config.spec(), config.self()).stream().toList());
      }
      return reader.apply(PemFile.in(seed, name));
    } catch (BadInput e) {
      for (Problem p : e.problems()) {
        findings.add(new CertificateFinding(CertificateFinding.Kind.FAULT, seed.nameOf(name), p));
      }
      return List.of();
    }
  }

  private static CertificateFinding missingService(String file, String service) {
    String what =
        "does not cover the service name %s, so clients that use that name cannot connect"
            .formatted(service);
    Remedy remedy =
        Remedies.issuingBeside("seed init", file)
            .after(". Issue it again with that name in cfssl's `hosts`, or ");
    return CertificateFinding.of(CertificateFinding.Kind.WARNING, file, what, remedy);
  }

  private static CertificateFinding missingHost(
      String file, SubjectNames names, String host, String why) {
    return names.dns().contains(host)
        ? CertificateFinding.fault(
            file,
            "has " + host + " as a DNS name, but clients look for it as an IP address",
            Remedy.of(
                "issue it again with IP:%s in place of DNS:%s, or %s",
                host, host, Remedies.issuingBeside("seed init", file)))
        : CertificateFinding.fault(
            file,
            "does not cover " + host + " (" + names.summary() + "): " + why,
            Remedy.of(
                "issue it again with \"%s\" in cfssl's `hosts`, or %s",
                host, Remedies.issuingBeside("seed init", file)));
  }

  Verdict verdict(List<Chain.Path> paths) {
    List<CertificateFinding> all = findings(paths);
    return new Verdict(
        CertificateFinding.problems(errors(paths)),
        CertificateFinding.problems(
            CertificateFinding.ofKind(all, CertificateFinding.Kind.NOT_YET_VALID)),
        CertificateFinding.warnings(all, CertificateFinding.Kind.WARNING),
        CertificateFinding.warnings(all, CertificateFinding.Kind.EXPIRES_SOON),
        paths.stream()
            .flatMap(path -> path.links().stream())
            .map(link -> link.certificate().getNotBefore().toInstant())
            .max(Instant::compareTo)
            .orElse(Instant.EPOCH));
  }

  /** Returns the findings for which etcd or its clients would refuse these certificates. */
  List<CertificateFinding> errors(List<Chain.Path> paths) {
    List<CertificateFinding> all = findings(paths);
    List<CertificateFinding> errors = new ArrayList<>(CertificateFinding.errors(all));
    errors.addAll(untrusted(CertificateFinding.ofKind(all, CertificateFinding.Kind.UNTRUSTED)));
    return errors;
  }

  /** Returns each finding once: several certificates may share one, such as an expired CA. */
  private static List<CertificateFinding> findings(List<Chain.Path> paths) {
    return paths.stream().flatMap(path -> path.findings().stream()).distinct().toList();
  }

  /**
   * Returns the findings about certificates of an authority that is not trusted. If no certificate
   * is trusted, ca.pem is the wrong file, and there is one finding about it.
   */
  private List<CertificateFinding> untrusted(List<CertificateFinding> untrusted) {
    return untrusted.size() < Role.OF_ETCD.size()
        ? untrusted
        : List.of(
            CertificateFinding.of(
                CertificateFinding.Kind.UNTRUSTED,
                seed.nameOf(CA),
                "has issued none of this host's certificates (%s)"
                    .formatted(untrusted.get(0).problem().cause()),
                Remedy.of("replace it with the ca.pem of their CA")));
  }

  /**
   * Returns findings about other members' certificates in the seed that the new version of etcd
   * here would refuse, which would cut those members off from this one.
   */
  private List<CertificateFinding> ofOtherMembers(HostCertificates config) {
    return seed.names().stream()
        .filter(name -> name.endsWith(".pem") && !name.endsWith("-key.pem"))
        .filter(name -> !config.certificates().all().contains(name))
        .flatMap(name -> seed.read(name).stream().flatMap(pem -> ofOtherMember(config, name, pem)))
        .toList();
  }

  /** Skips a certificate that cannot be read: that is reported on the host that uses it. */
  private Stream<CertificateFinding> ofOtherMember(
      HostCertificates config, String name, Content pem) {
    return PemFile.leaf(pem).stream()
        .filter(
            leaf ->
                config.spec().members().stream()
                    .anyMatch(m -> SubjectNames.of(leaf).covers(m.address().value())))
        .flatMap(leaf -> Flaw.newIn(leaf, config.spec().version()).stream())
        .map(
            what ->
                CertificateFinding.fault(
                    seed.nameOf(name),
                    what,
                    Remedy.of(
                        "before you upgrade etcd here, its host needs a new one. Issue that %s",
                        Remedies.issuingBeside("seed init", seed.nameOf(name)))));
  }

  @Override
  public Optional<End> firstToEnd(Collection<String> files) {
    return files.stream()
        .flatMap(
            file ->
                seed
                    .read(file)
                    .flatMap(PemFile::leaf)
                    .map(leaf -> new End(file, leaf.getNotAfter().toInstant()))
                    .stream())
        .min(Comparator.comparing(End::time));
  }

  @Override
  public Optional<Sha256> fingerprint(Content pem) {
    return PemFile.leaf(pem).map(leaf -> Sha256.of(Unchecked.of(leaf::getEncoded)));
  }

  @Override
  public boolean isSignedBy(Content pem, Content authorities) {
    try {
      List<X509Certificate> chain = new PemFile("certificate", pem).certificates();
      X509Certificate last = chain.get(chain.size() - 1);
      return new PemFile(CA, authorities)
          .authorities().stream().anyMatch(authority -> Chain.isSignedBy(last, authority));
    } catch (BadInput e) {
      // A file that cannot be read is reported as a problem of its own.
      return true;
    }
  }
}
