package io.github.etcdbootstrap.member.change;

import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.MembershipChanges.CallAnswer;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.Remedy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a call that changes the list of members. It does so only while this run holds the lock and
 * the list is still the one on which the decision was based. If no answer comes, it reads the list
 * before it repeats the call.
 *
 * @param what names the change in messages
 * @param decided the list on which the decision was based
 * @param done tells whether a list shows the change
 */
record CheckedMemberCall(
    World world,
    LockGuard.Holder holder,
    String what,
    MemberList decided,
    Predicate<MemberList> done) {
  /**
   * etcd refuses to add a member within 5 s of a new connection, and a removal may only just have
   * been made.
   */
  static final Duration PATIENCE = Duration.ofMinutes(2);

  /** A small cluster answers within this time. Each wait is twice as long as the one before. */
  private static final Duration FIRST_STEP = Duration.ofMillis(250);

  private static final Duration LONGEST_STEP = Duration.ofSeconds(1);

  /** Longer than a call may take, so that none reaches the cluster after the lease has ended. */
  private static final Duration LONGEST_CALL = Duration.ofSeconds(10);

  private static final CallAnswer NO_QUORUM =
      new CallAnswer(CallAnswer.Kind.NO_ANSWER, "no quorum is reachable");

  private static final CallAnswer NOT_SHOWN =
      new CallAnswer(CallAnswer.Kind.NO_ANSWER, "the list of members does not show it");

  ChangeResult run(String forWhat, Function<Cluster, CallAnswer> call) {
    return run(new RetryLimit(PATIENCE, forWhat), call);
  }

  /**
   * @return {@code LOOK_AGAIN} if the list has changed since the decision
   * @throws RefusedChange if the cluster did not make the change in time, or the lock is lost
   */
  ChangeResult run(RetryLimit patience, Function<Cluster, CallAnswer> call) {
    LockGuard.require(world, holder, what);
    CallAnswer last = NO_QUORUM;
    Duration step = FIRST_STEP;
    while (true) {
      Optional<MemberList> list = world.cluster().members();
      if (list.filter(this::isDone).isPresent()) {
        return ChangeResult.DONE;
      } else if (list.filter(l -> !isSame(l, decided)).isPresent()) {
        return ChangeResult.LOOK_AGAIN;
      } else if (last.kind() == CallAnswer.Kind.REFUSED) {
        // The list is read before this, since an earlier call that timed out may have succeeded,
        // and then its repetition is refused.
        throw new RefusedChange(refusal(last, false));
      } else if (patience.isOver(world.clock())) {
        throw new RefusedChange(refusal(last, true));
      } else if (last.kind() == CallAnswer.Kind.DONE) {
        last = NOT_SHOWN;
      } else {
        last = list.isEmpty() ? NO_QUORUM : callUnderLock(call);
        if (last.kind() == CallAnswer.Kind.DONE || last.kind() == CallAnswer.Kind.REFUSED) {
          continue;
        }
        world.report().waiting(patience.describe(last), patience.deadline.orElseThrow());
      }
      world.clock().sleep(step);
      step = step.multipliedBy(2).compareTo(LONGEST_STEP) > 0 ? LONGEST_STEP : step.multipliedBy(2);
    }
  }

  /** Limits how long a call is repeated. */
  static class RetryLimit {
    private final Duration longest;
    private final String forWhat;
    private Optional<Deadline> deadline = Optional.empty();

    RetryLimit(Duration longest, String forWhat) {
      this.longest = longest;
      this.forWhat = forWhat;
    }

    /** The time counts from the first question, not while the run waits for the lock. */
    final boolean isOver(Clock clock) {
      deadline = deadline.or(() -> Optional.of(Deadline.in(clock, longest)));
      return deadline.get().isOver();
    }

    final void restart(Clock clock) {
      deadline = Optional.of(Deadline.in(clock, longest));
    }

    /** Tells the owner what the run waits for. */
    String describe(CallAnswer last) {
      return forWhat + ": " + last.reason();
    }
  }

  /** Waits for a learner as long as it makes progress. */
  static final class CatchUpLimit extends RetryLimit {
    private static final Duration WITHOUT_PROGRESS = Duration.ofMinutes(3);

    /**
     * A learner may not answer while it reads its log, but can be promoted then. So it is asked
     * only now and then.
     */
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(3);

    /** Enough for 8 GB, the largest database that etcd supports, on a slow network and card. */
    private static final Duration LONGEST_SNAPSHOT = Duration.ofHours(1);

    private final World world;
    private final Deadline forSnapshot;
    private Duration lastLook;
    private long applied = -1;
    private long leaderIndex;
    private boolean snapshot;

    CatchUpLimit(World world) {
      super(WITHOUT_PROGRESS, "for the cluster to promote this member");
      this.world = world;
      this.forSnapshot = Deadline.in(world.clock(), LONGEST_SNAPSHOT);
      this.lastLook = world.clock().sinceStart();
    }

    @Override
    String describe(CallAnswer last) {
      if (last.kind() != CallAnswer.Kind.NOT_IN_SYNC) {
        return super.describe(last);
      } else if (world.clock().sinceStart().minus(lastLook).compareTo(BETWEEN_LOOKS) >= 0) {
        look();
        lastLook = world.clock().sinceStart();
      }
      String what = "for this member to catch up";
      if (snapshot) {
        return what + ": it receives a snapshot";
      }
      return applied < 0 ? what : "%s: %d of %d".formatted(what, applied, leaderIndex);
    }

    private void look() {
      leaderIndex =
          world.cluster().statuses().stream()
              .mapToLong(Cluster.MemberStatus::raftAppliedIndex)
              .max()
              .orElse(0);
      Cluster.SyncProgress arrival = world.cluster().ownProgress();
      snapshot = arrival.snapshot();
      if (snapshot && !forSnapshot.isOver() || arrival.applied() > applied) {
        applied = Math.max(applied, arrival.applied());
        restart(world.clock());
      }
    }
  }

  private CallAnswer callUnderLock(Function<Cluster, CallAnswer> call) {
    if (world.cluster().holdsLock(LONGEST_CALL)) {
      return call.apply(world.cluster());
    }
    // This ends the run if the lock is lost. Otherwise no majority can confirm it at the moment.
    LockGuard.take(world, holder, what);
    return NO_QUORUM;
  }

  private Refusal refusal(CallAnswer last, boolean mayPass) {
    List<Remedy> commands = new ArrayList<>();
    if (last.kind() == CallAnswer.Kind.UNHEALTHY) {
      commands.add(
          Remedy.of(
              "some members cannot reach each other: if cluster.yml has manage-hosts, run %s on each of them first, since its /etc/hosts may lack another member",
              Remedy.PROGRAM));
    }
    commands.add(Refusal.SEE_STATUS.then(", then run again"));
    return new Refusal(what + " did not succeed: " + last.reason(), List.of(), commands, mayPass);
  }

  /** This change is the only difference between the list and the one on which it was decided. */
  private boolean isDone(MemberList list) {
    Set<Entry> before = entries(decided);
    Set<Entry> now = entries(list);
    Stream<Entry> differing =
        Stream.concat(
            before.stream().filter(m -> !now.contains(m)),
            now.stream().filter(m -> !before.contains(m)));
    return list.clusterId().equals(decided.clusterId())
        && done.test(list)
        && differing.map(Entry::id).distinct().count() <= 1;
  }

  /** Names and client URLs are ignored: a member publishes them only after its start. */
  static boolean isSame(MemberList one, MemberList other) {
    return one.clusterId().equals(other.clusterId()) && entries(one).equals(entries(other));
  }

  private record Entry(EtcdId id, Set<String> peerUrls, boolean learner) {}

  private static Set<Entry> entries(MemberList list) {
    return list.members().stream()
        .map(m -> new Entry(m.id(), Set.copyOf(m.peerUrls()), m.learner()))
        .collect(Collectors.toSet());
  }
}
