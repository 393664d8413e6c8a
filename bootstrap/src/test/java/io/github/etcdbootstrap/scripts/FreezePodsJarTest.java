package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which pods are frozen, and for how long. The pods are processes with real cgroups. */
@Tag("k3s")
@Timeout(120)
@Covers("sh/volumes/freeze-pods")
class FreezePodsJarTest {
  private static final String PODS =
      """
      echo '{"items": [{"metadata": {"uid": "%s", "namespace": "home", "name": "db-0"},
        "spec": {"containers": [{"name": "db", "%sProbe": {%s}}]},
        "status": {"containerStatuses": [{"name": "db", "started": %s}]}}]}'
      """;

  @TempDir private Path root;
  private VolumeHost host;

  @BeforeEach
  void aHost() throws Exception {
    host = new VolumeHost(root);
    Files.createDirectories(host.file("run/etcd-bootstrap/volumes"));
  }

  private String ask(String action, String wanted) throws Exception {
    host.runProgram("freeze-pods", action, host.folder().toString(), wanted);
    return host.text("out").strip();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          liveness  |                                            | true  | 10  | 10  | false
          liveness  |                                            | true  | 120 | 16  | true
          liveness  | "failureThreshold": 1                      | true  | 10  | 0   | true
          liveness  | "failureThreshold": 1, "timeoutSeconds": 5 | true  | 10  | 4   | true
          liveness  | "periodSeconds": 100                       | true  | 120 | 120 | false
          readiness | "failureThreshold": 1                      | true  | 120 | 120 | false
          startup   | "failureThreshold": 1                      | true  | 10  | 10  | false
          startup   | "failureThreshold": 1                      | false | 10  | 0   | true
          """)
  void aPauseEndsBeforeKubeletWouldRestartThePod(
      String kind, String probe, boolean started, String wanted, String seconds, boolean isNamed)
      throws Exception {
    host.command("k3s", PODS.formatted(host.pod, kind, probe == null ? "" : probe, started));
    host.runProgram("freeze-pods", "learn", "kubeconfig", "x-k3s-m-3");
    try (VolumePod pod = new VolumePod(host, 2)) {
      assertThat(ask("limit", wanted)).isEqualTo(seconds);
      assertThat(ask("probe", wanted))
          .isEqualTo(isNamed ? "the " + kind + " probe of home/db-0 (container db)" : "");
      assertThat(pod.isFrozen()).isFalse();
    }
  }

  /** A node exporter sees kubelet's mounts of all volumes. */
  @ParameterizedTest
  @CsvSource({
    "'', data, 0",
    "/part, data, 0",
    "-other, data, 1",
    "'', host/var/lib/kubelet/pods/1/volumes/kubernetes.io~local-volume/pvc-1, 1"
  })
  void onlyAContainerThatMountsTheVolumeUsesIt(String suffix, String point, int exit)
      throws Exception {
    Path source = Files.createDirectories(Path.of(host.folder() + suffix));
    Path target = Files.createDirectories(host.file(point));
    String container = "mount --bind \"$0\" \"$1\" && touch \"$1/on\" && exec sleep 99";
    Process pod =
        new ProcessBuilder(
                "unshare", "--mount", "sh", "-c", container, source.toString(), target.toString())
            .start();
    try {
      VolumeHost.await("the pod is on", () -> Files.exists(source.resolve("on")));
      assertThat(host.runProgram("freeze-pods", "is-used", host.folder().toString()))
          .isEqualTo(exit);
    } finally {
      pod.destroyForcibly().waitFor();
    }
  }
}
