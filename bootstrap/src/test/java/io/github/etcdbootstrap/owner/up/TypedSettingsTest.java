package io.github.etcdbootstrap.owner.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A setting that is typed as an option is saved only after its checks and downloads. */
class TypedSettingsTest {
  @ParameterizedTest
  @ValueSource(strings = {"3.6.15", "3.5.32"})
  void aFailedDownloadLeavesTheVersionAndBlocksNoRepair(String version) {
    ModelFleet fleet = ModelFleets.etcd(3);
    Optional<Content> before = fleet.seed().read(ClusterSpec.FILE);
    fleet.missingReleases = List.of(version);

    fleet.type("up --volume-copies off --etcd " + version).expect(1).says("cannot download");

    assertThat(fleet.seed().read(ClusterSpec.FILE)).isEqualTo(before);
    assertThat(fleet.seed().read(Seed.VOLUMES)).isEmpty();
    fleet.pi(2).member().stop();
    fleet.type("up").expect(0);
  }

  @Test
  void anUpgradeInTwoStepsNeedsBothReleasesFirst() {
    ModelFleet fleet = ModelFleets.etcd(3);
    fleet.type("up --etcd 3.5.20").expect(0).says("downgraded etcd to 3.5.20");
    fleet.missingReleases = List.of("3.6.15");

    fleet.type("up --etcd 3.6").expect(1);
    assertThat(fleet.pi(1).member().version()).isEqualTo("3.5.20");

    fleet.missingReleases = List.of();
    fleet
        .type("up --etcd 3.6")
        .expect(0)
        .says("upgraded etcd to 3.6.15")
        .neverSays("updated etcd's files", "USB sticks");
  }

  @Test
  void aVersionIsNotSavedWhileNoMemberMayRestart() {
    ModelFleet fleet = ModelFleets.etcd(3);
    fleet.pi(3).cutPower();

    fleet.type("up --etcd 3.5.32").expect(4);

    assertThat(fleet.seed().read(ClusterSpec.FILE).orElseThrow().text()).contains("3.5.33");
  }

  @Test
  void aHostThatCannotGetEtcdGetsNoLine() {
    ModelFleet fleet = ModelFleets.etcd(3);
    fleet.missingReleases = List.of("3.5.33");

    fleet.type("up root@192.168.7.14").expect(1);

    fleet.type("up").expect(0);
  }

  @Test
  void anAddressIsNotSavedWithoutKeepalived() {
    ModelFleet fleet = ModelFleets.servers(3);
    fleet.pis.forEach(pi -> pi.answer("address install.*", 1, ""));

    fleet.type("up --k3s-address 192.168.7.50").expect(1).says("keepalived cannot be installed");

    fleet.type("up").expect(0);
  }
}
