package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.port.Releases;
import io.github.etcdbootstrap.core.release.PinnedReleases;

/** Releases that a test unpacks itself. */
public interface FakeReleases extends Releases {
  @Override
  default EtcdVersion newestOf(EtcdVersion version) {
    return PinnedReleases.load().newestOf(version);
  }
}
