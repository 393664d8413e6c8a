package io.github.etcdbootstrap.member.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.LocalMember.OwnHealth;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests what `verify` reports about disk, snapshots and alerts. */
class VerifyHostTest extends ReadOnlyCommandFixture {
  @Test
  void reportsAFullOrReadOnlyDisk() {
    sessions.run("apply");
    setDisk(true, 12 << 20);
    Ran full = sessions.run("verify");
    assertThat(full.exit()).isEqualTo(1);
    assertThat(full.out())
        .contains(
            "disk of /var/lib/etcd: the disk of / is nearly full: 12 MiB left, and etcd"
                + " stops when none is\n");
    assertThat(full.err()).contains("  do: delete files that you do not need");

    setDisk(false, 1L << 30);
    sessions.world.cluster.health = () -> OwnHealth.SILENT;
    Ran readOnly = sessions.run("verify");
    assertThat(readOnly.exit()).isEqualTo(1);
    assertThat(readOnly.err())
        .contains(
            "  seen: the disk of / has become read-only, so etcd cannot write\n"
                + "  do: it is probably failing: replace it. `dmesg` shows its errors\n")
        .doesNotContain(Layout.LOG.value());
  }

  private void setDisk(boolean writable, long freeBytes) {
    Host.Mount old = sessions.world.host.mounts.get(HostPath.of("/"));
    sessions.world.host.mounts.put(
        old.point(),
        new Host.Mount(
            old.point(),
            old.type(),
            writable,
            old.disks(),
            old.serial(),
            old.serialFile(),
            freeBytes));
  }

  @Test
  void reportsTheSpeedOfTheDisk() {
    JsonObject disk = json(sessions.run("verify", "--json")).getAsJsonObject("disk");
    assertThat(disk.keySet()).containsExactly("p50Micros", "p99Micros", "verdict");
    assertThat(disk.get("p50Micros").getAsLong()).isEqualTo(1000);
    assertThat(disk.get("p99Micros").getAsLong()).isEqualTo(5000);
    assertThat(HOST_REPORT).endsWith(": " + disk.get("verdict").getAsString() + "\n");
    assertThat(sessions.run("plan").out()).doesNotContain("disk of");
  }

  @Test
  void failsIfTheNewestSnapshotIsTooOld() {
    sessions.run("apply");
    Instant now = sessions.world.clock.now();
    snapshotOf(now.minus(Duration.ofHours(24)));
    assertThat(sessions.run("verify").exit()).isZero();

    snapshotOf(now.minus(Duration.ofHours(25)));
    Ran late = sessions.run("verify");
    assertThat(late.exit()).isEqualTo(1);
    assertThat(late.out())
        .containsPattern("\nsnapshots: " + Phrases.NEWEST_IS_FROM + " .* UTC, 25 h ago\n");
    assertThat(late.err())
        .contains("  do: " + Phrases.CHECK_THAT_CRON_RUNS + " (rc-service crond status)");
    JsonObject json = json(sessions.run("verify", "--json")).getAsJsonObject("snapshots");
    assertThat(json.keySet()).containsExactly("newest", "late", "verdict");
    assertThat(json.get("late").getAsBoolean()).isTrue();
  }

  @Test
  void aDamagedSnapshotDoesNotCount() {
    sessions.run("apply");
    snapshotOf(sessions.world.clock.now());
    sessions.world.host.snapshots = arguments -> sessions.world.host.list(Layout.SNAPSHOTS);

    Ran ran = sessions.run("verify");

    assertThat(ran.exit()).isEqualTo(1);
    assertThat(ran.out())
        .contains("\nsnapshots: none can be read; a snapshot is damaged: scheduled-");
    assertThat(leftForStatus()).contains("\t" + Layout.SNAPSHOTS);
  }

  @Test
  void leavesNoWarningOfWhatStatusSeesByItself() {
    sessions.run("apply");
    snapshotOf(sessions.world.clock.now().minus(Duration.ofDays(3)));

    assertThat(sessions.run("verify").exit()).isEqualTo(1);
    assertThat(leftForStatus()).isEmpty();
  }

  private String leftForStatus() {
    return sessions
        .world
        .host
        .look(Layout.RUN.child("last-verify"))
        .content()
        .map(Content::text)
        .orElse("");
  }

  @Test
  void ignoresSnapshotsWithFutureDates() {
    sessions.run("apply");
    Instant now = sessions.world.clock.now();
    snapshotOf(now.plus(Duration.ofDays(3650)));
    Ran alone = sessions.run("verify");
    assertThat(alone.exit()).isZero();
    assertThat(alone.out())
        .containsPattern(
            "\nsnapshots: the time of the newest is unknown; one is dated 20.* UTC: "
                + Phrases.CLOCK_WAS_WRONG
                + " then, or is now\n");
    HostPath older = Layout.SNAPSHOTS.child("scheduled-2.db");
    sessions.world.host.write(new NodeFile(older, Content.of("x"), Ownership.root(0600)));
    sessions.world.host.written.put(older, now.minus(Duration.ofDays(4)));
    Ran late = sessions.run("verify");
    assertThat(late.exit()).isEqualTo(1);
    assertThat(late.out()).containsPattern("the newest is from .* UTC, 4 days ago; one is dated ");
  }

