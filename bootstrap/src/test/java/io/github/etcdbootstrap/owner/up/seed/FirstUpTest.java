package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.k3s.Failover;
import io.github.etcdbootstrap.core.k3s.ReservedMemory;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The first `up` on a cluster whose stick has settings that the laptop's seed lacks. */
class FirstUpTest {
  private static final String KEPT = Layout.KEPT_SEED + "/";
  private final ModelFleet fleet = ModelFleets.servers(3);
  private final String inventory = inSeed(ClusterSpec.FILE);

  @BeforeEach
  void setUpWithAStick() {
    Stream.of(SeedRevision.FILE, Failover.FILE, ReservedMemory.FILE).forEach(fleet.seed()::remove);
    tuneHere("max-wals: 4");
    for (ModelPi pi : fleet.pis.subList(0, 3)) {
      pi.delete(Layout.PRIVATE_SEED.value());
      pi.write(KEPT + Birth.FILE, inSeed(Birth.FILE));
      pi.write(KEPT + Seed.ALERT, "https://ntfy.sh/pis");
      pi.write(
          KEPT + ClusterSpec.FILE,
          inventory + "manage-hosts: true\ntuning: {max-wals: 4, max-snapshots: 2}");
    }
  }

  @Test
  void withoutATerminalAllIsKeptAndANewCardGetsIt() {
    fleet.type("up").expect(0).says("k3s-failover.yml that this seed lacks, so they are kept");
    fleet.pi(2).newCard();
    fleet.type("up --k3s --yes").expect(0).neverSays("this seed lacks");

    assertThat(inSeed(ClusterSpec.FILE)).contains("manage-hosts", "max-wals", "max-snapshots");
    assertThat(inSeed(Seed.ALERT)).contains("ntfy.sh/pis");
    assertThat(fleet.pi(2).read(Failover.ON_NODE.value())).contains("toleration 90");
    assertThat(fleet.pi(2).read(ReservedMemory.ON_NODE.value())).isEqualTo("896");
  }

  @Test
  void theOwnerMayAgreeToDeleteThem() {
    fleet.type("up", "yes", "yes", "yes", "yes").expect(0);

    assertThat(fleet.pi(1).has(Failover.ON_NODE.value())).isFalse();
    assertThat(inSeed(Seed.ALERT)).isEmpty();
  }

  @Test
  void anotherValueIsNotAppliedIfTheOwnerDeclines() {
    tuneHere("max-wals: 9");

    fleet.type("up", "no").expect(ExitCode.WRONG_INPUT).says("tuning.max-wals");

    assertThat(fleet.pi(1).below(Layout.PRIVATE_SEED.value())).isEmpty();
  }

  private void tuneHere(String line) {
    fleet
        .seed()
        .replace(
            ClusterSpec.FILE,
            Content.of(inventory + "tuning:\n  " + line + "\n"),
            Folder.Access.ALL);
  }

  private String inSeed(String file) {
    return fleet.seed().read(file).map(Content::text).orElse("");
  }
}
