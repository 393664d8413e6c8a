package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.program.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a command by `at_lowest_priority`, with plain files in place of the cgroups. */
@Needs(Needs.BUSYBOX)
class LowestPriorityTest {
  @TempDir private Path root;

  private String run(String command) {
    String script =
        Program.script("lib/lowest-priority").text() + "(at_lowest_priority sh -c \"$1\")";
    Commands.Outcome ended =
        Commands.ofUser(Map.of("ROOT", root.toString()))
            .run(Duration.ofMinutes(5), "sh", "-c", script, "test", command);
    assertThat(ended.exit()).as(ended.err()).isZero();
    return ended.out();
  }

  @Test
  void lowersTheAutomaticGroupOfTheCommandAndNoOther() throws IOException {
    Path own = Path.of("/proc/self/autogroup");
    Assumptions.assumeTrue(Files.exists(own), "this kernel has no automatic groups");
    String before = Files.readString(own);

    assertThat(run("nice; cat /proc/self/autogroup")).matches("19\n/autogroup-\\d+ nice 19");
    assertThat(Files.readString(own)).isEqualTo(before);
  }

  @Test
  void movesIntoACgroupOfItsOwnOnlyIfCgroupsShareTheProcessor() throws IOException {
    Path controllers =
        Files.createDirectories(root.resolve("sys/fs/cgroup")).resolve("cgroup.subtree_control");
    Path group = controllers.resolveSibling("etcd-bootstrap-background");
    Files.writeString(controllers, "cpuset memory\n");
    run("true");
    assertThat(group).doesNotExist();

    Files.writeString(controllers, "cpuset cpu memory\n");
    String process = run("echo $$");

    assertThat(group.resolve("cpu.weight.nice")).hasContent("19");
    assertThat(group.resolve("cgroup.procs")).hasContent(process);
  }
}
