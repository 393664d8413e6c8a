package io.github.etcdbootstrap.member.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Uses the texts of real etcds. Those of 3.5.2 and 3.5.35 are the same, with a blank at the end.
 */
class AlarmAdviceTest {
  private static final String SPACE = "memberID:922714903195180890 alarm:NOSPACE ";
  private static final String CORRUPT = "alarm:CORRUPT ";

  @Test
  void withoutAnAlarmThereIsNothingToRefuse() {
    assertThat(AlarmAdvice.refusal(List.of(status(1, "3.5.35"), status(2, "", "no answer"))))
        .isEmpty();
    assertThat(AlarmAdvice.refusal(List.of(status(1, "3.5.35", "has no leader")))).isEmpty();
  }

  @Test
  void aFullDatabaseIsReportedWithTheCommandsThatHelp() {
    Refusal refusal =
        AlarmAdvice.refusal(
                List.of(
                    status(1, "3.5.35", SPACE),
                    status(2, "3.5.35", SPACE),
                    status(3, "", "no answer")))
            .orElseThrow();

    assertThat(refusal.reason())
        .startsWith("alarm NOSPACE: the database of x-k3s-m-2 has reached its quota")
        .contains("no member is added, removed or promoted");
    assertThat(refusal.evidence())
        .containsExactly(
            "x-k3s-m-1 says memberID:922714903195180890 alarm:NOSPACE",
            "x-k3s-m-2 says memberID:922714903195180890 alarm:NOSPACE");
    assertThat(refusal.commands().get(0))
        .startsWith("etcdctl --command-timeout=10m compact --physical ");
    assertThat(refusal.commands().subList(1, 4))
        .containsExactly(
            "ETCDCTL_ENDPOINTS=https://192.168.7.11:2379 etcdctl --command-timeout=10m defrag",
            "ETCDCTL_ENDPOINTS=https://192.168.7.12:2379 etcdctl --command-timeout=10m defrag",
            "etcdctl alarm disarm");
    assertThat(refusal.mayPass()).isFalse();
  }

  /**
   * Clients that try the next member raise an alarm on each. `compact` fails if it is run twice.
   */
  @Test
  void severalFullDatabasesNeedOnlyOneListOfCommands() {
    String other = SPACE.replaceAll("\\d+", "1");
    Refusal refusal =
        AlarmAdvice.refusal(
                List.of(status(1, "3.5.35", other, SPACE), status(2, "3.5.35", other, SPACE)))
            .orElseThrow();

    assertThat(refusal.reason()).contains("database of x-k3s-m-1", "database of x-k3s-m-2");
    assertThat(refusal.commands()).doesNotHaveDuplicates().hasSize(5);
  }

  @Test
  void damagedDataOfAnUnknownMemberIsFoundByItsHash() {
    Refusal refusal = AlarmAdvice.refusal(List.of(status(1, "3.5.35", CORRUPT))).orElseThrow();

    assertThat(refusal.reason()).startsWith("alarm CORRUPT: the data of a member differs from");
    assertThat(refusal.commands()).hasSize(5);
    assertThat(refusal.commands().get(0)).startsWith("etcdctl endpoint hashkv --cluster");
    assertThat(refusal.commands().get(1))
        .startsWith("on the host whose hash differs from the majority's");
  }

  @Test
  void theMemberWithDamagedDataIsNamedIfEtcdKnowsIt() {
    String named = SPACE.replace("NOSPACE", "CORRUPT");
    assertThat(
            AlarmAdvice.refusal(List.of(status(2, "3.5.35", named)))
                .orElseThrow()
                .commands()
                .get(4))
        .startsWith("on x-k3s-m-2: run etcd-bootstrap");
    assertThat(AlarmAdvice.refusal(List.of(status(1, "3.5.35", named))).orElseThrow().reason())
        .contains("of member cce2450d1e85f5a");
  }

  @Test
  void anOldEtcdIsUpgradedBeforeItsAlarmIsCleared() {
    assertThat(
            AlarmAdvice.refusal(List.of(status(1, "3.5.4", SPACE))).orElseThrow().commands().get(0))
        .startsWith("first set at least version 3.5.5 in cluster.yml");
    assertThat(
            AlarmAdvice.refusal(List.of(status(1, "3.5.5", SPACE))).orElseThrow().commands().get(0))
        .startsWith("etcdctl --command-timeout=10m compact");
  }

  @Test
  void twoAlarmsAndAnUnknownOneAreReported() {
    Refusal refusal =
        AlarmAdvice.refusal(List.of(status(1, "3.5.35", CORRUPT, SPACE, "alarm:NEW ")))
            .orElseThrow();

    assertThat(refusal.reason()).contains("alarm CORRUPT", "alarm NOSPACE", "alarm NEW");
  }

  private static MemberStatus status(int number, String version, String... errors) {
    EtcdId id = new EtcdId(number == 2 ? 922_714_903_195_180_890L : number);
    ListedMember member =
        new ListedMember(id, "x-k3s-m-" + number, List.of(), List.of("https://x:2379"), false);
    String endpoint = "https://192.168.7.1" + number + ":2379";
    return StatusBuilder.of(new EtcdId(7), member)
        .endpoint(endpoint)
        .version(version)
        .errors(Arrays.asList(errors))
        .build();
  }
}
