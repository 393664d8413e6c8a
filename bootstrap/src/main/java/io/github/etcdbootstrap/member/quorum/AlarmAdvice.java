package io.github.etcdbootstrap.member.quorum;

import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.member.facts.Alarm;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains etcd's alarms. {@link AlarmSteps} has the commands that clear them. */
public final class AlarmAdvice {
  /**
   * The first version in which listing or disarming alarms cannot leave a member unable to start.
   */
  public static final EtcdVersion SAFE_CALL = new EtcdVersion(3, 5, 5);

  public static final String NO_SPACE = "NOSPACE";

  public static final String DISARM = "etcdctl alarm disarm";

  /** The remedy of a rule, which does not know who reads it. A plan gets the steps in its place. */
  public static final Remedy SEE_STEPS =
      Remedy.of("do what `%s` prints for this alarm, then run again", Remedy.program("status"));

  private AlarmAdvice() {}

  /** Returns why the list of members must not be changed now; empty if there is no alarm. */
  public static Optional<Refusal> refusal(List<MemberStatus> statuses) {
    List<Alarm> alarms = Alarm.of(statuses);
    if (alarms.isEmpty()) {
      return Optional.empty();
    }
    String causes = alarms.stream().map(a -> cause(a, statuses)).collect(Collectors.joining("; "));
    return Optional.of(
        Refusal.stands(
            "writes fail because of "
                + causes
                + ". Until that is fixed, no member is added, removed or promoted",
            evidence(statuses),
            SEE_STEPS));
  }

  /**
   * Ends a run that has already begun to change something.
   *
   * @throws RefusedChange if there is an alarm
   */
  public static void refuse(List<MemberStatus> statuses) {
    refusal(statuses)
        .ifPresent(
            refusal -> {
              throw new RefusedChange(refusal);
            });
  }

  /** Returns the members whose database has reached its quota. */
  public static List<EtcdId> full(List<MemberStatus> statuses) {
    return Alarm.of(statuses).stream()
        .filter(alarm -> alarm.kind().equals(NO_SPACE))
        .flatMap(alarm -> alarm.member().stream())
        .toList();
  }

  private static List<String> evidence(List<MemberStatus> statuses) {
    return statuses.stream()
        .flatMap(
            s ->
                s.errors().stream()
                    .filter(Alarm::isAlarm)
                    .map(e -> s.member().name() + " says " + SafeText.text(e.strip())))
        .toList();
  }

  private static String cause(Alarm alarm, List<MemberStatus> statuses) {
    String who = alarm.member().map(id -> name(id, statuses)).orElse("a member");
    return switch (alarm.kind()) {
      case "NOSPACE" -> "alarm NOSPACE: the database of " + who + " has reached its quota";
      case "CORRUPT" -> "alarm CORRUPT: the data of " + who + " differs from that of the others";
      default -> "alarm " + SafeText.text(alarm.kind()) + " of " + who;
    };
  }

  static String name(EtcdId id, List<MemberStatus> statuses) {
    return statuses.stream()
        .map(MemberStatus::member)
        .filter(m -> m.id().equals(id))
        .map(ListedMember::name)
        .findFirst()
        .orElse("member %s, which is gone,".formatted(id));
  }

  static boolean isFull(List<MemberStatus> statuses) {
    return Alarm.of(statuses).stream().anyMatch(alarm -> alarm.kind().equals(NO_SPACE));
  }

  /**
   * Returns the steps that replace a member whose data differs from that of the others.
   *
   * @param where names the host, as in "on pi2"
   * @param meanwhile the step to take while that etcd is stopped
   */
  public static List<Remedy> replaceDamaged(String where, String meanwhile) {
    return List.of(
        Remedy.of(where + ": rc-service etcd stop"),
        Remedy.of("there move the folder `member` in the data folder aside"),
        Remedy.of(meanwhile),
        Remedy.of("%s: run %s, which replaces the member from its peers", where, Remedy.PROGRAM));
  }
}
