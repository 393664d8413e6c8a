package io.github.etcdbootstrap.owner.up.k3s;

import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.CONFIG;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.INSTALL;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.STARTS;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.editService;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import org.junit.jupiter.api.Test;

/** Changes the options of three servers. */
class UpK3sOptionsTest {
  private static final String SERVICE = "/etc/init.d/k3s";

  private final ModelFleet fleet = K3sFleets.withOptions();

  private ModelRun change(String options) {
    return fleet.type(INSTALL + " --k3s-extra-args=" + Shell.quote(options));
  }

  private ModelRun plan(String options) {
    return fleet.type("up --plan --k3s --k3s-extra-args=" + Shell.quote(options));
  }

  private static void assertRefused(ModelRun run, String... why) {
    assertThat(run.expect(ExitCode.REFUSED).says(why).pisOf(STARTS + "|k3s-trial")).isEmpty();
  }

  @Test
  void showsTheChangeAndTakesASnapshotAndThenEachServerThatLacksIt() {
    editService(fleet, 2, "--agent-token swordfish --disable traefik");

    ModelRun run =
        change("--disable traefik")
            .expect(0)
            .says(
                "add     --disable=traefik",
                "remove  --disable=servicelb",
                "keep    --agent-token=<hidden>",
                "--disable=traefik deletes")
            .neverSays("swordfish");

    assertThat(run.calls(" snapshot|" + STARTS).get(0)).contains("snapshot");
    assertThat(run.pisOf(STARTS)).containsExactly(1, 3);
    assertThat(fleet.pi(3).k3s().arguments())
        .contains("--agent-token=swordfish", "--disable=traefik")
        .doesNotContain("--disable=servicelb");
  }

  @Test
  void aServerThatIsNotReadyGetsItsOldOptionsBack() {
    String before = fleet.pi(2).read(SERVICE);
    fleet.pi(1).write("/root/audit", "");

    ModelRun run =
        change(ModelK3s.AUDIT_OPTION + "/root/audit")
            .expect(ExitCode.FAILED)
            .says("undone", "K3s keeps exiting", "x-k3s-m-1 only");

    assertThat(run.pisOf(STARTS)).doesNotContain(3);
    assertThat(fleet.pi(2).read(SERVICE)).isEqualTo(before);
    assertThat(fleet.pi(2).k3s().isReady()).isTrue();
  }

  @Test
  void changesNothingWithoutAYes() {
    assertRefused(fleet.type("up --k3s --k3s-extra-args=--debug", "no"), "--yes");
  }

  @Test
  void restartsNoWorkingServerWhileAnotherIsNotReady() {
    fleet.pi(2).k3sFault = pi -> ModelK3s.Fault.WAITS;
    fleet.pi(2).k3s().restart();
    fleet.rest();

    ModelRun run = change("--debug");

    assertThat(run.exit()).isNotZero();
    assertThat(run.pisOf(STARTS)).doesNotContain(1, 3);
  }

  @Test
  void changesNothingWhileASettingsFileCannotBeRead() {
    fleet.pi(1).write(CONFIG, "\tdebug: true");

    assertRefused(change("--debug"), "config.yaml:1: a tab is used");
  }

  @Test
  void leavesToTheSettingsFilesWhatTheyHave() {
    members(fleet).forEach(pi -> pi.write(CONFIG, "secrets-encryption: true\ndebug: true"));

    ModelRun run =
        change("--disable servicelb --secrets-encryption").expect(0).says("config.yaml", "--debug");

    assertThat(run.pisOf(STARTS)).isEmpty();
  }

  @Test
  void refusesBeforeAnUpgradeAndAlsoInThePlan() {
    members(fleet).forEach(pi -> editService(fleet, pi.number, "--data-dir /mnt/k3s"));

    assertRefused(
        fleet.type(INSTALL + " --k3s-extra-args '' --k3s-version v1.35.1+k3s1"),
        "leaves out --data-dir=/mnt/k3s");
    plan("").expect(ExitCode.REFUSED);
    plan("-d /mnt/k3s --node-ip 192.168.7.11").expect(ExitCode.REFUSED);
    plan("-d /mnt/k3s --debug").expect(ExitCode.CHANGES_PENDING).says("add     --debug");
    plan("-d /mnt/k3s").neverSays("restart K3s", "refused");
  }

  @Test
  void optionsForAServerThatIsAddedLeaveTheOthersAlone() {
    ModelRun run =
        fleet
            .type(INSTALL + " --k3s-extra-args '--node-ip 192.168.7.15' " + fleet.pi(5).login())
            .expect(0);

    assertThat(run.pisOf(STARTS)).containsExactly(5);
    assertThat(fleet.pi(5).k3s().arguments()).contains("--node-ip=192.168.7.15");
  }

  @Test
  void aNewCardKeepsWhatBelongsToItsPiBesideTheTypedOptions() {
    editService(fleet, 3, "--agent-token swordfish --node-name x-k3s-m-3 --debug");
    fleet.pi(3).newCard();

    change("--disable traefik").expect(0);

    assertThat(fleet.pi(3).k3s().arguments())
        .contains("--node-name=x-k3s-m-3", "--disable=traefik")
        .doesNotContain("--debug");
  }

  @Test
  void refusesOptionsForTheBuiltInEtcdOnlyWhenTheyAreAdded() {
    change("--etcd-s3 --debug").expect(ExitCode.WRONG_INPUT).says("--etcd-s3 only", "`snapshots`");

    editService(fleet, 1, "--agent-token swordfish --etcd-s3");
    change("--etcd-s3 --debug").expect(0).says("warning: K3s applies --etcd-s3 only");
  }
}
