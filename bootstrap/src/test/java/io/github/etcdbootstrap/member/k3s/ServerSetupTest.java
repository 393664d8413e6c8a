package io.github.etcdbootstrap.member.k3s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.SeedFile;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import io.github.etcdbootstrap.member.status.KubernetesObjects;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings for a K3s server, and the problems that would prevent its start. */
class ServerSetupTest {
  private static final String ETCD_YAML = "/etc/rancher/k3s/config.yaml.d/etcd.yaml";
  private static final String SED =
      "sed -i '1s/$/ cgroup_memory=1 cgroup_enable=memory/' /boot/cmdline.txt; reboot";

  private final FakeWorld world = new FakeWorld(ExampleCluster.config());

  private boolean run() {
    return new ServerSetup(world.world(), world.config, "server").run(true, false);
  }

  private void file(String path, String text) {
    world.host.files.put(HostPath.of(path), FileState.file(Content.of(text), Ownership.root(0600)));
  }

  private void refuses(String cause, String remedy) {
    var before = new TreeMap<>(world.host.files);
    assertThatThrownBy(this::run).isInstanceOf(BadInput.class).hasMessage(cause + "\n  " + remedy);
    assertThat(world.host.files).isEqualTo(before);
  }

  @Test
  void aServerOnAMemberUsesOnlyItsOwnEtcd() {
    assertThat(run()).isTrue();

    FileState written = world.host.look(HostPath.of(ETCD_YAML));
    assertThat(written.content().orElseThrow().text())
        .isEqualTo(
            """
            # Written by `etcd-bootstrap k3s`.
            datastore-endpoint: "https://127.0.0.1:2379"
            datastore-cafile: "/etc/etcd/ca.pem"
            datastore-certfile: "/etc/etcd/client.pem"
            datastore-keyfile: "/etc/etcd/client-key.pem"
            token: "%s"
            """
                .formatted(world.seed.files.get("k3s-token").text().strip()));
    assertThat(written.ownership()).contains(Ownership.root(0600));
    assertThat(world.cluster.askedForKeys).containsOnly(URI.create("https://127.0.0.1:2379"));
    assertThat(run()).as("changed again without a difference").isFalse();
    world.host.setOwnership(HostPath.of(ETCD_YAML), Ownership.root(0644));
    assertThat(run()).as("changed because others could read it").isTrue();
  }

  /** The last column of /proc/cgroups shows whether it is on. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "memory 0 71 1 | '' | quiet | true",
        "memory 0 71 0 | '' | quiet | false",
        "cpu 0 71 1 | cpuset cpu io memory pids | cgroup_disable=memory | true",
        "cpu 0 71 1 | cpuset cpu io pids | quiet | false",
        "cpu 0 71 1 | '' | quiet | true",
        "cpu 0 71 1 | '' | cgroup_disable=memory quiet | false",
        "cpu 0 71 1 | '' | cgroup_disable=memory quiet cgroup_enable=memory | true",
      })
  void theMemoryCgroupIsNeeded(
      String cgroups, String controllers, String kernelLine, boolean good) {
    file("/proc/cmdline", kernelLine + "\n");
    file("/proc/cgroups", "#subsys_name hierarchy\n" + cgroups.replace(' ', '\t') + "\n");
    file("/sys/fs/cgroup/cgroup.controllers", controllers + "\n");
    file("/boot/cmdline.txt", "root=/dev/mmcblk0p2 quiet\n");

    if (good) {
      assertThat(run()).isTrue();
    } else {
      refuses("the kernel's memory cgroup is off, and K3s needs it", SED);
    }
  }

  @Test
  void wordsForTheKernelBelongOnTheFirstLine() {
    file("/proc/cgroups", "memory\t0\t71\t0\n");
    String cause = "the kernel's memory cgroup is off, and K3s needs it";

    file("/boot/cmdline.txt", "root=/dev/mmcblk0p2\ncgroup_enable=memory\n");
    refuses(cause, SED);

    file("/boot/cmdline.txt", "root=/dev/mmcblk0p2\r\n");
    refuses(cause, SED.replace("1s/$", "1s/\\r*$"));
  }

  @ParameterizedTest
  @CsvSource({
    "'rc_cgroup_mode=\"hybrid\"', true",
    "'rc_parallel=NO\nrc_cgroup_mode=legacy\n', true",
    "'#rc_cgroup_mode=\"hybrid\"', false",
    "'rc_cgroup_mode=\"unified\"', false"
  })
  void cgroupsVersion1IsReported(String openrc, boolean named) {
    file("/etc/rc.conf", openrc);
    assertThat(new ServerSetup(world.world(), world.config, "server").warnings())
        .hasSize(named ? 1 : 0);
  }

  @Test
  void theMemoryCgroupIsNotRequestedTwice() {
    String cause = "the kernel's memory cgroup is off, and K3s needs it";
    file("/proc/cgroups", "memory 0 71 0\n");
    refuses(cause, "add cgroup_enable=memory to the kernel's command line, and reboot");
    file("/boot/cmdline.txt", "quiet cgroup_memory=1 cgroup_enable=memory\n");
    refuses(cause, "reboot, since /boot/cmdline.txt turns it on");
    file("/proc/cmdline", "quiet cgroup_memory=1 cgroup_enable=memory\n");
    refuses(cause, "install a kernel that supports it, such as Alpine's linux-rpi");
  }

  @Test
  void aTakenPortIsReportedUnlessK3sUsesIt() {
    listens(6443, "k3s-server");
    assertThat(run()).isTrue();

    listens(10250, "kubelet");
    refuses(
        "K3s needs port 10250, which kubelet (PID 7) uses",
        "stop that program, or give it another port, then run again");
  }

  /** No server can run next to an agent, which uses the same ports. */
  @Test
  void aK3sAgentIsReportedWithItsServer() {
    listens(10250, "k3s-agent");
    refuses(
        "K3s needs port 10250, which k3s-agent (PID 7) uses",
        "stop that program, or give it another port, then run again");

    file("/etc/init.d/k3s-agent", "#!/sbin/openrc-run\n");
    file("/etc/rancher/k3s/k3s-agent.env", "K3S_TOKEN='abc'\nK3S_URL='https://192.168.7.2:6443'\n");
    refuses(
        "K3s runs here as an agent of https://192.168.7.2:6443, and no K3s server can start beside"
            + " it",
        "remove the agent, then run again: k3s-agent-uninstall.sh; or leave this Pi out");
  }

