package io.github.etcdbootstrap.member.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.Retention;
import io.github.etcdbootstrap.core.model.ServiceFiles;
import io.github.etcdbootstrap.core.model.SnapshotSchedule;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.member.change.Change;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The files that a run installs so that cron takes snapshots. */
class SnapshotSetupTest extends ObservedHost {
  private static final SnapshotSchedule NAMED =
      new SnapshotSchedule(Duration.ofHours(6), Retention.ofNewest(9), Optional.empty(), true);

  private static final ServiceFiles WITH_PROGRAM =
      new ServiceFiles(
          ExampleCluster.SERVICE_FILES.initScript(),
          ExampleCluster.SERVICE_FILES.confD(),
          ExampleCluster.SERVICE_FILES.runner(),
          ExampleCluster.SERVICE_FILES.addressCheck(),
          ExampleCluster.SERVICE_FILES.etcdctl(),
          ExampleCluster.SERVICE_FILES.snapshots(),
          ExampleCluster.SERVICE_FILES.disk(),
          ExampleCluster.SERVICE_FILES.classes(),
          ExampleCluster.SERVICE_FILES.defrag(),
          ExampleCluster.SERVICE_FILES.cardQueue(),
          ExampleCluster.SERVICE_FILES.alert(),
          ExampleCluster.SERVICE_FILES.alertSender(),
          () -> List.of(new NodeFile(Layout.JAR, Content.of("this program"), DesiredState.TEXT)));

  private final HostPath cron = Layout.SERVICES.child(Layout.CRON);

  @Test
  void membersTakeSnapshotsAtDifferentHours() {
    assertThat(script(1, NAMED)).contains("EVERY=21600\nAFTER=0\n");
    assertThat(script(2, NAMED)).contains("AFTER=7200\n");
    assertThat(script(3, NAMED)).contains("AFTER=14400\n");
    assertThat(script(1, SnapshotSchedule.NONE)).contains("EVERY=0\n");
    assertThat(script(1, NAMED)).contains("KEEP=9 0 0\n");
    assertThat(script(1, SnapshotSchedule.DEFAULT)).contains("KEEP=2 3 2\n");
  }

  private String script(int member, SnapshotSchedule schedule) {
    NodeConfig config = ExampleCluster.config(ExampleCluster.withSnapshots(schedule), member);
    return DesiredState.of(config, observe(), ExampleCluster.SERVICE_FILES)
        .file(Layout.SNAPSHOT_SCRIPT)
        .content()
        .text();
  }

  @Test
  void cronIsEnabledIfItIsInstalledButOff() {
    assertThat(planned(NAMED)).noneMatch(line -> line.contains("crond"));
    text(cron, "#!/sbin/openrc-run\n");
    assertThat(planned(NAMED)).contains("turn on crond, which takes the snapshots");
    assertThat(planned(SnapshotSchedule.NONE)).noneMatch(line -> line.contains("crond"));
    world.host.makeFolder(Layout.CRON_LINK.parent(), Ownership.root(0755));
    world.host.link(Layout.CRON_LINK, cron.value());
    assertThat(planned(NAMED)).noneMatch(line -> line.contains("crond"));
  }

  @Test
  void theProgramIsInstalledIfThereIsEnoughSpace() {
    String writes = "write " + Layout.JAR;
    assertThat(planned(SnapshotSchedule.DEFAULT)).contains(writes);
    almostFull();
    assertThat(planned(SnapshotSchedule.DEFAULT)).doesNotContain(writes);
  }

  private void almostFull() {
    HostPath root = HostPath.of("/");
    var disks = Set.of("179:0");
    world.host.mounts.put(
        root, new Host.Mount(root, "ext4", true, disks, "SERIAL-1", "x", 190L << 20));
  }

  /** A baked card runs the program at each boot. An older one would stop at the new key. */
  @Test
  void aNewProgramReplacesAnOldOneBeforeANewKeyEvenOnAFullCard() {
    almostFull();
    world.seed.files.put("cluster.yml", Content.of("snapshots: true"));
    String replaces = "replace " + Layout.JAR;
    assertThat(planned(NAMED)).as("a host that runs nothing at boot").doesNotContain(replaces);
    text(Layout.JAR, "an older program");
    assertThat(planned(NAMED)).contains(replaces);
    assertThat(planned(SnapshotSchedule.DEFAULT)).doesNotContain(replaces);
    world.host.makeFolder(Layout.KEPT_SEED, Ownership.ROOT_ALONE);
    text(Layout.KEPT_SEED.child("cluster.yml"), "snapshots: true");
    assertThat(planned(NAMED)).as("a host that has the key already").doesNotContain(replaces);
  }

  private List<String> planned(SnapshotSchedule schedule) {
    NodeConfig config = ExampleCluster.config(ExampleCluster.withSnapshots(schedule), 1);
    var facts = observe();
    return HostChanges.between(facts, DesiredState.of(config, facts, WITH_PROGRAM)).now().stream()
        .map(Change::describe)
        .toList();
  }
}
