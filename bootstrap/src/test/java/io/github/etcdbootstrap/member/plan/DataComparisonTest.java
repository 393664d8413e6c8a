package io.github.etcdbootstrap.member.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.DataHash;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.plan.DataComparison.Verdict;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class DataComparisonTest {
  private static final DataHash FIRST = hash(1, 0xa);
  private static final DataHash SECOND = hash(2, 0xa);
  private static final DataHash THIRD = hash(3, 0xa);
  private static final DataHash ODD = hash(3, 0xb);
  private static final DataHash SILENT = DataHash.none("m3", "Connection refused");
  private static final DataHash MOVED = DataHash.retryable("m3", "3.5.2", "has been compacted");

  private final FakeCluster cluster = new FakeCluster(ExampleCluster::config);
  private final FakeClock clock = new FakeClock();

  private static DataHash hash(int number, int hash) {
    return DataHash.of("m" + number, "3.5.2", new DataHash.Value(7, hash, false));
  }

  /** Compares these answers, one after the other. The last one is repeated. */
  private DataComparison compared(List<List<DataHash>> answers) {
    cluster.hashes.addAll(answers);
    return DataComparison.compare(cluster, clock);
  }

  private DataComparison always(DataHash... answer) {
    return compared(List.of(List.of(answer)));
  }

  @Test
  void equalDataIsReportedAtOnce() {
    DataComparison data = always(FIRST, SECOND, THIRD);

    assertThat(data.verdict()).isEqualTo(Verdict.SAME);
    assertThat(data.words()).isEqualTo("data: the same in m1, m2, m3");
    assertThat(clock.sinceStart()).isZero();
  }

  @Test
  void theMemberThatDiffersIsNamedWithTheCommandToReplaceIt() {
    DataComparison data = always(FIRST, SECOND, ODD);

    assertThat(data.verdict()).isEqualTo(Verdict.DIFFERENT);
    assertThat(data.words()).isEqualTo("data: m3 differs from m1, m2");
    assertThat(data.hashes())
        .containsExactly(
            "m1: hash 0000000a (compacted to 7)",
            "m2: hash 0000000a (compacted to 7)",
            "m3: hash 0000000b (compacted to 7)");
    assertThat(Spelled.texts(data.commands()))
        .containsExactly(
            "on m3: rc-service etcd stop",
            "there move the folder `member` in the data folder aside",
            "if there is an alarm by now (etcdctl alarm list): etcdctl alarm disarm   # on another"
                + " host",
            "on m3: run etcd-bootstrap, which replaces the member from its peers");
    assertThat(clock.sinceStart())
        .as("the time until the second comparison")
        .isEqualTo(Duration.ofSeconds(1));
  }

  /** The hash of its data is the same until the next write. */
  @Test
  void aMemberThatLostTheLastWriteDiffers() {
    DataHash behind = DataHash.of("m3", "3.5.2", new DataHash.Value(7, 0xa, true));
    DataComparison data = always(FIRST, SECOND, behind);

    assertThat(data.words()).isEqualTo("data: m3 differs from m1, m2");
    assertThat(data.hashes())
        .contains("m3: hash 0000000a (compacted to 7), lacks the newest revision");
  }

  @Test
  void aSilentMemberDoesNotCountForTheMajority() {
    assertThat(always(FIRST, hash(2, 0xb), SILENT).words())
        .isEqualTo("data: the members differ, and no majority agrees");
  }

  @Test
  void withTwoMembersNeitherIsBlamed() {
    DataComparison data = always(FIRST, hash(2, 0xb));

    assertThat(data.verdict()).isEqualTo(Verdict.DIFFERENT);
    assertThat(Spelled.texts(data.commands()))
        .noneMatch(c -> c.contains("on m1:") || c.contains("on m2:"));
  }

  @Test
  void aSilentMemberIsNamedButIsNotAFailure() {
    DataComparison data = always(FIRST, SECOND, SILENT);

    assertThat(data.verdict()).isEqualTo(Verdict.SAME);
    assertThat(data.words())
        .isEqualTo("data: the same in m1, m2 (not compared with m3: Connection refused)");
    assertThat(clock.sinceStart()).isZero();
  }

  @Test
  void aSingleAnswerIsNotCompared() {
    DataComparison data = always(FIRST, DataHash.none("m2", "is a learner"), SILENT);

    assertThat(data.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(data.words())
        .isEqualTo("data: not compared: m2: is a learner; m3: Connection refused");
    assertThat(clock.sinceStart()).hasSeconds(1);
  }

  @Test
  void aCompactionInBetweenLeadsToASecondComparison() {
    DataComparison data =
        compared(List.of(List.of(FIRST, SECOND, MOVED), List.of(FIRST, SECOND, THIRD)));
    assertThat(data.verdict()).isEqualTo(Verdict.SAME);
  }

  @Test
  void aCompactionWithASingleAnswerLeadsToASecondComparison() {
    DataHash moved = DataHash.retryable("m2", "3.5.2", "has been compacted");
    DataComparison data =
        compared(List.of(List.of(FIRST, moved, MOVED), List.of(FIRST, SECOND, THIRD)));
    assertThat(data.verdict()).isEqualTo(Verdict.SAME);
  }

  /** After a restore, all data counts as compacted. */
  @Test
  void silentMembersGetOneMoreChance() {
    DataComparison data = always(MOVED, SILENT);
    assertThat(data.words()).isEqualTo("data: not compared: m3: Connection refused");
    assertThat(clock.sinceStart()).hasSeconds(1);
  }

  @Test
  void hashesOfDifferentCompactionsAreNotCompared() {
    DataHash later = DataHash.of("m3", "3.5.2", new DataHash.Value(8, 0xc, false));
    DataComparison data = always(FIRST, SECOND, later);

    assertThat(data.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(data.words()).isEqualTo("data: not compared: a compaction ran at the same time");
    assertThat(clock.sinceStart()).isEqualTo(Duration.ofSeconds(4));
  }

  @Test
  void aShortDifferenceIsIgnored() {
    DataComparison data =
        compared(List.of(List.of(FIRST, SECOND, ODD), List.of(FIRST, SECOND, THIRD)));
    assertThat(data.verdict()).isEqualTo(Verdict.SAME);
  }

  @Test
  void onlyTwoDifferencesInARowCount() {
    List<DataHash> odd = List.of(FIRST, SECOND, ODD);
    List<DataHash> moved = List.of(FIRST, SECOND, MOVED);

    DataComparison data = compared(List.of(odd, moved, odd, moved, odd));
    assertThat(data.verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void hashesOfDifferentVersionsMayDiffer() {
    DataComparison data =
        always(FIRST, SECOND, DataHash.of("m3", "3.5.21", new DataHash.Value(7, 0xb, false)));

    assertThat(data.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(data.words())
        .isEqualTo("data: not compared: their hashes differ, and so do their versions of etcd");
  }

  @Test
  void equalHashesOfDifferentVersionsMeanEqualData() {
    assertThat(
            always(FIRST, SECOND, DataHash.of("m3", "3.5.21", new DataHash.Value(7, 0xa, false)))
                .verdict())
        .isEqualTo(Verdict.SAME);
  }
}
