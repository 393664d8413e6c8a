package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.k3s.ConfigFiles;
import io.github.etcdbootstrap.core.k3s.Failover;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.program.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the script `k3s-needs` spreads CoreDNS and sets the toleration. */
@Needs(Needs.BUSYBOX)
class K3sFailoverScriptTest {
  private static final String SETTINGS = "etc/etcd-bootstrap/k3s-failover";
  private static final String NOT_READY =
      "--kube-apiserver-arg=default-not-ready-toleration-seconds=+60";
  private static final String UNREACHABLE =
      "--kube-apiserver-arg=default-unreachable-toleration-seconds=+60";
  private static final String PREFER =
      "patch service kube-dns -p {\"spec\":{\"trafficDistribution\":\"PreferSameNode\"}}";

  /** The rows that kubectl prints, with `-` for `<none>`. */
  private final List<String> objects = new ArrayList<>();

  private ScriptHost host;
  private Path script;
  private Path dropIn;

  @BeforeEach
  void aServer(@TempDir Path folder) throws Exception {
    host = new ScriptHost(folder);
    script = host.put("k3s-needs", Program.k3sNeedsScript().content().text());
    dropIn = host.root.resolve(Failover.DROP_IN.value().substring(1));
    host.put(SETTINGS, "coredns-pods 5\ntoleration 60\n");
    host.put("etc/init.d/k3s", "command_args=server\n");
    host.put("proc/self/mountinfo", "21 1 179:2 / / rw shared:1 - ext4 /dev/mmcblk0p2 rw\n");
    host.put("run/openrc/options/k3s/child_pid", "20");
    host.command("modprobe", "true");
    host.command(
        "k3s", "shift 3; if [ $1 = get ]; then cat $K3S_NEEDS_ROOT/objects; else echo \"$*\"; fi");
  }

  private String run(String action) {
    return host.run("sh %s %s".formatted(script, action));
  }

  private List<String> optionsAfterStart() throws IOException {
    run("start");
    return new ConfigFiles(Map.of(Failover.DROP_IN, Content.of(Files.readAllBytes(dropIn)))).all();
  }

  private void nodes(int count, String version) {
    for (int node = 1; node <= count; node++) {
      objects.add("Node pi-%d true %s - - - - - - - - -".formatted(node, version));
    }
  }

  private void coredns(String manifest, String replicas, String ours, String traffic) {
    objects.add("Deployment coredns - - %s %s %s - - - - - -".formatted(manifest, replicas, ours));
    objects.add("Service kube-dns - - %s - - - %s - - - -".formatted(manifest, traffic));
  }

  private void pod(String name, String node, String phase, String deleted) {
    String set = name.replaceFirst("\\w+$", "");
    objects.add("Pod %s - - - - - - - %s %s %s %s".formatted(name, set, node, phase, deleted));
  }

  private List<String> changes() throws IOException {
    host.put("objects", String.join("\n", objects).replaceAll("(?m)(?<= )-(?= |$)", "<none>"));
    return run("coredns").lines().toList();
  }

  private static String scale(int pods) {
    return ("patch deployment coredns -p {\"metadata\":{\"annotations\":"
            + "{\"etcd-bootstrap/replicas\":\"%1$d\"}},\"spec\":{\"replicas\":%1$d}}")
        .formatted(pods);
  }

