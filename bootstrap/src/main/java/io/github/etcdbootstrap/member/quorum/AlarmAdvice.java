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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains etcd's alarms and gives the commands that clear them. The program runs none itself. */
public final class AlarmAdvice {
  /**
   * The first version in which listing or disarming alarms cannot leave a member unable to start.
   */
  public static final EtcdVersion SAFE_CALL = new EtcdVersion(3, 5, 5);

  /** The time that etcdctl gets: its default of 5 s is too short for slow cards. */
  private static final String ETCDCTL = "etcdctl --command-timeout=10m ";

  public static final String NO_SPACE = "NOSPACE";

  public static final String DISARM = "etcdctl alarm disarm";

  /** Drops the history of all keys. It fails if there is none. */
  public static final String COMPACT =
      ETCDCTL
          + "compact --physical \"$(etcdctl endpoint status --write-out=json |"
          + " grep -o '\"revision\":[0-9]*' | head -n 1 | cut -d : -f 2)\"";

  public static final String IF_IT_RETURNS =
      "if the alarm comes back, delete keys that you do not need, or raise `quota-backend-bytes`"
          + " under `tuning` in cluster.yml";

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
            causes + ": until that is fixed no member is added, removed or promoted",
            evidence(statuses),
            commands(alarms, statuses)));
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

  private static String name(EtcdId id, List<MemberStatus> statuses) {
    return statuses.stream()
        .map(MemberStatus::member)
        .filter(m -> m.id().equals(id))
        .map(ListedMember::name)
        .findFirst()
        .orElse("member %s, which is gone,".formatted(id));
  }

  private static List<CharSequence> commands(List<Alarm> alarms, List<MemberStatus> statuses) {
    List<CharSequence> commands = new ArrayList<>(upgrade(statuses));
    // One list of commands is enough for several full databases, and its first command would fail
    // the second time.
    alarms.stream().map(a -> wayOut(a, statuses)).distinct().forEach(commands::addAll);
    return commands;
  }

  private static List<CharSequence> wayOut(Alarm alarm, List<MemberStatus> statuses) {
    return switch (alarm.kind()) {
      case "NOSPACE" -> space(statuses);
      case "CORRUPT" -> corrupt(alarm, statuses);
      default ->
          List.of(
              Remedy.here(
                  "look this alarm up in etcd's documentation; once it is solved: ", DISARM));
    };
  }

  /** Returns the steps before an alarm can be cleared safely; none from {@link #SAFE_CALL} on. */
  public static List<String> upgrade(List<MemberStatus> statuses) {
    return statuses.stream()
            .flatMap(status -> EtcdVersion.read(status.version()).stream())
            .anyMatch(version -> version.compareTo(SAFE_CALL) < 0)
        ? List.of(
            "first set at least version %s in cluster.yml, and run etcd-bootstrap on each host:"
                    .formatted(SAFE_CALL)
                + " with an older one, a power cut after `etcdctl alarm` can leave a member unable"
                + " to start",
            "if the restart is refused because another member is down, type on one host after the"
                + " other: rc-service etcd restart")
        : List.of();
  }

  private static List<CharSequence> space(List<MemberStatus> statuses) {
    List<CharSequence> commands = new ArrayList<>();
    commands.add(Remedy.here("", COMPACT));
    statuses.stream()
        .filter(s -> !s.version().isEmpty())
        .map(s -> Remedy.here("", "ETCDCTL_ENDPOINTS=" + s.endpoint() + " " + ETCDCTL + "defrag"))
        .forEach(commands::add);
    commands.add(Remedy.here("", DISARM));
    commands.add(IF_IT_RETURNS);
    return commands;
  }

  private static List<CharSequence> corrupt(Alarm alarm, List<MemberStatus> statuses) {
    String where =
        alarm
            .member()
            .map(id -> "on " + name(id, statuses))
            .orElse("on the host whose hash differs from the majority's");
    List<CharSequence> commands = new ArrayList<>();
    commands.add(
        Remedy.here(
            "",
            "etcdctl endpoint hashkv --cluster   # the member whose hash differs is the damaged one"));
    commands.addAll(replaceDamaged(where, DISARM + "   # on another host"));
    return commands;
  }

  /**
   * Returns the steps that replace a member whose data differs from that of the others.
   *
   * @param where names the host, as in "on pi2"
   * @param meanwhile the step to take while that etcd is stopped
   */
  public static List<String> replaceDamaged(String where, String meanwhile) {
    return List.of(
        where + ": rc-service etcd stop",
        "there move the folder `member` in the data folder aside",
        meanwhile,
        where + ": run etcd-bootstrap, which replaces the member from its peers");
  }
}
