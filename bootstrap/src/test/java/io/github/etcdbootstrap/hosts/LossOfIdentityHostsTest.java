package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.Agreement;
import io.github.etcdbootstrap.hosts.support.Background;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.EtcdMemberList;
import io.github.etcdbootstrap.hosts.support.Loss;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member's data is undamaged, but this member must not or no longer start with it. */
@Tag("losses")
@Covers({"member/facts/", "member/membership/"})
class LossOfIdentityHostsTest extends Loss {
  LossOfIdentityHostsTest() {
    super(CURRENT, 3);
  }

  @Test
  void replacesARemovedMember() {
    String id = members().idsByName().get(TestHosts.name(2));
    isReplaced("member removed by somebody", 2, () -> remove(id));
    isKeptAside(2, "wal/*.wal");
  }

  @Test
  @Tag("variants")
  void replacesAMemberThatWasRemovedWhileItWasOff() {
    String id = members().idsByName().get(TestHosts.name(3));
    isReplaced(
        "member removed by somebody while it was off",
        3,
        () -> {
          cluster.hosts.powerCut(3);
          remove(id);
          cluster.hosts.boot(3);
        });
    isKeptAside(3, "wal/*.wal");
  }

  /**
   * Repeats the removal until it is listed. The command may reach the removed member itself, which
   * ends before it answers, or a leader that is off.
   */
  private void remove(String id) {
    Wait.until(
        "the member is removed",
        Duration.ofMinutes(2),
        () ->
            cluster.etcdctl(1, "member remove " + id).exit() == 0
                || isNoMember(cluster.etcdctl(1, "member list"), id));
  }

  private static boolean isNoMember(Result list, String id) {
    return list.exit() == 0 && !list.out().contains(id);
  }

  /** Two Pis with copies of the same card could both vote. */
  @Test
  void doesNotStartFromAClonedCard() {
    cluster.hosts.serial(1, "clone-of-card-1");
    isReplaced(
        "cloned card",
        1,
        () -> {
          cluster.hosts.powerCut(1);
          cluster.hosts.boot(1);
          assertThat(cluster.etcdPid(1)).as("an etcd that runs on the clone").isEmpty();
        });
    isKeptAside(1, "wal/*.wal");
  }

  /**
   * All cards were copied while the cluster was off, so the copies are safe. Only the owner can
   * know that.
   */
  @Test
  void startsFromClonedCardsIfTheOwnerConfirmsThem() {
    cluster.etcdctl(1, "put before cloning").expect(0);
    EtcdMemberList before = members();
    cluster.hosts.powerCut(cluster.all());
    for (int host : cluster.all()) {
      cluster.hosts.serial(host, "new-card-" + host);
    }
    cluster.hosts.boot(cluster.all());
    DiskSnapshot disk = cluster.disk(1);

    Result refused = cluster.run(1, TestCluster.IMPATIENT).expect(REFUSED);

    assertThat(refused.err()).contains("refused: ", "--trust-copy", "card-1");
    assertThat(cluster.disk(1).changesSince(disk)).isEmpty();
    assertThat(cluster.etcdPids().values()).containsOnly("");
    List<Background<Result>> runs =
        List.of(1, 2, 3).stream()
            .map(host -> Background.begin(() -> cluster.run(host, "apply", "--trust-copy")))
            .toList();
    runs.forEach(run -> run.end().expect(0));
    assertThat(members().idsByName()).isEqualTo(before.idsByName());
    for (int host : cluster.all()) {
      assertThat(cluster.readFrom(host, "before")).isEqualTo("cloning");
    }
    Agreement.isReachedIn(cluster);
    isWhole(1, 2, 3);
  }

  /** The data comes from before the cluster was started over. */
  @Test
  @Tag("variants")
  void replacesAMemberWithDataOfAnEarlierCluster() {
    EtcdMemberList earlier = members();
    cluster.onEach("rc-service etcd stop", cluster.all());
    byHand(1, "cp -a " + DATA + "/member /root/earlier");
    startOver();
    cluster.runAtOnce(cluster.all()).forEach(result -> result.expect(0));
    assertThat(members().clusterId()).isNotEqualTo(earlier.clusterId());

    String put = "rm -r DATA/member; mv /root/earlier DATA/member\n".replace("DATA", DATA);
    isReplaced("data of an earlier birth", 1, () -> byHand(1, STOP + put + START));
  }

  private void startOver() {
    try {
      Files.move(cluster.seed.file("birth.yml"), cluster.seed.file("birth-20260401T1200.yml"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
