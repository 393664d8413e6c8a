package io.github.etcdbootstrap.core.release;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.NetworkErrors;
import java.io.IOException;
import java.net.URI;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Downloads the checksums of a release that this program does not know for sure. They are published
 * in two places, which must agree: somebody who manipulates one of them can hardly change the other
 * too.
 */
public final class PublishedSums {
  private static final int LARGEST = 1 << 16;

  private final List<URI> places;
  private final HttpDownload http;

  /** Thrown if the two places publish different checksums. */
  static final class Disagreement extends HostFailure {
    private static final long serialVersionUID = 1L;

    Disagreement(String cause, String remedy) {
      super(cause, remedy);
    }
  }

  public PublishedSums(Map<String, String> environment) {
    this(
        PinnedReleases.PLACES, new HttpDownload(new Proxies(environment), DownloadLimits.STANDARD));
  }

  public PublishedSums(List<URI> places, HttpDownload http) {
    this.places = List.copyOf(places);
    this.http = http;
  }

  /** Returns the address at which the owner can read the checksums of a release. */
  static URI address(EtcdVersion version) {
    return address(PinnedReleases.PLACES.get(0), version);
  }

  private static URI address(URI place, EtcdVersion version) {
    return URI.create(place + "/v" + version + "/SHA256SUMS");
  }

  /**
   * Returns the checksums for each processor.
   *
   * @throws HostFailure if one of the places does not answer, or if they differ
   */
  public Map<Architecture, Sha256> of(EtcdVersion version) {
    List<Map<Architecture, Sha256>> published =
        places.stream().map(place -> at(place, version)).distinct().toList();
    if (published.size() > 1) {
      throw new Disagreement(
          "the checksums of etcd %s at %s and %s differ"
              .formatted(version, places.get(0), places.get(1)),
          "use another version, and tell the etcd project: one of the two was manipulated");
    }
    return published.get(0);
  }

  private Map<Architecture, Sha256> at(URI place, EtcdVersion version) {
    URI file = address(place, version);
    Map<Architecture, Sha256> sums = new EnumMap<>(Architecture.class);
    for (String line : text(file).lines().toList()) {
      for (Architecture architecture : Architecture.values()) {
        if (line.matches(
            "[0-9a-fA-F]{64}\\s+[*]?\\Q" + Release.nameOf(version, architecture) + ".tar.gz\\E")) {
          sums.put(architecture, new Sha256(line.substring(0, 64)));
        }
      }
    }
    if (sums.size() < Architecture.values().length) {
      throw new HostFailure(file + " lacks the checksums", "check that this version exists");
    }
    return sums;
  }

  private String text(URI file) {
    try {
      return http.text(file, LARGEST);
    } catch (IOException e) {
      throw new HostFailure(
          file + ": " + NetworkErrors.describe(e),
          "check that this version exists and try again, or write its checksum into cluster.yml",
          e);
    }
  }
}
