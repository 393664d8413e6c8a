package io.github.etcdbootstrap.owner.up.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.message.CardAdvice;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeaderCheckTest {
  private static final List<Member> MEMBERS =
      IntStream.rangeClosed(1, 5)
          .mapToObj(
              n -> new Member(new MemberName("x-k3s-m-" + n), new IpAddress("192.168.7.1" + n)))
          .toList();

  private final List<FakeRemote> hosts = FakeRemote.hosts(5, new ArrayList<>());

  private LeaderCheck check(int reached) {
    return new LeaderCheck(MEMBERS, FakeRemote.reached(hosts.subList(0, reached)));
  }

  @Test
  void reachedHostsAreNoClusterUntilALeaderAnswers() {
    hosts.forEach(FakeRemote::healthy);
    assertThat(check(2).succeeds()).isFalse();
    hosts.get(1).says.put("members", "1, started, x-k3s-m-1, https://192.168.7.11:2380, , false\n");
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
