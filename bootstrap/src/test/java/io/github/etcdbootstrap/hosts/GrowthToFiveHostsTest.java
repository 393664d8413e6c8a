package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Agreement;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.Growth;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.WriteLoad;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Grows to five members and shrinks to two and one. A member that is needed cannot leave. */
@Tag("variants")
@Covers({
  "member/command/LeaveCommand",
  "member/membership/LeaveCheck",
  "member/plan/MembershipSteps"
})
class GrowthToFiveHostsTest extends Growth {
  private static final int WRONG_INPUT = 2;

  GrowthToFiveHostsTest() {
    super(5);
  }

  @Test
  @Order(1)
  void reportsAHostThatIsNotInTheInventory() {
    Result run = cluster.run(2).expect(WRONG_INPUT);

    assertThat(run.err())
        .contains("x-k3s-m-2", "inventory", "cluster.yml, " + Phrases.WHOSE_MEMBERS_ARE);
  }

  @Test
  @Order(3)
  void nothingIsLeftToChange() {
    Map<Integer, String> pids = cluster.etcdPids();
    cluster.runAtOnce(cluster.all()).forEach(result -> result.expect(0));
    for (int host : cluster.all()) {
      assertThat(cluster.run(host).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
    }
    assertThat(cluster.etcdPids()).isEqualTo(pids);
  }

  @Test
  @Order(5)
  void shrinksToTwo() {
    try (WriteLoad load = WriteLoad.begin(cluster)) {
      for (int host = most; host > 2; host--) {
        leaves(host);
        cluster.seed.members(upTo(host - 1));
        load.awaitMore();
      }
      System.out.println(most + " → 2: " + load.endAndFindAll(1, 2));
    }
    Agreement.isReachedBy(cluster, 1, 2);
  }

  /** Removing a member needs a majority, which is both of two members. */
  @Test
  @Order(6)
  void oneOfTwoCannotLeaveWhileTheOtherIsOff() {
    cluster.hosts.powerCut(1);
    String pid = cluster.etcdPid(2);
    DiskSnapshot disk = cluster.diskWithoutData(2);
    DiskSnapshot seed = DiskSnapshot.of(cluster.seed.stick());

    Result run = cluster.run(2, "leave", "--wait", "3").expect(REFUSED);

    assertThat(run.err()).contains("refused: ", "x-k3s-m-1");
    assertThat(cluster.etcdPid(2)).isEqualTo(pid);
    assertThat(cluster.diskWithoutData(2).changesSince(disk)).isEmpty();
    assertThat(DiskSnapshot.of(cluster.seed.stick()).changesSince(seed)).isEmpty();
    cluster.hosts.boot(1);
    cluster.awaitHealthy(1, 2);
    areHealthyVoters(2);
  }

  @Test
  @Order(7)
  void shrinksToOne() {
    try (WriteLoad load = WriteLoad.begin(cluster)) {
      leaves(2);
      cluster.seed.members(1);
      System.out.println("2 → 1: " + load.endAndFindAll(1));
    }
    Agreement.isReachedBy(cluster, 1);
    assertThat(cluster.run(1).expect(0).out()).doesNotContain("restart");
    assertThat(cluster.run(1).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
  }

  /** The cluster would be lost with its last member. */
  @Test
  @Order(8)
  void theLastMemberCannotLeave() {
    String pid = cluster.etcdPid(1);

    Result run = cluster.run(1, "leave", "--wait", "3").expect(REFUSED);

    assertThat(run.err()).contains("refused: ");
    assertThat(cluster.etcdPid(1)).isEqualTo(pid);
    areHealthyVoters(1);
  }
}
