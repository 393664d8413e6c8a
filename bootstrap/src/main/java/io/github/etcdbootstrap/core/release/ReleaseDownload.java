package io.github.etcdbootstrap.core.release;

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

/** Downloads a release from the first of its sources that has the right file. */
public final class ReleaseDownload implements Releases {
  private final Report report;
  private final HttpDownload http;

  public ReleaseDownload(Report report) {
    this(report, System.getenv());
  }

  /** Uses the proxies that are set in {@code environment}. */
  public ReleaseDownload(Report report, Map<String, String> environment) {
    this(report, environment, DownloadLimits.STANDARD);
  }

  public ReleaseDownload(Report report, Map<String, String> environment, DownloadLimits limits) {
    this.report = report;
    this.http = new HttpDownload(new Proxies(environment), limits);
  }

  @Override
  public Map<String, Sha256> unpack(Release release, Staging staging) {
    String remedy =
        "put %s into the seed, or name a place in cluster.yml's `etcd.sources`"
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
    List<String> failures = new ArrayList<>();
    for (URI uri : release.sources()) {
      URI source = NetworkErrors.withoutLogin(uri);
      try {
        fetch(uri, release.tarball(), release.sum(), staging);
        return;
      } catch (IOException e) {
        staging.remove(release.tarball());
        String why = source + ": " + NetworkErrors.describe(e);
        report.sourceFailed(source, new Problem(why, "trying the next source"));
        failures.add(why);
      }
    }
    throw new HostFailure(
        release.name() + " could not be downloaded: " + String.join("; ", failures), remedy);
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
