package io.github.etcdbootstrap.owner.up.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestorePlanTest {
  private static final String OLDER = "scheduled-20270110T120100Z";
  private static final String NEWER = "scheduled-20270110T120200Z";

  private final ModelFleet fleet = ModelFleets.etcd(3);

  private void cronSaves(ModelPi pi, String stem, int revision, byte[] data) {
    String file = Layout.SNAPSHOTS + "/" + stem;
    pi.report(
        "snapshot %s.db 9 no %d %s"
            .formatted(stem, revision, new SeedSnapshots(fleet.seed()).clusterToken()));
    pi.write(file + SeedSnapshots.BIRTH, fleet.seed().read(Birth.FILE).orElseThrow().text());
    assertThat(
            pi.connect()
                .run(HostScript.FILE.call("write", file + ".db").withInput(Content.of(data)))
                .succeeded())
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void thePlanNamesTheSnapshotThatTheRunOffers(boolean isNewerIntact) {
    byte[] data = fleet.pi(1).member().snapshot();
    cronSaves(fleet.pi(1), OLDER, 500, data);
    fleet.type("up").expect(0);
    cronSaves(fleet.pi(2), NEWER, 600, isNewerIntact ? data : new byte[600]);
    String chosen = (isNewerIntact ? NEWER : OLDER) + ".db";

    fleet
        .type("cluster restore --plan")
        .says(chosen + "; everything", "etcd-bootstrap cluster restore " + chosen, "stop K3s");
    fleet.type("cluster restore", "no").says(chosen + "; everything");
  }
}
