package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.DatabaseSize;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.FileState.Kind;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.change.FileChange;
import io.github.etcdbootstrap.member.change.ServiceChange;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Shrinks this member's database by rewriting it without deleted data. That is done while etcd
 * starts, because during `etcdctl defrag` clients are still sent to this member, which answers none
 * of them.
 *
 * @param after the size of the database file afterwards; 0 if etcd did not tell
 */
public record Defragmentation(DatabaseSize before, long after, HealthCheck.Verdict health) {
  /** Asks etcd-run to defragment the database at the next start. */
  static final Change ASK =
      new FileChange.WriteFile(
          new NodeFile(Layout.DEFRAG, Content.of(""), DesiredState.TEXT),
          "have etcd defragment its database when it starts");

  /** etcd lets a new file grow by 16 MiB at a time. */
  private static final long MARGIN = 32 << 20;

  private static final Change START = new ServiceChange.StartService(Layout.SERVICE);
  private static final Duration UNTIL_IT_ANSWERS = Duration.ofSeconds(30);
  private static final Duration STEP = Duration.ofSeconds(1);

  /**
   * Restarts etcd to defragment its database, and waits until the member is healthy again.
   *
   * @throws RefusedChange if the host needs other changes first, if there is too little room, or if
   *     a restart could cost the quorum
   */
  public static Defragmentation run(Session session) {
    World world = session.world();
    NodeConfig config = session.config();
    Plan pending = session.plan();
    if (pending.changes().equals(List.of(START))
        && world.host().look(Layout.DEFRAG).is(Kind.FILE)) {
      // An earlier run stopped etcd for this and was interrupted.
      session.apply(START);
      session.healthCheck().await();
      pending = session.plan();
    }
    if (!pending.isEmpty() || session.facts().service().pids().isEmpty()) {
      throw new RefusedChange(
          Refusal.stands(
              "this host needs other changes first",
              Remedy.of(
                  "run %s here, then run `%s` again", Remedy.PROGRAM, Remedy.program("defrag"))));
    }
    Optional<MemberStatus> own = own(session);
    DatabaseSize before =
        new DatabaseSize(
            own.map(MemberStatus::dbSize).orElse(0L),
            own.map(MemberStatus::dbSizeInUse).orElse(0L));
    // etcd writes a new file beside the old one. Without room for both it does not start.
    Host.Mount mount = world.host().mount(config.dataDir());
    DiskSpace.require(
        mount,
        before.inUse() + before.inUse() / 10 + MARGIN,
        "at %s to rewrite the database".formatted(mount.point()),
        List.of(Remedy.of("make room there, then run this again")));
    Change restart =
        Planner.restart(session.facts(), config, "to defragment its database", List.of());
    world.report().applying(restart);
    ASK.apply(world);
    try {
      restart.apply(world);
      HealthCheck.Verdict health = clearAlarm(session, session.healthCheck().await());
      return new Defragmentation(before, own(session).map(MemberStatus::dbSize).orElse(0L), health);
    } catch (RefusedChange e) {
      world.host().remove(Layout.DEFRAG);
      throw e;
    } finally {
      world.cluster().unlock();
    }
  }

  public boolean hasShrunk() {
    return after > 0 && after < before.file();
  }

  private static Optional<MemberStatus> own(Session session) {
    return session.world().cluster().statuses().stream()
        .filter(status -> status.answersAt(session.config().self().address()))
        .findFirst();
  }

  /**
   * Clears the NOSPACE alarm if the database is now well below its quota, and then checks the
   * health again.
   */
  private static HealthCheck.Verdict clearAlarm(Session session, HealthCheck.Verdict health) {
    return health.reason().contains(AlarmAdvice.NO_SPACE) && isAlarmCleared(session)
        ? session.healthCheck().await()
        : health;
  }

  /** Tries for a while: etcd has just started and may not answer clients yet. */
  private static boolean isAlarmCleared(Session session) {
    World world = session.world();
    Deadline deadline = Deadline.in(world.clock(), UNTIL_IT_ANSWERS);
    while (!deadline.isOver()) {
      Optional<MemberStatus> own = own(session);
      if (own.isPresent() && !mayClearAlarm(own.get(), session.config())) {
        return false;
      } else if (own.isPresent()
          && membersWithAlarm(own.get()).stream()
              .allMatch(id -> world.cluster().disarmNoSpace(id).isEmpty())) {
        return true;
      }
      world.clock().sleep(STEP);
    }
    return false;
  }

  /**
   * Returns the members whose alarm has to be cleared. An alarm that came with a restored backup
   * belongs to a member that no longer exists.
   */
  private static List<EtcdId> membersWithAlarm(MemberStatus own) {
    List<EtcdId> full = AlarmAdvice.full(List.of(own));
    return full.isEmpty() ? List.of(own.member().id()) : full;
  }

  /**
   * Returns whether the alarm would stay away after the next write, and whether clearing it is safe
   * with this version of etcd.
   */
  private static boolean mayClearAlarm(MemberStatus own, NodeConfig config) {
    return own.dbSize() < config.quota() / 10 * 9
        && config.spec().version().compareTo(AlarmAdvice.SAFE_CALL) >= 0;
  }
}
