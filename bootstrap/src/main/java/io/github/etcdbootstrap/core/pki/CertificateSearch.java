package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.InputProblems;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds a missing certificate or key by its content, whatever its file is called. */
public record CertificateSearch(SmallFiles files) {
  /** The program's own folders in a seed. Their certificates are old, or not yet in use. */
  private static final Set<String> OWN_FOLDERS =
      Set.of(Seed.NEXT, "stolen", Seed.SNAPSHOTS, Seed.MARKS, Seed.VOLUME_KEYS);

  private static final int MOST_FILES = 200;

  /** A file, or a field of one. */
  private record Candidate(String name, PemFile pem, Optional<EmbeddedPem> field) {
    Optional<X509Certificate> certificate() {
      return PemFile.leaf(pem.content()).or(() -> PemFile.certificate(pem.content()));
    }

    boolean isKeyOf(X509Certificate certificate) {
      return new InputProblems()
          .collect(pem::key)
          .filter(key -> PrivateKeys.match(key, certificate.getPublicKey()))
          .isPresent();
    }
  }

  /**
   * Returns the problem that a missing file of a member, or ca.pem, is there under another name.
   */
  public Optional<Problem> inPlaceOf(String missing, ClusterSpec spec, Member self) {
    String certificate = missing.replaceFirst("-key\\.pem$", ".pem");
    if (missing.equals(CertificateFiles.CA)) {
      return authority();
    } else if (missing.equals(certificate)) {
      return find(missing, spec, self)
          .map(
              found ->
                  problem(
                      missing,
                      found,
                      missing.equals(CertificateFiles.CLIENT)
                          ? "a certificate for clients"
                          : "a certificate for " + self.name()));
    }
    return files
        .read(certificate)
        .flatMap(PemFile::leaf)
        .or(() -> find(certificate, spec, self).flatMap(Candidate::certificate))
        .flatMap(leaf -> key(missing, leaf));
  }

  /** Returns the problem that the CA certificate is there under another name than ca.pem. */
  Optional<Problem> authority() {
    return candidates()
        .filter(found -> AuthorityFolder.isAuthority(found.pem.content()))
        .findFirst()
        .map(found -> problem(CertificateFiles.CA, found, "a CA certificate"));
  }

  /** Returns the problem that the key of this certificate is there under another name. */
  Optional<Problem> key(String missing, X509Certificate certificate) {
    return candidates()
        .filter(found -> found.isKeyOf(certificate))
        .findFirst()
        .map(found -> problem(missing, found, "that key"));
  }

  private Optional<Candidate> find(String missing, ClusterSpec spec, Member self) {
    Predicate<X509Certificate> fits =
        missing.equals(CertificateFiles.CLIENT)
            ? leaf ->
                spec.members().stream().noneMatch(member -> covers(leaf, spec, member))
                    && isForClients(leaf)
            : leaf -> covers(leaf, spec, self);
    return candidates()
        .filter(
            found ->
                !isInUse(found.name, spec) && !AuthorityFolder.isAuthority(found.pem.content()))
        .filter(found -> found.certificate().filter(fits).isPresent())
        .min(
            Comparator.comparing(
                found -> found.name.contains("server") != missing.contains("server")));
  }

  private static boolean covers(X509Certificate leaf, ClusterSpec spec, Member member) {
    return Stream.of(member.address().value(), member.name().value(), spec.fullName(member.name()))
        .anyMatch(SubjectNames.of(leaf)::covers);
  }

  private static boolean isForClients(X509Certificate leaf) {
    List<String> usages = CertificateList.usages(leaf);
    return usages.isEmpty() || usages.contains("clientAuth");
  }

  /** Returns whether the file has a name of the seed, and so another task. */
  private boolean isInUse(String name, ClusterSpec spec) {
    Stream<String> members =
        spec.members().stream()
            .flatMap(member -> Stream.of(member.name().value(), spec.fullName(member.name())))
            .flatMap(member -> Stream.of(member + ".pem", member + "-server.pem"));
    return Stream.concat(Stream.of(CertificateFiles.CLIENT, "server.pem"), members)
        .map(files::nameOf)
        .anyMatch(files.nameOf(name)::equals);
  }

  private Stream<Candidate> candidates() {
    return files.names().stream()
        .filter(
            name ->
                !name.startsWith(".")
                    && !OWN_FOLDERS.contains(name)
                    && !name.startsWith(Seed.KUBECONFIG))
        .flatMap(name -> Stream.concat(Stream.of(name), inFolder(name)))
        .limit(MOST_FILES)
        .filter(name -> !Seed.isForVolumeStore(files, name))
        .flatMap(
            name ->
                orNothing(() -> files.read(name).stream()).flatMap(content -> in(name, content)));
  }

  private Stream<String> inFolder(String name) {
    return files instanceof Seed seed
        ? orNothing(() -> seed.list(name).stream().map((name + "/")::concat))
        : Stream.empty();
  }

  private static Stream<Candidate> in(String name, Content content) {
    List<EmbeddedPem> fields = EmbeddedPem.in(content);
    return fields.isEmpty()
        ? Stream.of(new Candidate(name, new PemFile(name, content), Optional.empty()))
        : fields.stream()
            .map(field -> new Candidate(name, new PemFile(name, field.pem()), Optional.of(field)));
  }

  /** Skips what cannot be read, such as a release: the owner's own files are of any kind. */
  private static <T> Stream<T> orNothing(Supplier<Stream<T>> reading) {
    try {
      return reading.get();
    } catch (BadInput | HostFailure e) {
      return Stream.empty();
    }
  }

  private Problem problem(String missing, Candidate found, String what) {
    String from = files.nameOf(found.name);
    String to = files.nameOf(missing);
    String words = " %s %s".formatted(Shell.quote(from), Shell.quote(to));
    String copy =
        !found.pem.content().text().contains("-----BEGIN ")
            ? "openssl x509 -inform DER -in %s -out %s"
                .formatted(Shell.quote(from), Shell.quote(to))
            : missing.endsWith("-key.pem") ? "install -m 600" + words : "cp -p" + words;
    return new Problem(
        "%s is missing, but %s has %s%s"
            .formatted(
                to,
                SafeText.text(found.name),
                what,
                found.field.map(field -> ": it is " + field.place()).orElse("")),
        "give it the expected name: "
            + found.field.map(field -> field.extraction(from, to)).orElse(copy));
  }
}
