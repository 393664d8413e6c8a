package io.github.etcdbootstrap.core.host;

import static io.github.etcdbootstrap.core.host.TestRoot.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.HostFailure;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class HostFoldersTest {
  @TempDir Path top;
  TestRoot host;

  @BeforeEach
  void make() {
    host = new TestRoot(top);
  }

  @Test
  void missingParentFoldersBelongToRoot() {
    host.files.makeFolder(path("/var/lib/etcd"), new Ownership("etcd", "etcd", 0700));
    assertThat(host.mode("/var/lib")).isEqualTo("rwxr-xr-x");
    assertThat(host.mode("/var/lib/etcd")).isEqualTo("rwx------");
    assumeTrue(TestRoot.runAsRoot(top));
    assertThat(host.looks.look(path("/var/lib/etcd")).ownership().orElseThrow().user())
        .isEqualTo("etcd");
    assertThat(host.looks.look(path("/var/lib")).ownership())
        .contains(new Ownership("root", "root", 0755));
  }

  @Test
  void setsTheModeOfAnExistingFolderEvenThroughALink() {
    host.folder("mnt/ssd");
    host.link("data", "/mnt/ssd");
    host.files.makeFolder(path("/data"), Ownership.root(0700));
    assertThat(host.mode("/mnt/ssd")).isEqualTo("rwx------");
  }

  @Test
  void reportsAFileOrDanglingLinkInTheWay() {
    host.put("a", "file");
    host.link("l", "/mnt/not-mounted");
    assertThatThrownBy(() -> host.files.makeFolder(path("/a"), Ownership.root(0755)))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("/a is in the way");
    assertThatThrownBy(() -> host.files.makeFolder(path("/l"), Ownership.root(0755)))
        .hasMessageContaining("/l is in the way");
    assertThat(host.real("mnt")).doesNotExist();
  }

  @Test
  void removesATreeWithoutFollowingLinks() throws Exception {
    host.put("keep/file", "x");
    host.put("tree/sub/file", "y");
    host.link("tree/sub/link", top.resolve("keep").toString());
    HostFolders.removeTree(host.real("tree"));
    assertThat(host.real("tree")).doesNotExist();
    assertThat(host.text("keep/file")).isEqualTo("x");
  }
}