  /**
   * Snapshots that repairs save do not show that cron works. Before the first scheduled one, the
   * time since the member's first start counts, also on a card that `bake` has prepared.
   */
  @Test
  void failsIfThereNeverWasASnapshot() {
    sessions.run("apply");
    Instant now = sessions.world.clock.now();
    sessions.world.host.written.put(Layout.SNAPSHOTS.child("snapshot-2.db"), now);
    sessions.world.host.written.put(Layout.SNAPSHOT_SCRIPT, now.minus(Duration.ofDays(30)));
    sessions.world.host.written.put(Layout.INSTALL, now.minus(Duration.ofHours(23)));
    assertThat(sessions.run("verify").out()).contains("\nsnapshots: none yet, ");
    sessions.world.host.written.put(Layout.INSTALL, now.minus(Duration.ofHours(25)));
    Ran late = sessions.run("verify");
    assertThat(late.exit()).isEqualTo(1);
    assertThat(late.out()).contains("\nsnapshots: none since ");
  }

  @Test
  void reportsWhySnapshotsCannotBeCopied() {
    sessions.run("apply");
    sessions.world.host.write(
        new NodeFile(
            Layout.SNAPSHOT_TROUBLE, Content.of("/media/nas is away\n"), Ownership.root(0600)));
    Ran verified = sessions.run("verify");
    assertThat(verified.exit()).isEqualTo(1);
    assertThat(verified.out()).contains("within an hour; /media/nas is away\n");
    assertThat(sessions.run("verify", "--unattended").out()).isEqualTo("/media/nas is away\n");
  }

  @Test
  void reportsWhetherTheLastAlertWasSent() {
    sessions.world.seed.files.put(Seed.ALERT, Content.of("https://example.org/secret\n"));
    sessions.run("apply");
    assertThat(sessions.run("verify").out()).contains("\nalerts: this host has sent no message");
    sessions.world.host.makeFolder(Layout.ALERT_SENT.parent(), Ownership.ROOT_ALONE);
    sessions.world.host.write(file(Layout.ALERT_SENT, "2027-01-31T16:00:04Z\n"));
    Ran good = sessions.run("verify");
    assertThat(good.exit()).isZero();
    assertThat(good.out())
        .contains("\nalerts: the last message was sent at 2027-01-31 16:00 UTC\n");

    sessions.world.host.write(file(Layout.ALERT_UNSENT, "the server answers 500\n"));
    Ran bad = sessions.run("verify");
    assertThat(bad.exit()).isEqualTo(1);
    assertThat(bad.out()).contains("\nalerts: the last message could not be sent: the server ans");
    assertThat(bad.err()).contains("then: /etc/periodic/15min/etcd-alert try\n");
    Ran json = sessions.run("verify", "--json");
    assertThat(json(json).getAsJsonObject("alerts").keySet())
        .containsExactly("on", "trouble", "verdict");
    assertThat(good.out() + bad.out() + json.out() + sessions.run("plan", "--verbose").out())
        .doesNotContain("secret");
  }

  /** Cron needs the same line every day for the same problem. */
  @Test
  void anUnattendedRunPrintsOnlyProblems() {
    sessions.run("apply");
    Ran good = sessions.run("verify", "--unattended");
    assertThat(good.exit()).isZero();
    assertThat(good.out() + good.err()).isEmpty();

    snapshotOf(sessions.world.clock.now().minus(Duration.ofHours(25)));
    sessions.world.host.setOwnership(ExampleCluster.DATA, Ownership.root(0755));
    Ran bad = sessions.run("verify", "--unattended");
    assertThat(bad.exit()).isEqualTo(1);
    assertThat(bad.out())
        .matches("differs from the seed: /var/lib/etcd\nno snapshot since 20[0-9-]*\n");
  }

  private void snapshotOf(Instant taken) {
    HostPath file = Layout.SNAPSHOTS.child("scheduled-1.db");
    sessions.world.host.makeFolder(Layout.SNAPSHOTS, Ownership.ROOT_ALONE);
    sessions.world.host.write(new NodeFile(file, Content.of("x"), Ownership.root(0600)));
    sessions.world.host.written.put(file, taken);
  }

  @Test
  void failsIfTheDiskReportsAnError() {
    sessions.run("apply");
    sessions.world.host.fsyncTimes =
        () -> {
          throw new HostFailure("Input/output error", "");
        };

    Ran ran = sessions.run("verify");
    assertThat(ran.exit()).isEqualTo(1);
    assertThat(ran.out())
        .endsWith("disk of /var/lib/etcd: etcd cannot write to its disk: Input/output error\n");
    JsonObject disk = json(sessions.run("verify", "--json")).getAsJsonObject("disk");
    assertThat(disk.get("p50Micros").isJsonNull()).isTrue();
    assertThat(disk.get("p99Micros").isJsonNull()).isTrue();
  }

  private static NodeFile file(HostPath path, String text) {
    return new NodeFile(path, Content.of(text), Ownership.root(0600));
  }
}
