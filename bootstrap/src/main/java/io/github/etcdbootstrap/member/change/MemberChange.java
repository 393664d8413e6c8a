package io.github.etcdbootstrap.member.change;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.VoterNote;
import io.github.etcdbootstrap.member.quorum.QuorumCheck;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Changes of the cluster's list of members, and of what the cluster remembers. */
public sealed interface MemberChange extends Change {
  /** Returns the host that holds the lock. */
  LockGuard.Holder holder();

  @Override
  default String target() {
    return holder().name().value();
  }

  /**
   * Takes the lock, and checks a second time that enough other members are healthy for the change.
   *
   * @param first the time of the first check
   */
  record Prove(
      LockGuard.Holder holder,
      EtcdId self,
      Cluster.MemberList list,
      Duration first,
      QuorumCheck.Purpose purpose)
      implements MemberChange {
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);

    @Override
    public ChangeResult apply(World world) {
      LockGuard.require(world, holder, "the change of membership");
      Duration rest = first.plus(BETWEEN_LOOKS).minus(world.clock().sinceStart());
      if (rest.compareTo(Duration.ZERO) > 0) {
        world.clock().sleep(rest);
      }
      Optional<Cluster.MemberList> now = world.cluster().members();
      if (now.filter(l -> CheckedMemberCall.isSame(l, list)).isEmpty()) {
        return ChangeResult.LOOK_AGAIN;
      }
      List<Cluster.MemberStatus> statuses =
          purpose == QuorumCheck.Purpose.REMOVE
              ? world.cluster().statusesOfAll()
              : world.cluster().statuses();
      Optional<Refusal> refusal = new QuorumCheck(now.get(), statuses, self).refusal(purpose);
      if (refusal.filter(r -> !r.mayPass()).isPresent()) {
        throw new RefusedChange(refusal.get());
      }
      return refusal.isPresent() ? ChangeResult.LOOK_AGAIN : ChangeResult.DONE;
    }

    @Override
    public boolean leavesTrace() {
      return false;
    }

