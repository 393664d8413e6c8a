package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** If this machine loses its link, all Pis seem to be off. No message says that some work then. */
class LostLinkTest {
  private static final String REBOOT = "host reboot x-k3s-m-2 --yes";
  private static final String OTHERS_WORK = "The others keep working";
  private static final String CLUSTER_WORKS = "The cluster still works";

  private final ModelFleet fleet = ModelFleets.etcd(3);

  private void loseLink() {
    fleet.pis.forEach(ModelPi::cutPower);
  }

  @Test
  void aPiThatAloneStaysAwayIsSuspected() {
    fleet.pi(2).afterCall("take-down.*", fleet.pi(2)::cutPower);

    fleet.type(REBOOT).expect(ExitCode.FAILED).says(OTHERS_WORK, "switch it off and on");
  }

  @Test
  void thisMachineIsSuspectedIfNoPiAnswersAfterARestart() {
    fleet.pi(2).afterCall("take-down.*", this::loseLink);

    fleet
        .type(REBOOT)
        .expect(ExitCode.FAILED)
        .says("no Pi answers from this machine", "do: check that this machine is on the network")
        .neverSays(OTHERS_WORK, CLUSTER_WORKS);
  }

  @Test
  void theLastAdviceDoesNotRestOnEarlierAnswers() {
    fleet.pi(3).cutPower();
    ModelRun withLink = fleet.type("up").says(CLUSTER_WORKS);
    AtomicInteger left = new AtomicInteger(withLink.calls("stored.*").size());
    Runnable afterLastRead =
        () -> {
          if (left.decrementAndGet() == 0) {
            loseLink();
          }
        };
    fleet.pis.forEach(pi -> pi.afterCall("stored.*", afterLastRead));

    fleet.type("up").expect(ExitCode.FAILED).neverSays(CLUSTER_WORKS);
  }
}
