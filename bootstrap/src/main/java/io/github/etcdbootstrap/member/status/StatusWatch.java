package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Daemon;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.member.facts.UnresolvedNames;
import io.github.etcdbootstrap.member.plan.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Keeps an overview up to date. The members, the records in etcd and each Pi are asked on threads
 * of their own, so that one that is silent holds up no news of the others.
 */
public final class StatusWatch {
  private static final Duration BETWEEN_MEMBERS = Duration.ofSeconds(2);
  private static final Duration BETWEEN_RECORDS = Duration.ofSeconds(5);
  private static final Duration BETWEEN_HANDSHAKES = Duration.ofSeconds(15);
  private static final Duration BETWEEN_CONNECTIONS = Duration.ofSeconds(2);

  /** An ssh server blocks a client whose logins fail often. */
  private static final Duration BETWEEN_FAILED_LOGINS = Duration.ofSeconds(30);

  /** An older answer says nothing about now, such as after this machine has slept. */
  private static final Duration OLDEST_ANSWER = Duration.ofSeconds(20);

  /** A Pi reports every three seconds, and now and then takes some more for its checks. */
  private static final Duration OLDEST_VITALS = Duration.ofSeconds(10);

  /** An answer, and when it came. */
  private record Timed<T>(T value, Instant time) {}

  private final Supplier<StatusReader> readers;
  private final Clock clock;
  private final Map<String, Timed<PiReading>> readings = new ConcurrentHashMap<>();
  private volatile Timed<MemberStates> members;
  private volatile Timed<Optional<ClusterRecords>> records;
  private volatile NetworkAnswers network = NetworkAnswers.NONE;
  private volatile UnresolvedNames unresolved = UnresolvedNames.NONE;
  private volatile Optional<Refusal> conflict = Optional.empty();
  private volatile Optional<Problem> forbidden = Optional.empty();

  /**
   * Asks everybody once, and goes on in the background until the program ends.
   *
   * @param readers returns a reader for the seed as it is now
   */
  public static StatusWatch start(Supplier<StatusReader> readers, Clock clock) {
    StatusWatch watch = new StatusWatch(readers, clock);
    watch.followNewPis();
    watch.askMembers();
    watch.askRecords();
    Daemon.start("status", watch::askNetwork);
    watch.repeat(BETWEEN_HANDSHAKES, watch::askNetwork);
    watch.repeat(BETWEEN_MEMBERS, watch::askMembers);
    watch.repeat(BETWEEN_RECORDS, watch::askRecords);
    watch.repeat(BETWEEN_RECORDS, watch::askFurther);
    return watch;
  }

  private StatusWatch(Supplier<StatusReader> readers, Clock clock) {
    this.readers = readers;
    this.clock = clock;
  }

  private void repeat(Duration pause, Runnable question) {
    Daemon.start(
        "status",
        () -> {
          while (true) {
            clock.sleep(pause);
            try {
              question.run();
            } catch (HostFailure | BadInput e) {
              // The last answer grows old, and is then shown as unknown.
            }
          }
        });
  }

  private void askMembers() {
    Session session = readers.get().session();
    members = timed(MemberStates.of(session.statuses(session.world().cluster()::statusesOfAll)));
  }

  /** One failure keeps the last answer: an election lets a read fail. */
  private void askRecords() {
    Optional<ClusterRecords> answer = ClusterRecords.read(readers.get().session(), members.value);
    if (answer.isPresent() || records == null) {
      records = timed(answer);
    }
  }

  private void askNetwork() {
    network = readers.get().askNetwork().get();
  }

  private void askFurther() {
    followNewPis();
    Session session = readers.get().session();
    forbidden = members.value.hasMajority() ? session.accessProblem() : Optional.empty();
    conflict = session.twoClusters(members.value.all());
    unresolved = members.value.lookUpNames(session);
  }

  private void followNewPis() {
    List<String> names = readers.get().names();
    readings.keySet().retainAll(names);
    for (String name : names) {
      if (readings.putIfAbsent(name, timed(PiReading.PENDING)) == null) {
        Daemon.start("status", () -> follow(name));
      }
    }
  }

  private void follow(String name) {
    while (readings.containsKey(name)) {
      readers.get().probe().read(name, true, reading -> readings.replace(name, timed(reading)));
      Timed<PiReading> last = readings.get(name);
      boolean isRejected = last != null && last.value.isOn() && last.value.problem().isPresent();
      clock.sleep(isRejected ? BETWEEN_FAILED_LOGINS : BETWEEN_CONNECTIONS);
    }
  }

  private <T> Timed<T> timed(T value) {
    return new Timed<>(value, clock.now());
  }

  private boolean isOlder(Timed<?> answer, Duration limit) {
    return Duration.between(answer.time, clock.now()).abs().compareTo(limit) > 0;
  }

  /** Returns the overview of the newest answers. */
  public Overview overview() {
    if (isOlder(members, OLDEST_ANSWER)) {
      return unknown("waiting for etcd's answer");
    }
    Map<String, PiReading> present = new HashMap<>();
    readings.forEach(
        (name, last) -> {
          boolean isOld = last.value.vitals().isPresent() && isOlder(last, OLDEST_VITALS);
          present.put(name, isOld ? PiReading.SILENT : last.value);
        });
    MemberStates states =
        new MemberStates(
            members.value.all(), forbidden, conflict, unresolved, members.value.withoutTls());
    try {
      StatusReader reader = readers.get();
      Optional<ClusterRecords> fresh =
          records.value.filter(any -> states.hasMajority() && !isOlder(records, OLDEST_ANSWER));
      return reader.overview(new Answers(states, fresh, present, network));
    } catch (HostFailure | BadInput e) {
      return unknown(e.getMessage());
    }
  }

  private static Overview unknown(String why) {
    Finding finding = new Finding(FindingKind.UNREAD, Finding.Severity.UNKNOWN, why, "");
    return new Overview("", Optional.empty(), List.of(), List.of(), List.of(finding));
  }
}
