package io.github.etcdbootstrap.owner.up.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.seed.PreflightResult;
import io.github.etcdbootstrap.owner.up.seed.SeedChanges;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which data a restore chooses, and which etcd and quota it gets. */
class RestoreTest extends RestoreDecisionFixture {

  /** A new cluster has no snapshot yet. */
  @Test
  void usesTheRemainingDataIfThereIsNoSnapshot() {
    hosts.get(1).report(DATA);
    assertThat(confirmed(NEWEST, survey(3), false).orElseThrow().from()).isEqualTo("x-k3s-m-2");
  }

  /** The third Pi has the newest data, and its cable is out. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void doesNotChooseDataByItselfWhileAMemberIsSilent(boolean hasSurvivor) throws IOException {
    saveMark();
    saveSnapshot("saved-20261221T160000Z.db");
    if (hasSurvivor) {
      hosts.get(0).report(DATA);
    }

    assertThat(confirmed(NEWEST, survey(2), false)).isEmpty();
    List<String> said = said();
    assertThat(said.get(0))
        .isEqualTo("x-k3s-m-3 does not answer, " + Phrases.MAY_HAVE_NEWER_DATA + " (is off)");
    assertThat(said.get(2))
        .contains("--yes is not enough while x-k3s-m-3 may have newer data")
        .contains("gone for good: etcd-bootstrap cluster restore --lost x-k3s-m-3 --yes\n");
    assertThat(pending()).isEmpty();

    assertThat(confirmed(NEWEST, survey(2), true)).as("the owner says no").isEmpty();
    progress.yes = true;
    assertThat(confirmed(NEWEST, survey(2), true)).isPresent();
    assertThat(confirmed(Optional.of("saved-20261221T160000Z.db"), survey(2), false)).isPresent();
    gone.add("x-k3s-m-2");
    assertThat(confirmed(NEWEST, survey(2), false)).as("another member is silent").isEmpty();
    gone.add(hasSurvivor ? "X-K3S-M-3" : "root@192.168.7.13");
    assertThat(confirmed(NEWEST, survey(2), false)).isPresent();
  }

  @Test
  void aMemberWithAnotherHostKeyIsNotCalledSilent() {
    saveMark();
    Problem changed = new Problem("its host key has changed", "ssh-keygen -R 192.168.7.13");
    Destination third = survey(2).missing().get(0).destination();
    HostSurvey.Missing on = new HostSurvey.Missing(third, changed, false, false, false, true);

    assertThat(confirmed(NEWEST, new HostSurvey(survey(2).hosts(), List.of(on)), true)).isEmpty();

    assertThat(String.join("\n", said()))
        .contains("do: ssh-keygen -R")
        .doesNotContain("does not answer", "switch on");
  }

  @Test
  void namesTheSilentMemberIfThereIsNoOtherData() {
    saveMark();
    assertThat(confirmed(NEWEST, survey(2), true)).isEmpty();
    assertThat(said().get(1))
        .startsWith("refused: only x-k3s-m-3 can have the data")
        .contains("switch on and connect x-k3s-m-3");
  }

  @Test
  void rejectsAGoneHostThatIsNoMember() {
    gone.add("x-k3s-m-9");
    assertThatThrownBy(() -> confirmed(NEWEST, survey(2), false))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("--lost x-k3s-m-9: this is not a member of k3s-edge");
  }

  @Test
  void installsANewerEtcdIfNoDataCanBeLost() throws IOException {
    saveSnapshot("k.db");
    Files.write(folder.resolve("snapshots/k.db"), TestDatabase.snapshotOf("3.6.0"));
    decided(Optional.of("k.db"), survey(3), false);
    assertThat(said().get(0))
        .matches(
            "k.db was written by etcd 3.6, which etcd 3.5.2 cannot read, so k3s-edge gets etcd"
                + " 3\\.6\\.[1-9]\\d*");

    hosts.get(0).report(DATA);
    assertThat(confirmed(Optional.of("k.db"), survey(3), false)).isEmpty();
    assertThat(said().get(0))
        .startsWith("refused: k.db was written by etcd 3.6, which etcd 3.5.2 cannot read")
        .containsPattern("do: .*: etcd-bootstrap cluster restore k\\.db --etcd 3\\.6\\.\\d+");
  }

  /** There is no cluster.yml yet in which the owner could set the quota. */
  @Test
  void setsTheQuotaOfANewClusterForLargeData() throws IOException {
    saveSnapshot("k.db");
    Files.write(folder.resolve("snapshots/k.db"), TestDatabase.snapshotOf("3.6.0"));
    Files.writeString(folder.resolve("conf.yml.in"), "quota-backend-bytes: 1000\n");
    Files.delete(folder.resolve("cluster.yml"));
    decided(Optional.of("k.db"), survey(3), false);
    assertThat(said())
        .contains("k.db is larger than a new cluster accepts, so k3s-edge gets a quota of 1 GB");

    Content inventory = Content.of("cluster: k3s-edge\nmembers: {x-k3s-m-1: 192.168.7.11}\n");
    PreflightResult check = new PreflightResult(survey(3), Optional.of(inventory), List.of());
    assertThat(
            NodeConfig.quota(upSeed().plannedSpec(check, SeedChanges.NONE.withQuota(4)).tuning()))
        .isEqualTo(4L << 30);
  }