  /** Alpine's package has one service for server and agent. */
  @Test
  void anAgentFromAlpinesPackageIsReportedToo() {
    file("/etc/init.d/k3s", "command_args=\"${K3S_EXEC} ${K3S_OPTS} >>${K3S_LOGFILE} 2>&1\"\n");
    file("/etc/conf.d/k3s", "K3S_EXEC=\"agent\"\n");
    refuses(
        "K3s runs here as an agent of another server, and no K3s server can start beside it",
        "remove the agent, then run again: rc-service k3s stop; apk del k3s; or leave this Pi out");
    file("/etc/conf.d/k3s", "K3S_EXEC=\"server\"\n");
    assertThat(run()).isTrue();
  }

  private void listens(int port, String program) {
    world.host.listeners.add(
        new Host.Listener(
            new IpAddress("0.0.0.0"), port, Optional.of(new Host.Process(7, program))));
  }

  private Optional<Refusal> own() {
    return new ServerSetup(world.world(), world.config, "server").ownDatastore();
  }

  private void sees(String what, String toKeep) {
    Refusal refusal = own().orElseThrow();
    assertThat(refusal.reason())
        .isEqualTo(Phrases.K3S_ALREADY_HAS_DEPLOYMENTS_HERE + ", and would start without them");
    assertThat(refusal.evidence()).containsExactly(what);
    assertThat(Spelled.texts(refusal.remedies()))
        .containsExactly(
            "to keep them: " + toKeep,
            "to start without them: run this command again with --begin-empty");
  }

  /**
   * K3s keeps using its embedded etcd, whatever its settings say (pkg/cluster/managed.go there).
   */
  @Test
  void anEmbeddedEtcdOfK3sIsReported() {
    String etcd = "/mnt/ssd/k3s/server/db/etcd";
    file("/etc/init.d/k3s", "command_args=\"${K3S_EXEC} ${K3S_OPTS} >>${K3S_LOGFILE} 2>&1\"\n");
    file("/etc/conf.d/k3s", "K3S_OPTS=\"-d /mnt/ssd/k3s/\"\n");
    run();
    world.cluster.keys.put("/bootstrap/0", "…");
    world.host.makeFolder(HostPath.of(etcd + "/member/wal"), Ownership.root(0700));

    sees(
        etcd + ": an etcd of K3s' own",
        "let K3s' other servers join that etcd, and do not use this one:"
            + " https://docs.k3s.io/datastore/ha-embedded");
  }

  /** An old database may stay on a host for years after K3s has moved to the cluster. */
  @Test
  void theDatabaseOfK3sIsReportedUntilItUsesTheCluster() {
    HostPath database = HostPath.of("/var/lib/rancher/k3s/server/db/state.db");
    assertThat(own()).isEmpty();
    file(database.value(), "SQLite format 3");
    world.host.written.put(database, Instant.parse("2026-01-02T03:04:05.6Z"));
    world.host.bytes = 12_345_678;
    String seen = database + ": K3s' own database, 12.3 MB, last written 2026-01-02 03:04 UTC";
    String toKeep =
        "leave K3s as it is; or let it move them to an etcd of its own, and do not use this one:"
            + " https://docs.k3s.io/datastore/ha-embedded#existing-single-node-clusters";
    sees(seen, toKeep);

    run();
    sees(seen, toKeep);
    world.cluster.keys.put("/bootstrap/0", "…");
    assertThat(own()).isEmpty();
    world.host.holders.add(new Host.Process(7, "k3s-server"));
    sees(seen, toKeep);
  }

