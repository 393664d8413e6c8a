package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.program.Program;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills `freeze-pods` while it holds a pod, whose cgroup is a plain folder. */
@Needs(Needs.BUSYBOX)
class FreezeGuardTest {
  @ParameterizedTest
  @ValueSource(strings = {"$$", "$own"})
  void thePodThawsIfEitherProcessIsKilled(String killed, @TempDir Path folder) throws Exception {
    ScriptHost host = new ScriptHost(folder);
    Path state = host.put("pod1/cgroup.freeze", "never frozen");
    host.put("run/etcd-bootstrap/volumes/limits", "1 10\n");
    String fakes =
        """
        pods_with() { echo "$ROOT/pod1"; }
        is_frozen() { read -r own _ </proc/self/stat; kill -KILL %s; }
        main until-copied volume
        """
            .formatted(killed);
    Path script =
        host.put(
            "freeze-pods",
            Program.script("volumes/freeze-pods").text().replace("main \"$@\"", fakes));

    // The pipe stays open until both have ended.
    host.run("echo copied | K3S_VOLUMES_ROOT=%s sh %s | cat".formatted(host.root, script));

    assertThat(state).hasContent("0");
  }
}
