package io.github.etcdbootstrap.owner.up.k3s;

import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.STARTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import org.junit.jupiter.api.Test;

/** Holds which options a new card, an added server and an added agent lead to. */
class UpK3sNewServerOptionsTest {
  private static final String FIXED = "--secrets-encryption";
  private static final String WITH = " --k3s --yes --k3s-extra-args ";

  private final ModelFleet fleet =
      K3sFleets.installedWith("--k3s-extra-args '" + FIXED + " --disable=servicelb'");
  private final ModelPi added = fleet.pi(4);

  @Test
  void anAddedServerGetsTheFixedOptionsBesideTheTypedOnes() {
    K3sFleets.editService(fleet, 1, FIXED + " --disable=servicelb --node-name=x-k3s-m-1");

    ModelRun run = fleet.type("up " + added.login() + WITH + "--debug").expect(0);

    assertThat(run.pisOf(STARTS)).containsExactly(4);
    assertThat(added.k3s().arguments())
        .contains(FIXED, "--debug")
        .noneMatch(word -> word.contains("node-name"));
  }

  @Test
  void aConflictIsRefusedBeforeTheServerIsAdded() {
    fleet
        .type("up " + added.login() + WITH + "--cluster-cidr=10.60.0.0/16")
        .expect(ExitCode.REFUSED)
        .says("--cluster-cidr");

    assertThat(added.has("/etc/etcd")).isFalse();
  }

  @Test
  void optionsThatK3sRefusedAtItsFirstStartCanBeRetyped() {
    fleet
        .type("up " + added.login() + WITH + ModelK3s.AUDIT_OPTION + "/root/missing")
        .expect(ExitCode.FAILED);

    assertThat(fleet.type("up" + WITH + "--debug").expect(0).pisOf(STARTS)).containsExactly(4);
    assertThat(added.k3s().arguments()).contains(FIXED, "--debug");
  }

  @Test
  void aNewCardGetsTheOptionsOfItsNodeAndTheTypedOnesByATrial() {
    fleet.pi(3).newCard();
    fleet.rest();

    ModelRun run = fleet.type("up" + WITH + "'" + FIXED + " --debug'").expect(0);

    assertThat(run.calls("k3s install")).singleElement().asString().doesNotContain("--debug");
    assertThat(run.pisOf("k3s-trial begin")).containsExactlyInAnyOrder(1, 2, 3);
    assertThat(fleet.pi(3).k3s().arguments()).contains(FIXED, "--debug");
  }

  @Test
  void addingAnAgentNeverChangesTheOptionsOfServers() {
    ModelRun run =
        fleet
            .type("up --agent " + added.login() + WITH + "'" + FIXED + " --debug'")
            .expect(ExitCode.REFUSED)
            .says("is not for the agent");

    assertThat(run.pisOf(STARTS + "|unpack-files")).isEmpty();
  }

  @Test
  void aFailurePrintsAWayBackThatWorks() {
    fleet.pi(1).write("/root/audit", "");
    ModelRun run =
        fleet
            .type("up" + WITH + "'" + FIXED + " " + ModelK3s.AUDIT_OPTION + "/root/audit'")
            .expect(ExitCode.FAILED)
            .says("To continue: ");

    fleet
        .type(
            run.out().replaceFirst("(?s).*To take them back: etcd-bootstrap ([^\\n]*).*", "$1"),
            "yes")
        .expect(0);

    assertThat(fleet.pi(1).k3s().arguments())
        .contains(FIXED, "--disable=servicelb")
        .noneMatch(word -> word.contains("audit"));
  }
}
