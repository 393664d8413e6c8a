package io.github.etcdbootstrap.member.membership;

import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Founder;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.quorum.QuorumCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Rows 4 to 6 and 11 to 15: how this host's member continues in an existing cluster. A member that
 * has left stays out, and one with valid data continues with it. Otherwise the member joins or is
 * replaced, and its old data is moved aside, never deleted.
 */
record OwnMember(Facts facts, NodeConfig config) implements Evidence {
  /** Row 4: stops what still runs here, or only says that this member has left. */
  Decision stayOut() {
    boolean listed = facts.listed().isPresent();
    boolean changesNothing =
        listed || facts.hasNoMember() || facts.options().unattended() || seed().isKeptCopy();
    return changesNothing ? new Decision.Refuse(left(listed)) : new Decision.StayOut();
  }

  private Refusal left(boolean listed) {
    List<Remedy> commands = new ArrayList<>();
    if (data().hasWal() && seed().isKeptCopy()) {
      commands.add(
          Remedy.of("to move its old data aside, plug in the stick with the seed, then run again"));
    } else if (data().hasWal() && facts.options().unattended()) {
      commands.add(
          Remedy.of(
              "to move its old data aside, run %s yourself, without --unattended", Remedy.PROGRAM));
    }
    String first = seed().isKeptCopy() ? "plug in the stick with the seed, then " : "";
    commands.add(Remedy.of("to bring it back: %s%s", first, Remedy.program("apply --rejoin")));
    return Refusal.stands(
        config.self().name()
            + (listed
                ? " has left this cluster according to its record, but the cluster still lists it"
                : " has left this cluster"),
        describeMarks(),
        commands);
  }

  /** Row 5: promotes the learner, for which the seed itself must be there. */
  Decision promote() {
    return seed().isKeptCopy()
        ? new Decision.Keep()
        : new Decision.Promote(facts.quorum().orElseThrow(), facts.listed().orElseThrow().id());
  }

  /** Row 6: continues with the data, and tells the cluster if this host has a new address. */
  Decision goOn() {
    if (restored().isPresent()) {
      return new Decision.TakeRestored(restored().get());
    } else if (facts.quorum().isEmpty()) {
      return new Decision.Keep();
    } else if (data().id().isEmpty()) {
      // An etcd that has only just been started does not show its ID yet.
      return new Decision.Refuse(
          Refusal.mayPass(
              "the etcd on this host does not show yet which member it is",
              describePeers(),
              "look at " + Layout.BOTH_LOGS + ", then run again"));
    }
    ListedMember own = facts.listed().orElseThrow();
    return own.peerUrls().equals(List.of(config.endpoints().advertisePeer()))
        ? new Decision.Keep()
        : new Decision.ChangeAddress(facts.quorum().get(), own.id())
            .unless(new FoundingRules(facts, config).seedIsNeeded().or(this::addressTaken));
  }

  /**
   * Returns this host's member if `restore` has prepared data for it that is not in place yet. That
   * run may have been interrupted.
   */
  Optional<Founder> restored() {
    boolean waits = data().restoredCluster().equals(seed().cluster());
    return founder().filter(self -> waits && hasNoData());
  }

  /** Row 11: only a person's run may move valid data aside. */
  Decision stayRemoved() {
    return new Decision.Refuse(
        Refusal.stands(
            config.self().name()
                + " was removed from the cluster, and an unattended run does not bring it back",
            describePeers(),
            Remedy.of("to bring it back, run %s yourself, without --unattended", Remedy.PROGRAM)));
  }

  /**
   * Row 12, and part of row 6: etcd accepts each URL only once, and the other member must not be
   * removed from here.
   */
  Optional<Refusal> addressTaken() {
    return otherMemberAtOwnUrl()
        .map(
            m ->
                Refusal.mayPass(
                    "the cluster still has %s at %s, which is the address of %s now"
                        .formatted(m.name(), String.join(", ", m.peerUrls()), config.self().name()),
                    Remedy.of(
                        "run %s on %s first, so that the cluster learns its new address; then here again",
                        Remedy.PROGRAM, m.name()),
                    Remedy.when(
                        "if the two hosts swap addresses, ",
                        "give one of them a third address first")));
  }

