package io.github.etcdbootstrap.owner.up.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of {@link K3sGate}, without a whole command. */
class K3sPermitTest {
  private static final List<Integer> NODES = List.of(1, 2, 3, 4, 7);

  /** The exit codes of K3s' check: ready, no network, silent and down. */
  private static final Map<Character, Integer> EXITS = Map.of('r', 0, 'n', 4, 's', 1, 'd', 3);

  /**
   * @param states a letter for each of three servers and two agents, a capital if its etcd is down.
   *     `?` fails, `-` is off, `x` is off and has no line, and `u` is up and has no line
   */
  @ParameterizedTest
  @CsvSource({
    // may restart, may reboot, Pi, states, exemption
    "true, true, 1, rrr rr,",
    "true, true, 1, ddd dd,",
    "true, true, 1, Sdr rr,",
    "false, false, 1, Rdr rr,",
    "false, false, 1, rrx rr,",
    "false, false, 4, rrr sr,",
    "false, false, 1, srr rr,",
    "true, true, 1, srr rr, AGREED",
    "false, false, 1, srd rr, AGREED",
    "false, false, 1, rrd rr,",
    "false, false, 1, rrs rr,",
    "false, false, 1, rr? rr,",
    "false, false, 1, rr- rr,",
    "true, true, 1, rru rr,",
    "true, true, 1, rr- rr, EXPIRING_CERTIFICATES",
    "false, false, 1, rrd rr, EXPIRING_CERTIFICATES",
    "true, false, 1, rrd rr, LOCKOUT",
    "true, false, 1, rrr dr,",
    "true, true, 1, rrr -r,",
    "true, true, 1, rrr xr,",
    "false, false, 1, rnn nn,",
    "true, true, 1, nnn nn,",
    "true, true, 1, nrr rr,",
    "false, false, 1, nnd nn,",
    "true, false, 4, rrd rr,",
    "true, true, 4, rr- rr,",
    "false, false, 4, rrr rd,"
  })
  void aWorkingNodeGoesDownOnlyWhileTheOthersAreReady(
      boolean mayRestart,
      boolean mayReboot,
      int number,
      String states,
      K3sGate.Exemption exemption) {
    ModelFleet fleet = ModelFleets.withTwoAgents();
    Map<Integer, ReachedHost> hosts = new TreeMap<>();
    for (int pi : NODES) {
      char state = states.replace(" ", "").charAt(NODES.indexOf(pi));
      fleet.pi(pi).answer("k3s check.*", EXITS.getOrDefault(Character.toLowerCase(state), 137), "");
      if (Character.isUpperCase(state)) {
        fleet.pi(pi).member().stop();
      }
      if (state == 'x') {
        fleet.deleteLines(pi);
        fleet.pi(pi).cutPower();
        fleet.rest();
      } else if (state == 'u') {
        fleet.deleteLines(pi);
      } else if (state != '-') {
        hosts.put(pi, fleet.pi(pi).reached());
      }
    }
    K3sGate gate = gate(fleet, List.copyOf(hosts.values()), Optional.ofNullable(exemption));

    assertThat(isPermitted(() -> gate.permit(hosts.get(number)))).isEqualTo(mayRestart);
    assertThat(isPermitted(() -> gate.permitReboot(hosts.get(number)))).isEqualTo(mayReboot);
  }

  private static K3sGate gateOfServers(ModelFleet fleet) {
    return gate(fleet, ReachedHosts.of(fleet.pis.subList(0, 3)), Optional.empty());
  }

  @Test
  void theGateWaitsHalfAMinuteForAServerThatCanBeAsked() {
    ModelFleet fleet = ModelFleets.withTwoAgents();
    K3sGate gate = gateOfServers(fleet);
    ReachedHost first = gate.members().get(0);
    Instant start = fleet.now();
    assertThat(gate.objection(first)).isEmpty();
    fleet.pi(3).answer("k3s check.*", EXITS.get('d'), "");
    List<ReachedHost> withoutSecond = List.of(first, gate.members().get(2));
    assertThat(gate(fleet, withoutSecond, Optional.empty()).objection(first)).isPresent();
    assertThat(fleet.now()).isBefore(start.plusSeconds(5));

    assertThat(gate.objection(first)).isPresent();
    assertThat(fleet.now()).isBetween(start.plusSeconds(30), start.plusSeconds(45));

    fleet.pi(3).afterCall("k3s check.*", fleet.observers::clear);
    assertThat(gate.objection(first)).isEmpty();
  }

