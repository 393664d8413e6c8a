package io.github.etcdbootstrap.member.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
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
  void aFullDatabaseIsReportedAsFailingWrites() {
    Refusal refusal =
        AlarmAdvice.refusal(List.of(status(1, "3.5.35", SPACE), status(2, "3.5.35", SPACE)))
            .orElseThrow();

    assertThat(refusal.reason())
        .startsWith(
            "writes fail because of alarm NOSPACE: the database of x-k3s-m-2 has reached its quota")
        .contains("no member is added, removed or promoted");
    assertThat(refusal.evidence())
        .containsExactly(
            "x-k3s-m-1 says memberID:922714903195180890 alarm:NOSPACE",
            "x-k3s-m-2 says memberID:922714903195180890 alarm:NOSPACE");
    assertThat(refusal.mayPass()).isFalse();
  }

  /**
   * Clients that try the next member raise an alarm on each. `compact` fails if it is run twice.
   */
  @Test
  void fullDatabasesAreCompactedOnceAndDefragmentedInTurn() {
    String other = SPACE.replaceAll("\\d+", "1");

    assertThat(steps(status(1, "3.5.14", other, SPACE), status(2, "3.5.14", other, SPACE)))
        .containsExactly(
            AlarmSteps.COMPACT,
            "on x-k3s-m-1: etcd-bootstrap defrag",
            "on x-k3s-m-2: etcd-bootstrap defrag",
            "if the alarm stays or comes back, delete keys that you do not need and repeat these steps; or set `quota-backend-bytes: 4096M` under `tuning:` in cluster.yml, then: etcd-bootstrap up");
  }

  @Test
  void onceThereIsRoomOnlyTheAlarmIsCleared() {
    MemberStatus small =
        StatusBuilder.like(status(1, "3.5.5", SPACE)).database(1 << 20, 1 << 20).build();

    assertThat(steps(small)).singleElement().asString().endsWith(": etcdctl alarm disarm");
  }

  @Test
  void whileAMemberIsDownEtcdctlDefragmentsButOnlyWithASafeVersion() {
    MemberStatus down =
        StatusBuilder.like(status(3, ""))
            .silent(MemberStatus.Contact.NO_ANSWER, "no answer")
            .build();

    assertThat(steps(status(1, "3.5.23", SPACE), down))
        .startsWith(
            AlarmSteps.COMPACT,
            "ETCDCTL_ENDPOINTS=https://192.168.7.11:2379 etcdctl --command-timeout=10m defrag",
            "etcdctl alarm disarm");
    assertThat(steps(status(1, "3.5.22", SPACE), down).get(0)).endsWith("up --etcd 3.5.33");
    assertThat(steps(status(1, "3.6.4", SPACE), down).get(0)).endsWith("up --etcd 3.6.15");
  }

  @Test
  void damagedDataOfAnUnknownMemberIsFoundByItsHash() {
    List<String> steps = steps(status(1, "3.5.35", CORRUPT));

    assertThat(steps).hasSize(5);
    assertThat(steps.get(0)).startsWith("etcdctl endpoint hashkv --cluster");
    assertThat(steps.get(1)).startsWith("on the host whose hash differs from the majority's");
  }

  @Test
  void theMemberWithDamagedDataIsNamedIfEtcdKnowsIt() {
    String named = SPACE.replace("NOSPACE", "CORRUPT");
    assertThat(steps(status(2, "3.5.35", named)).get(4))
        .startsWith("on x-k3s-m-2: run etcd-bootstrap");
    assertThat(AlarmAdvice.refusal(List.of(status(1, "3.5.35", named))).orElseThrow().reason())
        .contains("of member cce2450d1e85f5a");
  }

  @Test
  void anOldEtcdIsFirstUpgradedWithinItsMinorVersion() {
    assertThat(steps(status(1, "3.5.13", SPACE)).get(0)).endsWith("up --etcd 3.5.33");
    assertThat(steps(status(1, "3.5.4", CORRUPT)).get(0)).endsWith("up --etcd 3.5.33");
    assertThat(steps(status(1, "3.5.5", CORRUPT)).get(0)).startsWith("etcdctl");
  }

  @Test
  void anotherMinorVersionInClusterYmlIsTakenBackFirst() {
    assertThat(steps(status(1, "3.6.14", SPACE)).get(0)).endsWith("up --etcd 3.6.14");
  }

  private static List<String> steps(MemberStatus... statuses) {
    return new AlarmSteps(
            List.of(statuses), ExampleCluster.config(), PinnedReleases.load()::newestOf)
        .all().stream().map(Spelled::text).toList();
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
        .database(ExampleCluster.config().quota(), 0)
        .version(version)
        .errors(Arrays.asList(errors))
        .build();
  }
}
