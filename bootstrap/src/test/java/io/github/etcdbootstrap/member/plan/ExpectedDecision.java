package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.port.HostServices.ServiceState.Status;
import io.github.etcdbootstrap.member.facts.Facts.Data;
import io.github.etcdbootstrap.member.plan.MembershipCase.BirthState;
import io.github.etcdbootstrap.member.plan.MembershipCase.KnownMark;
import io.github.etcdbootstrap.member.plan.MembershipCase.Listing;
import io.github.etcdbootstrap.member.plan.MembershipCase.Options;
import io.github.etcdbootstrap.member.plan.MembershipCase.Others;
import io.github.etcdbootstrap.member.plan.MembershipCase.Subject;
import io.github.etcdbootstrap.member.plan.MembershipCase.Writer;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The decision that docs/membership.md requires for a {@link MembershipCase}. It was written from
 * that page and uses no code of the planner.
 */
record ExpectedDecision(MembershipCase example) {
  /** The possible results of the membership table. */
  enum Action {
    REFUSE,
    STAY_OUT,
    KEEP,
    PROMOTE,
    CHANGE_ADDRESS,
    /** Take a cluster over, or put a lost birth back. */
    TAKE_OVER,
    TRUST_COPY,
    FIRST_START,
    CREATE_BIRTH,
    START_ADDED,
    REPLACE,
    /** Only remove the ID, since a new member cannot be added while others are dead. */
    ONLY_REMOVE,
    JOIN
  }

  /** Returns the result of the first row that fits. */
  Action action() {
    if (isOtherEtcdRunning() || isForeign()) {
      return Action.REFUSE;
    } else if (hasLeft() && example.options() != Options.REJOIN) {
      return mustNotBeStopped() ? Action.REFUSE : Action.STAY_OUT;
    }
    return switch (example.data()) {
      case VALID ->
          example.birth().isThere()
              ? withData()
              : example.birth().isMissing() ? takeOver() : Action.REFUSE;
      case NONE, EARLIER -> isFirstStart() ? firstStart() : withoutData();
      case COPY -> isCopyConfirmed() ? Action.TRUST_COPY : withoutData();
      case CORRUPT -> withoutData();
      case FOREIGN, UNKNOWN -> Action.REFUSE;
    };
  }

  /** Row 1: an etcd answers on this host, but its service does not run. */
  boolean isOtherEtcdRunning() {
    boolean isSupervised =
        example.status() == Status.STARTED || example.status() == Status.STARTING;
    return !example.running() && !isSupervised && example.pages().get(0) != Listing.NOTHING;
  }

  /** Row 3. Another cluster on this host is always refused, and on a peer only without a quorum. */
  boolean isForeign() {
    boolean foreignPage = example.pages().stream().anyMatch(this::isForeign);
    return example.birth().isThere()
        && (example.data() == Data.Kind.FOREIGN
            || foreignPage && !hasQuorum()
            || isForeign(example.pages().get(0)));
  }

  private boolean isForeign(Listing page) {
    return page == Listing.FOREIGN || page == Listing.OF_EARLIER && !example.birth().hasEarlier();
  }

  /** Row 4: every known ID of this member has the mark `left`. */
  boolean hasLeft() {
    List<KnownMark> own =
        example.marks().stream()
            .filter(m -> m.state() != Mark.State.FOUND)
            .filter(
                m ->
                    m.subject() == Subject.OWN_ID
                        || m.subject() == Subject.ADDED_ID && m.writer() != Writer.UNREADABLE)
            .toList();
    return example.birth().isThere()
        && !own.isEmpty()
        && own.stream().allMatch(m -> own.stream().anyMatch(l -> isLeft(l, m.subject())));
  }

  private static boolean isLeft(KnownMark mark, Subject subject) {
    return mark.subject() == subject && mark.state() == Mark.State.LEFT;
  }

