package io.github.etcdbootstrap.owner.up.k3s;

import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.STARTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Gives K3s what it needs of Alpine. */
class UpK3sNeedsTest {
  private static final String MEET = "k3s-needs meet";

  private final ModelFleet fleet = ModelFleets.servers(3);
  private final ModelPi server = fleet.pi(2);

  @Test
  void leavesAHostWithoutK3sAlone() {
    assertThat(ModelFleets.etcd(3).pi(1).has(Layout.K3S_NEEDS.value())).isFalse();
  }

  @Test
  void meetsANeedAgainThatWasUndone() {
    server.delete("/etc/conf.d/k3s-needs");

    fleet.type("up --plan").expect(ExitCode.CHANGES_PENDING);
    assertThat(fleet.type("up").expect(0).pisOf(MEET + "|" + STARTS)).containsExactly(2);
  }

  @Test
  void failsWhileADiskOfK3sIsMissing() {
    server.reported = List.of("k3s-need blocked /etc/fstab has a disk for /var/lib/rancher");

    assertThat(
            fleet
                .type("up")
                .expect(ExitCode.FAILED)
                .says("a disk for /var/lib/rancher", "mount")
                .pisOf(MEET))
        .isEmpty();
  }

  @Test
  void namesWhatIsLeftUntilTheHostRestarts() {
    server.reported = List.of("k3s-need deferred nftables", "k3s-need missing a mount");
    server.answer("k3s-needs check", 0, "deferred nftables\nmissing a mount");

    fleet.type("up").expect(0).says("K3s lacks a mount", "nftables on x-k3s-m-2");
    fleet.type("host reboot x-k3s-m-2 --yes").expect(0).neverSays("nftables");
  }

  /** The failure also keeps `host update` from installing a kernel with which K3s would end. */
  @Test
  void failsIfTheNextStartOfK3sCannotBePrepared() {
    server.delete(Layout.K3S_NEEDS.value());
    server.answer(MEET, 1, "");

    fleet.type("up").expect(ExitCode.FAILED).says("cannot be prepared for K3s");
  }
}
