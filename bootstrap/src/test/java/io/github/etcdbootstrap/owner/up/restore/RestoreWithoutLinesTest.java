package io.github.etcdbootstrap.owner.up.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelHome;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.seed.MembershipHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a restore accounts for the voters whose lines were deleted from cluster.yml. */
class RestoreWithoutLinesTest {
  private static final String RESTORE = "cluster restore ~/x.db --yes";
  private static final String BOTH_LOST = " --lost x-k3s-m-2 --lost x-k3s-m-3";
  private static final String COPY = Layout.PRIVATE_SEED.child(ClusterSpec.FILE).value();

  private final ModelFleet fleet = ModelFleets.etcd(3);

  @BeforeEach
  void saveSnapshot() throws IOException {
    Files.write(fleet.home.resolve("x.db"), fleet.pi(1).member().snapshot());
  }

  private void switchOffTwo() {
    fleet.pi(2).cutPower();
    fleet.pi(3).cutPower();
  }

  private void assertNeedsBothNames(String command) {
    String printed = command.replace(" --yes", BOTH_LOST + " --yes");
    ModelRun refused = fleet.type(command).expect(ExitCode.REFUSED);
    refused.says("x-k3s-m-2 does not answer", "x-k3s-m-3 does not answer", printed);
    assertThat(refused.calls("take-down|unpack-files|program restore")).isEmpty();

    fleet.type(printed).says("The old data is still on x-k3s-m-2");
    assertThat(fleet.etcd().orElseThrow().members())
        .contains("x-k3s-m-1")
        .doesNotContain("x-k3s-m-2");
  }

  @ParameterizedTest
  @ValueSource(strings = {RESTORE, "cluster restore --yes"})
  void readsTheSurvivorsListWhenNoCopyHasTheLines(String command) {
    fleet.deleteLines(2, 3);
    fleet.type("up").expect(0);
    switchOffTwo();

    assertNeedsBothNames(command);
  }

  @Test
  void readsTheCopyOnAPiWhoseEtcdIsDown() {
    switchOffTwo();
    fleet.deleteLines(2, 3);
    fleet.pi(1).member().stop();

    assertNeedsBothNames(RESTORE);
  }

