package io.github.etcdbootstrap.member.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.DiskWarning;
import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.member.k3s.VolumeStatus;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import io.github.etcdbootstrap.scripts.AlertedCluster;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Causes each kind of finding on a member, and expects its alert or the reason for none. */
@Needs(Needs.BUSYBOX)
@Tag(TestClasses.SLOW)
class AlertKindsTest {
  private static final String SELF = "x-k3s-m-1";
  private static final String AGENT = "x-k3s-a-1";
  private static final String BY_SCRIPT = "the script finds it without Java: see AlertScriptTest";
  private static final Map<FindingKind, String> NOT_PASSED_ON =
      Map.of(
          FindingKind.ETCD_DOWN,
          BY_SCRIPT,
          FindingKind.MACHINE,
          BY_SCRIPT,
          FindingKind.WORN_CARD,
          BY_SCRIPT,
          FindingKind.FROM_OUTSIDE,
          "a member uses no ssh, and has only its own clock",
          FindingKind.UNSENT,
          "the alert that failed is retried",
          FindingKind.ADVICE,
          "notes are never sent");

  private final MadeUpCluster cluster = new MadeUpCluster(3, 1).onFirstMember();

  private Runnable fault(FindingKind kind) {
    Instant now = cluster.world.clock.now();
    long quota = cluster.world.config.quota();
    return switch (kind) {
      case ETCD_DOWN -> () -> cluster.stopEtcd(3);
      case MACHINE -> says("low-memory x-k3s-m-1 is almost out of memory\tfree some");
      case WORN_CARD -> () -> cluster.disks.add(new DiskWarning(SELF, "its card is worn"));
      case ACCESS ->
          () -> cluster.forbidden = Optional.of(new Problem("etcd refuses K3s", "let it in"));
      case LINK ->
          () -> {
            cluster.answer(SELF, "etcd_server_has_leader 1");
            cluster.leaveOut(SELF, "peer 0C");
          };
      case QUOTA -> member(status -> StatusBuilder.like(status).database(quota, quota).build());
      case UNREAD -> () -> cluster.readings.put(SELF, PiReading.PENDING);
      case K3S -> () -> loseNode(3);
      case PRESSURE ->
          () -> cluster.limits.add(new NodeLimits(AGENT, false, false, List.of("DiskPressure")));
      case EXPIRING -> () -> cluster.served.put(cluster.world.config.self(), now.plusSeconds(9000));
      case EXPIRED -> () -> cluster.served.put(cluster.world.config.self(), now.minusSeconds(9000));
      case SNAPSHOTS -> says("backup-trouble no room");
      case DAMAGED_SNAPSHOT -> says("damaged-backup scheduled-20270101T000000Z.db");
      case VOLUMES ->
          () ->
              cluster.ofVolumes.add(
                  new VolumeStatus.Finding(
                      AGENT, "no good copy for two days", true, true, Optional.empty()));
      case VERIFY -> says("verified its disk is too slow for etcd");
      case JOB -> () -> cluster.systems.add(SystemNote.of(AGENT).closed());
      case MEMBER -> member(status -> status.withError("it is slow"));
      case ETCD_VERSION -> member(status -> StatusBuilder.like(status).version("3.5.20").build());
      case K3S_VERSION ->
          () -> {
            runServer(0, "v1.35.1+k3s1");
            runServer(1, "v1.34.3+k3s1");
          };
      case K3S_SETTINGS -> says("k3s-config /etc/rancher/k3s/config.yaml:YTogW2I=");
      case FILES -> says("verified differs from the seed: /etc/hosts");
      case ADDRESS ->
          () -> {
            cluster.world.seed.files.put(Seed.K3S_ADDRESS, Content.of("192.168.7.50"));
            cluster.answer(SELF, "address 192.168.7.11/24");
          };
      case CORDON -> () -> cluster.nodes.forEach(node -> cordon(node.name()));
      case DEPLOYMENT ->
          () ->
              cluster.withoutPods.add(new SystemDeployment("coredns", now.minusSeconds(7200), ""));
      case UPDATES -> () -> cluster.noteUpdate(AGENT, 70);
      case FROM_OUTSIDE -> () -> cluster.readings.put("x-k3s-m-2", PiReading.SILENT);
      case UNSENT -> says("unsent the server answers 500");
      case ADVICE -> () -> cordon(AGENT);
    };
  }

  private void runServer(int index, String version) {
    cluster.nodes.set(
        index,
        new K3sNode(
            cluster.nodes.get(index).name(),
            "",
            K3sVersion.read(version),
            List.of("server"),
            true));
  }

  private void cordon(String node) {
    cluster.limits.add(new NodeLimits(node, true, false, List.of()));
  }

  private Runnable says(String line) {
    return () -> cluster.answer(SELF, line);
  }

  private Runnable member(UnaryOperator<MemberStatus> change) {
    return () -> cluster.members.set(1, change.apply(cluster.members.get(1)));
  }

  private void loseNode(int index) {
    K3sNode node = cluster.nodes.get(index);
    cluster.nodes.set(index, new K3sNode(node.name(), "", node.version(), List.of(), false));
  }

  @ParameterizedTest
  @EnumSource(FindingKind.class)
  void eachKindIsSentOrHasAReason(FindingKind kind, @TempDir Path folder) throws Exception {
    fault(kind).run();
    Finding found =
        cluster.overview().findings().stream()
            .filter(one -> one.kind() == kind)
            .findFirst()
            .orElseThrow();

    if (NOT_PASSED_ON.containsKey(kind)) {
      assertThat(cluster.alerts()).as(NOT_PASSED_ON.get(kind)).isEmpty();
      return;
    }
    try (AlertedCluster script = new AlertedCluster(folder)) {
      assertThat(script.messagesFor(cluster.alerts()))
          .singleElement()
          .asString()
          .contains(found.text() + "\n");
    }
  }

  @Test
  void aJobHidesOnlyWhatItMayHaveCaused() {
    loseNode(2);
    loseNode(3);
    String third = "K3s is down on x-k3s-m-3 [k3s x-k3s-m-3]";
    assertThat(cluster.alerts()).containsExactly(third, "K3s is down on x-k3s-a-1 [k3s x-k3s-a-1]");

    fault(FindingKind.JOB).run();
    fault(FindingKind.K3S_VERSION).run();
    cluster.answer(SELF, "up runs");
    assertThat(cluster.alerts()).containsExactly(third, AlertLines.PARTIAL);
  }

  @Test
  void pisThatWereOffGetTimeToCatchUp() {
    fault(FindingKind.VOLUMES).run();
    fault(FindingKind.DEPLOYMENT).run();
    cluster.answer(SELF, "uptime 200");

    assertThat(cluster.alerts()).isEmpty();
  }

  @Test
  void theOwnersOwnUpdateEndsTheAlert() {
    cluster.noteUpdate("x-k3s-m-2", 70);
    assertThat(cluster.alerts()).as("that member knows better").isEmpty();

    cluster.noteUpdate(SELF, 70);
    cluster.noteUpdate(AGENT, 70);
    assertThat(cluster.alerts())
        .hasSize(2)
        .noneMatch(line -> line.contains(SELF) && line.contains(AGENT));

    cluster.answer(SELF, "updated " + cluster.now());
    assertThat(cluster.alerts()).isEmpty();
  }
}
