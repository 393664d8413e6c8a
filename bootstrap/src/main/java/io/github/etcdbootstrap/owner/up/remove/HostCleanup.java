package io.github.etcdbootstrap.owner.up.remove;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.model.DiskWarning;
import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.KeyLines;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.gate.ErasePermit;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.volumes.VolumeFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes K3s, etcd and this program from hosts. What was there before stays. */
public record HostCleanup(Progress view) {
  private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(5);

  /** K3s names the folder of a volume pvc-ID_NAMESPACE_CLAIM. */
  private static final String VOLUME = "(\\d{1,15}) [^_]*_([^_]+)_(.+)";

  private static final String VOLUMES_ARE_DELETED =
      "These volumes of K3s are deleted, and are in no snapshot of etcd:\n  %s";

  private static final Remedy COPIES_REMAIN =
      Remedy.of(
          "Their copies remain, and `status` then shows how to restore them on another Pi. To make fresh ones first: %s",
          Remedy.owners("volume copy"));

  private enum Key {
    VOLUME
  }

  /** Returns true if this program has set up the host, and not everything was removed again. */
  static boolean isNeeded(ReachedHost host) {
    return !host.report().tokens().isEmpty();
  }

  /** Names the volumes of K3s on these hosts, which are deleted too; empty if there are none. */
  public Stream<String> describeVolumes(List<ReachedHost> hosts) {
    String volumes =
        HostTasks.map(hosts, HostCleanup::volumes).stream()
            .flatMap(List::stream)
            .collect(Collectors.joining("\n  "));
    return Stream.of(volumes).filter(text -> !text.isEmpty()).map(VOLUMES_ARE_DELETED::formatted);
  }

  /** Does the same for a host that leaves a cluster which goes on. */
  Stream<String> describeVolumesOfLeaving(ReachedHost host, OwnersFolder seed) {
    List<String> lines = new ArrayList<>(describeVolumes(List.of(host)).toList());
    if (!lines.isEmpty() && VolumeFiles.in(seed, List.of()).isPresent()) {
      lines.add(view.printer().text(COPIES_REMAIN));
    }
    return lines.stream();
  }

  private static List<String> volumes(ReachedHost host) {
    KeyLines<Key> report =
        new KeyLines<>(
            Key.class,
            host.ask("its volumes", HostScript.REMOVE.call("volumes").within(QUERY_TIMEOUT)));
    return report.all(Key.VOLUME).stream()
        .filter(line -> line.matches(VOLUME))
        .map(line -> line.replaceFirst(VOLUME, "$2/$3") + size(line, host))
        .toList();
  }

  private static String size(String line, ReachedHost host) {
    long kilobytes = Long.parseLong(line.replaceFirst(" .*", ""));
    return " on %s (%s)".formatted(host.name(), MembersTable.size(kilobytes << 10));
  }

  /** Says what is removed, and refuses unless the owner agrees. */
  void confirm(List<String> description, boolean yes) {
    description.forEach(view::say);
    if (!yes && !view.confirm("Continue?")) {
      throw new StepFailure(
          ExitCode.REFUSED,
          "Nothing was removed." + (view.isTerminal() ? "" : " To remove it, add --yes."));
    }
  }

  /**
   * Removes everything from this host, or what an interrupted run has left.
   *
   * @throws HostFailure if something cannot be removed
   */
  void clean(ErasePermit permit) {
    ReachedHost host = permit.host();
    view.step(host.destination(), "removing K3s and etcd");
    permit.erase();
    view.finish(host.destination(), "removed");
    view.summary().done("removed K3s and etcd", host);
  }

  /** Deletes the notes about a removed machine, which would remind of its updates for ever. */
  void deleteNotes(String machine, List<ReachedHost> members) {
    for (String keys : List.of(SystemNote.KEYS, DiskWarning.KEYS)) {
      members.stream()
          .filter(host -> host.report().isHealthy())
          .findFirst()
          .ifPresent(member -> member.deleteNote(keys + machine, view));
    }
  }

  /**
   * Deletes the node of a removed machine from K3s, so that its pods start on the others. The
   * machine may be off.
   */
  void deleteNode(String machine, String address, List<ReachedHost> others) {
    List<ReachedHost> healthy = others.stream().filter(host -> host.report().isHealthy()).toList();
    K3sNodes nodes = K3sNodes.ofAny(healthy);
    Optional<String> listed = nodes.nodeOn(machine, address);
    // If K3s runs nowhere, the attempt fails, and its warning has the command for later.
    nodes.readyFirst(others).stream()
        .filter(host -> host.report().k3s().runsServer())
        .findFirst()
        .or(() -> listed.map(node -> healthy.get(0)))
        .ifPresent(server -> deleteNode(listed.orElse(machine.toLowerCase(Locale.ROOT)), server));
  }

  private void deleteNode(String node, ReachedHost server) {
    String command = "k3s kubectl delete node %s --ignore-not-found".formatted(node);
    Commands.Outcome said =
        server.run(HostScript.KUBECTL.call("delete-node", node).within(QUERY_TIMEOUT));
    if (!said.succeeded()) {
      view.say(
          Remedy.of(
              "warning: K3s still lists the node %s. To delete it: %s",
              node, server.shell("/usr/local/bin/" + command)));
    }
  }
}
