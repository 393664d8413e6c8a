package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.text.ProtoMessage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads the volumes that can be restored, including those that were made by hand. */
public final class ListedVolumes {
  private ListedVolumes() {}

  /**
   * Returns the volumes on the disks of all nodes. Those whose claim was deleted come last.
   *
   * @throws io.github.etcdbootstrap.owner.up.ssh.NoAnswer if the member gives no whole list
   */
  public static List<LocalVolume> of(ReachedHost member) {
    return StoredObjects.read(member, LocalVolume.KEYS, ListedVolumes::intact).stream()
        .sorted(Comparator.comparing(LocalVolume::isReleased))
        .flatMap(value -> LocalVolume.readAny(value).stream())
        .toList();
  }

  private static Optional<byte[]> intact(byte[] value) {
    return ProtoMessage.ofKubernetes(value)
        .filter(pv -> !pv.messages(2).isEmpty())
        .map(pv -> value);
  }
}
