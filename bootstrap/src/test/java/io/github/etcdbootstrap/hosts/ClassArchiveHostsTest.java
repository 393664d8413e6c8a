package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.LoadedClasses;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The launcher's archive of classes on a Pi is written once, and is never in the way of a repair.
 */
@Tag("cards")
@Covers({"packaging/etcd-bootstrap", "sh/cron/etcd-classes"})
class ClassArchiveHostsTest {
  private static final String NIGHT = "run-parts /etc/periodic/daily";
  private static final String FOLDER = "/var/lib/etcd-bootstrap/classes";
  private static final List<String> FAULTS =
      List.of(
          "yes | dd of=$(ls) bs=1000 seek=1000 count=9000 conv=notrunc",
          "truncate -s 3000000 *",
          "touch -d 2024-01-01 /usr/local/lib/etcd-bootstrap/etcd-bootstrap.jar");

  @AutoClose
  private final TestCluster cluster = TestCluster.withoutArchive(ClassArchiveHostsTest.class, 1);

  @Test
  void isUsedOnlyWhileItIsGood() {
    cluster.run(1, "apply").expect(0);
    shell(NIGHT);
    DiskSnapshot before = DiskSnapshot.ofAllButLogsAndData(cluster.hosts.disk(1));
    shell(NIGHT);
    assertThat(DiskSnapshot.ofAllButLogsAndData(cluster.hosts.disk(1)).changesSince(before))
        .isEmpty();

    for (String fault : FAULTS) {
      assertThat(repairsFromArchive()).isTrue();
      shell("cd " + FOLDER + " && " + fault);
      assertThat(repairsFromArchive()).as(fault).isFalse();
      shell(NIGHT);
      assertThat(shell("ls " + FOLDER).lines()).hasSize(1);
    }
    for (String card : List.of("size=1m", "ro")) {
      shell("mount -t tmpfs -o %s none %s".formatted(card, FOLDER));
      assertThat(shell(NIGHT + " 2>&1 && ls " + FOLDER)).as(card).isEmpty();
      assertThat(repairsFromArchive()).isFalse();
    }
  }

  private boolean repairsFromArchive() {
    shell("rm /etc/profile.d/etcd.sh");
    LoadedClasses loaded = LoadedClasses.by(cluster.hosts, 1, "apply");
    shell("test -s /etc/profile.d/etcd.sh");
    return loaded.lines().stream().anyMatch(line -> line.contains(".cli.Main source: shared"));
  }

  private String shell(String line) {
    return cluster.hosts.shell(1, line).expect(0).out();
  }
}
