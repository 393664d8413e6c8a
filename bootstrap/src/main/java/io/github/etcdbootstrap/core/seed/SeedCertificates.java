package io.github.etcdbootstrap.core.seed;

import static io.github.etcdbootstrap.core.model.CertificateFiles.CA;
import static io.github.etcdbootstrap.core.model.CertificateFiles.CLIENT;
import static io.github.etcdbootstrap.core.model.CertificateFiles.SHARED_SERVER;
import static io.github.etcdbootstrap.core.model.CertificateFiles.keyOf;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Endpoints;
import io.github.etcdbootstrap.core.model.HostPlacement;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.pki.CertificateSearch;
import io.github.etcdbootstrap.core.pki.PackedFile;
import io.github.etcdbootstrap.core.pki.PemFile;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the certificates of one host in a seed. */
public record SeedCertificates(
    Seed seed, ClusterSpec spec, MemberName self, Set<String> existing, List<Problem> problems) {
  private static final int MAX_NAMES = 4;

  private SeedCertificates(Seed seed, ClusterSpec spec, MemberName self) {
    this(seed, spec, self, Set.copyOf(seed.names()), new ArrayList<>());
  }

  /**
   * Returns the certificate files of a member, which are named after it or after its short or full
   * name.
   *
   * @throws BadInput naming every file that is missing
   */
  public static CertificateFiles of(Seed seed, ClusterSpec spec, MemberName self) {
    return new SeedCertificates(seed, spec, self).files(namesOf(spec, self));
  }

  /**
   * Returns the same files even if they are missing: the existing ones, or otherwise the names for
   * new ones.
   */
  public static CertificateFiles toCreate(Seed seed, ClusterSpec spec, MemberName self) {
    SeedCertificates certificates = new SeedCertificates(seed, spec, self);
    List<String> names = namesOf(spec, self);
    return new CertificateFiles(
        certificates.existingOrFirst(peers(names)), certificates.existingOrFirst(servers(names)));
  }

  /**
   * Returns the URLs of a member. Clients get its name only if the server certificate covers that
   * name.
   */
  public static Endpoints endpoints(
      Seed seed,
      ClusterSpec spec,
      Member self,
      CertificateFiles certificates,
      HostPlacement placement) {
    boolean covered =
        spec.domain().isPresent()
            && covers(seed, certificates.server(), spec.fullName(self.name()));
    return Endpoints.of(spec, self, covered, placement);
  }

  /** Returns a test of whether a member's peer certificate exists and covers an address. */
  public static Predicate<IpAddress> peerCovers(Seed seed, ClusterSpec spec, MemberName self) {
    return address -> covers(seed, toCreate(seed, spec, self).peer(), address.value());
  }

  private static boolean covers(Seed seed, String file, String host) {
    return seed.read(file).filter(pem -> new PemFile(file, pem).covers(host)).isPresent();
  }

  private String existingOrFirst(List<String> candidates) {
    return first(candidates).orElse(candidates.get(0));
  }

  /**
   * Returns the first existing file. One with exactly this name comes before one with a similar
   * name.
   */
  private Optional<String> first(List<String> candidates) {
    return candidates.stream()
        .filter(existing::contains)
        .min(Comparator.comparing(name -> !seed.nameOf(name).endsWith("/" + name)));
  }

  private static List<String> peers(List<String> names) {
    return names.stream().map(n -> n + ".pem").toList();
  }

  private static List<String> servers(List<String> names) {
    return Stream.concat(names.stream().map(n -> n + "-server.pem"), Stream.of(SHARED_SERVER))
        .toList();
  }

  private CertificateFiles files(List<String> names) {
    if (existing.stream().noneMatch(name -> name.endsWith(".pem"))
        && PackedFile.in(seed).isEmpty()
        && search(CA).isEmpty()
        && search(peers(names).get(0)).isEmpty()) {
      throw new BadInput(
          "%s has no certificates: it needs %s, %s, %s and %s (or %s), with their keys"
              .formatted(
                  seed.place(),
                  CA,
                  CLIENT,
                  peers(names).get(0),
                  servers(names).get(0),
                  SHARED_SERVER),
          remedy());
    }
    String peer = require(peers(names), "peer certificate");
    String server = require(servers(names), "server certificate");
    require(List.of(CLIENT), "client certificate");
    requireFile(CA, "CA certificate");
    BadInput.throwIfAny(new LinkedHashSet<>(problems));
    return new CertificateFiles(peer, server);
  }

  /** Returns the first candidate that exists, and checks that its key does too. */
  private String require(List<String> candidates, String what) {
    Optional<String> found = first(candidates);
    if (found.isPresent()) {
      requireFile(keyOf(found.get()), "key of " + shortName(found.get()));
      return found.get();
    }
    if (candidates.stream().noneMatch(this::hasOtherFormat) && !hasOtherName(candidates.get(0))) {
      List<String> expected = candidates.stream().map(seed::nameOf).toList();
      missing(String.join(" or ", expected), what + ", with " + keyOf(candidates.get(0)));
    }
    return candidates.get(0);
  }

  private String shortName(String file) {
    String name = seed.nameOf(file);
    return name.substring(name.lastIndexOf('/') + 1);
  }

  private void requireFile(String file, String what) {
    if (!existing.contains(file) && !hasOtherFormat(file) && !hasOtherName(file)) {
      missing(seed.nameOf(file), what);
    }
  }

  /** Returns true if the file exists in another format, and adds a problem that says so. */
  private boolean hasOtherFormat(String file) {
    Optional<Problem> packed = PackedFile.inPlaceOf(seed, file);
    packed.ifPresent(problems::add);
    return packed.isPresent();
  }

  /** Returns true if another file has the content of this one, and adds a problem that says so. */
  private boolean hasOtherName(String file) {
    Optional<Problem> found = search(file);
    found.ifPresent(problems::add);
    if (found.isPresent()
        && !file.equals(CA)
        && !file.endsWith("-key.pem")
        && !existing.contains(keyOf(file))) {
      search(keyOf(file)).ifPresent(problems::add);
    }
    return found.isPresent();
  }

  private Optional<Problem> search(String file) {
    return spec.members().stream()
        .filter(member -> member.name().equals(self))
        .findFirst()
        .flatMap(member -> new CertificateSearch(seed).inPlaceOf(file, spec, member));
  }

  private void missing(String file, String what) {
    List<String> owners = membersWithCertificate();
    boolean isCardOfAnother =
        seed.isOnCard() && owners.size() == 1 && !owners.contains(self.value());
    if (isCardOfAnother) {
      problems.add(cardOf(owners.get(0)));
    } else {
      problems.add(new Problem(file + " is missing (the " + what + ")" + ofOtherHosts(), remedy()));
    }
  }

  private List<String> membersWithCertificate() {
    return spec.members().stream()
        .map(Member::name)
        .filter(name -> first(peers(namesOf(spec, name))).isPresent())
        .map(MemberName::value)
        .toList();
  }

  /** A card has the keys of only one member, so a copy of it cannot become another. */
  private Problem cardOf(String owner) {
    String cause = "this card was %s for " + owner + ", and has no certificates for " + self;
    if (seed.missingSeed().isPresent()) {
      return new Problem(cause.formatted("set up"), "plug in the seed, then run again");
    } else if (existing.contains(Seed.REVISION)) {
      return new Problem(
          cause.formatted("set up"),
          Remedy.of("give this Pi a card of its own, %s", Remedies.elsewhere("card " + self)));
    }
    return new Problem(
        cause.formatted("baked"),
        "bake a fresh image for each Pi, this one with --name %s; or see \"One card for any member\" in docs/bake.md"
            .formatted(self));
  }

  private Remedy remedy() {
    if (seed.missingSeed().isPresent()) {
      return Remedy.of(
          "the copy of the seed on this card is incomplete: plug in the seed, then run again");
    } else if (!existing.contains(CA)) {
      return Seed.FETCH_CERTIFICATES;
    }
    return Remedy.of(
        "copy it into the seed, or create it %s", Remedies.issuing("seed init", seed.place()));
  }

  /**
   * Says whose the certificates are that no member uses. {@link CertificateSearch} has found that
   * none of them fits this one.
   */
  private String ofOtherHosts() {
    Set<String> known = new HashSet<>(Set.of(CA, CLIENT, CertificateFiles.STORE));
    for (Member member : spec.members()) {
      List<String> names = namesOf(spec, member.name());
      known.addAll(peers(names));
      known.addAll(servers(names));
    }
    return existing.stream()
        .filter(name -> name.endsWith(".pem") && !name.endsWith("-key.pem"))
        .filter(name -> !name.startsWith(".") && !known.contains(name))
        .sorted()
        .limit(MAX_NAMES)
        .map(this::whose)
        .collect(Collectors.joining());
  }

  private String whose(String file) {
    List<String> hosts =
        seed.read(file).map(pem -> new PemFile(file, pem).hosts()).orElse(List.of());
    return hosts.isEmpty()
        ? ""
        : SafeText.text("; %s is for %s".formatted(shortName(file), hosts.get(0)));
  }

  private static List<String> namesOf(ClusterSpec spec, MemberName self) {
    Set<String> names = new LinkedHashSet<>();
    names.add(self.value());
    names.add(spec.fullName(self));
    String label = self.value().replaceFirst("\\..*", "");
    boolean isAmbiguous =
        spec.members().stream()
            .filter(m -> !m.name().equals(self))
            .anyMatch(m -> m.name().matchesHostname(label));
    if (!isAmbiguous) {
      names.add(label);
    }
    return List.copyOf(names);
  }
}