  @Test
  void saysHowToContinueIfNothingIsLeft() throws IOException {
    saveMark();
    assertThat(confirmed(NEWEST, survey(3), false)).isEmpty();
    String refusal = said().get(0);
    assertThat(refusal)
        .startsWith(
            "refused: "
                + Phrases.NOTHING_IS_LEFT_OF
                + " k3s-edge: all cards are new, and there is no ")
        .contains("  do: otherwise start an empty cluster: mv " + folder + "/birth.yml ")
        .contains(" && etcd-bootstrap up");
    assertThat(pending()).isEmpty();
    LostClusterAdvice out = new LostClusterAdvice(upSeed(), NOW);
    assertThat(out.forNewCards(survey(3))).isEqualTo(out.withoutSnapshot(survey(3))).isPresent();
    assertThat(out.forNewCards(survey(2))).as("the third host may still have its data").isEmpty();

    saveSnapshot("saved-20261221T160000Z.db");
    assertThat(Spelled.texts(out.forNewCards(survey(3)).orElseThrow().remedies()))
        .singleElement()
        .asString()
        .matches("restore the state of 2026-12-2\\d .*, 9 h ago: etcd-bootstrap cluster restore");
    hosts.get(0).report(DATA);
    assertThat(out.forNewCards(survey(3))).isEmpty();
  }

  /** A host that was off for weeks has older data than the newest snapshot. */
  @Test
  void choosesTheNewestDataOfHostsAndSnapshots() throws IOException {
    SeedSnapshots here = here();
    String stem = "scheduled-20261221T160000Z";
    saveSnapshot(stem + ".db");
    here.save(stem + SeedSnapshots.BIRTH, birth.toContent().text());
    here.save(stem + SeedSnapshots.REVISION, "700");
    RestoreChoice choice = new RestoreChoice(here, snapshots(), NOW);
    ModelPi left = hosts.get(2);
    for (String revision : List.of("700", "1.2e+07", "")) {
      left.reported = List.of(DATA, "etcd_debugging_mvcc_current_revision " + revision);
      assertThat(choice.of(Optional.empty(), survey(3).hosts()).from()).isEqualTo("x-k3s-m-3");
    }
    left.report("etcd_debugging_mvcc_current_revision 699");
    assertThat(choice.of(Optional.empty(), survey(3).hosts()).from()).endsWith(stem + ".db");
  }

  /** The third host was off during the restore, and runs alone until it joins. */
  @Test
  void keepsTheNewEtcdWhenAHostWithAnOlderOneComesBack() throws IOException {
    Files.writeString(
        folder.resolve("cluster.yml"), "etcd: {version: 3.6.14}\n", StandardOpenOption.APPEND);
    startFromBackup();
    for (ModelPi host : hosts) {
      boolean wasOff = host == hosts.get(2);
      String version = wasOff ? "3.5.2" : "3.6.14";
      host.report("etcd_server_version{server_version=\"%s\"} 1".formatted(version));
      host.write(
          Layout.PRIVATE_SEED + "/birth.yml",
          (wasOff ? birth.toContent() : seed.read(Birth.FILE).orElseThrow()).text());
    }
    assertThat(upSeed().etcd().path(survey(3).hosts(), SeedChanges.NONE).steps()).isEmpty();
  }
}
