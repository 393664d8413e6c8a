package io.github.etcdbootstrap.owner.up.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.restore.PendingRestore.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when the next `up` continues an interrupted restore, and when it drops the restore. */
class PendingRestoreTest extends RestoreDecisionFixture {
  @Test
  void dropsAPendingRestoreWhileTheClusterRuns() {
    savePending(Stage.CONFIRMED);
    assertThat(decided(PLAIN, survey(3), true).isWanted(survey(3).hosts()))
        .as("the restore continues while no member runs")
        .isTrue();
    assertThat(said().get(0)).contains("x.db", "To cancel the restore: rm " + snapshots().place());

    hosts.forEach(ReachedHosts::reportHealthy);
    assertThat(decided(PLAIN, survey(3), true).isWanted(survey(3).hosts())).isFalse();
    assertThat(pending()).isEmpty();
    assertThat(said())
        .singleElement()
        .asString()
        .startsWith("Nothing was restored: k3s-edge runs")
        .endsWith("To restore it after all: etcd-bootstrap cluster restore x.db");
  }

  @Test
  void continuesAStartedRestoreWithoutAQuestion() {
    savePending(Stage.CONFIRMED);
    startFromBackup();
    ReachedHosts.reportHealthy(hosts.get(0));
    hosts.get(0).report(DATA);
    assertThat(confirmed(NEWEST, survey(3), false)).isEmpty();
    assertThat(said()).containsExactly(Phrases.CONTINUING_TO_RESTORE + " x.db");
    Restore restore = new Restore(upSeed(), spec, progress, NOW);
    assertThat(restore.run(survey(3).hosts(), List::of).hosts()).hasSize(3);
  }

  /** The host finishes its `restore` even if `up` ends before that, and only the host knows. */
  @Test
  void noticesARestoreThatAHostFinishedAfterAnInterruption() {
    savePending(Stage.CONFIRMED);
    ModelPi first = hosts.get(0);
    ReachedHosts.reportHealthy(first);
    first.report("file birth.yml");
    restored().toContent().text().lines().forEach(line -> first.report("line " + line));
    first.report("earlier " + birth.token());

    assertThat(decided(PLAIN, survey(3), true).isWanted(survey(3).hosts())).isFalse();
    assertThat(pending()).as("other hosts still have to join").isPresent();
    assertThat(confirmed(Optional.of("x.db"), survey(3), true))
        .as("nothing is restored twice")
        .isEmpty();
    assertThat(said()).containsExactly(Phrases.CONTINUING_TO_RESTORE + " x.db");
  }

  /** All cards may fail again before every host has joined. */
  @Test
  void startsANewRestoreIfAllDataIsLostAgain() throws IOException {
    savePending(Stage.CONFIRMED);
    startFromBackup();
    saveSnapshot("saved-20261222T003000Z.db");
    assertThat(confirmed(NEWEST, survey(3), false).orElseThrow().from())
        .endsWith("saved-20261222T003000Z.db");
  }

  /** An owner may repeat the last command of the shell once the missing host is on again. */
  @Test
  void doesNotRepeatAFinishedRestoreByAccident() throws IOException {
    saveSnapshot("x.db");
    savePending(Stage.RESTORED);
    startFromBackup();
    hosts.forEach(ReachedHosts::reportHealthy);
    for (Optional<String> typed : List.of(NEWEST, Optional.of("x.db"))) {
      for (boolean terminal : List.of(true, false)) {
        assertThat(confirmed(typed, survey(3), terminal)).isEmpty();
        assertThat(said())
            .first()
            .asString()
            .startsWith("k3s-edge was already restored from x.db on 2026-12-22 ")
            .endsWith(Phrases.HAS_BEEN_IN_USE_SINCE + ".");
      }
    }
    progress.typed = "k3s-edge";
    assertThat(confirmed(Optional.of("x.db"), survey(3), true)).isPresent();
  }

  /** A laptop on another network reaches no host, and `up` names each of them. */
  @Test
  void keepsAPendingRestoreUntilAHostIsReached() {
    for (Stage stage : Stage.values()) {
      savePending(stage);
      decided(NEWEST, survey(0), true);
      new RestoreFinisher(upSeed(), spec, progress).tell(List.of(), survey(0).missing(), true, NOW);
      assertThat(pending()).isPresent();
    }
  }

  /** The next `up` would start an empty cluster if the request were forgotten. */
  @Test
  void keepsARequestForNewCardsUntilItIsCancelled() throws IOException {
    Optional<String> typed = Optional.of("none.db");
    assertThatThrownBy(() -> decided(typed, survey(3), false)).isInstanceOf(BadInput.class);
    assertThatThrownBy(() -> decided(PLAIN, survey(3), false)).isInstanceOf(BadInput.class);
    assertThat(said().get(0)).contains("none.db", "To cancel the restore: rm ");

    saveSnapshot("none.db");
    assertThat(confirmed(PLAIN, survey(3), false)).isPresent();
    assertThat(said().get(1))
        .startsWith("The etcd cluster \"k3s-edge\" starts with the state in none.db");
    Files.delete(folder.resolve("snapshots/restore.yml"));
    assertThat(decided(PLAIN, survey(3), false).isWanted(survey(3).hosts())).isFalse();

    Files.delete(folder.resolve("snapshots/none.db"));
    assertThatThrownBy(() -> decided(NEWEST, survey(3), false))
        .hasMessageContaining("there is no snapshot in ");
    assertThat(pending()).as("a restore without a snapshot is not kept").isEmpty();
  }

  /** Nobody has confirmed the restore, and a repair must not wait for it. */
  @Test
  void dropsAnUnconfirmedRequestForAnExistingCluster() {
    saveMark();
    savePending(Stage.TYPED);
    assertThat(decided(PLAIN, survey(3), false).isWanted(survey(3).hosts())).isFalse();
    assertThat(pending()).isEmpty();
    assertThat(said()).isEmpty();
  }
}