  /** The URL may contain a password. */
  @Test
  void anotherDatastoreIsReportedWithTheSettingThatNamesIt() {
    file("/etc/rancher/k3s/config.yaml", "datastore-endpoint: mysql://root:secret@tcp(db)/k3s\n");
    sees(
        "/etc/rancher/k3s/config.yaml:1: `datastore-endpoint` names another datastore",
        "leave K3s as it is");

    file(
        "/etc/rancher/k3s/config.yaml",
        "datastore-endpoint: https://192.168.7.11:2379,https://192.168.7.12:2379\n");
    assertThat(own()).isEmpty();
  }

  /** K3s reads etcd.yaml after config.yaml, so the former wins. */
  @Test
  void settingsThatOverrideTheFileAreReported() {
    file("/etc/rancher/k3s/config.yaml", "datastore-endpoint: https://192.168.7.12:2379\n");
    file("/etc/rancher/k3s/config.yaml.d/a.yaml", "datastore-endpoint: https://x:2379\n");
    assertThat(run()).isTrue();

    file("/etc/rancher/k3s/config.yaml.d/zz.yaml", "\ndatastore-cafile: /etc/etcd/x.pem\n");
    refuses(
        "/etc/rancher/k3s/config.yaml.d/zz.yaml:2: `datastore-cafile` overrides " + ETCD_YAML,
        "remove it there, then run again");
    world.host.files.remove(HostPath.of("/etc/rancher/k3s/config.yaml.d/zz.yaml"));

    service("'--datastore-endpoint=https://192.168.7.12:2379'");
    refuses(
        "/etc/init.d/k3s: `--datastore-endpoint` overrides " + ETCD_YAML,
        "remove it there, then run again");

    file("/etc/init.d/k3s", "command_args=\"${K3S_EXEC} ${K3S_OPTS} >>${K3S_LOGFILE} 2>&1\"\n");
    file("/etc/conf.d/k3s", "K3S_EXEC=server\nK3S_OPTS=\"--datastore-endpoint http://x:2379\"\n");
    refuses(
        "/etc/conf.d/k3s: `--datastore-endpoint` overrides " + ETCD_YAML,
        "remove it there, then run again");

    service("'--cluster-init'");
    refuses(
        "/etc/init.d/k3s: `--cluster-init` makes K3s start its own etcd",
        "remove it there, then run again");
  }

  /** Writes the service as K3s' install.sh does. */
  private void service(String... arguments) {
    file(
        "/etc/init.d/k3s",
        """
        #!/sbin/openrc-run
        command="/usr/local/bin/k3s"
        command_args="server \\
        \t%s \\

            >>/var/log/k3s.log 2>&1"

        output_log=/var/log/k3s.log
        """
            .formatted(String.join(" \\\n\t", arguments)));
  }

  private void hostname(String name) {
    Host.Identity old = world.host.identity;
    world.host.identity =
        new Host.Identity(name, old.addresses(), old.architecture(), old.machine(), true, true);
  }

  private void node(String name, String address) {
    world.cluster.keys.put(
        K3sNode.KEYS + name,
        new String(KubernetesObjects.node(name, address, false, "Ready"), StandardCharsets.UTF_8));
  }

  @Test
  void aServerIsNotInstalledUnderADefaultNameOrThatOfAnother() {
    String rename =
        "rename this Pi, then run again: echo x-k3s-m-1 >/etc/hostname && hostname x-k3s-m-1";
    hostname("localhost");
    refuses(
        "K3s would register this server as localhost, a default name: servers with the same name become one node",
        rename);

    hostname("Pi");
    assertThat(run()).as("no other node has this name").isTrue();
    node("pi", "192.168.7.12");
    refuses(
        "K3s would register this server as pi, which is the name of the node of x-k3s-m-2", rename);

    hostname("x-k3s-m-1");
    file("/etc/rancher/k3s/config.yaml", "node-name: x-k3s-m-2\n");
    refuses(
        "K3s would register this server as x-k3s-m-2, which is the name of another member",
        "set /etc/rancher/k3s/config.yaml:1: `node-name` to x-k3s-m-1, then run again");
  }

  @Test
  void anInstalledServerKeepsItsName() {
    hostname("localhost");
    service("");
    node("localhost", "192.168.7.11");
    assertThat(run()).isTrue();
    assertThat(new ServerSetup(world.world(), world.config, "server").sharedNode()).isEmpty();

    node("localhost", "192.168.7.12");

    assertThat(run()).isFalse();
    assertThat(new ServerSetup(world.world(), world.config, "server").sharedNode()).isPresent();
  }

  /** Its pods may not fit beside a reservation. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anExistingClusterGetsNoReservation(boolean isInstalledHere) {
    String memory = SeedFile.K3S_MEMORY.fileName();
    run();
    assertThat(world.seed.files.remove(memory)).isNotNull();
    if (isInstalledHere) {
      file("/etc/init.d/k3s", "#!/sbin/openrc-run\n");
    } else {
      Token token = Token.of(world.seed.files.get("k3s-token").text().strip()).orElseThrow();
      world.cluster.keys.put(Token.ENCRYPTED + token.sum(), "…");
    }

    run();

    assertThat(world.seed.files).doesNotContainKey(memory);
  }
}
