package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.release.ReleaseDownload;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.files.FetchedTarball;
import io.github.etcdbootstrap.owner.seed.SeedChecksums;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/** The tarballs of etcd in the seed's folder, into which a missing one is downloaded. */
public record SeedTarballs(OwnersFolder seed, Report view) implements EtcdDownloads.Source {
  @Override
  public Content tarball(String name, ClusterSpec spec, Architecture architecture) {
    PinnedReleases pinned = PinnedReleases.load();
    ReleaseDownload download =
        new ReleaseDownload(view).onPublishedSum(new SeedChecksums(seed)::add);
    if (seed.asSeed().uriOf(name).isEmpty()) {
      fetch(download, pinned.of(spec, architecture, Optional.empty()));
      return read(name);
    }
    Content tarball = read(name);
    if (pinned.isInferred(spec.version(), architecture)) {
      download.lookUpSum(pinned.of(spec, architecture, Optional.empty()), tarball.sum());
    }
    return tarball;
  }

  @Override
  public void require(String name, ClusterSpec spec, Architecture architecture) {
    Release release = PinnedReleases.load().of(spec, architecture, Optional.empty());
    if (seed.asSeed().uriOf(name).isEmpty()) {
      seed.make(Folder.Access.ALL);
      fetch(new ReleaseDownload(view), release);
    } else if (!release.isSumInferred() && !read(name).sum().equals(release.sum())) {
      throw new HostFailure(
          "%s does not have the checksum %s".formatted(seed.nameOf(name), release.sum()),
          "delete that file, so that it is downloaded again; if you built it yourself, check `etcd.sha256` in "
              + ClusterSpec.FILE);
    }
  }

  private void fetch(ReleaseDownload download, Release release) {
    String remedy = "check the network, or put " + release.tarball() + " into " + seed.place();
    FetchedTarball.into(
        seed.place(), release.tarball(), staging -> download.fetch(release, staging, remedy));
  }

  private Content read(String name) {
    try (InputStream in = seed.asSeed().uriOf(name).orElseThrow().toURL().openStream()) {
      return Content.of(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
