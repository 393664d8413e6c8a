package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.program.Program;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.BUSYBOX)
class ProgramFunctionsTest {
  private static final String JAR = "usr/local/lib/etcd-bootstrap/etcd-bootstrap.jar";

  @Test
  void readsTheJarAgainOnlyAfterAChangeOrOnRequest(@TempDir Path folder) throws Exception {
    ScriptHost host = new ScriptHost(folder);
    String functions = "ROOT=$VITALS_ROOT\n" + Program.script("lib/program-functions").text();
    Path reads = host.put("run/etcd-bootstrap/reads", "");
    host.command("sha256sum", "echo >>%s; cat $1".formatted(reads));
    assertThat(host.run(functions + "jar_checksum")).isEmpty();

    host.put(JAR, "one");
    assertThat(host.run(functions + "jar_checksum; jar_checksum").lines())
        .containsExactly("sum one", "sum one");
    assertThat(reads).hasSize(1);

    host.put(JAR, "other");
    assertThat(host.run(functions + "jar_checksum; forget_jar; jar_checksum").lines())
        .containsExactly("sum other", "sum other");
    assertThat(reads).hasSize(3);
  }
}
