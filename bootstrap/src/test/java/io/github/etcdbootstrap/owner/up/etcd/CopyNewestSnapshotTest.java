package io.github.etcdbootstrap.owner.up.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests whether `up` copies the newest snapshot before or after it changes the cluster. */
class CopyNewestSnapshotTest {
  private static final String FILE = "scheduled-20270110T120100Z.db";
  private static final String DOWNLOAD = "file .*" + FILE;

  private final ModelFleet fleet = ModelFleets.etcd(3);
  private final SeedSnapshots here = new SeedSnapshots(fleet.seed());

  @BeforeEach
  void cronSavesSnapshot() {
    ModelPi pi = fleet.pi(1);
    Content data = Content.of(pi.member().snapshot());
    String path = Layout.SNAPSHOTS.child(FILE).value();
    assertThat(pi.connect().run(HostScript.FILE.call("write", path).withInput(data)).succeeded())
        .isTrue();
    pi.report("snapshot %s 9 no 500 %s".formatted(FILE, here.clusterToken()));
  }

  private static List<String> downloadAndChanges(ModelRun run) {
    assertThat(run.calls(DOWNLOAD)).hasSize(1);
    return run.calls(DOWNLOAD + "|program (apply|restore).*");
  }

  @Test
  void aRepairWithAQuorumDoesNotWaitForTheCopy() {
    fleet.pi(3).member().stop();

    List<String> calls = downloadAndChanges(fleet.type("up").expect(0));

    assertThat(calls).hasSizeGreaterThan(1).last().asString().endsWith(FILE);
    assertThat(here.folder().names()).contains(FILE);
  }

  @Test
  void theCopyFollowsARepairThatHasFailed() {
    fleet.pi(3).member().stop();
    fleet.pi(3).answer("program apply.*", ExitCode.FAILED, "");

    List<String> calls = downloadAndChanges(fleet.type("up").expect(ExitCode.FAILED));

    assertThat(calls).hasSizeGreaterThan(1).last().asString().endsWith(FILE);
  }

  @Test
  void theCopyFollowsAnErrorThatEndsTheRun() {
    fleet.pi(3).newCard();
    fleet.knownHosts.clear();
    fleet.missingReleases = List.of("3.5.33");

    assertThat(fleet.type("up").calls("program apply.*")).isEmpty();

    assertThat(here.folder().names()).contains(FILE);
  }

  @Test
  void withoutAQuorumTheCopyComesFirst() {
    fleet.pi(2).member().stop();
    fleet.pi(3).member().stop();

    List<String> calls = downloadAndChanges(fleet.type("up").expect(0));

    assertThat(calls).hasSizeGreaterThan(1).first().asString().endsWith(FILE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"up --etcd 3.5.32", "up --etcd 3.6", "cluster restore"})
  void anUpgradeOrRestoreCopiesFirst(String command) {
    List<String> calls = downloadAndChanges(fleet.type(command + " --yes", "k3s").expect(0));

    assertThat(calls).hasSizeGreaterThan(1).first().asString().endsWith(FILE);
  }
}
