package io.github.etcdbootstrap.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Spelled;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionNotesTest {
  private static final EtcdVersion GOAL = new EtcdVersion(3, 6, 15);
  private static final Remedy HOW = Remedy.of("set it in cluster.yml");

  @Test
  void namesFixedFaultsAndHowToUpgrade() {
    assertThat(notes("3.5.13", 3))
        .containsExactly(
            "etcd 3.5.13 can lose data: a power cut during a compaction can undo changes on a"
                + " member (fixed in 3.5.14); a failed write can be partly applied (fixed in"
                + " 3.5.17); `etcdctl defrag` can damage a member that is catching up (fixed in"
                + " 3.5.23); to upgrade, set it in cluster.yml",
            "etcd 3.5.13 can mislead its clients: a deletion can be missed around a compaction (fixed in"
                + " 3.5.18); a watch for future changes can report old ones (fixed in 3.5.22); a"
                + " read can be outdated after a change of leader (fixed in 3.5.28); to upgrade,"
                + " set it in cluster.yml",
            "etcd 3.5.13 can forget that a new member became a voter (fixed in 3.5.20): before"
                + " 3.6, every member must have run 3.5.32 or later");
  }

  @Test
  void namesTheReleaseOfTheSameMinorVersionThatFixesAFault() {

    assertThat(Spelled.texts(VersionNotes.of(new EtcdVersion(3, 6, 8), 3, GOAL, HOW).warnings()))
        .containsExactly(
            "etcd 3.6.8 can lose data: a member may not start after a power cut while it catches up"
                + " (fixed in 3.6.15); to upgrade, set it in"
                + " cluster.yml",
            "etcd 3.6.8 can mislead its clients: a read can be outdated after a change of leader (fixed in"
                + " 3.6.9); to upgrade, set it in cluster.yml");
  }

  @ParameterizedTest
  @CsvSource({
    "3.5.0, 3, 2",
    "3.5.1, 3, 3",
    "3.5.19, 3, 3",
    "3.5.20, 3, 2",
    "3.5.22, 3, 2",
    "3.5.23, 3, 1",
    "3.5.27, 3, 1",
    "3.5.28, 3, 0",
    "3.5.33, 3, 0",
    "3.5.16, 1, 2",
    "3.5.17, 1, 1",
    "3.5.21, 1, 1",
    "3.5.22, 1, 0",
    "3.6.0, 3, 2",
    "3.6.9, 3, 1",
    "3.6.15, 3, 0",
    "3.6.1, 1, 1",
    "3.6.2, 1, 0"
  })
  void namesOnlyFaultsOfThisVersion(String version, int members, int warnings) {
    assertThat(notes(version, members)).hasSize(warnings);
  }

  @ParameterizedTest
  @CsvSource({
    "3.5.2, 3.6.15 fixes bugs that can lose data; set it in cluster.yml",
    "3.5.22, 3.6.15 fixes bugs that can lose data; set it in cluster.yml",
    "3.5.23, 3.6.15 fixes bugs that mislead its clients; set it in cluster.yml",
    "3.5.28, ''"
  })
  void theShortFormNamesTheFixAndHowToUpgrade(String version, String brief) {
    VersionNotes notes = VersionNotes.of(EtcdVersion.parse(version), 3, GOAL, HOW);
    assertThat(notes.summary().map(Spelled::text).orElse("")).isEqualTo(brief);
  }

  @ParameterizedTest
  @CsvSource({
    "3.5.2, 3, true",
    "3.5.22, 3, true",
    "3.5.22, 1, false",
    "3.5.23, 3, false",
    "3.6.14, 3, true",
    "3.6.14, 1, false",
    "3.6.15, 3, false"
  })
  void namesTheReleasesThatCanLoseData(String version, int members, boolean lossy) {
    assertThat(VersionNotes.canLoseData(EtcdVersion.parse(version), members)).isEqualTo(lossy);
  }

  /** K3s checks the version only when it starts. */
  @ParameterizedTest
  @CsvSource({"3.5.2, true", "3.5.12, true", "3.5.13, false", "3.6.0, false"})
  void reportsAnEtcdThatIsTooOldForK3s(String version, boolean named) {
    Optional<String> warning =
        VersionNotes.beforeK3s(EtcdVersion.parse(version), HOW).map(Spelled::text);
    assertThat(warning.filter(w -> w.contains(Spelled.text(HOW))).isPresent()).isEqualTo(named);
  }

  @Test
  void reportsTheFaultThatConcernsSingleMembers() {
    assertThat(notes("3.5.4", 1).get(0)).contains("a single member can lose acknowledged writes");
    assertThat(notes("3.5.4", 3).get(0)).doesNotContain("single");
  }

  @ParameterizedTest
  @CsvSource({"3.5.0, 2", "3.5.4, 2", "3.5.5, 0", "3.5.33, 0"})
  void addsTheChecksThatAVersionNeeds(String version, int settings) {
    assertThat(VersionNotes.withChecks(EtcdVersion.parse(version), List.of())).hasSize(settings);
  }

  @Test
  void keepsTheOwnersSettings() {
    List<Setting> owners = List.of(Setting.bool("experimental-initial-corrupt-check", false));

    assertThat(VersionNotes.withChecks(EtcdVersion.parse("3.5.2"), owners))
        .containsExactly(
            owners.get(0),
            new Setting(
                "experimental-corrupt-check-time",
                Setting.Type.NANOSECONDS,
                List.of("14400000000000")));
  }

  private static List<String> notes(String version, int members) {
    return Spelled.texts(
        VersionNotes.of(EtcdVersion.parse(version), members, GOAL, HOW).warnings());
  }

  @ParameterizedTest
  @CsvSource({"3.5.2, 3.5.33, 3.6.15", "3.5.32, 3.6.15, 3.6.15", "3.6.1, 3.6.15, 3.6.15"})
  void theGoalIsTheRecommendedRelease(String running, String first, String goal) {
    assertThat(EtcdUpgrade.from(EtcdVersion.parse(running), PinnedReleases.load()::newestOf))
        .isEqualTo(new EtcdUpgrade(EtcdVersion.parse(first), EtcdVersion.parse(goal)));
  }
}
