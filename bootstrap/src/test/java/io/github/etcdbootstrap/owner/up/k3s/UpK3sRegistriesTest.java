package io.github.etcdbootstrap.owner.up.k3s;

import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.CONFIG;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.STARTS;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.members;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.saveInSeed;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Takes the seed's registries.yaml to three servers. */
class UpK3sRegistriesTest {
  private final ModelFleet fleet = ModelFleets.servers(3);

  @BeforeEach
  void aFileInTheSeed() {
    saveInSeed(fleet, Seed.REGISTRIES, "mirrors: {}\n");
  }

  @Test
  void sparesANodesOwnFileAndStopsAtTheFirstFailure() {
    fleet.pi(1).write(ModelK3s.REGISTRIES, "configs: {}");
    fleet.pi(2).k3sFault = pi -> ModelK3s.Fault.WAITS;

    ModelRun run =
        fleet
            .type("up", "no")
            .expect(ExitCode.FAILED)
            .says("x-k3s-m-1 keeps its own", "without the change either");

    assertThat(run.pisOf(STARTS)).containsOnly(2);
    assertThat(members(fleet))
        .map(pi -> pi.read(ModelK3s.REGISTRIES))
        .containsExactly("configs: {}", "", "");
  }

  @Test
  void aFileThatIsLikeTheSeedsNeedsNoQuestionAndNoRestart() {
    fleet.pi(1).write(ModelK3s.REGISTRIES, "mirrors: {}");

    assertThat(fleet.type("up", "no").expect(0).neverSays("its own").pisOf(STARTS))
        .containsExactly(2, 3);
    assertThat(fleet.pi(1).read(ModelK3s.REGISTRIES))
        .isEqualTo(fleet.pi(2).read(ModelK3s.REGISTRIES));
  }

  @Test
  void namesAMissingCertificateAndRestartsNoK3sThatCouldNotReadItsSettings() {
    saveInSeed(fleet, Seed.REGISTRIES, "configs: {a: {tls: {ca_file: ca.pem}}}");
    fleet.pi(1).write(CONFIG, "\tdebug: true");

    ModelRun run =
        fleet
            .type("up")
            .expect(ExitCode.FAILED)
            .says("config.yaml:1: a tab is used", "x-k3s-m-1 lacks ca.pem");

    assertThat(run.pisOf(STARTS)).isEmpty();
  }

  @Test
  void aWrongFileChangesNoNodeAndHoldsUpNoRepairAndFailsNoJob() {
    fleet.type("up").expect(0);
    String before = fleet.pi(3).read(ModelK3s.REGISTRIES);
    fleet.pi(3).newCard();
    fleet.pi(3).write(ModelK3s.REGISTRIES, before);
    saveInSeed(fleet, Seed.REGISTRIES, "mirror: {}");

    assertThat(fleet.type("up").expect(ExitCode.WRONG_INPUT).pisOf(STARTS)).containsExactly(3);
    fleet.type("host reboot x-k3s-m-1 --yes").expect(0).says("warning: ", "registries.yaml");

    assertThat(members(fleet)).allMatch(pi -> pi.k3s().registries().equals(before));
  }
}
