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
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.World;
import java.util.List;
import java.util.Optional;

/**
 * Changes that prepare and confirm a member's first start: the birth, the marks, an empty data
 * folder and the permit.
 */
public sealed interface FirstStartChange extends Change {
  private static String describeMark(String member, Mark.State state, boolean shared) {
    return "record that %s %s%s"
        .formatted(
            member,
            state == Mark.State.INTENDED ? "is about to start" : "has " + state,
            shared ? ", in the seed too" : "");
  }

  /**
   * Writes the cluster's birth into the seed. If another host was faster, this run observes the
   * host again and continues with the birth of that one.
   *
   * @param how describes the change: created, recorded as observed, or restored
   */
  record DrawBirth(String target, Birth birth, String installId, String how)
      implements FirstStartChange {
    /** Returns the change for a new cluster. */
    public static DrawBirth ofNewCluster(
        String place, Birth birth, String installId, String cluster) {
      return new DrawBirth(place, birth, installId, "create the identity of cluster " + cluster);
    }

    @Override
    public ChangeResult apply(World world) {
      boolean ours = world.seed().publish(Birth.FILE, birth.toContent(), installId);
      return ours ? ChangeResult.DONE : ChangeResult.LOOK_AGAIN;
    }

    @Override
    public String describe() {
      return how + ", in " + target;
    }
  }

  /**
   * Replaces the birth of a cluster that the owner gives up, and keeps the old one under another
   * name. There is a birth at every moment: without one a host could start a new cluster without
   * data.
   *
   * @param old the name under which the old birth is kept; empty if that is done already
   */
  record ReplaceBirth(String target, Optional<String> old, Birth birth)
      implements FirstStartChange {
    @Override
    public ChangeResult apply(World world) {
      Seed seed = world.seed();
      Optional<Content> there = seed.read(Birth.FILE);
      // If another host was faster, its new birth must not be kept as the old one.
      if (there.filter(birth.toContent()::equals).isEmpty()) {
        old.ifPresent(name -> there.ifPresent(before -> seed.put(name, before)));
        seed.replaceBirth(birth.toContent());
      }
      return ChangeResult.DONE;
    }

    @Override
    public String describe() {
      return "record the identity of the restored cluster, in "
          + target
          + old.map(name -> "; the previous one is kept as " + name).orElse("");
    }
  }

  /** Moves restored data to the member's folder, which was moved aside before. */
  record TakeRestored(HostPath restored, HostPath member) implements FirstStartChange {
    @Override
    public ChangeResult apply(World world) {
      if (FirstStart.isRunning(world) || FirstStart.hasWal(world, member)) {
        return ChangeResult.LOOK_AGAIN;
      }
      world.host().move(restored, member);
      return ChangeResult.DONE_LOOK_AGAIN;
    }

    @Override
    public String describe() {
      return "move the restored data to " + member;
    }

    @Override
    public String target() {
      return member.value();
    }
  }

  /**
   * Makes sure with the other founders that none of them has started. This is needed if no shared
   * seed proves it.
   *
   * @param met the mark that is written once all founders were there
   * @param lookOnly whether the meeting only begins now, and continues while this host is prepared
   * @param listen whether to wait for members that joined later, which would call
   */
  public record MeetFounders(Birth birth, Mark met, boolean lookOnly, boolean listen)
      implements FirstStartChange {

    @Override
    public boolean leavesTrace() {
      return !lookOnly;
    }

    @Override
    public ChangeResult apply(World world) {
      if (FirstStart.isRunning(world)) {
        return ChangeResult.LOOK_AGAIN;
      }
      Cluster.Meeting meeting = world.cluster().meet(birth);
      ChangeResult outcome =
          new FoundersMeeting(world, others(), met, lookOnly, listen, meeting).await();
      if (!lookOnly) {
        world.cluster().endMeeting();
      }
      return outcome;
    }

    List<String> others() {
      return birth.founders().stream()
          .filter(f -> !met.isOf(f.id()))
          .map(f -> f.name().value())
          .toList();
    }

    @Override
    public String describe() {
      return others().isEmpty()
          ? (lookOnly ? "start to check" : "check")
              + " that no other member has joined %s, the only founder".formatted(met.name())
          : (lookOnly
                  ? "wait for %s: the first members start together"
                  : "check that %s have not started yet")
              .formatted(String.join(", ", others()));
    }

    @Override
    public String target() {
      return met.name();
    }
  }

