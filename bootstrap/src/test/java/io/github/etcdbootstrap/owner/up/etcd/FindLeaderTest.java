package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import org.junit.jupiter.api.Test;

class FindLeaderTest {
  @Test
  void healthyHostsAreNoClusterUntilALeaderAnswers() {
    ModelFleet fleet = ModelFleets.etcd(3);
    fleet.pi(1).answer("stored.*", 1, "");
    fleet.pi(2).answer("stored.*", 1, "");
    fleet.type("up").expect(0);

    fleet.pi(3).answer("stored.*", 1, "");
    fleet.type("up").expect(ExitCode.FAILED).says("no member of etcd is the leader");
  }

  @Test
  void saysWhoIsMissingForAQuorum() {
    ModelFleet fleet = ModelFleets.etcd(3);
    fleet.pi(2).cutPower();
    fleet.pi(3).cutPower();
    fleet.pi(1).answer("program .*", 0, "");

    fleet
        .type("up " + fleet.pi(1).login())
        .expect(ExitCode.FAILED)
        .says("x-k3s-m-2 and x-k3s-m-3 do not answer", "and 2 are needed");
  }
}
