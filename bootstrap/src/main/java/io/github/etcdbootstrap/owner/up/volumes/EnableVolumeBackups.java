package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.VolumeReport;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.pki.StoreCertificate;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.seed.MemberIdentity;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets K3s' nodes copy their volumes each night, and members store the copies, or takes that off
 * again.
 *
 * @param isForStores false for the nodes. They come first, since the stores need their passwords
 */
public record EnableVolumeBackups(UpContext context, boolean isForStores) implements FleetStep {
  static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(15);
  private static final String SET_UP = "set up copies of K3s' volumes";

  /** The script notes there when it made the last copies. */
  private static final String COPIED = "/var/lib/etcd-bootstrap/volumes/copied";

  @Override
  public Changes changes(Fleet fleet) {
    List<ReachedHost> hosts = isForStores ? fleet.usable() : fleet.allUsable();
    Optional<VolumeFiles> files =
        VolumeFiles.in(context.seed().folder(), context.members())
            .filter(wanted -> !isForStores || wanted.useMembers());
    if (files.isEmpty()) {
      return Changes.together(
          hosts.stream()
              .filter(script()::isSetUpOn)
              .map(
                  host ->
                      new HostChange(host, "turn off copies of K3s' volumes", () -> remove(host))
                          .shownAs("", "turned off the copies of volumes")));
    }
    NodePasswords passwords = new NodePasswords(context.seed(), fleet.hosts(), context.view());
    Map<String, ReachedHost> byNode = NodePasswords.byNode(fleet, fleet.allUsable());
    if (isForStores) {
      List<NodeFile> common = files.get().ofStore(passwords.logins(byNode));
      return Changes.together(hosts.stream().flatMap(host -> onStore(host, common).stream()));
    }
    K3sNodes nodes = fleet.nodes();
    List<HostChange> needed = new ArrayList<>();
    for (ReachedHost host : hosts) {
      nodes
          .node(host)
          .flatMap(
              node ->
                  onNode(
                      host,
                      node,
                      files.get().ofNode(node, K3sNode.storage(nodes.all())),
                      passwords,
                      fleet))
          .ifPresent(needed::add);
    }
    Changes changes = Changes.together(needed.stream());
    boolean arePasswordsKnown =
        byNode.entrySet().stream()
            .allMatch(node -> passwords.isSettled(node.getValue(), node.getKey()));
    return arePasswordsKnown ? changes : changes.leadingToMore();
  }

  private VolumeScript script() {
    return isForStores ? VolumeScript.VOLUME_STORE : VolumeScript.K3S_VOLUMES;
  }

  private VolumeKeys keys() {
    return new VolumeKeys(context.seed().folder());
  }

  private boolean isSetUp(ReachedHost host, List<NodeFile> files) {
    return VolumeFiles.lacking(host, files).isEmpty() && script().isSetUpOn(host);
  }

  private Optional<HostChange> onStore(ReachedHost host, List<NodeFile> common) {
    List<NodeFile> files = new ArrayList<>(common);
    // In a plan, a host that joins is not a member yet.
    Optional<Member> member =
        context.seed().spec().flatMap(spec -> MemberIdentity.likeliest(spec, host.identity()));
    if (member.isPresent()) {
      new StoreCertificate(context.seed().folder())
          .of(member.get(), context.clock().now())
          .ifPresent(pair -> files.addAll(VolumeFiles.toServeWith(pair)));
    }
    if (isSetUp(host, files) && !host.report().hasStaleVolumeStore()) {
      return Optional.empty();
    }
    return Optional.of(new HostChange(host, SET_UP, () -> install(host, files)));
  }