  /**
   * Row 13: returns this card's mark for the ID that was added, if no member has run under it. A
   * published member has run.
   */
  Optional<Mark> intended() {
    return facts
        .quorum()
        .flatMap(list -> list.at(config.endpoints().advertisePeer()))
        .filter(m -> !m.published() && birth().orElseThrow().founder(m.id()).isEmpty())
        .flatMap(m -> onlyOwnIntended(m.id()));
  }

  Decision startAdded() {
    return new Decision.StartAdded(facts.quorum().orElseThrow(), intended().orElseThrow());
  }

  private Optional<Mark> onlyOwnIntended(EtcdId id) {
    List<Mark> marks = marks().filter(m -> m.isOf(id)).toList();
    boolean only =
        marks.stream()
            .allMatch(m -> m.isWrittenBy(facts.installId()) && m.state() == Mark.State.INTENDED);
    return only ? marks.stream().findFirst() : Optional.empty();
  }

  /** Row 14: removes the old ID, and adds this member under a new one. */
  Decision replace() {
    List<ListedMember> own = ownEntries();
    if (own.size() > 1) {
      return new Decision.Refuse(listedTwice(own));
    } else if (facts.options().unattended() && wasReplacedBefore(own.get(0))) {
      return new Decision.Refuse(
          Refusal.stands(
              config.self().name()
                  + " has lost its data again after an unattended run replaced it: its card may be"
                  + " failing",
              describePeers(),
              Remedy.of(
                  "check the card (dmesg) or use a new one, then run %s yourself, without --unattended",
                  Remedy.PROGRAM)));
    }
    QuorumCheck voters = voterCheck(own.get(0).id());
    boolean addLater = !voters.dead().isEmpty();
    return new Decision.Replace(voters.list(), voters.self(), addLater, whyLost())
        .unless(obstacle(voters, QuorumCheck.Purpose.REPLACE));
  }

  private String whyLost() {
    return data()
        .damage()
        .orElse(
            switch (data().kind()) {
              case COPY -> "its data was copied from another disk";
              case EARLIER -> "its data belongs to an earlier cluster";
              default -> "its data is lost";
            });
  }

  /** A replacement that was interrupted does not count: this run completes it. */
  private boolean wasReplacedBefore(ListedMember own) {
    Optional<EtcdId> old = facts.peers().orElseThrow().replacedUnattended();
    return own.published() && old.filter(id -> !id.equals(own.id())).isPresent();
  }

  /** Row 15: adds this member to the cluster. */
  Decision join() {
    QuorumCheck voters = voterCheck(EtcdId.NOBODY);
    return new Decision.Join(voters.list()).unless(obstacle(voters, QuorumCheck.Purpose.JOIN));
  }

  private QuorumCheck voterCheck(EtcdId self) {
    return new QuorumCheck(
        facts.quorum().orElseThrow(), facts.peers().orElseThrow().statuses(), self);
  }

  private Optional<Refusal> obstacle(QuorumCheck voters, QuorumCheck.Purpose purpose) {
    return facts
        .peers()
        .flatMap(Facts.Peers::forbidden)
        .map(Refusal::stands)
        .or(() -> voters.refusal(purpose))
        .or(this::noRoomForResync);
  }

  static Refusal listedTwice(List<ListedMember> own) {
    return Refusal.stands(
        "the cluster lists this host's member %d times".formatted(own.size()),
        own.stream()
            .map(m -> "%s %s at %s".formatted(m.id(), m.name(), String.join(", ", m.peerUrls())))
            .toList(),
        "on a healthy member, remove the entries that are dead: etcdctl member remove ID",
        "then run again");
  }

  /** A new member gets the whole database from its peers. */
  private Optional<Refusal> noRoomForResync() {
    Host.Mount mount = data().mount();
    long database = facts.databaseSize();
    long needed = Layout.ROOM_FOR_WAL + database;
    return mount.freeBytes() >= needed
        ? Optional.empty()
        : Optional.of(
            Refusal.stands(
                "no room for the cluster's data on the disk of %s: %s"
                    .formatted(config.dataDir(), mount.describeShortage(needed)),
                List.of("the database has " + SafeText.mebibytesNeeded(database)),
                data().waysToMakeRoom()));
  }
}
