package io.github.etcdbootstrap.owner.up.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.system.SystemRequest.Work;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a machine is switched off for a new card, and what follows. */
class ReplaceCardTest extends SystemsFixture {
  private static SystemRequest replace(String name) {
    return new SystemRequest(Work.REPLACE, Optional.empty(), Optional.of(Destination.of(name)));
  }

  @Test
  void aMachineIsSwitchedOffForANewCard() {
    hosts.get(2).onReboot = () -> hosts.get(2).isOff = true;

    assertThat(run(replace("x-k3s-m-3"))).isEqualTo(ExitCode.OK);

    assertThat(done)
        .containsSubsequence(
            "x-k3s-m-2 put /etcd-bootstrap/system/x-k3s-m-3 unknown awaiting-card",
            "x-k3s-m-3 poweroff",
            "x-k3s-m-2 del /etcd-bootstrap/disk/x-k3s-m-3");
    assertThat(restarted()).hasSize(1);
    assertThat(String.join("\n", view.said))
        .contains("take out the card", "\n  etcd-bootstrap card x-k3s-m-3\n");
  }

  @Test
  void theSameCommandSaysAgainWhatToDoWithAMachineThatIsOff() {
    String note = "/etcd-bootstrap/system/x-k3s-m-3\n2026-11-01 awaiting-card\n";
    hosts.get(0).says.put("keys", note);

    assertThat(run(replace("x-k3s-m-3"), 2)).isEqualTo(ExitCode.FAILED);

    assertThat(restarted()).isEmpty();
    assertThat(String.join("\n", view.said)).contains("\n  etcd-bootstrap card x-k3s-m-3\n");
  }

  @Test
  void podsAreLetInOnceTheNewCardIsThere() throws IOException {
    runK3sOnTheThird();
    String note = "/etcd-bootstrap/system/x-k3s-m-3\n2026-11-01 awaiting-card\n";
    hosts.forEach(host -> host.says.put("keys", note));

    assertThat(run(SystemRequest.NONE)).isEqualTo(ExitCode.OK);

    assertThat(restarted()).isEmpty();
    assertThat(done)
        .anyMatch(what -> what.endsWith(" node open x-k3s-m-3"))
        .anyMatch(what -> what.endsWith("/x-k3s-m-3 2026-11-01 current"));
  }

  @Test
  void noCardIsTakenOutWhileAnotherMachineIsBeingUpdated() {
    String note = "/etcd-bootstrap/system/x-k3s-m-1\n2026-11-01 updating\n";
    hosts.forEach(host -> host.says.put("keys", note));

    assertThat(run(replace("x-k3s-m-3"))).isEqualTo(ExitCode.REFUSED);

    assertThat(restarted()).isEmpty();
    assertThat(String.join("\n", view.said))
        .contains("an update or restart of x-k3s-m-1 is not finished");
  }

  @Test
  void theOthersNeedAMajority() {
    hosts.get(2).says.put("gate", "voters 2\npermit yes");
    assertThat(run(replace("x-k3s-m-3"))).isEqualTo(ExitCode.REFUSED);
    assertThat(restarted()).isEmpty();
    assertThat(String.join("\n", view.said))
        .contains("the others have no quorum without x-k3s-m-3");
  }

  @ParameterizedTest
  @CsvSource({"aaaaaaaaaaaa, 1", "bbbbbbbbbbbb, 0"})
  void theSameCommandReplacesOnlyTheOldCard(String card, int switchedOff) {
    String note = "/etcd-bootstrap/system/x-k3s-m-3\nunknown awaiting-card card=aaaaaaaaaaaa\n";
    hosts.forEach(host -> host.says.put("keys", note));
    hosts.get(2).look.add("card-id " + card);
    hosts.get(2).onReboot = () -> hosts.get(2).isOff = true;
    assertThat(run(replace("x-k3s-m-3"))).isEqualTo(ExitCode.OK);
    assertThat(restarted()).hasSize(switchedOff);
  }
}
