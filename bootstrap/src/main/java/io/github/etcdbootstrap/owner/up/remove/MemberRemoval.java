package io.github.etcdbootstrap.owner.up.remove;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.seed.EditedClusterFile;
import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job.DestroyJob;
import io.github.etcdbootstrap.owner.up.host.ListedMembers;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.SshLogins;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes one member: it leaves the cluster, everything is removed from its host, and its line is
 * deleted from the inventory. After an interruption, the next run does what is left.
 */
final class MemberRemoval {
  /** With fewer members, none may fail. */
  private static final int SMALLEST_WITH_SPARE = 3;

  private final UpContext context;
  private final UpSeed seed;
  private final Progress view;
  private final HostCleanup cleanup;
  private final LastSnapshot snapshot;
  private final Member member;
  private final Optional<ReachedHost> host;
  private final List<ReachedHost> others;
  private final boolean yes;
  private final ClusterSpec spec;

  /**
   * @param host its host, if it was reached
   * @param others the other hosts that were reached
   * @param yes remove it without a question
   */
  MemberRemoval(
      UpContext context,
      Member member,
      Optional<ReachedHost> host,
      List<ReachedHost> others,
      boolean yes) {
    this.context = context;
    this.seed = context.seed();
    this.view = context.view();
    this.cleanup = new HostCleanup(view);
    this.snapshot = new LastSnapshot(seed.snapshots(), view, context.clock().now());
    this.member = member;
    this.host = host;
    this.others = others;
    this.yes = yes;
    this.spec = seed.spec().orElseThrow();
  }

  /** Asks before a member leaves or data is deleted, unless an earlier run has done both. */
  Changes changes() {
    requireOthers();
    if (!isPresent()) {
      return Changes.here(
          "delete %s from %s".formatted(member.name(), seed.inventoryFile()), this::remove);
    }
    List<String> words = new ArrayList<>(List.of(description()));
    if (ListedMembers.of(others).quorumOr(spec.members()).size() == SMALLEST_WITH_SPARE) {
      words.add("Two members are left, and etcd stops if either of them fails.");
    }
    words.addAll(volumes().toList());
    return Changes.NONE
        .thenRun(() -> cleanup.confirm(words, yes))
        .thenRun(this::remove)
        .describedAs(words);
  }

  private void requireOthers() {
    if (spec.members().equals(List.of(member))) {
      throw new BadInput(
          member.name() + " is the only member",
          Remedy.of("to remove the whole cluster: %s", new DestroyJob().asRemedy()));
    }
  }

  private void remove() {
    snapshot.save(others);
    host.ifPresent(
        K3sGate.of(context, Stream.concat(host.stream(), others.stream()).toList())
                .exempt(K3sGate.Exemption.AGREED)
            ::permit);
    leave();
    host.filter(HostCleanup::isNeeded)
        .ifPresent(left -> cleanup.clean(MemberGate.toErase(left, others)));
    cleanup.deleteNode(
        host.map(ReachedHost::name).orElse(member.name().value()),
        member.address().value(),
        others);
    new HostCleanup(context.view()).deleteNotes(member.name().value(), others);
    deleteFromSeed();
  }

  /** Returns true if the member has not left the cluster yet, or has data. */
  private boolean isPresent() {
    return isThere() || isListed();
  }

  /** Returns true if its host was reached and has something to remove. */
  private boolean isThere() {
    return host.filter(HostCleanup::isNeeded).isPresent();
  }

  private String description() {
    return (isThere()
            ? "%s leaves the cluster \"%s\". K3s, etcd and their data are deleted there."
            : "%s leaves the cluster \"%s\" for good. Nothing is deleted on its card, which"
                + " cannot be reached.")
        .formatted(member.name(), spec.cluster());
  }

  private Stream<String> volumes() {
    return isThere()
        ? cleanup.describeVolumesOfLeaving(host.orElseThrow(), seed.folder())
        : Stream.of();
  }

  /** Returns true if the cluster lists the member, or cannot be asked. */
  private boolean isListed() {
    ListedMembers listed = ListedMembers.of(others);
    return !listed.areKnown() || listed.has(member);
  }

  /**
   * Takes the member out of the cluster, unless the others cannot do without it. If its Pi is gone
   * or has a new card, another member does that.
   */
  private void leave() {
    Optional<ReachedHost> self =
        host.filter(reached -> reached.report().sums().containsKey(Layout.LAUNCHER));
    if (self.isPresent()) {
      leave(self.get(), "leave");
    } else if (others.isEmpty()) {
      throw new HostFailure(
          "no other member answers, so %s cannot leave".formatted(member.name()),
          Remedy.of("repair the cluster first: %s", Remedies.UP));
    } else if (isListed()) {
      leave(others.get(0), "leave", member.name().value());
    }
  }

  private void leave(ReachedHost on, String... command) {
    view.step(on.destination(), "removing %s from the cluster".formatted(member.name()));
    HostResult ended = HostResult.of(on, () -> on.program().run(view.output(on), command));
    if (ended.failure().isPresent()) {
      throw new HostFailure(
          ended.failure().get().cause(), "run the same command again: it continues from here");
    } else if (!ended.succeeded()) {
      throw new StepFailure(
          ExitCode.REFUSED,
          String.join(
              "\n",
              context.outcome(HostSurvey.NONE, List.of(ended)).problems(context.view().printer())));
    }
  }

  private void deleteFromSeed() {
    if (spec.members().contains(member)) {
      Content text = seed.folder().read(ClusterSpec.FILE).orElseThrow();
      seed.folder()
          .update(
              ClusterSpec.FILE,
              new EditedClusterFile(seed.inventoryFile(), text).without(member.name()),
              Folder.Access.ALL);
    }
    new AgentList(seed.folder()).remove(member);
    new SshLogins(seed.folder()).remove(member);
    view.say(
        "%s was removed from the cluster and from %s"
            .formatted(member.name(), seed.inventoryFile()));
  }
}