  @Test
  void countsVotersWithAndWithoutALineTogether() {
    switchOffTwo();
    fleet.deleteLines(3);

    fleet.type(RESTORE).expect(ExitCode.REFUSED).says(BOTH_LOST);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void linesOfNewPisDoNotHideTheOldMajority(boolean isEtcdDown) {
    switchOffTwo();
    fleet.deleteLines(2, 3);
    String lines = fleet.seed().read(ClusterSpec.FILE).orElseThrow().text();
    String more = "  x-k3s-m-4: 192.168.7.14\n  x-k3s-m-5: 192.168.7.15\n";
    fleet.seed().replace(ClusterSpec.FILE, Content.of(lines + more), Folder.Access.ALL);
    if (isEtcdDown) {
      fleet.pi(1).member().stop();
    }

    assertNeedsBothNames(RESTORE);
  }

  @Test
  void namesButDoesNotCountWhatOnlyTheMarksKnow() {
    fleet.deleteLines(2, 3);
    fleet.type("up").expect(0);
    switchOffTwo();
    fleet.pi(1).member().stop();

    fleet.type(RESTORE + BOTH_LOST + " --plan").expect(ExitCode.CHANGES_PENDING);
    fleet
        .type(RESTORE)
        .expect(0)
        .says("x-k3s-m-2 was a member once", "x-k3s-m-3 was a member once");
  }

  @Test
  void ignoresADamagedCopy() {
    switchOffTwo();
    fleet.pi(1).member().stop();
    fleet.pi(1).write(COPY, "members: [");

    fleet.type(RESTORE).expect(ExitCode.REFUSED).says(BOTH_LOST);
  }

  @Test
  void doesNotNameAMemberThatWasRemoved() {
    fleet.pi(3).cutPower();
    fleet.type("host remove x-k3s-m-3 --yes").expect(0);

    fleet.type(RESTORE, "k3s").expect(0).neverSays("x-k3s-m-3");
  }

  @Test
  void aVoterThatAnswersIsNeverLost() {
    fleet.deleteLines(2, 3);

    fleet
        .type(RESTORE + BOTH_LOST, "k3s")
        .expect(ExitCode.REFUSED)
        .says("back into cluster.yml: x-k3s-m-2: 192.168.7.12");
    assertThat(fleet.etcd().orElseThrow().up()).hasSize(3);
  }

  @Test
  void theNextUpRemembersWhoWasGivenUp() {
    switchOffTwo();
    fleet.deleteLines(2, 3);
    List<ModelFleet> cuts = new ArrayList<>();
    fleet.pi(1).afterCall("unpack-files.*", () -> cuts.add(fleet.copyInto(ModelHome.create())));
    fleet.type("cluster restore --lost X-K3S-M-2 --lost root@192.168.7.13 --yes").expect(0);

    cuts.get(0).type("up").expect(0).says("The old data is still on x-k3s-m-2 and x-k3s-m-3");
  }

  private void answerWithFirstMembers(int pi, int count, EtcdId cluster) {
    answerWith(pi, fleet.etcd().orElseThrow().statusRows().subList(0, count), cluster);
  }

  private void answerWith(int pi, List<JsonObject> rows, EtcdId cluster) {
    JsonObject status =
        Json.object("cluster", Json.object("id", cluster.toString()), "members", rows);
    fleet
        .pi(pi)
        .answer(
            "program status --json",
            0,
            new Message(Message.Kind.RESULT, Json.write(status)).json(RemedyPrinter.PLAIN));
  }

  private EtcdId clusterId() {
    return new MembershipHistory(fleet.seed().asSeed()).birth().orElseThrow().clusterId();
  }

  @Test
  void anOutdatedListDoesNotOverruleTheInventory() {
    answerWithFirstMembers(1, 1, clusterId());
    switchOffTwo();

    fleet.type(RESTORE).expect(ExitCode.REFUSED).says("is still running there", BOTH_LOST);
  }

  @Test
  void theListOfAnotherClusterDoesNotCount() {
    answerWithFirstMembers(1, 1, new EtcdId(7));
    switchOffTwo();
    fleet.deleteLines(2, 3);

    fleet.type(RESTORE).expect(ExitCode.REFUSED).says(BOTH_LOST);
  }

  /** By cluster.yml alone the first Pi would be a quorum, which needs no restore. */
  @Test
  void aQuorumOfDataHasToBeOneByEachSource() {
    switchOffTwo();
    fleet.deleteLines(2, 3);
    fleet.pi(1).member().stop();

    fleet.type("cluster restore --plan" + BOTH_LOST).neverSays("nothing is lost").says("is gone");
  }

  @Test
  void aListFromEtcdOverrulesTheCopiesOnThePis() {
    fleet.pi(3).cutPower();
    String old = fleet.pi(1).read(COPY);
    fleet.type("host remove x-k3s-m-3 --yes").expect(0);
    fleet.pi(1).write(Layout.KEPT_SEED.child(ClusterSpec.FILE).value(), old);

    fleet.type(RESTORE + " --plan").neverSays("x-k3s-m-3");
  }

  @Test
  void aVoterIsKnownByItsNameAfterAddressesWereSwapped() {
    switchOffTwo();
    fleet.deleteLines(2, 3);
    fleet.pi(1).member().stop();
    String lines = fleet.seed().read(ClusterSpec.FILE).orElseThrow().text();
    String swapped = "  x-k3s-m-4: 192.168.7.12\n  x-k3s-m-2: 192.168.7.40\n";
    fleet.seed().replace(ClusterSpec.FILE, Content.of(lines + swapped), Folder.Access.ALL);

    fleet
        .type(RESTORE + " --lost x-k3s-m-4")
        .expect(ExitCode.REFUSED)
        .says("is still running there");
  }

  /** A seed without a birth could not tell that from the list of its cluster. */
  @Test
  void aStatusWithoutAClusterHasNoList() {
    String status = "{\"cluster\": {\"id\": \"%s\"}, \"members\": []}";

    assertThat(SurvivorsList.read(status.formatted(clusterId()))).isPresent();
    assertThat(SurvivorsList.read(status.formatted(EtcdId.NOBODY))).isEmpty();
  }

  @Test
  void withoutAnySourceOnThePisOneOfThreeIsNoQuorum() {
    switchOffTwo();
    fleet.pi(1).member().stop();
    fleet.pi(1).delete(COPY, Layout.KEPT_SEED.child(ClusterSpec.FILE).value());

    fleet.type("cluster restore --plan" + BOTH_LOST).neverSays("nothing is lost").says("is gone");
  }

  @Test
  void aVoterThatNeverStartedIsOnlyMentioned() {
    List<JsonObject> rows = fleet.etcd().orElseThrow().statusRows();
    rows.get(2).add("clientUrls", new JsonArray());
    answerWith(1, rows, clusterId());
    switchOffTwo();
    fleet.deleteLines(3);

    fleet
        .type(RESTORE + " --plan --lost x-k3s-m-2")
        .says("x-k3s-m-3 was added but never started", "This restores");
  }
}