  /** A mark is not enough to stop a listed voter. Unattended runs stop nothing either. */
  private boolean mustNotBeStopped() {
    boolean listed = hasQuorum() && hasId() && example.quorum().listsFirstId();
    boolean out = !example.running() && example.data() == Data.Kind.NONE;
    return listed || out || isUnattended();
  }

  boolean isUnattended() {
    return example.options() == Options.UNATTENDED || example.options() == Options.UNATTENDED_AGAIN;
  }

  /** Returns whether the ID of the data is known. */
  private boolean hasId() {
    return example.idKnown()
        && Set.of(Data.Kind.VALID, Data.Kind.CORRUPT, Data.Kind.COPY).contains(example.data());
  }

  /** Rows 5 and 6, and row 15 if the data is intact. */
  private Action withData() {
    if (!hasQuorum()) {
      return Action.KEEP;
    } else if (!example.idKnown()) {
      return Action.REFUSE;
    } else if (!example.quorum().listsFirstId()) {
      return isUnattended() ? Action.REFUSE : withoutData();
    }
    return switch (example.quorum()) {
      case LEARNER -> Action.PROMOTE;
      case MOVED, TWICE -> Action.CHANGE_ADDRESS;
      default -> Action.KEEP;
    };
  }

  /** Row 7: a cluster that this program has started must not count as made by hand. */
  private Action takeOver() {
    boolean quorum = example.quorum().isOfBirth();
    boolean listed = example.idKnown() && example.quorum().listsFirstId();
    boolean known =
        switch (example.keptBirth()) {
          case OF_THIS_CLUSTER -> true;
          case OF_ANOTHER -> false;
          case NONE -> hasNoOtherMarks() && example.quorum() != Listing.TWICE;
        };
    return quorum && listed && known && example.shared() ? Action.TAKE_OVER : Action.REFUSE;
  }

  private boolean hasNoOtherMarks() {
    return example.marks().stream()
        .allMatch(
            m ->
                m.state() == Mark.State.FOUND
                    || isOfEarlier(m)
                    || m.writer() == Writer.NOBODY
                        && !Set.of(Subject.OWN_ID_OF_EARLIER, Subject.OWN_ID_OF_UNKNOWN)
                            .contains(m.subject()));
  }

  private boolean isOfEarlier(KnownMark mark) {
    return example.birth().hasEarlier() && mark.subject() == Subject.OWN_ID_OF_EARLIER;
  }

  /** Row 9: the owner confirms a copy. That does not count while the cluster answers. */
  private boolean isCopyConfirmed() {
    return example.options() == Options.TRUST_COPY
        && example.birth() != BirthState.UNREADABLE
        && !hasQuorum()
        && !(hasId() && example.quorum().isOfBirth());
  }

  boolean hasNoUsableData() {
    return example.data() == Data.Kind.NONE || example.data() == Data.Kind.EARLIER;
  }

  boolean isFirstStart() {
    return hasNoUsableData() && (mayStartAsFounder() || mayCreateBirth());
  }

  private Action firstStart() {
    return example.birth().isThere() ? Action.FIRST_START : Action.CREATE_BIRTH;
  }

  /** Row 10. */
  boolean mayStartAsFounder() {
    boolean known = hasQuorum() || others().noneMatch(p -> p == Listing.UNREADABLE);
    return example.birth().isThere()
        && neverStarted()
        && !isShownAsPublished()
        && isInEveryList()
        && (example.shared() ? known : hasMet() || lists().noneMatch(Listing::isOfBirth));
  }

  boolean neverStarted() {
    return example.marks().stream()
        .filter(m -> m.subject() == Subject.OWN_ID && m.state() != Mark.State.FOUND)
        .allMatch(
            m ->
                m.writer() == Writer.THIS_CARD
                    && List.of(Mark.State.INTENDED, Mark.State.MET).contains(m.state()));
  }

