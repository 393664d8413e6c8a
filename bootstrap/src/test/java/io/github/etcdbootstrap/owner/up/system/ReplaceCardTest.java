package io.github.etcdbootstrap.owner.up.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.DiskWarning;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a machine is switched off for a new card, and what follows. */
class ReplaceCardTest extends SystemsFixture {
  private static final String REPLACE = "host replace-card x-k3s-m-3 --yes";
  private static final String NEXT = "\n  etcd-bootstrap card x-k3s-m-3\n";

  @Test
  void aMachineIsSwitchedOffForANewCardAndTheSameCommandSaysSoAgain() {
    etcd().put(DiskWarning.KEYS + "x-k3s-m-3", "worn");
    fleet.pi(3).afterCall("take-down off", () -> assertThat(noteOf(3)).contains("awaiting-card"));

    takesDown(REPLACE, 3).expect(0).says("take out the card", NEXT);

    assertThat(fleet.pi(3).staysOff()).isTrue();
    assertThat(etcd().withPrefix(DiskWarning.KEYS)).isEmpty();
    takesDown(REPLACE).expect(ExitCode.FAILED).says(NEXT);
  }

  @Test
  void podsAreLetInOnceTheNewCardIsThere() {
    runK3s();
    cordon(3);
    note(3, "2026-11-01 awaiting-card");

    takesDown("up").expect(0);

    assertThat(isCordoned(3)).isFalse();
    assertThat(noteOf(3)).endsWith(" current");
  }

  @Test
  void noCardIsTakenOutWhileAnotherMachineIsBeingUpdated() {
    note(1, "2026-11-01 updating");

    takesDown(REPLACE)
        .expect(ExitCode.REFUSED)
        .says("an update or restart of x-k3s-m-1 is not finished");
  }

  @Test
  void theOthersNeedAMajority() {
    fleet = ModelFleets.etcd(2);

    takesDown("host replace-card x-k3s-m-2 --yes")
        .expect(ExitCode.REFUSED)
        .says("the others have no quorum without x-k3s-m-2");
  }

  @ParameterizedTest
  @CsvSource({"aaaaaaaaaaaa, 1", "bbbbbbbbbbbb, 0"})
  void theSameCommandReplacesOnlyTheOldCard(String card, int switchedOff) {
    note(3, "unknown awaiting-card card=aaaaaaaaaaaa");
    fleet.pi(3).report("card-id " + card);

    assertThat(fleet.type(REPLACE).expect(0).calls(TAKE_DOWN)).hasSize(switchedOff);
  }
}