  @Test
  void setsTheTolerationFromTheNextStart() throws IOException {
    assertThat(run("check")).contains("deferred the new toleration");
    assertThat(optionsAfterStart()).containsExactly(NOT_READY, UNREACHABLE);
    assertThat(dropIn).content().contains("\nkube-apiserver-arg+: ");
    assertThat(run("check")).doesNotContain("toleration");

    host.put(SETTINGS, "coredns-pods 5\ntoleration 0\n");
    run("start");
    assertThat(dropIn).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"config.yaml", "config.yaml.d/mine.YML"})
  void leavesOutWhatTheOwnerSets(String name) throws IOException {
    String own =
        "kube-apiserver-arg:\n# - default-not-ready-toleration-seconds=9\n- default-unreachable-toleration-seconds=600";
    Path file = host.put("etc/rancher/k3s/" + name, own);
    assertThat(optionsAfterStart()).containsExactly(NOT_READY);

    Files.writeString(file, own.replace("# ", ""), StandardCharsets.UTF_16);
    run("start");
    assertThat(dropIn).doesNotExist();
  }

  @Test
  void aNewClusterGetsACoreDnsOnEachNode() throws IOException {
    nodes(3, "v1.34.2+k3s1");
    coredns("coredns", "1", "-", "-");

    assertThat(changes()).containsExactly(PREFER, scale(3));
  }

  @ParameterizedTest
  @CsvSource({"2, 2", "4, 4", "7, 5", "1, 1"})
  void theNumberFollowsTheNodes(int nodes, int pods) throws IOException {
    nodes(nodes, "v1.35.1+k3s1");
    coredns("coredns", "3", "3", "PreferSameNode");

    assertThat(changes()).containsExactly(scale(pods));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "dedicated NoSchedule | 3",
        "node.kubernetes.io/unreachable,node-type NoExecute,NoSchedule | 3",
        "node.kubernetes.io/unschedulable,CriticalAddonsOnly NoSchedule,NoExecute | 4",
        "dedicated PreferNoSchedule | 4"
      })
  void aNodeWithTheOwnersTaintGetsNoPod(String taints, int pods) throws IOException {
    nodes(3, "v1.35.1+k3s1");
    objects.add("Node agent - v1.35.1+k3s1 - - - - - - - - - " + taints);
    coredns("coredns", "5", "5", "PreferSameNode");

    assertThat(changes()).containsExactly(scale(pods));
  }

  @Test
  void anOlderServerGetsOnlyThePods() throws IOException {
    nodes(2, "v1.34.2+k3s1");
    nodes(1, "v1.33.5+k3s1");
    coredns("coredns", "1", "-", "-");

    assertThat(changes()).containsExactly(scale(3));
  }

  @ParameterizedTest
  @CsvSource({
    "coredns, 2, -, ''",
    "coredns, 1, 3, ''",
    "coredns, 0, 3, ''",
    "-, 1, -, ''",
    "coredns, 1, -, HorizontalPodAutoscaler mine - - - - - coredns - - - - -",
    "coredns, 1, -, Deployment dns-autoscaler - - - 1 - - - - - - -"
  })
  void theOwnersChoiceStays(String manifest, String replicas, String ours, String other)
      throws IOException {
    nodes(3, "v1.35.1+k3s1");
    coredns(manifest, replicas, ours, "PreferSameZone");
    objects.add(other);
    pod("coredns-a-1", "pi-1", "Running", "-");
    pod("coredns-a-2", "pi-1", "Running", "-");

    assertThat(changes()).isEmpty();
  }

  @Test
  void aDisabledCoreDnsStaysSo() throws IOException {
    nodes(3, "v1.35.1+k3s1");

    assertThat(changes()).isEmpty();
  }

  @Test
  void anExistingClusterIsLeftAlone() throws IOException {
    nodes(3, "v1.35.1+k3s1");
    coredns("coredns", "1", "-", "-");
    Files.delete(host.root.resolve(SETTINGS));

    assertThat(changes()).isEmpty();
  }

  @Test
  void movesOnlyASecondPodOfTheSameVersionOnANode() throws IOException {
    nodes(5, "v1.35.1+k3s1");
    coredns("coredns", "5", "5", "PreferSameNode");
    pod("coredns-a-1", "pi-1", "Running", "-");
    pod("coredns-a-2", "pi-1", "Running", "-");
    pod("coredns-b-3", "pi-1", "Running", "-");
    pod("coredns-a-4", "pi-2", "Running", "2027-01-01T00:00:00Z");
    pod("coredns-a-5", "pi-2", "Failed", "-");
    pod("coredns-a-6", "pi-2", "Running", "-");
    pod("coredns-a-7", "-", "Pending", "-");
    pod("coredns-a-8", "-", "Pending", "-");

    assertThat(changes()).containsExactly("delete pod coredns-a-2 --ignore-not-found --wait=false");
  }

  @Test
  void cronMakesTheSameChanges() throws IOException {
    nodes(3, "v1.35.1+k3s1");
    coredns("coredns", "1", "-", "PreferSameNode");
    changes();
    host.command(
        "k3s", "[ $4 = get ] && cat $K3S_NEEDS_ROOT/objects || echo $* >$K3S_NEEDS_ROOT/done");

    run("");
    assertThat(host.root.resolve("done")).content().contains(scale(3));
  }

  @Test
  void failsIfK3sDoesNotAnswer() throws IOException {
    host.command("k3s", "exit 1");

    assertThat(run("coredns; echo $?")).isEqualTo("1");
  }
}
