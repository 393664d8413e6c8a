package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

class SetupRecordTest {
  private static final String SERVERS = "up --k3s --k3s-version " + ModelFleets.K3S_VERSION;
  private static final String SETUP = SERVERS + " --agent root@192.168.7.14";
  private static final String UNFINISHED = "the installation of K3s is not finished";

  private final ModelFleet fleet = ModelFleets.etcd(3);

  private void interruptSetup() {
    fleet
        .pi(1)
        .afterCall(
            "(?s)k3s install.*",
            () -> {
              throw new CancellationException();
            });
    assertThatThrownBy(() -> fleet.type(SETUP, "yes")).isInstanceOf(CancellationException.class);
    fleet.observers.clear();
    fleet.rest();
  }

  @Test
  void plainUpPrintsTheCommandThatFinishesAnInterruptedSetup() {
    interruptSetup();

    fleet.type("up").says(UNFINISHED, "do: etcd-bootstrap " + SETUP);

    fleet.type(SETUP, "yes").expect(0);
    fleet.type("up").expect(0).neverSays(UNFINISHED);
  }

  @Test
  void theAgentIsNamedUntilItHasJoined() {
    interruptSetup();

    fleet.type(SERVERS + " --yes").expect(0).says(UNFINISHED, SETUP);
    fleet.type("up --agent root@192.168.7.17").expect(0).neverSays(UNFINISHED);
  }

  @Test
  void aDeclinedSetupIsNotUnfinished() {
    fleet.type(SERVERS, "no");

    fleet.type("up").expect(0).neverSays(UNFINISHED);
  }
}
