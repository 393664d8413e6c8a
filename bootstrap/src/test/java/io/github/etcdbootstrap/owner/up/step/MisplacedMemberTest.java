package io.github.etcdbootstrap.owner.up.step;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Another address in cluster.yml is only a typo while its Pi is healthy without it. */
class MisplacedMemberTest {
  private static final String TYPO = "but x-k3s-m-2 is healthy";

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPiThatIsSickOrHasBothAddressesIsMoving(boolean isSick) {
    ModelFleet fleet = ModelFleets.etcd(3);
    Content lines = fleet.seed().read(ClusterSpec.FILE).orElseThrow();
    fleet.seed().replace(ClusterSpec.FILE, lines.replace("7.12", "7.21"), Folder.Access.ALL);
    fleet.type("up --plan").says(TYPO);

    if (isSick) {
      fleet.pi(2).member().stop();
    } else {
      fleet.pi(2).report("address 192.168.7.21 eth0 24");
    }

    fleet.type("up --plan").neverSays(TYPO);
  }
}
