package io.github.etcdbootstrap.core.release;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.EtcdUpgrade;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.MinorStep;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.model.Release.SumOrigin;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.text.BadInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The releases of etcd whose checksums are part of this program, and their download addresses.
 *
 * @param sums the checksums by "VERSION,ARCHITECTURE"
 * @param inferred the keys of the lines that end in ",inferred"
 */
public record PinnedReleases(Map<String, Sha256> sums, Set<String> inferred) {
  private static final String RESOURCE = "/conf/etcd-checksums.csv";

  /**
   * The newest releases whose checksums are known to every older version of this program that may
   * still read the seed. For later ones cluster.yml must contain the checksums.
   */
  private static final List<EtcdVersion> KNOWN_TO_ALL =
      List.of(new EtcdVersion(3, 5, 33), new EtcdVersion(3, 6, 14));

  /** The example for a minor version of which the table has no release yet. */
  private static final EtcdVersion WITHOUT_CHECKSUMS = new EtcdVersion(3, 7, 4);

  /** The official places to download releases from. */
  static final List<URI> PLACES =
      List.of(
          URI.create("https://github.com/etcd-io/etcd/releases/download"),
          URI.create("https://storage.googleapis.com/etcd"));

  private static final PinnedReleases IN_JAR = readResource();

  /** Returns the checksums in the JAR. */
  public static PinnedReleases load() {
    return IN_JAR;
  }

  private static PinnedReleases readResource() {
    try (InputStream in = PinnedReleases.class.getResourceAsStream(RESOURCE)) {
      return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static PinnedReleases parse(String csv) {
    Map<String, Sha256> sums = new HashMap<>();
    Set<String> inferred = new HashSet<>();
    for (String line : csv.lines().skip(1).toList()) {
      String[] columns = line.split(",", -1);
      String key = columns[0] + "," + columns[1];
      if (sums.put(key, new Sha256(columns[2])) != null) {
        throw new IllegalArgumentException(RESOURCE + " has two lines for " + key);
      }
      if (line.endsWith(",inferred")) {
        inferred.add(key);
      }
    }
    return new PinnedReleases(Map.copyOf(sums), Set.copyOf(inferred));
  }

  /**
   * Returns the release that {@code spec} names, with its sources.
   *
   * @param inSeed the tarball in the seed, if there is one; it is tried first
   * @throws BadInput if its checksum is not known
   */
  public Release of(ClusterSpec spec, Architecture architecture, Optional<URI> inSeed) {
    List<URI> sources = new ArrayList<>(inSeed.stream().toList());
    spec.sources().forEach(base -> sources.add(tarball(base, spec.version(), architecture)));
    PLACES.forEach(base -> sources.add(tarball(base, spec.version(), architecture)));
    EtcdVersion version = spec.version();
    if (spec.sums().containsKey(architecture)) {
      Sha256 own = spec.sums().get(architecture);
      return new Release(version, architecture, own, SumOrigin.CLUSTER_FILE, sources);
    }
    Sha256 sum = pinned(version, architecture).orElseThrow(() -> noSum(version, architecture));
    SumOrigin origin = isInferred(version, architecture) ? SumOrigin.INFERRED : SumOrigin.PINNED;
    return new Release(version, architecture, sum, origin, sources);
  }

  /** Returns whether this program knows the checksums of this version for all processors. */
  public boolean knows(EtcdVersion version) {
    return Arrays.stream(Architecture.values()).allMatch(a -> pinned(version, a).isPresent());
  }

  /**
   * The checksums that cluster.yml needs for this version, so that older versions of this program
   * accept it.
   */
  public Map<Architecture, Sha256> toWrite(EtcdVersion version) {
    Map<Architecture, Sha256> sums = new EnumMap<>(Architecture.class);
    if (KNOWN_TO_ALL.stream()
        .noneMatch(last -> last.isOfSameMinor(version) && version.compareTo(last) <= 0)) {
      for (Architecture architecture : Architecture.values()) {
        pinned(version, architecture).ifPresent(sum -> sums.put(architecture, sum));
      }
    }
    return sums;
  }

  /** Returns whether the table's checksum of this tarball is only inferred. */
  public boolean isInferred(EtcdVersion version, Architecture architecture) {
    return inferred.contains(version + "," + architecture);
  }

  Optional<Sha256> pinned(EtcdVersion version, Architecture architecture) {
    return Optional.ofNullable(sums.get(version + "," + architecture));
  }

  /** The version for a new cluster, and the goal of an older one: the newest known 3.6. */
  public EtcdVersion recommended() {
    return newestOf(EtcdUpgrade.RECOMMENDED_SERIES);
  }

  /**
   * Returns an example release for a message. It matches the minor version that the text mentions,
   * and defaults to the recommended release.
   */
  public EtcdVersion example(String text) {
    for (EtcdVersion first : MinorStep.firstReleases()) {
      if (text.matches("(|.*[^\\d.])" + Pattern.quote(first.series()) + "(|\\D.*)")) {
        return newestOf(first.isOfSameMinor(WITHOUT_CHECKSUMS) ? WITHOUT_CHECKSUMS : first);
      }
    }
    return recommended();
  }

  /**
   * The newest release of the same minor version that is known for all processors; otherwise the
   * version itself.
   */
  public EtcdVersion newestOf(EtcdVersion version) {
    return Arrays.stream(Architecture.values())
        .map(architecture -> newest(version, architecture))
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  private EtcdVersion newest(EtcdVersion like, Architecture architecture) {
    return sums.keySet().stream()
        .filter(key -> key.endsWith("," + architecture))
        .map(key -> EtcdVersion.parse(key.substring(0, key.indexOf(','))))
        .filter(like::isOfSameMinor)
        .max(Comparator.naturalOrder())
        .orElse(like);
  }

  private static BadInput noSum(EtcdVersion version, Architecture architecture) {
    return new BadInput(
        "%s: the checksum of %s.tar.gz is not known to this program"
            .formatted(ClusterSpec.FILE, Release.nameOf(version, architecture)),
        "copy it from %s as `etcd.sha256.%s` into %s"
            .formatted(PublishedSums.address(version), architecture, ClusterSpec.FILE));
  }

  private static URI tarball(URI base, EtcdVersion version, Architecture architecture) {
    String folder = base.toString().replaceFirst("/?$", "/v" + version + "/");
    return URI.create(folder + Release.nameOf(version, architecture) + ".tar.gz");
  }
}
