package io.github.etcdbootstrap.member.change;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Founders.Meeting.Presence;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.PeerFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The meeting of the founders if their seed is not shared. Before any of them starts, they prove to
 * each other that none has started: see "The founders' meeting" in docs/membership.md. Only answers
 * since the meeting began count, and this card's own mark that it had already met all others.
 */
public final class FoundersMeeting {
  enum State {
    WAITING,
    /**
     * All founders have been there. A member that joined the cluster later may still call, which
     * would show that the cluster has run.
     */
    LISTENING,
    FREE_TO_START,
    /**
     * Another row of the table must decide: a peer knows that this member has run, or the seed has
     * another birth by now.
     */
    OUTDATED
  }

  private static final Duration LONGEST = Duration.ofMinutes(10);
  private static final Duration USUAL = Duration.ofSeconds(20);
  private static final Duration STEP = Duration.ofSeconds(1);

  /**
   * The shorter step while the others are about to come, and once all were there and each only
   * waits for the others to confirm that.
   */
  private static final Duration SHORT_STEP = Duration.ofMillis(200);

  /**
   * How long to listen for members that joined later. An old image's copy of the seed does not name
   * them, so this host cannot ask them and waits until they call. etcd probes each member every 4 s
   * (proberInterval in server/etcdserver/api/rafthttp/probing_status.go), but waits longer on a
   * connection that is left from before a power cut.
   */
  private static final Duration LISTENING_TIME = Duration.ofSeconds(10);

  private final World world;
  private final Mark ownMark;
  private final boolean lookOnly;
  private final Duration listeningTime;
  private final Cluster.Meeting meeting;
  private final List<String> names;
  private final Map<String, Presence> answers = new HashMap<>();
  private final Set<String> seen = new HashSet<>();
  private final Set<String> met = new HashSet<>();
  private boolean marked;
  private boolean hasSaidMet;

  /**
   * @param names the names of the other founders
   * @param own the mark that is written once all were there
   * @param listen false if no other member can have joined yet
   */
  FoundersMeeting(
      World world,
      List<String> names,
      Mark own,
      boolean lookOnly,
      boolean listen,
      Cluster.Meeting meeting) {
    this.world = world;
    this.ownMark = own;
    this.lookOnly = lookOnly;
    this.listeningTime = listen ? LISTENING_TIME : Duration.ZERO;
    this.meeting = meeting;
    this.names = names;
    this.marked = world.host().look(Layout.MARKS.child(own.fileName())).is(FileState.Kind.FILE);
  }

  /**
   * Waits until this founder may start, or is known to have run before.
   *
   * @throws RefusedChange if the others were not there in time
   */
  ChangeResult await() {
    Deadline deadline = Deadline.forOthers(world.clock(), LONGEST);
    // Baked cards come by themselves, so the command is only shown if they do not.
    Deadline beforeAdvice = Deadline.in(world.clock(), USUAL);
    for (State state = look(); state != State.FREE_TO_START; state = look()) {
      if (state == State.OUTDATED) {
        return ChangeResult.LOOK_AGAIN;
      } else if (deadline.isOver()) {
        throw new RefusedChange(didNotCome());
      }
      Remedy reason =
          state == State.LISTENING
              ? Remedy.of("to hear whether this cluster already runs")
              : Remedy.of(
                  "for %s%s",
                  describe(awaited()),
                  beforeAdvice.isOver() && !world.report().isForUp()
                      ? Remedy.of(
                          ": run %s there too, and let port 2380 through its firewall",
                          Remedy.PROGRAM)
                      : Remedy.NONE);
      world.report().waiting(world.report().printer().text(reason), deadline);
      boolean isSoon = state == State.WAITING && !beforeAdvice.isOver();
      world.clock().sleep(hasSaidMet || isSoon ? SHORT_STEP : STEP);
    }
    return ChangeResult.DONE;
  }

  /**
   * Asks the others once. Once all were there, and no later member has called, it writes the mark
   * and tells the others.
   *
   * @throws RefusedChange if this member has run, or the others started without it
   */
  State look() {
    Iterator<Presence> current = meeting.others().iterator();
    names.forEach(name -> answers.put(name, current.next()));
    if (answers.containsValue(Presence.KNOWS_US) || isBirthReplaced()) {
      return State.OUTDATED;
    }
    seen.addAll(founders(Presence.UNSTARTED));
    seen.addAll(founders(Presence.MET));
    met.addAll(founders(Presence.MET));
    boolean allSeen = seen.size() == names.size();
    if (lookOnly && allSeen) {
      return State.FREE_TO_START;
    }
    Optional<String> later = lookOnly ? Optional.empty() : meeting.joinedLater();
    if (later.isPresent()) {
      // The member that called may be off at the next run, so this is remembered.
      MarkWriter.write(world, ownMark.withState(Mark.State.STARTED), false);
      throw new RefusedChange(hasGrown(later.get()));
    } else if (allSeen && !hasSaidMet) {
      if (meeting.listeningTime().compareTo(listeningTime) <= 0) {
        return State.LISTENING;
      }
      // The mark is on the card before the others may rely on it.
      MarkWriter.write(world, ownMark, false);
      marked = true;
      meeting.sayMet();
      hasSaidMet = true;
    }
    List<String> started = founders(Presence.STARTED);
    boolean allMet = hasSaidMet && met.size() == names.size();
    if (allMet || marked && !started.isEmpty()) {
      return State.FREE_TO_START;
    } else if (!seen.containsAll(started)) {
      throw new RefusedChange(tooLate(started));
    }
    return State.WAITING;
  }

