package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelObjects;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** A plan refuses what the run would refuse, and a question says what will happen. */
class K3sQuestionsTest {
  private final ModelFleet fleet = ModelFleets.complete();

  @Test
  void thePlanRefusesAnOlderVersion() {
    fleet
        .type("up --k3s --k3s-version v1.33.1+k3s1 --plan")
        .expect(ExitCode.WRONG_INPUT)
        .says("an older version such as v1.33.1+k3s1");
  }

  @Test
  void anUpgradeNamesTheAgentsToo() {
    fleet
        .type("up --k3s --k3s-version v1.35.1+k3s1", "yes")
        .expect(0)
        .says("then on x-k3s-m-4 (v1.34.3+k3s1)")
        .neverSays("installed the K3s agent");
  }

  @Test
  void anAddedServerIsAnnouncedWithTheVersionOfTheOthers() {
    fleet.type("up " + fleet.pi(5).login()).expect(0);

    fleet
        .type("up --k3s", "yes")
        .expect(0)
        .says("This installs K3s on x-k3s-m-5", "INSTALL_K3S_VERSION=" + ModelFleets.K3S_VERSION)
        .neverSays("Once etcd is up", "INSTALL_K3S_CHANNEL");
  }

  @Test
  void theQuestionNamesAnAgentThatTheSameRunAdds() {
    ModelFleet bare = ModelFleets.etcd(3);

    bare.type("up --k3s --agent " + bare.pi(4).login(), "yes")
        .expect(0)
        .says("x-k3s-m-3, and then its agent on root@192.168.7.14");
  }

  @Test
  void aRestoreSaysThatItsSnapshotPredatesAnUpgrade() throws IOException {
    String node =
        ModelObjects.base64(
            fleet.etcd().orElseThrow().node("x-k3s-m-1").orElseThrow(), fleet.now());
    Files.write(
        fleet.home.resolve("old.db"),
        TestDatabase.snapshotWith(K3sNode.KEYS + "x-k3s-m-1", Base64.getDecoder().decode(node)));
    fleet.type("cluster restore ~/old.db --plan").neverSays("before the upgrade");
    fleet.type("up --k3s --yes --k3s-version v1.35.1+k3s1").expect(0);

    fleet
        .type("cluster restore ~/old.db", "no")
        .expect(ExitCode.REFUSED)
        .says("of K3s v1.34.3+k3s1, from before the upgrade. The Pis keep v1.35.1+k3s1");
  }

  @Test
  void thePlanRefusesRestartsWhileAMemberIsOff() {
    fleet.pi(2).cutPower();
    fleet.rest();

    fleet
        .type("up --plan --etcd 3.5.32")
        .expect(ExitCode.REFUSED)
        .says("switch on or repair x-k3s-m-2");
  }
}
