package io.github.etcdbootstrap.owner.up.k3s;

import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.INSTALL;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.STARTS;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.editService;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.inSeed;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.members;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.saveInSeed;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.k3s.K3sCommandLine;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** All servers need the same token, and the same one for agents. */
class UpK3sTokensTest {
  private static final String OF_AGENTS = "--agent-token=swordfish";
  private static final String SETTINGS = K3sCommandLine.FILE.value();

  private ModelFleet fleet = ModelFleets.etcd(3);

  private void assertAllRunWith(String option) {
    assertThat(members(fleet))
        .allSatisfy(pi -> assertThat(pi.k3s().arguments()).contains(option))
        .allMatch(pi -> pi.k3s().isReady());
  }

  @Test
  void savesTheTokenThatAHostHasAndCopiesItToAll() throws IOException {
    fleet.pi(2).write(SETTINGS, "token: \"sec\\\"ret\"");
    members(fleet).forEach(pi -> pi.answer("program k3s.*", 0, ""));

    assertThat(fleet.type("up --k3s").expect(0).pisOf("program k3s")).startsWith(2);

    Path saved = fleet.home.resolve("seed/k3s-token");
    assertThat(saved).hasContent("sec\"ret");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(saved)))
        .isEqualTo("rw-------");
    assertThat(members(fleet))
        .allMatch(pi -> pi.read(Layout.PRIVATE_SEED + "/k3s-token").equals("sec\"ret"));
  }

  @Test
  void letsTheNextHostCreateTheTokenIfTheFirstFails() {
    fleet.pi(1).answer("program k3s.*", ExitCode.WRONG_INPUT, "");

    fleet.type(INSTALL).expect(ExitCode.WRONG_INPUT);

    String token = "token: \"%s\"".formatted(inSeed(fleet, "k3s-token").strip());
    assertThat(List.of(fleet.pi(2), fleet.pi(3))).allMatch(pi -> pi.read(SETTINGS).contains(token));
  }

  @Test
  void createsNoOtherTokenUntilTheHostThatHasOneIsReady() {
    fleet.pi(2).write(SETTINGS, "token: \"kept\"");
    fleet.pi(2).answer("program k3s.*", ExitCode.FAILED, "");

    fleet.type(INSTALL).expect(ExitCode.FAILED);
    assertThat(members(fleet)).filteredOn(pi -> pi.has(SETTINGS)).containsExactly(fleet.pi(2));

    saveInSeed(fleet, "k3s-token", "kept\n");
    fleet.type(INSTALL).expect(ExitCode.FAILED);
    assertThat(members(fleet)).allMatch(pi -> pi.read(SETTINGS).contains("kept"));
  }

  /** After a restore the hosts have no token, and the seed may have the token of a later K3s. */
  @Test
  void usesTheTokenOfASnapshotIfItDecryptsTheKeysOfTheCluster() throws IOException {
    Path snapshots = Files.createDirectories(fleet.home.resolve("seed/snapshots"));
    Files.writeString(snapshots.resolve("scheduled-2.k3s-token"), "K10ab::server:other\n");
    Files.writeString(snapshots.resolve("scheduled-1.k3s-token"), "K10ab::server:another\n");
    saveInSeed(fleet, "k3s-token", "later\n");
    fleet.etcd().orElseThrow().put("/bootstrap/ae448ac86c4e", "authority");

    fleet.type(INSTALL).expect(0);

    assertAllRunWith("--token=another");
  }

  /** K3s hides it, and would not start a second time without it. */
  @Test
  void givesTheTokenOfAgentsOnlyToANewCard() {
    fleet = K3sFleets.withOptions();
    fleet.pi(2).k3s().stop();
    fleet.pi(3).newCard();

    assertThat(fleet.type("up").expect(0).pisOf("rotate")).isEmpty();

    assertAllRunWith(OF_AGENTS);
    assertThat(members(fleet))
        .filteredOn(pi -> pi.has(AgentToken.SETTINGS.value()))
        .containsExactly(fleet.pi(3));
  }

  /** An earlier version of this program left the option out on a new card. */
  @Test
  void givesTheTokenOfAgentsToAServerThatWouldNotStartAgain() {
    fleet = K3sFleets.withOptions();
    editService(fleet, 1, "--disable servicelb");

    ModelRun run = fleet.type("up").expect(0).says("another token for agents on x-k3s-m-1");

    assertAllRunWith(OF_AGENTS);
    assertThat(run.pisOf("k3s reload \\S+/cred/passwd|rotate \\S+ token"))
        .containsExactly(2, 2, 1, 2, 3);
    assertThat(fleet.type("up").expect(0).pisOf(STARTS)).isEmpty();
  }

  private static void end(ModelPi server) {
    server.reported = List.of("k3s-ended cred/passwd newer than datastore");
    server.afterCall("k3s reload.*", () -> server.reported = List.of());
  }

  @Test
  void bringsAllServersBackAfterTheyHaveEnded() {
    fleet = K3sFleets.withOptions();
    members(fleet).forEach(UpK3sTokensTest::end);

    ModelRun run = fleet.type("up").expect(0);

    assertThat(run.pisOf("k3s reload")).contains(1, 2, 3);
    assertThat(run.pisOf("rotate \\S+ token")).hasSize(1);
  }

  /** The token of a server that has ended may be older than its settings. */
  @Test
  void leavesTheChoiceBetweenTwoTokensToTheOwnerUnlessOneServerHasEnded() {
    fleet = K3sFleets.withOptions();
    fleet.pi(3).write(ModelK3s.DATA + "/server/agent-token", "K10ca::node:other");

    ModelRun run =
        fleet.type("up").expect(ExitCode.FAILED).says("--agent-token").neverSays("swordfish");
    assertThat(run.pisOf(STARTS + "|rotate")).isEmpty();

    end(fleet.pi(3));
    fleet.type("up").expect(0);
    assertThat(fleet.pi(3).read(AgentToken.SETTINGS.value())).contains("swordfish");
  }
}