  /** Writes a mark in the seed, if it is shared, and then on the card. */
  record WriteMark(Mark mark, HostPath member, boolean shared) implements FirstStartChange {
    @Override
    public ChangeResult apply(World world) {
      if (FirstStart.isRunning(world) || FirstStart.hasWal(world, member)) {
        return ChangeResult.LOOK_AGAIN;
      }
      MarkWriter.write(world, mark, shared);
      return ChangeResult.DONE;
    }

    @Override
    public String describe() {
      return describeMark(mark.name(), mark.state(), shared);
    }

    @Override
    public String target() {
      return mark.name();
    }
  }

  /** Writes a mark for an observed member, which may run. */
  record RecordMark(Mark mark, boolean shared) implements FirstStartChange, SimpleChange {
    @Override
    public Call call() {
      String member = "%s (%s)".formatted(mark.name(), mark.id().orElseThrow());
      return new Call(
          describeMark(member, mark.state(), shared),
          world -> MarkWriter.write(world, mark, shared));
    }

    @Override
    public String target() {
      return mark.fileName();
    }
  }

  /** Copies a mark from the card to the shared seed, which lacks it. */
  record ShareMark(Mark mark) implements FirstStartChange, SimpleChange {
    @Override
    public Call call() {
      return new Call(
          "copy the record " + mark.fileName() + " to the seed",
          world -> MarkWriter.share(world, mark));
    }

    @Override
    public String target() {
      return mark.fileName();
    }
  }

  /** Moves data aside that etcd must not start with. It is never deleted. */
  record MoveDataAside(HostPath member, HostPath aside, boolean holdsData)
      implements FirstStartChange {
    @Override
    public ChangeResult apply(World world) {
      if (FirstStart.isRunning(world) || FirstStart.hasWal(world, member) != holdsData) {
        return ChangeResult.LOOK_AGAIN;
      }
      world.host().move(member, aside);
      return ChangeResult.DONE;
    }

    @Override
    public String describe() {
      return "move " + member + " aside to " + aside;
    }

    @Override
    public String target() {
      return member.value();
    }
  }

  /**
   * Writes the permit, which is the configuration for one first start. It is gone after that start,
   * or at the next boot.
   *
   * @param id under which the member must start
   * @param peers the members that must list this ID first
   * @param joins the member was added to a running cluster, so that etcd takes its ID from a peer
   */
  record PermitFirstStart(
      NodeFile first, HostPath member, EtcdId id, List<Member> peers, boolean joins)
      implements FirstStartChange {
    @Override
    public ChangeResult apply(World world) {
      if (FirstStart.isRunning(world)
          || FirstStart.hasWal(world, member)
          || !FirstStart.peersKnow(world, id, peers, joins)) {
        return ChangeResult.LOOK_AGAIN;
      }
      Ownership owner = new Ownership(Layout.ACCOUNT, Layout.ACCOUNT, 0750);
      world.host().makeFolder(Layout.FIRST_FOLDER, owner);
      world.host().write(first);
      return ChangeResult.DONE;
    }

    @Override
    public String describe() {
      return "allow one first start: " + first.path();
    }

    @Override
    public String target() {
      return first.path().value();
    }
  }

  /** Waits until etcd has created its data, and checks that it started as the intended member. */
  record ConfirmStarted(Mark mark, Member self, HostPath member, HostPath aside, boolean shared)
      implements FirstStartChange {
    @Override
    public ChangeResult apply(World world) {
      FirstStart.awaitLog(world, member);
      if (!FirstStart.isMember(world, self, mark)) {
        throw startedAsAnother(world);
      }
      MarkWriter.write(world, mark, shared);
      return ChangeResult.DONE;
    }

    /**
     * Undoes the start. etcd got the wrong ID from a peer that was behind, and must not continue
     * with it.
     */
    private HostFailure startedAsAnother(World world) {
      world.host().stop(Layout.SERVICE);
      world.host().move(member, aside);
      return new HostFailure(
          "etcd started with a member ID that differs from the one in %s; its data was moved to %s"
              .formatted(mark.fileName(), aside),
          "run again");
    }

    @Override
    public String describe() {
      return describeMark(mark.name(), mark.state(), shared);
    }

    @Override
    public String target() {
      return mark.name();
    }
  }
}
