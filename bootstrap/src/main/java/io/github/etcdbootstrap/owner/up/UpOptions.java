package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.system.SystemRequest;
import io.github.etcdbootstrap.owner.up.volumes.VolumeRequest;
import java.util.List;
import java.util.Optional;

/**
 * The options of `up` for work besides starting and repairing the cluster.
 *
 * @param snapshot copy the newest snapshot to this machine before the cluster is changed
 * @param defrag shrink the databases once all members are healthy
 * @param k3s whether and how to install K3s once all members are healthy
 * @param restore the file to restore the cluster from; an empty name stands for the newest data
 *     that is left
 * @param gone the silent members that a restore need not wait for
 * @param alert the address that gets messages from now on; a first one is sent at once
 * @param k3sAddress the address that K3s' servers share from now on; an empty text takes it off
 * @param volumes the copies of K3s' volumes
 * @param agents hosts that become K3s agents
 * @param remove the host that is removed before the others are repaired
 * @param removeAll true to remove the whole cluster instead
 * @param stolen the member whose Pi was stolen; an empty name stands for anything else with keys
 * @param spare the member or agent that a Pi with a spare card replaces, whatever Pi that is
 * @param system updates and restarts of the machines
 * @param yes restore without a question, unless the cluster may be running; and restart K3s without
 *     one when it has to trust another authority
 */
public record UpOptions(
    boolean snapshot,
    boolean defrag,
    K3sRequest k3s,
    Optional<String> restore,
    List<String> gone,
    Optional<Content> alert,
    Optional<Content> k3sAddress,
    VolumeRequest volumes,
    List<Destination> agents,
    Optional<Destination> remove,
    boolean removeAll,
    Optional<String> stolen,
    Optional<String> spare,
    SystemRequest system,
    boolean yes) {

  /**
   * Returns whether the newest backup of the hosts is copied: not while another one is restored.
   */
  boolean isBackupCopied() {
    return snapshot && restore.orElse("").isEmpty();
  }

  /** Leaves out what the first pass has already done. */
  UpOptions forNextPass() {
    return new UpOptions(
        snapshot,
        defrag,
        k3s,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        volumes,
        agents,
        Optional.empty(),
        removeAll,
        Optional.empty(),
        Optional.empty(),
        system,
        yes);
  }
}
