package io.github.etcdbootstrap.owner.up.k3s;

import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.STARTS;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** K3s renews its certificates only when it starts. */
class UpK3sCertificatesTest {
  private final ModelFleet fleet = ModelFleets.complete();

  /** Lets the certificates of the first Pis expire after these numbers of days. */
  private void expireIn(int... days) {
    for (int i = 0; i < days.length; i++) {
      fleet.pis.get(i).k3s().expireAt(ModelFleet.START.plus(Duration.ofDays(days[i])));
    }
  }

  @Test
  void restartsTheServersWhoseCertificatesExpireSoonAndNamesUnknownNodes() {
    expireIn(61, 59, 30);
    fleet.seed().remove(AgentList.FILE);

    assertThat(fleet.type("up").expect(0).says("K3s also runs on x-k3s-m-4").pisOf(STARTS))
        .containsExactlyInAnyOrder(2, 3);
  }

  @Test
  void keepsTheOtherServersUpIfOneDoesNotComeBack() {
    expireIn(20, 20);
    fleet.pi(1).k3sFault = pi -> ModelK3s.Fault.WAITS;

    assertThat(fleet.type("up").expect(ExitCode.FAILED).pisOf(STARTS)).containsOnly(1);
  }

  /** With an expired certificate no server answers, so none may wait for another. */
  @Test
  void restartsAllServersWhoseCertificatesHaveExpired() {
    expireIn(-21, -21, -21);
    members(fleet).forEach(server -> server.k3sFault = pi -> ModelK3s.Fault.WAITS);

    assertThat(fleet.type("up").expect(ExitCode.FAILED).pisOf(STARTS)).contains(1, 2, 3);
  }

  @Test
  void leavesOutAServerWhoseClockIsNotSet() {
    expireIn(20, 20);
    fleet.pi(2).reported = List.of("clock 1600000000");

    assertThat(fleet.type("up").expect(ExitCode.FAILED).says("its clock is not set").pisOf(STARTS))
        .containsExactly(1);
  }

  @Test
  void saysSoIfARestartHasNotHelped() {
    expireIn(20);
    fleet.pi(1).answer(STARTS + ".*", 0, "");

    fleet.type("up").expect(ExitCode.FAILED).says("still expire on 2027-01-30");
  }

  /** Nothing warns of an agent's certificate, so it must not expire before those of the servers. */
  @Test
  void restartsAnAgentWhoseCertificatesExpireBeforeThoseOfTheServers() {
    expireIn(365, 365, 365, 364);
    assertThat(fleet.type("up").expect(0).pisOf(STARTS)).isEmpty();

    expireIn(365, 365, 365, 200);
    fleet.pi(4).reported = List.of("k3s-service k3s-agent /mnt/k3s");
    assertThat(fleet.type("up").expect(0).calls(STARTS))
        .singleElement()
        .asString()
        .contains("x-k3s-m-4 k3s renew", "k3s-agent /mnt/k3s");
  }
}