  boolean hasMet() {
    return example.marks().stream()
        .anyMatch(
            m ->
                m.subject() == Subject.OWN_ID
                    && m.state() == Mark.State.MET
                    && m.writer() == Writer.THIS_CARD);
  }

  boolean isShownAsPublished() {
    return lists().anyMatch(s -> s.listsFirstId() && !s.showsUnpublished());
  }

  /**
   * Returns the pages of the other members. This host is member 1, so the first page is its own.
   */
  private Stream<Listing> others() {
    return example.pages().stream().skip(1);
  }

  private boolean isInEveryList() {
    return lists().filter(Listing::isOfBirth).allMatch(Listing::showsUnpublished);
  }

  private Stream<Listing> lists() {
    Stream<Listing> quorum = hasQuorum() ? Stream.of(example.quorum()) : Stream.empty();
    return Stream.concat(example.pages().stream(), quorum);
  }

  /** Returns whether a quorum of the birth's cluster answers. */
  boolean hasQuorum() {
    return example.birth().isThere() && example.quorum().isOfBirth();
  }

  /** Rows 13 to 15. */
  private Action withoutData() {
    if (!hasQuorum()) {
      return Action.REFUSE;
    } else if (example.data() != Data.Kind.CORRUPT
        && example.data() != Data.Kind.COPY
        && mayStartAdded()) {
      return Action.START_ADDED;
    } else if (example.quorum() == Listing.NOT_LISTED) {
      return canAdd() ? Action.JOIN : Action.REFUSE;
    } else if (example.quorum() == Listing.TWICE || wasReplacedUnattended() || !canRemove()) {
      return Action.REFUSE;
    }
    return canAdd() ? Action.REPLACE : Action.ONLY_REMOVE;
  }

  /** An ID that never ran was added by an interrupted run, which may continue. */
  boolean wasReplacedUnattended() {
    return example.options() == Options.UNATTENDED_AGAIN
        && example.quorum() != Listing.ADDED
        && !example.quorum().showsUnpublished();
  }

  /** Row 13. A published ID has already run. */
  boolean mayStartAdded() {
    List<KnownMark> added =
        example.marks().stream()
            .filter(m -> m.subject() == Subject.ADDED_ID && m.state() != Mark.State.FOUND)
            .toList();
    return (example.quorum() == Listing.ADDED || example.quorum() == Listing.TWICE)
        && !added.isEmpty()
        && added.stream()
            .allMatch(m -> m.writer() == Writer.THIS_CARD && m.state() == Mark.State.INTENDED);
  }

  /** Returns whether the healthy members are a majority now and after the removal. */
  boolean canRemove() {
    return example.quorum() != Listing.UNPUBLISHED
        && (example.others() == Others.WELL || example.others() == Others.ONE_DEAD_OF_FIVE);
  }

  /** Returns whether all other members are connected, which etcd requires for an addition. */
  boolean canAdd() {
    return example.quorum() != Listing.UNPUBLISHED && example.others() == Others.WELL;
  }

  /** Row 16. Only a person can decide to start over. */
  boolean mayCreateBirth() {
    boolean givenUp = example.birth().hasEarlier();
    return example.birth().isMissing()
        && example.shared()
        && !(givenUp && isUnattended())
        && hasNoMarks()
        && noPeerIsInACluster();
  }

  boolean hasNoMarks() {
    boolean onlyFound =
        example.marks().stream().anyMatch(KnownMark::onCard)
            && example.marks().stream()
                .filter(KnownMark::onCard)
                .allMatch(m -> m.state() == Mark.State.FOUND);
    return !onlyFound
        && example.marks().stream().allMatch(m -> m.state() == Mark.State.FOUND || isOfEarlier(m));
  }

  boolean noPeerIsInACluster() {
    return example.pages().stream()
        .allMatch(
            p -> p == Listing.NOTHING || p == Listing.OF_EARLIER && example.birth().hasEarlier());
  }
}
