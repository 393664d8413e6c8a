package io.github.etcdbootstrap.core.host;

import static io.github.etcdbootstrap.core.host.TestRoot.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.HostPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Needs(Needs.LINUX)
class LeftoversTest {
  @TempDir Path top;
  TestRoot host;
  HostFolders folders;

  @BeforeEach
  void make() {
    host = new TestRoot(top);
    folders = host.files;
  }

  @Test
  void recognizesItsOwnLeftoversByTheirNames() {
    host.put("usr/local/lib/etcd/.staging-0a1b2c3d/etcd", "half");
    host.put("usr/local/lib/etcd/v3.5.2/etcd", "whole");
    host.put("etc/etcd/.key.pem.etcd-bootstrap-0a1b2c3d", "half");
    host.put("etc/etcd/.key.pem.etcd-bootstrap-0a1b2c3d.part", "half of etcdctl's");
    host.put("etc/etcd/.key.pem.etcd-bootstrap-0a1b2c3d.mine", "the owner's");
    host.put("etc/etcd/.key.pem.etcd-bootstrap-mine", "the owner's");
    host.put("etc/etcd/.staging-0a1b2c3d/x", "the owner's");

    assertThat(folders.leftovers(path("/usr/local/lib/etcd")))
        .containsExactly(path("/usr/local/lib/etcd/.staging-0a1b2c3d"));
    assertThat(folders.leftovers(path("/etc/etcd")))
        .containsExactly(
            path("/etc/etcd/.key.pem.etcd-bootstrap-0a1b2c3d"),
            path("/etc/etcd/.key.pem.etcd-bootstrap-0a1b2c3d.part"));
    assertThat(folders.leftovers(path("/no/such"))).isEmpty();
  }

  @Test
  void removesLeftoversAndNothingElse() {
    host.put("usr/local/lib/etcd/.staging-0a1b2c3d/etcd", "half");
    host.put("usr/local/lib/etcd/v3.5.2/etcd", "whole");

    folders.removeLeftover(path("/usr/local/lib/etcd/.staging-0a1b2c3d"));
    folders.removeLeftover(path("/usr/local/lib/etcd/.staging-0a1b2c3d"));

    assertThat(host.names("/usr/local/lib/etcd")).containsExactly("v3.5.2");
    assertThatThrownBy(() -> folders.removeLeftover(path("/usr/local/lib/etcd/v3.5.2")))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(host.names("/usr/local/lib/etcd")).containsExactly("v3.5.2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"passwd", "shadow", "group", "gshadow"})
  void findsAnUnfinishedAccountFileUnlessItIsStillBeingWritten(String list) throws Exception {
    HostPath left = path("/etc/" + list + "+");
    host.put("etc/" + list, "whole");
    host.put("etc/" + list + "-", "busybox' copy of the one before");
    host.put("etc/etcd/" + list + "+", "the owner's");
    host.put(left.value(), "half");

    for (String open : List.of(list + "+", list)) {
      Process writer = holding(host.real("etc/" + open));
      try {
        assertThat(host.looks.leftovers(path("/etc"))).isEmpty();
        host.looks.removeLeftover(left);
        assertThat(host.real(left.value())).exists();
      } finally {
        writer.destroyForcibly().waitFor();
      }
    }

    assertThat(host.looks.leftovers(path("/etc"))).containsExactly(left);
    assertThat(host.looks.leftovers(path("/etc/etcd"))).isEmpty();
    host.looks.removeLeftover(left);
    assertThat(host.names("/etc")).contains(list, list + "-").doesNotContain(list + "+");
  }

  /** A process that has the file open once this returns. */
  private static Process holding(Path file) throws IOException {
    Process process =
        new ProcessBuilder("sh", "-c", "exec 3<\"$0\"; echo; exec cat", file.toString()).start();
    assertThat(process.getInputStream().read()).isEqualTo('\n');
    return process;
  }

  /** The name of such a copy contains the time, so no later copy replaces it. */
  @Test
  void findsAnIncompleteCopyOfAReplacedFile() {
    String kept = "/var/lib/etcd-bootstrap/replaced/etc/init.d";
    host.put(kept.substring(1) + "/.etcd.20261123T100000Z.etcd-bootstrap-0a1b2c3d", "half");

    assertThat(folders.leftovers(path(kept))).hasSize(1);
  }

  /** The name comes from {@link StagingFolder} itself, so a change of it is noticed here. */
  @Test
  void findsAnIncompleteStagingFolder() {
    StagingFolder staging = host.stage("/usr/local/lib/etcd/v3.5.2");

    assertThat(folders.leftovers(path("/usr/local/lib/etcd"))).hasSize(1);
    staging.close();
    assertThat(folders.leftovers(path("/usr/local/lib/etcd"))).isEmpty();
  }
}
