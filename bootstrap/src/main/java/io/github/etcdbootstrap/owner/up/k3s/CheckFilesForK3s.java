package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.owner.up.step.Check;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import java.util.Optional;

/**
 * Checks the files for an installation of K3s without Internet, before any card is erased for it.
 *
 * @param files the files, if the owner has named any
 */
public record CheckFilesForK3s(Optional<K3sFiles> files) implements Check {
  @Override
  public void check(Fleet fleet) {
    files.ifPresent(folder -> folder.check(fleet.hosts()));
  }
}
