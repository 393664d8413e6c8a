package io.github.etcdbootstrap.owner.up.k3s;

import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.STARTS;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.editService;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.inSeed;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.members;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.saveInSeed;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The address that K3s' servers share. */
class UpK3sAddressTest {
  private static final String ADDRESS = "192.168.7.50";
  private static final String SHARE = "up --k3s-address " + ADDRESS;
  private static final String OWN_KEEPALIVED = "keepalived /etc/runlevels/default/keepalived";

  private ModelFleet fleet = ModelFleets.servers(3);

  private void beginWithTheAddress() {
    fleet = K3sFleets.installedWith("--k3s-address " + ADDRESS);
  }

  @ParameterizedTest
  @CsvSource({
    "192.168.7.12, is the address of x-k3s-m-2",
    "192.168.7.99, is the address of x-k3s-m-1",
    "192.168.7.14, is the address of a K3s agent",
    "192.168.8.50, is not in the network of x-k3s-m-1 (192.168.7.11/24)",
    "192.168.7.255, is not in the network of x-k3s-m-1 (192.168.7.11/24)",
    "192.168.7.16, it is already in use by another machine",
  })
  void refusesAnAddressThatTheServersCannotShare(String address, String why) {
    fleet = ModelFleets.complete();
    fleet.pi(1).reported = List.of("address 192.168.7.99 wlan0 24");

    fleet.type("up --k3s-address " + address).expect(ExitCode.WRONG_INPUT).says(address, why);

    assertThat(Seed.k3sAddress(fleet.seed())).isEmpty();
  }

  @Test
  void refusesToReplaceTheOwnersKeepalived() {
    fleet.pi(2).reported = List.of(OWN_KEEPALIVED);

    fleet.type(SHARE).expect(ExitCode.WRONG_INPUT).says("x-k3s-m-2: already runs keepalived");
  }

  @Test
  void acceptsAnAddressThatAServerHoldsAlready() {
    beginWithTheAddress();
    fleet.seed().remove(Seed.K3S_ADDRESS);
    fleet.pi(1).answer("address is-free.*", 1, "");

    fleet.type(SHARE).expect(0);
  }

  @Test
  void restartsK3sOnlyWhereItsCertificateLacksTheAddress() {
    editService(fleet, 2, "--tls-san " + ADDRESS);

    ModelRun run = fleet.type(SHARE).expect(0);

    assertThat(run.pisOf(STARTS)).containsExactly(1, 3);
    assertThat(run.pisOf("address start")).containsExactly(1, 2, 3);
    assertThat(fleet.pi(2).read(SharedAddress.K3S_SETTINGS.value()))
        .contains("tls-san+: \"192.168.7.50\"");
    assertThat(fleet.pi(2).read("/etc/keepalived/keepalived.conf"))
        .contains(
            "unicast_peer {\n    192.168.7.11\n    192.168.7.13\n",
            "192.168.7.50/32 dev eth0 label eth0:k3s")
        // With it, an old keepalived stays down if the address comes after its start.
        .doesNotContain("src_ip");
    assertThat(inSeed(fleet, "kubeconfig")).contains("https://192.168.7.50:6443");
  }

  @Test
  void leavesOutAServerWhoseCertificateStillLacksTheAddress() {
    fleet.pi(2).answer("k3s-ready", 60, "");

    ModelRun run =
        fleet.type(SHARE).expect(ExitCode.FAILED).says("does not carry the shared address");

    assertThat(run.pisOf("address start")).contains(1).doesNotContain(2);
  }

  @Test
  void restartsKeepalivedIfNoServerHoldsTheAddress() {
    beginWithTheAddress();
    members(fleet).forEach(pi -> pi.write("/run/keepalived", "stuck"));

    fleet.type("up").expect(0).says(Phrases.K3S_ANSWERS_AT);

    assertThat(members(fleet)).allMatch(pi -> pi.sharedAddress().canHold(ADDRESS));
  }

  @Test
  void failsIfNoServerTakesTheAddressAlthoughK3sIsReady() {
    members(fleet).forEach(pi -> pi.answer("address (re)?start", 0, ""));

    fleet
        .type(SHARE)
        .expect(ExitCode.FAILED)
        .says("no server holds K3s' address 192.168.7.50, although", "grep Keepalived")
        .neverSays(Phrases.K3S_ANSWERS_AT);
  }

  @Test
  void failsIfK3sIsReadyNowhereWhenTheAddressIsNew() {
    members(fleet).forEach(pi -> pi.answer("k3s-ready.*", 1, ""));

    fleet.type(SHARE).expect(ExitCode.FAILED).says("K3s is not ready on any");
  }

  @Test
  void leavesTheAddressAloneWhileK3sStartsAfterAPowerCut() {
    beginWithTheAddress();
    members(fleet).forEach(ModelPi::cutPower);
    members(fleet).forEach(ModelPi::switchOn);

    assertThat(fleet.type("up").expect(0).neverSays("no server holds").pisOf("address (re)?start"))
        .isEmpty();
  }

  @Test
  void namesTheFirewallIfSeveralServersHoldTheAddress() {
    beginWithTheAddress();
    fleet.pi(2).reported = List.of("shared " + ADDRESS);

    fleet
        .type("up")
        .expect(ExitCode.FAILED)
        .says("more than one server: x-k3s-m-1, x-k3s-m-2", "VRRP");
  }

  /** That may be a member that was not reached, and does not know the new server. */
  @Test
  void startsNoNewServerWhileAnotherMachineHoldsTheAddress() {
    saveInSeed(fleet, Seed.K3S_ADDRESS, "192.168.7.16\n");

    ModelRun run = fleet.type("up").expect(ExitCode.FAILED).says("another machine answers");

    assertThat(run.pisOf("address start")).isEmpty();
  }

  @Test
  void leavesOutHostsInAnotherNetworkOrWithTheOwnersKeepalived() {
    saveInSeed(fleet, Seed.K3S_ADDRESS, ADDRESS + "\n");
    fleet.pi(1).reported = List.of("address 192.168.7.11 eth0 29");
    fleet.pi(3).reported = List.of(OWN_KEEPALIVED);

    ModelRun run = fleet.type("up").expect(ExitCode.FAILED).says("already runs keepalived");

    assertThat(run.pisOf("address start")).containsExactly(2);
  }

  @Test
  void namesAServerInTheKubeconfigOnceTheAddressIsGone() {
    beginWithTheAddress();

    fleet.type("up --k3s-address none").expect(0);

    assertThat(inSeed(fleet, "kubeconfig")).contains("https://192.168.7.11:6443");
  }

  @Test
  void leavesHostsWithoutK3sAlone() {
    ModelRun run =
        ModelFleets.etcd(3).type(SHARE).expect(0).says("once it is installed", "up --k3s");

    assertThat(run.pisOf("address (install|start)")).isEmpty();
  }
}
