package io.github.etcdbootstrap.owner.up.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import org.junit.jupiter.api.Test;

/** Tests the advice of plain `up` when members have new cards, and etcd has no quorum. */
class LostQuorumTest {
  private final ModelFleet fleet = ModelFleets.etcd(3);

  @Test
  void twoNewCardsGetTheRestoreAsTheFirstRemedyAndItWorks() {
    fleet.pi(2).newCard();
    fleet.pi(3).newCard();

    ModelRun run = fleet.type("up").expect(ExitCode.REFUSED);
    run.says(Phrases.HAS_LOST_ITS_QUORUM_FOR_GOOD + ": x-k3s-m-2 and x-k3s-m-3");
    assertThat(run.pisOf("program apply")).isEmpty();
    assertThat(run.out().lines()).hasSizeLessThanOrEqualTo(10);

    String remedy =
        run.out().lines().filter(line -> line.contains("do: ")).findFirst().orElseThrow();
    fleet.type(remedy.replaceFirst(".*etcd-bootstrap ", ""), "yes").expect(0);
    assertThat(fleet.etcd().orElseThrow().up()).hasSize(3);
  }

  @Test
  void aPiThatIsOnlyOffMayStillCompleteTheQuorum() {
    fleet.pi(2).newCard();
    fleet.pi(3).cutPower();

    fleet.type("up").neverSays(Phrases.HAS_LOST_ITS_QUORUM_FOR_GOOD);
    fleet.pi(3).switchOn();
    fleet.type("up").expect(0);
  }
}
