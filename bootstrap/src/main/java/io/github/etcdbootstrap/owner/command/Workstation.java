package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.owner.up.host.EtcdDownloads;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHosts;

/**
 * All that `up` needs of the machine on which it is typed, besides the seed. Tests pass in their
 * own.
 */
public interface Workstation {
  Clock clock();

  /** Returns the screen, and the way to ask the owner. */
  Progress view();

  /** Returns the way to the hosts of a seed. */
  RemoteHosts hosts(OwnersFolder seed);

  /** Returns the files of this program that each host gets. */
  BootFiles program();

  EtcdDownloads.Source releases(OwnersFolder seed);

  /** Asks the Pis as `status` does, after {@link #hosts}. */
  Overview status(OwnersFolder seed);
}
