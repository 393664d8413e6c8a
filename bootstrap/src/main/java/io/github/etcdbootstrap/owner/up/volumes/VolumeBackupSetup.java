package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.VolumeReport;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.OwnersTimeZone;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Sets up the copies of K3s' volumes on servers, agents and the members that store them, or takes
 * them off again.
 *
 * @param members all members, in the order of the inventory
 */
public record VolumeBackupSetup(
    UpSeed seed, List<Member> members, Progress view, SuggestedCommand next) {
  static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(15);

  /** The script notes there when it made the last copies. */
  private static final String COPIED = "/var/lib/etcd-bootstrap/volumes/copied";

  /**
   * Draws other passwords for all copies after a theft. Each Pi gets its own when `up` reaches it.
   *
   * @param lost a node whose Pi was stolen. Its copies stay until they are on another card
   */
  public static void replacePasswords(OwnersFolder seed, Optional<String> lost) {
    new VolumeKeys(seed).replaceAll(lost);
  }

  private Optional<VolumeFiles> files() {
    return VolumeFiles.in(seed.folder(), members);
  }

  /**
   * Says what would be set up or taken off on a host; empty if nothing.
   *
   * @param listed all nodes that K3s lists
   */
  public Optional<String> plan(ReachedHost host, List<K3sNode> listed) {
    Optional<VolumeFiles> files = files();
    if (files.isEmpty()) {
      return Optional.of("turn off copies of K3s' volumes")
          .filter(any -> Stream.of(VolumeScript.values()).anyMatch(s -> s.isSetUpOn(host)));
    }
    boolean isSetUp =
        node(host, listed)
            .map(node -> files.get().ofNode(node, K3sNode.storage(listed)))
            .filter(needed -> !isSetUp(host, needed, VolumeScript.K3S_VOLUMES))
            .isEmpty();
    return Optional.of("set up copies of K3s' volumes").filter(any -> !isSetUp);
  }

  private static boolean isSetUp(ReachedHost host, List<NodeFile> files, VolumeScript script) {
    boolean isStale = script == VolumeScript.VOLUME_STORE && host.report().hasStaleVolumeStore();
    return VolumeFiles.lacking(host, files).isEmpty() && script.isSetUpOn(host) && !isStale;
  }

  /**
   * Lets these hosts copy their volumes, and returns the exit code.
   *
   * @param nodes returns all nodes that K3s lists
   */
  public int onNodes(List<ReachedHost> hosts, Supplier<List<K3sNode>> nodes) {
    Optional<VolumeFiles> files = files();
    if (files.isEmpty()) {
      return onEach(hosts, host -> remove(host, VolumeScript.K3S_VOLUMES));
    }
    new VolumeKeys(seed.folder()).makeFolder();
    List<K3sNode> listed = nodes.get();
    HostPath storage = K3sNode.storage(listed);
    return onEach(
        hosts,
        host ->
            node(host, listed)
                .ifPresent(node -> copy(host, node, files.get().ofNode(node, storage))));
  }

  /** Lets these members store the copies of others, and returns the exit code. */
  public int onMembers(List<ReachedHost> hosts) {
    Optional<List<NodeFile>> files =
        files().filter(VolumeFiles::useMembers).map(VolumeFiles::ofStore);
    return onEach(
        hosts,
        host ->
            files.ifPresentOrElse(
                needed -> install(host, needed, VolumeScript.VOLUME_STORE),
                () -> remove(host, VolumeScript.VOLUME_STORE)));
  }

  private int onEach(List<ReachedHost> hosts, Consumer<ReachedHost> work) {
    List<HostResult> ended =
        HostTasks.map(hosts, host -> HostResult.after(host, () -> work.accept(host)));
    ended.forEach(end -> end.failure().ifPresent(view::say));
    return ended.stream().mapToInt(HostResult::exit).max().orElse(ExitCode.OK);
  }

  private static Optional<K3sNode> node(ReachedHost host, List<K3sNode> nodes) {
    String address = host.address().map(IpAddress::value).orElse("none");
    return nodes.stream().filter(node -> node.isOn(host.name(), address)).findFirst();
  }

  /** The password comes last: this machine has one only for nodes that can make copies. */
  private void copy(ReachedHost host, K3sNode node, List<NodeFile> files) {
    OwnersTimeZone.ofThisMachine().sendTo(host);
    if (install(host, files, VolumeScript.K3S_VOLUMES)) {
      VolumeKeys keys = new VolumeKeys(seed.folder());
      NodeFile password = keys.file(host, node.name());
      if (!host.report().has(password)) {
        // Without this file the next hour makes new copies.
        host.receive(new HostFiles(List.of(password), List.of(COPIED)));
      } else if (keys.needsNewCopies(node.name()) && areAllCopied(host, node)) {
        keys.noteNewCopies(node.name());
      }
      new OwnStoreTrial(seed.folder(), view).on(host);
    }
  }

  /**
   * Returns whether the present password of a node opens a copy of each volume, and a good one if
   * there has ever been one.
   */
  private static boolean areAllCopied(ReachedHost host, K3sNode node) {
    List<VolumeReport.Volume> volumes = node.copies().volumes();
    List<VolumeCopy> copies =
        VolumeCopy.readAll(
            host.run(HostScript.K3S_VOLUMES.call("list").within(LostVolumes.LIST_TIMEOUT)).out());
    return !volumes.isEmpty()
        && volumes.stream()
            .allMatch(
                volume ->
                    copies.stream()
                        .filter(copy -> copy.isGood() || volume.good().isEmpty())
                        .anyMatch(copy -> copy.isOf(volume.claim())));
  }

  /**
   * Sends missing files, and lets the script install the programs that it needs. Returns false if
   * that fails, since K3s works without copies.
   */
  private boolean install(ReachedHost host, List<NodeFile> files, VolumeScript script) {
    if (isSetUp(host, files, script)) {
      return true;
    }
    view.detail(host.destination(), "setting up copies of K3s' volumes");
    host.receive(VolumeFiles.lacking(host, files));
    Commands.Outcome installed = host.run(script.call("install").within(INSTALL_TIMEOUT));
    if (!installed.succeeded()) {
      String what =
          script == VolumeScript.K3S_VOLUMES
              ? "K3s' volumes there are not copied"
              : "it cannot store copies of K3s' volumes";
      view.say(
          "warning: %s: %s: %s\n%s"
              .formatted(
                  host.label(),
                  what,
                  installed.reason(),
                  MessageText.toDo(
                      "fix that there and run `%s`, or turn copies off: %s"
                          .formatted(next, next.with("--volume-copies off")))));
    } else {
      view.summary().done("set up the nightly copies of volumes", host);
    }
    view.idle(host.destination(), "");
    return installed.succeeded();
  }

  /** Takes off what a script has set up. Copies that exist stay. */
  private static void remove(ReachedHost host, VolumeScript script) {
    if (script.isSetUpOn(host)) {
      host.requireSuccess(
          host.run(script.call("remove").within(INSTALL_TIMEOUT)),
          "copies of K3s' volumes cannot be turned off",
          "fix that there, then run the same command again");
    }
  }
}
