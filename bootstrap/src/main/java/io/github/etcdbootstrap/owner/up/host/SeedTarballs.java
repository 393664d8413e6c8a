package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Release;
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
      Release release = pinned.of(spec, architecture, Optional.empty());
      String remedy = "check the network, or put " + name + " into " + seed.place();
      FetchedTarball.into(seed.place(), name, staging -> download.fetch(release, staging, remedy));
      return read(name);
    }
    Content tarball = read(name);
    if (pinned.isInferred(spec.version(), architecture)) {
      download.lookUpSum(pinned.of(spec, architecture, Optional.empty()), tarball.sum());
    }
    return tarball;
  }

  private Content read(String name) {
    try (InputStream in = seed.asSeed().uriOf(name).orElseThrow().toURL().openStream()) {
      return Content.of(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