    @Override
    public String describe() {
      return "make sure once more that " + purpose.condition();
    }
  }

  /**
   * Removes this member's old ID from the cluster. A member that has lost its data must never start
   * again under that ID.
   *
   * @param list the list on which this was decided; if it has changed, the run decides again
   * @param why tells the owner the reason
   */
  record RemoveMember(LockGuard.Holder holder, EtcdId id, Cluster.MemberList list, String why)
      implements MemberChange {
    @Override
    public ChangeResult apply(World world) {
      String what = "the removal of " + name() + " (" + id + ")";
      return new CheckedMemberCall(world, holder, what, list, l -> l.member(id).isEmpty())
          .run("for the cluster to remove the old ID", cluster -> cluster.remove(id));
    }

    /** Before its first start a member has no name, and only its own host removes it. */
    private String name() {
      return list.member(id)
          .map(ListedMember::name)
          .filter(listed -> !listed.isEmpty())
          .orElse(holder.name().value());
    }

    @Override
    public String describe() {
      return "remove member %s (%s) from the cluster: %s".formatted(id, name(), why);
    }
  }

  /** Adds this host under a new ID, which does not vote yet, and writes the mark for it. */
  record AddLearner(
      LockGuard.Holder holder,
      String peerUrl,
      Cluster.MemberList list,
      Mark.Details details,
      HostPath member,
      boolean shared)
      implements MemberChange {
    @Override
    public ChangeResult apply(World world) {
      if (FirstStart.isRunning(world) || FirstStart.hasWal(world, member)) {
        return ChangeResult.LOOK_AGAIN;
      }
      world.host().remove(Layout.VOTER);
      String what = "adding " + holder.name() + " to the cluster";
      ChangeResult outcome =
          new CheckedMemberCall(world, holder, what, list, l -> added(l).isPresent())
              .run("for the cluster to add this host", cluster -> cluster.addLearner(peerUrl));
      if (outcome != ChangeResult.DONE) {
        return outcome;
      }
      Optional<ListedMember> added = world.cluster().members().flatMap(l -> added(l));
      added.ifPresent(
          member ->
              MarkWriter.write(
                  world,
                  Mark.of(holder.name().value(), member.id(), Mark.State.INTENDED, details),
                  shared));
      return ChangeResult.DONE_LOOK_AGAIN;
    }

    private Optional<ListedMember> added(MemberList now) {
      return now.at(peerUrl).filter(m -> m.learner() && list.member(m.id()).isEmpty());
    }

    @Override
    public String describe() {
      return "add %s to the cluster as a learner (%s), record its new ID, start it from its"
              .formatted(holder.name(), peerUrl)
          + " peers, and promote it once it has caught up";
    }
  }

  /** Makes a learner a voter once it has caught up. */
  record PromoteMember(LockGuard.Holder holder, EtcdId id, Cluster.MemberList list)
      implements MemberChange {
    @Override
    public ChangeResult apply(World world) {
      String what = "the promotion of " + holder.name() + " (" + id + ")";
      ChangeResult outcome =
          new CheckedMemberCall(
                  world,
                  holder,
                  what,
                  list,
                  l -> l.member(id).filter(m -> !m.learner()).isPresent())
              .run(new CheckedMemberCall.CatchUpLimit(world), cluster -> cluster.promote(id));
      if (outcome == ChangeResult.DONE) {
        String peerUrl = list.member(id).orElseThrow().peerUrls().get(0);
        world.host().write(VoterNote.note(id, peerUrl));
      }
      return outcome;
    }

    @Override
    public String describe() {
      return "promote %s (%s) once it has caught up".formatted(holder.name(), id);
    }
  }

  /** Tells the cluster a voter's new address. */
  record ChangePeerUrl(LockGuard.Holder holder, EtcdId id, String peerUrl, Cluster.MemberList list)
      implements MemberChange {
    @Override
    public ChangeResult apply(World world) {
      String what = "the new address of " + holder.name();
      return new CheckedMemberCall(
              world,
              holder,
              what,
              list,
              l -> l.member(id).filter(m -> m.peerUrls().equals(List.of(peerUrl))).isPresent())
          .run(
              "for the cluster to accept the new address",
              cluster -> cluster.changePeerUrl(id, peerUrl));
    }

    @Override
    public String describe() {
      return "tell the cluster that %s (%s) is now at %s".formatted(holder.name(), id, peerUrl);
    }
  }

  /** Waits until all other members know that this one was removed, and have that on their disks. */
  record AwaitRemoval(LockGuard.Holder holder, EtcdId id, List<Member> voters)
      implements MemberChange {
    private static final Duration STEP = Duration.ofMillis(500);

    @Override
    public ChangeResult apply(World world) {
      Deadline deadline = Deadline.in(world.clock(), CheckedMemberCall.PATIENCE);
      while (true) {
        List<Cluster.PeerPage> behind =
            world.cluster().pages(voters).stream()
                .filter(p -> p.list().filter(l -> l.member(id).isEmpty()).isEmpty())
                .toList();
        if (behind.isEmpty() && isWritten(world)) {
          return ChangeResult.DONE;
        } else if (deadline.isOver()) {
          throw new HostFailure(
              "%2$s does not know yet that member %1$s was removed".formatted(id, names(behind)),
              Remedy.of(
                  "run `%s` again once it answers; etcd keeps running here until then",
                  Remedy.program("leave")));
        }
        world
            .report()
            .waiting("for " + names(behind) + " to know that this member was removed", deadline);
        world.clock().sleep(STEP);
      }
    }

    /**
     * Releases the lock through the other members. If that write succeeds, the removal is on the
     * disks of a majority of them. An interrupted run may have removed the ID, so the lock is taken
     * first.
     */
    private boolean isWritten(World world) {
      Cluster.LockAnswer.Kind lock = world.cluster().lock(holder.name(), holder.installId()).kind();
      return world.cluster().unlock() && lock == Cluster.LockAnswer.Kind.HELD;
    }

    private static String names(List<Cluster.PeerPage> pages) {
      return pages.isEmpty()
          ? "the other members"
          : pages.stream().map(p -> p.peer().name().value()).collect(Collectors.joining(", "));
    }

    @Override
    public boolean leavesTrace() {
      return false;
    }

    @Override
    public String describe() {
      return "wait until every other member knows that %s (%s) was removed"
          .formatted(holder.name(), id);
    }
  }

  /**
   * Writes into the cluster which clusters it replaced, so that hosts with older seeds learn it.
   */
  record RememberGivenUp(LockGuard.Holder holder, List<EtcdId> clusters, Birth own)
      implements MemberChange, SimpleChange {
    @Override
    public Call call() {
      return new Call(
          "remember in the cluster that it replaced "
              + clusters.stream().map(EtcdId::toString).collect(Collectors.joining(", ")),
          world -> world.cluster().rememberGivenUp(clusters, own));
    }
  }

  /**
   * Remembers in the cluster that an unattended run replaces this member. A person's run clears
   * that.
   *
   * @param old the ID that is replaced; empty to clear it
   */
  record RememberUnattended(LockGuard.Holder holder, Optional<EtcdId> old) implements MemberChange {
    @Override
    public ChangeResult apply(World world) {
      HostPath file = Layout.REPLACED_UNATTENDED;
      world.cluster().rememberReplaced(holder.name(), old);
      if (old.isPresent()) {
        world.host().write(new NodeFile(file, Content.of(""), Ownership.root(0644)));
      } else {
        world.host().remove(file);
      }
      return ChangeResult.DONE;
    }

    @Override
    public String describe() {
      return old.isPresent()
          ? "remember in the cluster that an unattended run replaces %s".formatted(holder.name())
          : "forget that an unattended run replaced %s".formatted(holder.name());
    }
  }
}
