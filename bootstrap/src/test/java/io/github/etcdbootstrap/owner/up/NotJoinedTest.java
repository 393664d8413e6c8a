package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A line is saved before its Pi has joined, which that Pi may never do. */
class NotJoinedTest {
  private static final String REMOVE = "host remove x-k3s-m-5";

  @ParameterizedTest
  @ValueSource(strings = {"up root@192.168.7.15", "up --agent root@192.168.7.15"})
  void theWayOutIsNamed(String command) {
    ModelFleet fleet = ModelFleets.servers(3);
    fleet.pi(5).answer("(java|k3s-download|program apply).*", 1, "network error");
    fleet.type(command).expect(1).says(REMOVE);

    fleet.pi(5).cutPower();
    fleet.type("up").expect(1).says(REMOVE).neverSays("no other may fail");

    fleet.type(REMOVE + " --yes").expect(0);
    fleet.type("up").expect(0);
  }

  @Test
  void itIsNotNamedForAMemberOrAnAgentThatIsOff() {
    ModelFleet fleet = ModelFleets.complete();
    fleet.pi(3).cutPower();
    fleet.pi(4).cutPower();

    fleet.type("up").expect(1).neverSays("host remove");
  }
}
