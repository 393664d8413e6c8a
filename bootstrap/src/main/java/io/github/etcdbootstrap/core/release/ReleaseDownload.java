package io.github.etcdbootstrap.core.release;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Releases;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.port.Staging;
import io.github.etcdbootstrap.core.text.NetworkErrors;
import io.github.etcdbootstrap.core.text.Problem;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Downloads a release from the first of its sources that has the right file. */
public final class ReleaseDownload implements Releases {
  private final Report report;
  private final HttpDownload http;
  private final PublishedSums published;
  private final BiConsumer<Architecture, Sha256> onPublishedSum;

  public ReleaseDownload(Report report) {
    this(report, System.getenv());
  }

  /** Uses the proxies that are set in {@code environment}. */
  public ReleaseDownload(Report report, Map<String, String> environment) {
    this(report, environment, DownloadLimits.STANDARD);
  }

  public ReleaseDownload(Report report, Map<String, String> environment, DownloadLimits limits) {
    this(report, new HttpDownload(new Proxies(environment), limits), PinnedReleases.PLACES);
  }

  /** Asks {@code places} for the published checksums. */
  ReleaseDownload(Report report, HttpDownload http, List<URI> places) {
    this(report, http, new PublishedSums(places, http), (architecture, sum) -> {});
  }

  private ReleaseDownload(
      Report report,
      HttpDownload http,
      PublishedSums published,
      BiConsumer<Architecture, Sha256> onPublishedSum) {
    this.report = report;
    this.http = http;
    this.published = published;
    this.onPublishedSum = onPublishedSum;
  }

  /** Returns a download that passes on a published checksum if it replaces an inferred one. */
  public ReleaseDownload onPublishedSum(BiConsumer<Architecture, Sha256> listener) {
    return new ReleaseDownload(report, http, published, listener);
  }

  @Override
  public EtcdVersion newestOf(EtcdVersion version) {
    return PinnedReleases.load().newestOf(version);
  }

  @Override
  public Map<String, Sha256> unpack(Release release, Staging staging) {
    String remedy =
        "put %s into the seed, or add a mirror to `etcd.sources` in cluster.yml"
            .formatted(release.tarball());
    fetch(release, staging, remedy);
    return new Tarball(release, staging).unpack();
  }

  /**
   * Downloads the tarball into {@code staging}, verifies it and leaves it there under its own name.
   *
   * @param remedy what to do if no source has it
   */
  public void fetch(Release release, Staging staging, String remedy) {
    ChecksumMismatch mismatch = mismatch(release);
    List<Map.Entry<URI, String>> failures = new ArrayList<>();
    List<IOException> errors = new ArrayList<>();
    for (URI uri : release.sources()) {
      try {
        fetch(uri, release.tarball(), release.sum(), staging);
      } catch (IOException e) {
        if (!(e instanceof WrongChecksum wrong && mismatch.acceptAsPublished(wrong.found()))) {
          staging.remove(release.tarball());
          URI source = NetworkErrors.withoutLogin(uri);
          failures.add(Map.entry(source, source + ": " + NetworkErrors.describe(e)));
          errors.add(e);
          continue;
        }
      }
      // If all sources fail, the error has these reasons instead.
      failures.forEach(
          why ->
              report.sourceFailed(
                  why.getKey(), new Problem(why.getValue(), "another source was used")));
      return;
    }
    report.lacksRelease();
    boolean hasBadCopy =
        mismatch.hasOccurred()
            || release.sources().stream().anyMatch(source -> "file".equals(source.getScheme()));
    String cause =
        "cannot %s %s: %s"
            .formatted(
                hasBadCopy ? "get an intact copy of" : "download",
                release.name(),
                String.join("; ", failures.stream().map(Map.Entry::getValue).toList()));
    throw new HostFailure(
        mismatch.explain(new Problem(cause, NetworkErrors.remedy(errors, remedy))));
  }

  /**
   * Looks up the published checksum for a tarball that is here already, if it lacks the inferred
   * one. Refusing the tarball is left to the host that gets it.
   */
  public void lookUpSum(Release release, Sha256 found) {
    if (!found.equals(release.sum())) {
      mismatch(release).acceptAsPublished(found);
    }
  }

  private ChecksumMismatch mismatch(Release release) {
    return new ChecksumMismatch(release, published, report, onPublishedSum);
  }

  /** Downloads any tarball into {@code staging}, and verifies it. */
  public void fetch(URI uri, String name, Sha256 sum, Staging staging) throws IOException {
    Tarball.verify(staging, name, sum, new Transfer(uri, name, staging, http, report).run());
  }

  /** Downloads the start of a small file, such as a list of checksums. */
  public String text(URI uri, int most) throws IOException {
    return http.text(uri, most);
  }
}
