package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.program.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script `pods` on shells that stand for containerd, its shims and their containers. */
@Needs(Needs.BUSYBOX)
@Tag(TestClasses.SLOW)
class PodsScriptTest {
  /** The script's timer waits for the file `later`, and its wait for containerd is 2 s. */
  private static final String HOST =
      """
      cd $HOME
      sleep 120 >/dev/null 2>&1 &
      export CONTAINERD=$!
      trap 'kill -KILL $CONTAINERD; touch later' EXIT
      pod() (
        bundle=run/k3s/containerd/io.containerd.runtime.v2.task/k8s.io/$2
        mkdir -p $bundle
        printf '"io.kubernetes.cri.%s":"%s"' container-type container sandbox-namespace $1 \\
          sandbox-name $2 >$bundle/config.json
        main="trap '$3' TERM; echo \\$\\$ >$bundle/init.pid; while kill -0 $CONTAINERD; do sleep 0.2; done"
        sh -c 'printf containerd-shim >/proc/$$/comm; sh -c "$0"; true' "$main" >/dev/null 2>&1 &
        until [ -s $bundle/init.pid ]; do sleep 0.1; done
      )
      is_suspended() { grep -q '^State:.T' /proc/$CONTAINERD/status; }
      state() { if is_suspended; then echo suspended; else echo runs; fi; }
      pod home db 'sleep 1; echo db >>ends; exit'
      """;

  private static final String STAND_INS =
      """
      netstat() { echo "unix LISTENING 1 $CONTAINERD/containerd $CONTAINERD_RUN/containerd.sock"; }
      k3s() { while [ -e hangs ] && kill -0 $CONTAINERD; do sleep 1; done; }
      sync() { :; }
      """;

  @TempDir private Path root;

  @Test
  void systemPodsEndLastAndAllStayDownUntilTheyAreResumed() throws Exception {
    String lines =
        """
        pod kube-system dns 'echo dns >>ends; exit'
        sh pods end 60; cat ends; state
        sh pods resume; state
        """;
    assertThat(run(lines)).containsExactly("ended", "db", "dns", "suspended", "runs");
  }

  @Test
  void neitherAHungContainerdNorADeafPodHoldsItUp() throws Exception {
    assertThat(run("touch hangs; pod home deaf ''; sh pods end 1"))
        .contains("killed home/deaf")
        .endsWith("ended");
  }

  @Test
  void aLostConnectionResumesContainerdOnceThePodsHaveEnded() throws Exception {
    assertThat(run("sh pods end 60 | true; cat ends; state")).containsExactly("db", "runs");
  }

  @Test
  void theTimerResumesContainerdIfTheScriptIsKilled() throws Exception {
    String lines =
        """
        sh pods end 60 >/dev/null &
        until is_suspended; do sleep 0.1; done
        kill -KILL $!; wait $!; touch later
        while is_suspended; do sleep 0.1; done
        state
        """;
    assertThat(run(lines)).containsExactly("runs");
  }

  @Test
  void aShutdownThatHasTakenOverKeepsContainerdSuspended() throws Exception {
    String lines =
        "sh pods end 60; echo shutdown >run/etcd-bootstrap/pods/reason; sh pods resume; state";
    assertThat(run(lines)).endsWith("suspended");
  }

  private List<String> run(String lines) throws Exception {
    Path commands = Applets.install(root).orElse(Path.of("/usr/bin"));
    String script =
        Program.script("ssh/pods")
            .text()
            .replaceFirst("PATH=.*", "")
            .replace("=/run/", "=" + root + "/run/")
            .replace("within 30", "within 2")
            .replace("sleep 90", "while [ -e pods ] && [ ! -e later ]; do sleep 0.2; done");
    Files.writeString(root.resolve("pods"), STAND_INS + script);
    Commands.Outcome ended =
        Commands.ofUser(Map.of("HOME", root.toString(), "PATH", commands.toString()))
            .run(Duration.ofMinutes(1), "sh", "-c", HOST + lines);
    return ended.out().lines().toList();
  }
}
