package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.model.Sha256;
import java.util.Map;

/** Downloads etcd's releases. */
public interface Releases {
  /**
   * Downloads a release's tarball into {@code staging}, from the first source that has it with the
   * expected checksum, and unpacks etcd's three programs there. Returns the checksum of each
   * program. Does not commit the folder.
   *
   * @throws HostFailure if every source failed; the message lists the reasons
   */
  Map<String, Sha256> unpack(Release release, Staging staging);

  /** Returns the newest known release of the same minor version. */
  EtcdVersion newestOf(EtcdVersion version);
}