  /**
   * Returns whether `up` has brought another birth, because members were added. A stick with the
   * seed may be in the next host by now.
   */
  private boolean isBirthReplaced() {
    try {
      return world
          .seed()
          .read(Birth.FILE)
          .flatMap(Birth::ifReadable)
          .filter(birth -> !ownMark.isOfToken(birth.token()))
          .isPresent();
    } catch (HostFailure e) {
      return false;
    }
  }

  private List<String> founders(Presence which) {
    return names.stream().filter(name -> answers.get(name) == which).toList();
  }

  /**
   * Returns the founders that were not there yet, or, if all were, those that still wait for
   * others.
   */
  private List<String> awaited() {
    Set<String> enough = hasSaidMet ? met : seen;
    return names.stream().filter(name -> !enough.contains(name)).toList();
  }

  private String describe(List<String> founders) {
    return founders.stream()
        .map(name -> name + " (" + describe(answers.get(name)) + ")")
        .collect(Collectors.joining(", "));
  }

  private static String describe(Duration duration) {
    return duration.toSecondsPart() == 0
        ? duration.toMinutes() + " minutes"
        : duration.toSeconds() + " s";
  }

  private static String describe(Presence presence) {
    return switch (presence) {
      case ABSENT -> "does not answer";
      case UNSTARTED -> "is waiting for others";
      case MET -> "is ready";
      case STARTED, KNOWS_US -> "already runs etcd";
    };
  }

  private Refusal didNotCome() {
    List<PeerFault> faults =
        meeting
            .failures()
            .map(last -> PeerFault.among(last.pages(), world.host(), last.self()))
            .orElse(List.of());
    List<Remedy> remedies = new ArrayList<>(PeerFault.remedies(faults, world.report().isForUp()));
    if (remedies.isEmpty() || !world.report().isForUp()) {
      remedies.add(
          Remedy.of(
              "the seed is not shared, so no member starts before all are there: run %s on all of them within the same %s minutes",
              Remedy.PROGRAM, LONGEST.toMinutes()));
      remedies.add(
          Remedy.when(
              "or, only if none of them has ever run: ",
              "use one seed for all hosts%s; then they can start one after another",
              mountedReadOnly()));
      if (!world.seed().isOnCard()) {
        remedies.add(
            Remedy.when(
                "if one Pi shares the seed from its own card: ",
                Remedies.seedFromOwnCard(names.size() + 1)));
      }
    }
    return Refusal.mayPass(
        "the first start needs all members at the same time, but within %s not all were there: %s"
            .formatted(describe(world.clock().patience(LONGEST)), describe(awaited())),
        names.stream().map(name -> evidence(name, faults)).toList(),
        remedies);
  }

  private String evidence(String name, List<PeerFault> faults) {
    return faults.stream()
        .filter(fault -> fault.peer().name().value().equals(name))
        .map(PeerFault::words)
        .findFirst()
        .orElse(name + ": " + describe(answers.get(name)));
  }

  /** Alpine's own line in /etc/fstab mounts a stick read-only. */
  private String mountedReadOnly() {
    return world
        .seed()
        .folder()
        .map(folder -> world.seed().guarded(() -> world.host().mount(folder)))
        .filter(mount -> !mount.writable())
        .map(mount -> mount.point().value())
        .map(
            (" (%1$s is mounted read-only: mount -o remount,rw %1$s, and remove `ro` from its line"
                    + " in /etc/fstab)")
                ::formatted)
        .orElse("");
  }

  private Refusal hasGrown(String later) {
    return Refusal.stands(
        "%s has run before: %s, which joined its cluster later, is calling it"
            .formatted(ownMark.name(), later),
        List.of("this copy of the seed is older than that member, and does not list it"),
        Refusal.CURRENT_SEED.after("take "));
  }

  private static Refusal tooLate(List<String> started) {
    return Refusal.mayPass(
        "etcd already runs on %s, but this card was not there when the members first started"
            .formatted(String.join(", ", started)),
        List.of("so this is a new card, or an old image of one"),
        "run again when the others have a quorum: then this member is replaced");
  }
}
