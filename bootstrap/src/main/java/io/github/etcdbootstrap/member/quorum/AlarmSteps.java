package io.github.etcdbootstrap.member.quorum;

import io.github.etcdbootstrap.core.model.DatabaseSize;
import io.github.etcdbootstrap.core.model.EtcdUpgrade;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.Alarm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The steps that clear etcd's alarms, for a run, `verify` and `status` alike. They are safe for the
 * versions that the members run. docs/repair.md has the same steps.
 *
 * @param newest returns the newest known release of the same minor version
 */
public record AlarmSteps(
    List<MemberStatus> statuses, NodeConfig config, UnaryOperator<EtcdVersion> newest) {
  /** The time that etcdctl gets: its default of 5 s is too short for slow cards. */
  private static final String ETCDCTL = "etcdctl --command-timeout=10m ";

  /** Drops the history of all keys. It fails if there is none. */
  public static final String COMPACT =
      ETCDCTL
          + "compact --physical \"$(etcdctl endpoint status --write-out=json |"
          + " grep -o '\"revision\":[0-9]*' | head -n 1 | cut -d : -f 2)\"";

  /** Before this version, a power cut during a compaction can undo changes on a member. */
  private static final EtcdVersion SAFE_COMPACTION = new EtcdVersion(3, 5, 14);

  /** Before these versions, `etcdctl defrag` can damage a member that is catching up. */
  private static final List<EtcdVersion> SAFE_ONLINE_DEFRAG =
      List.of(new EtcdVersion(3, 5, 23), new EtcdVersion(3, 6, 5));

  private static final String RESTART_BY_HAND =
      "if the restart is refused because another member is down, type on one host after the other: rc-service etcd restart";

  /** Returns the steps in their order; none without an alarm. */
  public List<Remedy> all() {
    List<Alarm> alarms = Alarm.of(statuses);
    if (alarms.isEmpty()) {
      return List.of();
    }
    List<Remedy> steps = new ArrayList<>(versionChange());
    // Several full databases need the steps only once.
    alarms.stream().map(this::wayOut).distinct().forEach(steps::addAll);
    return steps;
  }

  /**
   * Another minor version is refused during an alarm, so the change stays within the running one.
   */
  private List<Remedy> versionChange() {
    List<EtcdVersion> running =
        statuses.stream()
            .flatMap(status -> EtcdVersion.read(status.version()).stream())
            .sorted()
            .toList();
    Optional<EtcdVersion> unsafe = running.stream().filter(this::isUnsafe).findFirst();
    if (unsafe.isPresent()) {
      Remedy upgrade =
          Remedy.of(
              "first upgrade etcd, since the next steps can damage a member with %s; %s",
              unsafe.get(), changeTo(newest.apply(unsafe.get())));
      return canRestart() ? List.of(upgrade) : List.of(upgrade, Remedy.of(RESTART_BY_HAND));
    }
    boolean wantsOtherMinor =
        !running.isEmpty() && running.stream().noneMatch(config.spec().version()::isOfSameMinor);
    if (wantsOtherMinor) {
      return List.of(
          Remedy.of(
              "first go back to the version that runs; %s",
              changeTo(running.get(running.size() - 1))));
    }
    return List.of();
  }

  private Remedy changeTo(EtcdVersion version) {
    return Remedies.upgradeEtcd(EtcdUpgrade.to(version));
  }

  private boolean isUnsafe(EtcdVersion version) {
    return firstSafeVersions().stream()
        .anyMatch(safe -> safe.isOfSameMinor(version) && version.compareTo(safe) < 0);
  }

  private List<EtcdVersion> firstSafeVersions() {
    if (!AlarmAdvice.isFull(statuses) || hasRoom()) {
      return List.of(AlarmAdvice.SAFE_CALL);
    }
    return canRestart() ? List.of(SAFE_COMPACTION) : SAFE_ONLINE_DEFRAG;
  }

  private boolean canRestart() {
    return statuses.stream()
        .filter(status -> status.wasAsked() && !status.member().learner())
        .allMatch(MemberStatus::hasLeader);
  }

  private boolean hasRoom() {
    return statuses.stream()
        .noneMatch(
            status ->
                new DatabaseSize(status.dbSize(), status.dbSizeInUse()).isNear(config.quota()));
  }

  private List<Remedy> wayOut(Alarm alarm) {
    return switch (alarm.kind()) {
      case AlarmAdvice.NO_SPACE -> makeRoom();
      case "CORRUPT" -> replaceCorrupt(alarm);
      default ->
          List.of(
              Remedy.here(
                  "look this alarm up in etcd's documentation; once it is solved: ",
                  AlarmAdvice.DISARM));
    };
  }

  private List<Remedy> makeRoom() {
    if (hasRoom()) {
      return List.of(
          Remedy.here(
              "there is room now. Once all members run with this cluster.yml: ",
              AlarmAdvice.DISARM));
    }
    List<Remedy> steps = new ArrayList<>(List.of(Remedy.shell(COMPACT)));
    statuses.stream()
        .filter(status -> !status.version().isEmpty())
        .map(this::defragment)
        .forEach(steps::add);
    if (!canRestart()) {
      steps.add(Remedy.shell(AlarmAdvice.DISARM));
    }
    steps.add(
        Remedy.when(
            "if the alarm stays or comes back, ",
            "delete keys that you do not need and repeat these steps; or %s",
            Remedies.raiseQuota(config.quota())));
    return steps;
  }

  /** `defrag` also clears the alarm. It restarts etcd, so it is refused while a member is down. */
  private Remedy defragment(MemberStatus status) {
    String name = status.member().name();
    if (canRestart()) {
      return Remedy.on(name, "defrag");
    }
    return Remedy.shell("ETCDCTL_ENDPOINTS=" + status.endpoint() + " " + ETCDCTL + "defrag");
  }

  private List<Remedy> replaceCorrupt(Alarm alarm) {
    String where = "on the host whose hash differs from the majority's";
    if (alarm.member().isPresent()) {
      where = "on " + AlarmAdvice.name(alarm.member().get(), statuses);
    }
    List<Remedy> steps = new ArrayList<>();
    steps.add(
        Remedy.shell(
            "etcdctl endpoint hashkv --cluster   # the member whose hash differs is the damaged one"));
    steps.addAll(AlarmAdvice.replaceDamaged(where, AlarmAdvice.DISARM + "   # on another host"));
    return steps;
  }
}
