package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.k3s.Failover;
import io.github.etcdbootstrap.core.k3s.NodeSetting;
import io.github.etcdbootstrap.core.k3s.ReservedMemory;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which nodes reserve memory for etcd and K3s, and which get the settings for failover. */
@Tag(TestClasses.SLOW)
class UpNodeSettingsTest {
  private static final String USUAL = "coredns-pods 5\ntoleration 90";
  private static final String SPREAD = "k3s-needs coredns";

  private final ModelFleet fleet = ModelFleets.complete();

  private Stream<String> reserved() {
    return fleet.pis.stream().limit(4).map(pi -> pi.read(ReservedMemory.ON_NODE.value()));
  }

  private Stream<String> failover() {
    return fleet.pis.stream().limit(4).map(pi -> pi.read(Failover.ON_NODE.value()));
  }

  private void assertNoneHasSettings() {
    assertThat(Stream.concat(reserved(), failover())).containsOnly("");
    assertThat(Stream.of(NodeSetting.values()))
        .allMatch(setting -> fleet.seed().read(setting.inSeed()).isEmpty());
  }

  private void withoutSettings() {
    fleet.seed().remove(ReservedMemory.FILE);
    fleet.seed().remove(Failover.FILE);
    fleet.type("up").expect(0);
  }

  private void replaceCards() {
    fleet.pi(2).newCard();
    fleet.pi(4).newCard();
    fleet.type(K3sFleets.INSTALL).expect(0);
  }

  @Test
  void aNewClusterHasBothAlsoOnNewCards() {
    replaceCards();

    assertThat(reserved()).containsExactly("896", "896", "896", "512");
    assertThat(failover()).containsExactly(USUAL, USUAL, USUAL, "");
  }

  @Test
  void theTolerationNeverBecomesAnOptionOfTheOwners() {
    replaceCards();
    addServer();

    assertThat(fleet.pi(5).k3s().arguments()).anyMatch(option -> option.contains("toleration"));
    assertThat(fleet.pis).noneMatch(pi -> pi.read("/etc/init.d/k3s").contains("toleration"));
    fleet
        .type(K3sFleets.INSTALL + " --k3s-extra-args '--disable traefik'")
        .expect(0)
        .neverSays("toleration");
  }

  @Test
  void theOwnersTolerationReachesANewCardEvenIfItIsTheSame() {
    String own = "--kube-apiserver-arg=default-unreachable-toleration-seconds=90";
    fleet.type(K3sFleets.INSTALL + " --k3s-extra-args '%s'".formatted(own)).expect(0);
    replaceCards();

    assertThat(fleet.pi(2).read("/etc/init.d/k3s")).containsOnlyOnce("toleration").contains(own);
  }

  @Test
  void coreDnsIsSpreadAfterAChangeButNotInAQuietRun() {
    assertThat(addServer().pisOf(SPREAD)).hasSize(1);
    assertThat(fleet.type("host remove x-k3s-m-5 --yes").expect(0).pisOf(SPREAD)).hasSize(1);
    assertThat(fleet.type("up").expect(0).pisOf(SPREAD)).isEmpty();
  }

  @Test
  void aFailureToSpreadCoreDnsHoldsUpNoJob() {
    fleet.pis.forEach(pi -> pi.answer(".*" + SPREAD, 1, "request timed out"));

    addServer().says("warning: some nodes may lack their CoreDNS", "request timed out");
  }

  @Test
  void anExistingClusterGetsNoneWithAnAddedServer() {
    withoutSettings();

    assertThat(addServer().pisOf(SPREAD)).isEmpty();
    assertNoneHasSettings();
  }

  private ModelRun addServer() {
    return fleet.type(K3sFleets.INSTALL + " " + fleet.pi(5).login()).expect(0);
  }

  @Test
  void anExistingClusterGetsNoneUnasked() {
    withoutSettings();
    replaceCards();

    assertNoneHasSettings();
  }

  @Test
  void aClusterThatIsRestoredOnNewCardsGetsNoneUnasked() throws IOException {
    withoutSettings();
    Files.write(fleet.home.resolve("x.db"), fleet.pi(1).member().snapshot());
    K3sFleets.members(fleet).forEach(ModelPi::newCard);

    assertThat(fleet.type("cluster restore ~/x.db --yes").expect(0).pisOf("k3s install"))
        .contains(1, 2, 3);
    assertNoneHasSettings();
  }

  @Test
  void aChangeRestartsNoK3s() {
    K3sFleets.saveInSeed(fleet, ReservedMemory.FILE, "\uFEFFserver: 900Mi\r\nagent: 0\r\n");

    K3sFleets.saveInSeed(fleet, Failover.FILE, "\uFEFFtoleration: 45\r\n");

    assertThat(fleet.type("up").expect(0).pisOf(K3sFleets.STARTS)).isEmpty();
    assertThat(failover().limit(3)).containsOnly("coredns-pods 0\ntoleration 45");
    assertThat(reserved()).containsExactly("900", "900", "900", "");
  }

  @ParameterizedTest
  @CsvSource({
    "k3s-memory.yml, server: 1G, 1G",
    "k3s-memory.yml, server: -5Mi, -5Mi",
    "k3s-memory.yml, agents: 5Mi, agents",
    "k3s-failover.yml, toleration: 2m, 2m",
    "k3s-failover.yml, coredns: 3, coredns-pods"
  })
  void aWrongFileIsNamedAndChangesNothing(String file, String text, String named) {
    K3sFleets.saveInSeed(fleet, file, text);

    fleet.type("up").expect(ExitCode.WRONG_INPUT).says(file, named);
    assertThat(reserved()).containsExactly("896", "896", "896", "512");
    assertThat(failover()).containsExactly(USUAL, USUAL, USUAL, "");
  }
}
