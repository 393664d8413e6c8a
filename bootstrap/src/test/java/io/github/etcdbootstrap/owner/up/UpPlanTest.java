package io.github.etcdbootstrap.owner.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelHome;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the words of `--plan` for each command, and that it cannot change anything. */
class UpPlanTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cluster defrag                 | x-k3s-m-2: shrink its database: 91 MB
          up --k3s                       | x-k3s-m-3: install K3s (channel stable);--volume-copies off
          cluster restore ~/backup.db    | is running. This restores
          up --alert-file ~/address      | save the address for messages, and send a first one
          up --k3s-address 192.168.7.10  | save 192.168.7.10 as K3s' address
          up --volume-copies off         | turn copies of K3s' volumes to `off`
          volume restore home/photos     | restore the volume home/photos
          up --k3s --agent root@192.168.7.14 | x-k3s-m-4: install the K3s agent
          host remove x-k3s-m-3          | x-k3s-m-3 leaves the cluster;their data are deleted there
          cluster destroy                | This deletes K3s with everything in it
          host update                    | x-k3s-m-1: update 1 package
          host reboot                    | x-k3s-m-3: restart
          host replace-card x-k3s-m-3    | x-k3s-m-3: copy its volumes once more, and switch it off
          cluster lock-out x-k3s-m-3     | x-k3s-m-3 is removed from the cluster
          """)
  void saysWhatEachCommandDoesAndChangesNothing(String line, String planned) throws IOException {
    ModelFleet fleet = ModelFleets.etcd(3);
    Files.write(fleet.home.resolve("backup.db"), TestDatabase.snapshot());
    Files.writeString(fleet.home.resolve("address"), "/bin/cat\n");
    fleet.offeredKernel = "6.2-rpi";
    fleet.pi(2).member().resize(91_000_000);
    if (line.contains("lock-out")) {
      fleet.pi(3).cutPower();
    }

    plan(fleet, line).says(planned.split(";"));
  }

  private static ModelRun plan(ModelFleet fleet, String line) {
    Map<String, String> before = ModelHome.read(fleet.home);
    List<String> changes = ReachedHosts.changesIn(fleet);
    ModelRun run = fleet.type(line + " --plan").expect(ExitCode.CHANGES_PENDING);
    assertThat(ModelHome.read(fleet.home)).isEqualTo(before);
    assertThat(changes).isEmpty();
    return run;
  }

  @Test
  void namesAPiWhoseFilesHaveChanged() {
    ModelFleet fleet = ModelFleets.etcd(1);
    fleet.pi(1).delete(Layout.PRIVATE_SEED + "/client.pem");

    plan(fleet, "up").says("x-k3s-m-1: copy what has changed there, then update etcd");
  }

  @Test
  void plansANewCluster() {
    plan(ModelFleets.listed(1), "up --k3s")
        .says("then set up etcd", "x-k3s-m-1: install K3s", "client.pem: issue it");
    plan(ModelFleets.bare(), "up --k3s root@192.168.7.14").says("create a seed in ~/seed");
  }

  @Test
  void checksTheNetworkOfANewAgent() {
    ModelFleet fleet = ModelFleets.etcd(1);
    fleet.pi(4).report("address 10.42.0.14 eth1 24");

    fleet
        .type("up --plan --k3s --agent root@192.168.7.14")
        .expect(ExitCode.WRONG_INPUT)
        .says(Phrases.THIS_HOST_USES + " 10.42.0.14 (eth1)");
  }

  @Test
  void namesTheVersionsOnTheWayToAnother() {
    assertThat(plan(ModelFleets.etcd(1), "up --etcd 3.7.4").out())
        .containsPattern("etcd 3\\.5\\.33 → .*3\\.6\\.\\d+ → 3\\.7\\.4");
  }

  /** This is what ensures that the plan of a new step cannot change anything either. */
  @Test
  void hostsAndSeedCannotBeChanged() {
    ModelFleet fleet = ModelFleets.listed(1);
    RemoteHosts hosts = (to, mayAsk) -> fleet.pi(1).connect();
    RemoteHost host = hosts.readOnly().connect(Destination.of("pi"), false);

    assertThatThrownBy(() -> host.run(HostScript.PROGRAM.call("defrag")))
        .hasMessageStartingWith("`up --plan` must not ");
    assertThatThrownBy(() -> fleet.seed().readOnly().remove(ClusterSpec.FILE))
        .hasMessageStartingWith("`up --plan` must not ");
  }
}
