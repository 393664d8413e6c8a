package io.github.etcdbootstrap.owner.up.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.message.CardAdvice;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeaderCheckTest {
  private static final List<Member> MEMBERS =
      IntStream.rangeClosed(1, 5)
          .mapToObj(
              n -> new Member(new MemberName("x-k3s-m-" + n), new IpAddress("192.168.7.1" + n)))
          .toList();

  private final List<ModelPi> hosts = ModelFleets.bare().pis.subList(0, 5);

  private LeaderCheck check(int reached) {
    return new LeaderCheck(MEMBERS, ReachedHosts.of(hosts.subList(0, reached)));
  }

  @Test
  void reachedHostsAreNoClusterUntilALeaderAnswers() {
    hosts.forEach(ReachedHosts::reportHealthy);
    assertThat(check(2).succeeds()).isFalse();
    hosts
        .get(1)
        .answer(
            "etcdctl member list",
            0,
            "1, started, x-k3s-m-1, https://192.168.7.11:2380, , false\n");
    assertThat(check(2).succeeds()).isTrue();
  }

  @Test
  void saysWhoIsMissingForAMajority() {
    SuggestedCommand next = new SuggestedCommand("");
    assertThat(check(2).problem(next, new CardAdvice(List.of(), "")))
        .startsWith("error: etcd has no leader. x-k3s-m-3, x-k3s-m-4 and x-k3s-m-5 do not answer")
        .contains("2 of 5 members are up, and 3 are needed");
    assertThat(check(3).problem(next, new CardAdvice(List.of(), "")))
        .contains("no member of etcd is the leader");
  }
}
