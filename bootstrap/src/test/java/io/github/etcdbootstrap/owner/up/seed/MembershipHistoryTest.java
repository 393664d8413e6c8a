package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.member.plan.FakeSeed;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Without this history, three new cards would start an empty cluster with the old IDs. */
class MembershipHistoryTest {
  private static final String WHEN = "2026-01-01T00:00:00Z";

  private final FakeSeed seed = new FakeSeed();
  private final MembershipHistory records = new MembershipHistory(seed);
  private final Birth birth =
      Birth.of(
          ClusterFile.read(
              "cluster.yml",
              Content.of("cluster: edge\nmembers: {x-k3s-m-1: 192.168.7.11, x-k3s-m-2: fd00::12}")),
          "1a2b",
          WHEN,
          "test");

  private final ModelPi first = ModelFleets.bare().pi(1);
  private final ModelPi second = ModelFleets.bare().pi(2);

  @BeforeEach
  void born() {
    seed.files.put(Birth.FILE, birth.toContent());
  }

  private void gather() {
    records.collect(List.of(first.reached(), second.reached()), WHEN);
  }

  private String mark(int founder, Mark.State state) {
    var member = birth.founders().get(founder);
    return Mark.fileName(member.name().value(), member.id(), state);
  }

  @Test
  void collectsTheMarksOfAllCards() {
    String name = mark(0, Mark.State.STARTED);
    first.report("file " + name);
    first.report("line token: \"" + birth.token() + "\"");
    first.report("file data-disk");
    gather();
    assertThat(HostFiles.marks(seed)).containsOnlyKeys(name);
    assertThat(seed.files.get("members/" + name).text())
        .isEqualTo("token: \"" + birth.token() + "\"\n");
  }

  /**
   * A single host can join a cluster that has run. After starting over, all first members are
   * needed.
   */
  @Test
  void onlyMarksOfTheCurrentBirthShowThatTheClusterHasRun() {
    assertThat(records.hasRun(List.of(first.reached()))).isFalse();
    String name = mark(1, Mark.State.STARTED);
    seed.files.put("members/" + name, Content.of("token: \"" + birth.token() + "\"\n"));
    assertThat(records.hasRun(List.of(first.reached()))).as("a truncated mark").isTrue();
    Mark.Details other = new Mark.Details("edge-9", birth.clusterId(), "unknown", WHEN);
    Mark earlier = Mark.of("x-k3s-m-2", birth.founders().get(1).id(), Mark.State.STARTED, other);
    seed.files.put("members/" + name, earlier.toContent());
    assertThat(records.hasRun(List.of(first.reached()))).as("a mark of an earlier birth").isFalse();
  }

  /** Somebody runs the program on a host while `up` works with another inventory. */
  @Test
  void aBirthIsInUseOnceACardRecordsThatItsMemberIsAboutToStart() {
    assertThat(records.isBirthUnused(List.of(first.reached()))).isTrue();
    addMark("edge-9");
    assertThat(records.isBirthUnused(List.of(first.reached()))).as("an earlier birth").isTrue();
    addMark(birth.token());
    assertThat(records.isBirthUnused(List.of(first.reached()))).isFalse();
  }

  private void addMark(String token) {
    Mark.Details details = new Mark.Details(token, birth.clusterId(), "card", WHEN);
    Mark mark = Mark.of("x-k3s-m-1", new EtcdId(token.length()), Mark.State.INTENDED, details);
    first.report("file " + mark.fileName());
    mark.toContent().text().lines().forEach(line -> first.report("line " + line));
  }

  /** A laptop that was off during a restore only knows the earlier birth. */
  @Test
  void adoptsTheBirthOfARestoredCluster() {
    Birth restored =
        Birth.observed("edge-2", birth.founders().subList(0, 1), birth.clusterId(), WHEN, "a");
    second.report("file birth.yml");
    restored.toContent().text().lines().forEach(line -> second.report("line " + line));
    assertThat(records.restoredBirth(List.of(first.reached(), second.reached()))).isEmpty();

    second.report("earlier " + birth.token());
    Birth found = records.restoredBirth(List.of(first.reached(), second.reached())).orElseThrow();
    records.adopt(found);

    assertThat(seed.files).containsEntry(Birth.FILE, restored.toContent());
    assertThat(seed.files.get("birth-" + birth.token() + ".yml")).isEqualTo(birth.toContent());
    assertThat(records.restoredBirth(List.of(first.reached(), second.reached()))).isEmpty();
  }

  /** The run that started them was interrupted before it learned the result. */
  @Test
  void countsACardWithoutTheSeedAsNewAfterAnInterruptedStart() {
    gather();
    assertThat(HostFiles.marks(seed)).isEmpty();
    records.recordStart();
    first.report("token " + birth.token());
    gather();
    assertThat(HostFiles.marks(seed)).containsOnlyKeys(mark(1, Mark.State.INTENDED));
  }
}
