package io.github.etcdbootstrap.member.change;

import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.EtcdLog;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The steps of a member's first start, the only one without a write-ahead log. */
final class FirstStart {
  /** etcd itself tries for 30 s to resolve its peers' names before it gives up. */
  private static final Duration UNTIL_WAL = Duration.ofSeconds(60);

  private static final Duration UNTIL_PAGE = Duration.ofSeconds(15);
  private static final Duration UNTIL_ID = Duration.ofSeconds(60);
  private static final Duration STEP = Duration.ofMillis(20);
  private static final Duration PAGE_STEP = Duration.ofMillis(500);

  private FirstStart() {}

  static boolean isRunning(World world) {
    return world.host().isRunning(Layout.SERVICE);
  }

  static boolean hasWal(World world, HostPath member) {
    return world.host().hasUsedWal(member.child("wal"));
  }

  /**
   * Waits until each peer that answers lists the ID as a member that has not started. An etcd that
   * starts with `existing` asks one peer, and takes the ID that this peer has at its URL. A peer
   * that is behind may still have an old ID there, or have it again after a power cut. A founder
   * that was met may also have started on another card meanwhile.
   *
   * @return false if a peer does not list the ID in time
   */
  static boolean peersKnow(World world, EtcdId id, List<Member> peers, boolean joins) {
    Deadline deadline = Deadline.in(world.clock(), UNTIL_PAGE);
    while (true) {
      List<PeerPage> there =
          world.cluster().pages(peers).stream().filter(PeerPage::readable).toList();
      List<Member> behind = peers(there, page -> !listsUnstarted(page, id));
      if (behind.isEmpty() && (!joins || world.cluster().flush(peers(there, page -> true)))) {
        return true;
      } else if (deadline.isOver()) {
        // While there is an alarm etcd accepts no write, not even the one that this waits for.
        AlarmAdvice.refuse(world.cluster().statuses());
        return false;
      }
      world.report().waiting(describe(behind), deadline);
      world.clock().sleep(PAGE_STEP);
    }
  }

  private static List<Member> peers(List<PeerPage> pages, Predicate<PeerPage> which) {
    return pages.stream().filter(which).map(PeerPage::peer).toList();
  }

  private static boolean listsUnstarted(PeerPage page, EtcdId id) {
    return page.list().flatMap(l -> l.member(id)).filter(m -> !m.published()).isPresent();
  }

  private static String describe(List<Member> behind) {
    return behind.isEmpty()
        ? "for the other members to save that this is a member"
        : behind.stream()
            .map(m -> m.name().value())
            .collect(Collectors.joining(", ", "for ", " to list this member"));
  }

  /**
   * Waits for the write-ahead log.
   *
   * @throws HostFailure if there is none in time; etcd is stopped then
   */
  static void awaitLog(World world, HostPath member) {
    Deadline deadline = Deadline.in(world.clock(), UNTIL_WAL);
    while (!hasWal(world, member)) {
      if (deadline.isOver()) {
        world.host().stop(Layout.SERVICE);
        world.host().remove(Layout.FIRST);
        String what =
            "etcd did not create its data within %d s of its first start"
                .formatted(UNTIL_WAL.toSeconds());
        throw stopped(world, what, "", "; etcd was stopped again");
      }
      world.report().waiting("for etcd to create its data", deadline);
      world.clock().sleep(STEP);
    }
  }

  /**
   * Returns whether etcd started as the member that was marked. Its page lists all members, so only
   * its metrics tell which of them it is.
   */
  static boolean isMember(World world, Member self, Mark mark) {
    Deadline deadline = Deadline.in(world.clock(), UNTIL_ID);
    while (true) {
      Optional<EtcdId> id = world.cluster().ownId();
      Optional<EtcdId> cluster =
          id.flatMap(i -> world.cluster().pages(List.of(self)).get(0).list())
              .map(Cluster.MemberList::clusterId);
      if (cluster.isPresent()) {
        return mark.isOf(id.get())
            && mark.details().orElseThrow().clusterId().equals(cluster.get());
      } else if (deadline.isOver()) {
        // The next run continues from its write-ahead log.
        world.host().stop(Layout.SERVICE);
        String what =
            "etcd did not show within %d s which member it is".formatted(UNTIL_ID.toSeconds());
        throw stopped(world, what, "; it is stopped", "");
      }
      world.report().waiting("for etcd to show which member it is", deadline);
      world.clock().sleep(STEP);
    }
  }

  private static HostFailure stopped(World world, String what, String end, String andThen) {
    Optional<Problem> cause = EtcdLogCauses.of(EtcdLog.of(world.host()));
    return new HostFailure(
        what + cause.map(p -> ": " + p.cause()).orElse("") + end,
        cause
            .map(Problem::remedy)
            .orElse(Remedy.of("look for the cause in " + Layout.BOTH_LOGS + ", then run again"))
            .then(andThen));
  }
}