  private Optional<HostChange> onNode(
      ReachedHost host, K3sNode node, List<NodeFile> files, NodePasswords passwords, Fleet fleet) {
    // A new password would hide the copies that a new card still waits for.
    boolean mayAwaitCopies =
        !host.report().k3s().isInstalled() && !keys().mayOpenCopies(node.name());
    if (mayAwaitCopies) {
      return Optional.empty();
    }
    OwnStoreTrial trial = new OwnStoreTrial(context.seed().folder(), context.view());
    if (passwords.needsAnother(host, node.name())) {
      if (isBack(host, node, fleet)) {
        Runnable replace =
            () -> {
              passwords.replaceStolen(host, node.name());
              setUp(host, node, files, trial, passwords);
            };
        return Optional.of(new HostChange(host, SET_UP + " without the old password", replace));
      }
      // `volume restore` needs the scripts.
      return isSetUp(host, files)
          ? Optional.empty()
          : Optional.of(new HostChange(host, SET_UP, () -> install(host, files)));
    }
    if (!isSetUp(host, files) || !passwords.isSettled(host, node.name()) || trial.isDue(host)) {
      return Optional.of(
          new HostChange(host, SET_UP, () -> setUp(host, node, files, trial, passwords)));
    }
    return Optional.of(
            new HostChange(
                host,
                "give up the copies of its volumes that have a stolen password",
                () -> keys().noteNewCopies(node.name())))
        .filter(any -> keys().needsNewCopies(node.name()) && areAllCopied(host, node));
  }

  /** Returns whether K3s runs on a node with all its volumes, and names those that it lacks. */
  private boolean isBack(ReachedHost host, K3sNode node, Fleet fleet) {
    if (!host.report().k3s().isStarted() || fleet.hasK3sFailed(host)) {
      return false;
    }
    List<String> awaited = LostVolumes.awaited(host, node, fleet.stored().volumes());
    for (String claim : awaited) {
      Remedy restore = new Job.VolumeRestoreJob(claim, Optional.empty()).asRemedy();
      context
          .view()
          .warning(
              "%s: the password of its copies may be stolen, and is only replaced once %s is back"
                  .formatted(host.label(), claim),
              Remedy.of("delete that claim, or restore it: %s && %s", restore, Remedies.UP));
    }
    return awaited.isEmpty();
  }

  /** The password comes last: this machine has one only for nodes that can make copies. */
  private void setUp(
      ReachedHost host,
      K3sNode node,
      List<NodeFile> files,
      OwnStoreTrial trial,
      NodePasswords passwords) {
    if (isSetUp(host, files) || install(host, files)) {
      Optional<NodeFile> password = passwords.settle(host, node.name());
      if (password.isPresent() && !host.report().has(password.get())) {
        // Without this file the next hour makes new copies.
        host.receive(new HostFiles(List.of(password.get()), List.of(COPIED)));
      }
      trial.on(host);
    }
  }

  /**
   * Returns whether the present password of a node opens a copy of each volume, and a good one if
   * there has ever been one.
   */
  private static boolean areAllCopied(ReachedHost host, K3sNode node) {
    List<VolumeReport.Volume> volumes = node.copies().volumes();
    if (volumes.isEmpty()) {
      return false;
    }
    List<VolumeCopy> copies =
        VolumeCopy.readAll(
            host.run(HostScript.K3S_VOLUMES.call("list").within(LostVolumes.LIST_TIMEOUT)).out());
    return volumes.stream()
        .allMatch(
            volume ->
                copies.stream()
                    .filter(copy -> copy.isGood() || volume.good().isEmpty())
                    .anyMatch(copy -> copy.isOf(volume.claim())));
  }

  /**
   * Sends missing files, and lets the script install the programs that it needs. A failure is only
   * a warning, since K3s works without copies.
   */
  private boolean install(ReachedHost host, List<NodeFile> files) {
    Progress view = context.view();
    view.detail(host.destination(), "setting up copies of K3s' volumes");
    host.receive(VolumeFiles.lacking(host, files));
    Commands.Outcome installed = host.run(script().call("install").within(INSTALL_TIMEOUT));
    if (installed.succeeded() && !script().isSetUpOn(host)) {
      view.summary().done("set up the nightly copies of volumes", host);
    } else if (!installed.succeeded()) {
      String what =
          isForStores
              ? "it cannot store copies of K3s' volumes"
              : "K3s' volumes there are not copied";
      Remedy remedy =
          Remedy.of(
              "fix that there and run `%s`, or turn copies off: %s",
              Remedies.UP, Remedies.UP.with("--volume-copies off"));
      view.warning("%s: %s: %s".formatted(host.label(), what, installed.reason()), remedy);
    }
    return installed.succeeded();
  }

  /** Takes off what a script has set up. Copies that exist stay. */
  private void remove(ReachedHost host) {
    host.requireSuccess(
        host.run(script().call("remove").within(INSTALL_TIMEOUT)),
        "copies of K3s' volumes cannot be turned off",
        "fix that there, then run the same command again");
  }
}