  @Test
  void aRestartAsksTheGateWhenItIsMade() {
    ModelFleet fleet = ModelFleets.withTwoAgents();
    K3sGate gate = gateOfServers(fleet);
    HostChange restart = gate.restart(gate.members().get(0), "", host -> K3sAction.AWAIT);
    fleet.pi(1).answer("k3s await.*", 1, "");
    assertThatThrownBy(restart.action()::run).hasMessageContaining("exit code 1");

    fleet.pi(3).answer("k3s check.*", EXITS.get('d'), "");

    assertThatThrownBy(restart.action()::run).hasMessageContaining("keeps running");
  }

  @Test
  void aHostWithoutK3sIsDownAndOnlyAMemberBecomesAServer() {
    ModelFleet fleet = ModelFleets.bare();
    fleet.pi(1).answer("k3s check.*", EXITS.get('r'), "");
    K3sGate gate = gateOfServers(fleet);

    assertThat(gate.state(gate.members().get(0))).isEqualTo(K3sState.DOWN);
    assertThat(gate.service(gate.members().get(0))).isEqualTo("k3s");
    assertThat(gate.service(fleet.pi(4).reached())).isEqualTo("k3s-agent");
  }

  @Test
  void aServerThatWasInstalledSinceItsReportIsAsked() {
    ModelFleet fleet = ModelFleets.withTwoAgents();
    fleet.pi(3).unreported = "k3s.*";
    K3sGate gate = gateOfServers(fleet);
    fleet.pi(3).unreported = "";

    assertThat(gate.state(gate.members().get(2))).isEqualTo(K3sState.DOWN);
    assertThat(gate.objection(gate.members().get(0))).isEmpty();
  }

  @Test
  void anAgentOnAMemberWaitsForTheOtherAgents() {
    ModelFleet fleet = ModelFleets.withTwoAgents();
    fleet.pi(7).answer("k3s check.*", EXITS.get('d'), "");
    List<ReachedHost> members = ReachedHosts.of(fleet.pis.subList(0, 4));
    K3sGate gate =
        new K3sGate(
            gateOfServers(fleet).context(),
            members,
            List.of(fleet.pi(7).reached()),
            Optional.empty());

    assertThat(gate.objection(members.get(3))).isPresent();
  }

  /** No server may write during a restore. */
  @Test
  void aServerIsStoppedAndStarted() {
    ModelFleet fleet = ModelFleets.withTwoAgents();
    K3sGate gate = gateOfServers(fleet);
    ReachedHost server = gate.members().get(0);
    List<String> calls = new ArrayList<>();
    for (String call :
        List.of("k3s-service pause", "k3s-service stop", "k3s-service start", "k3s await")) {
      fleet.pi(1).afterCall(call + ".*", () -> calls.add(call.split(" ")[1]));
    }

    K3sGate.stop(server, K3sGate.Exemption.RESTORE);
    K3sGate.stop(server, K3sGate.Exemption.LOCKOUT);
    K3sGate.start(server);
    gate.await(server);

    assertThat(calls).containsExactly("pause", "stop", "start", "await");
  }

  private static K3sGate gate(
      ModelFleet fleet, List<ReachedHost> hosts, Optional<K3sGate.Exemption> exemption) {
    UpSeed seed = new UpSeed(fleet.seed(), fleet.maker(fleet), "k3s", Optional.empty());
    UpContext context =
        new UpContext(seed, null, null, null, new RecordedProgress(), false, fleet, null);
    Map<Boolean, List<ReachedHost>> agents =
        hosts.stream().collect(Collectors.partitioningBy(host -> host.report().k3s().isAgent()));
    return new K3sGate(context, agents.get(false), agents.get(true), exemption);
  }

  private static boolean isPermitted(Runnable request) {
    try {
      request.run();
      return true;
    } catch (StepFailure refused) {
      return false;
    }
  }
}
