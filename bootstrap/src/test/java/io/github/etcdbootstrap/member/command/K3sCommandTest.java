package io.github.etcdbootstrap.member.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.k3s.Failover;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeEtcd;
import io.github.etcdbootstrap.member.plan.FakeHost;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class K3sCommandTest {
  private static final HostPath ETCD_YAML = HostPath.of("/etc/rancher/k3s/config.yaml.d/etcd.yaml");

  @TempDir private Path root;
  private FakeSessions sessions;

  @BeforeEach
  void aBareHost() {
    FakeWorld world = new FakeWorld(ExampleCluster.config(ExampleCluster.spec(1), 1));
    new FakeEtcd().runsOn(world);
    sessions = new FakeSessions(world, root);
  }

  @Test
  void requiresAHealthyMember() {
    Ran ran = sessions.run("k3s");

    assertThat(ran.exit()).isEqualTo(1);
    assertThat(ran.err())
        .startsWith("error: x-k3s-m-1 is not a healthy member: ")
        .endsWith("\n  do: " + Phrases.RUN_ETCD_BOOTSTRAP_ON_THIS_HOST + " first\n");
    assertThat(sessions.world.host.files).doesNotContainKey(ETCD_YAML);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMissingSettingIsOnlyRemovedIfThisStickHadIt(boolean isSameStick) {
    sessions.run("apply");
    sessions.run("k3s");
    sessions.world.host.write(
        new NodeFile(
            HostPath.of("/etc/init.d/k3s"),
            Content.of("command_args=server"),
            Ownership.root(0755)));
    sessions
        .world
        .seed
        .files
        .keySet()
        .removeIf(name -> isSameStick ? name.equals(Failover.FILE) : name.endsWith(Failover.FILE));

    sessions.run("k3s");

    assertThat(sessions.world.host.files.containsKey(Failover.ON_NODE)).isEqualTo(!isSameStick);
  }

  @Test
  void endsWithTheCommandThatInstallsK3s() {
    sessions.run("apply");
    Ran ran = sessions.run("k3s");

    assertThat(ran.exit()).isZero();
    assertThat(ran.out())
        .isEqualTo(
            """
            write /etc/rancher/k3s/config.yaml.d/etcd.yaml: K3s stores its data in https://127.0.0.1:2379
            save K3s' token in /media/usb/k3s-token, for the other hosts
            save K3s' reserved memory in /media/usb/k3s-memory.yml
            save K3s' failover settings in /media/usb/k3s-failover.yml
            take K3s' reserved memory from the seed, for its next start
            take K3s' failover settings from the seed, for its next start
            prepare Alpine for K3s
            x-k3s-m-1 has K3s' settings, but upgrade etcd first. Next, on one Pi after the other:
              apk add curl && curl -sfL https://get.k3s.io | INSTALL_K3S_CHANNEL=stable sh -s - server
            """);
    assertThat(sessions.logged).anyMatch(line -> line.endsWith(ran.out().lines().toList().get(0)));
    String token = sessions.world.seed.files.get("k3s-token").text().strip();
    assertThat(token).hasSize(32);
    assertThat(ran.out() + ran.err() + sessions.logged).doesNotContain(token);
    Ran again = sessions.run("k3s");
    assertThat(again.out())
        .startsWith("x-k3s-m-1 has K3s' settings, but upgrade etcd first. Next, ");
    assertThat(again.err()).startsWith("warning: etcd 3.5.2 is too old for K3s: ");
  }

  @Test
  void warnsOfATokenThatOthersCanRead() {
    sessions.run("apply");
    sessions.world.host.files.put(
        HostPath.of("/etc/rancher/k3s/config.yaml"),
        FileState.file(Content.of("token: s3cret\n"), Ownership.root(0644)));

    assertThat(sessions.run("k3s").err())
        .startsWith(
            "warning: K3s' token can be read by other users of this host: chmod go="
                + " /etc/rancher/k3s/config.yaml\n");
  }

  @Test
  void anInstalledK3sIsRestartedForNewSettings() {
    sessions.run("apply");
    sessions.world.host.files.put(
        HostPath.of("/etc/init.d/k3s"),
        FileState.file(Content.of("#!/sbin/openrc-run\n"), Ownership.root(0755)));

    assertThat(sessions.run("k3s").out()).endsWith(":\n  rc-service k3s restart\n");
    assertThat(sessions.run("k3s").out())
        .isEqualTo("nothing to change: K3s runs on x-k3s-m-1 and uses the cluster\n");

    sessions.world.host.k3sStatus = Host.ServiceState.Status.STOPPED;
    assertThat(sessions.run("k3s").out()).endsWith(":\n  rc-service k3s restart\n");
    sessions.world.host.k3sRunlevels = List.of();
    assertThat(sessions.run("k3s").out())
        .as("after an interrupted installer")
        .endsWith(":\n  rc-update add k3s default; rc-service k3s restart\n");
  }

  @Test
  void meetsTheNeedsOfARunningK3sWithoutRestartingIt() {
    sessions.run("apply");
    sessions.world.host.files.put(
        HostPath.of("/etc/init.d/k3s"),
        FileState.file(Content.of("#!/sbin/openrc-run\n"), Ownership.root(0755)));
    sessions.run("k3s");
    sessions.world.host.k3sNeeds =
        action ->
            action.contains("check")
                ? List.of("missing a mount", "missing a log")
                : List.of("missing a log", "deferred nftables", "deferred more files");

    Ran ran = sessions.run("k3s");

    assertThat(ran.exit()).isZero();
    assertThat(ran.err()).startsWith("warning: K3s lacks a log. ").doesNotContain("a mount");
    assertThat(ran.out())
        .isEqualTo(
            """
            prepare Alpine for K3s
            At the next restart of this Pi, K3s gets nftables and more files.
            K3s runs on x-k3s-m-1 and uses the cluster
            """);
  }

  @Test
  void printsTheInstallCommandThatUpPasses() {
    sessions.run("apply");
    assertThat(sessions.run("k3s", "--install-line", "install it").out())
        .endsWith(":\n  install it\n");
  }

  @Test
  void keepsExistingDeploymentsUnlessTheOwnerAgrees() {
    String server = "/var/lib/rancher/k3s/server";
    sessions.run("apply");
    FakeHost host = sessions.world.host;
    host.makeFolder(HostPath.of(server), Ownership.root(0700));
    host.files.put(
        HostPath.of(server + "/db/state.db"),
        FileState.file(Content.of("SQLite"), Ownership.root(0600)));

    Ran ran = sessions.run("k3s");
    assertThat(ran.exit()).isEqualTo(4);
    assertThat(ran.err())
        .startsWith("refused: K3s already has deployments here, and would start without them\n")
        .endsWith("  do: to start without them: run this command again with --begin-empty\n");
    assertThat(host.files).doesNotContainKey(ETCD_YAML);

    String aside = "mv %s %s.aside; ".formatted(server, server);
    assertThat(sessions.run("k3s", "--begin-empty").out())
        .contains(":\n  " + aside + "apk add curl");
    host.files.put(
        HostPath.of("/etc/init.d/k3s"), FileState.file(Content.of("\n"), Ownership.root(0755)));
    assertThat(sessions.run("k3s", "--begin-empty").out())
        .endsWith(":\n  rc-service k3s stop; " + aside + "rc-service k3s start\n");
  }

  @Test
  void startingOverRequiresTheNameOfTheCluster() {
    sessions.run("apply");
    assertThat(sessions.run("k3s", "--start-over").out())
        .isEqualTo("nothing to change: K3s has no keys in k3s-edge\n");
    sessions.world.cluster.keys.put("/registry/pods/default/a", "…");

    for (String answer : new String[] {"", "yes\n"}) {
      Ran ran = startOver(answer);
      assertThat(ran.exit()).isEqualTo(1);
      assertThat(ran.out())
          .startsWith("This removes the keys of K3s, 1 in all, from the etcd cluster \"k3s-edge\",")
          .endsWith(Phrases.TYPE_NAME_OF_CLUSTER + ", k3s-edge: nothing was changed\n");
    }
    assertThat(sessions.world.cluster.keys.values).hasSize(1);

    Ran ran = startOver("k3s-edge\n");
    assertThat(ran.exit()).isZero();
    assertThat(ran.out()).contains("K3s can start over. Next, on every K3s server:\n");
    assertThat(sessions.world.cluster.keys.values).isEmpty();
  }

  @Test
  void refusesToStartOverWhileK3sRuns() {
    sessions.run("apply");
    sessions.world.cluster.keys.put("/registry/pods/default/a", "…");
    sessions.world.clock.after(
        sessions.world.clock.sinceStart().plusSeconds(5),
        () -> sessions.world.cluster.keys.put("/registry/leases/a", "…"));

    Ran ran = startOver("k3s-edge\n");

    assertThat(ran.exit()).isEqualTo(4);
    assertThat(ran.err())
        .contains("refused: " + Phrases.K3S_STILL_RUNS_ON_HOST + ", and writes to this cluster\n");
    assertThat(sessions.logged).noneMatch(line -> line.contains(Phrases.A_BUG));
  }

  private Ran startOver(String answer) {
    InputStream in = System.in;
    try {
      System.setIn(new ByteArrayInputStream(answer.getBytes(StandardCharsets.UTF_8)));
      return sessions.run("k3s", "--start-over");
    } finally {
      System.setIn(in);
    }
  }
}
