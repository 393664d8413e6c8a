package io.github.etcdbootstrap.core.host;

import static io.github.etcdbootstrap.core.host.TestRoot.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.github.etcdbootstrap.Needs;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class FileOwnersTest {
  @TempDir Path top;
  TestRoot host;

  @BeforeEach
  void make() {
    host = new TestRoot(top);
    host.put("data/member/wal/0.wal", "x");
    host.put("data/member/snap/db", "x");
  }

  @Test
  void changesTheOwnerButNotTheModeAndFollowsNoLink() throws Exception {
    assumeThat(TestRoot.runAsRoot(top)).as("only root can change the owner of a file").isTrue();
    Path outside = host.put("elsewhere/file", "x");
    Files.createSymbolicLink(host.real("data/member/link"), outside);
    Files.setAttribute(host.real("data/member/snap/db"), "unix:mode", 0600);

    assertThat(host.looks.pathsNotOwnedBy(path("/data/member"), "etcd", "etcd")).hasSize(6);
    host.looks.changeOwner(path("/data/member"), "etcd", "etcd");

    assertThat(host.looks.pathsNotOwnedBy(path("/data/member"), "etcd", "etcd")).isEmpty();
    FileStatus db = FileStatus.of(host.real("data/member/snap/db")).orElseThrow();
    assertThat(db.permissions()).isEqualTo(0600);
    assertThat(db.uid()).isEqualTo(4242);
    assertThat(Files.getAttribute(outside, "unix:uid", LinkOption.NOFOLLOW_LINKS)).isEqualTo(0);
    assertThat(FileStatus.of(host.real("data")).orElseThrow().uid()).isZero();
  }

  @Test
  void findsFilesWithTheWrongGroup() throws Exception {
    assumeThat(TestRoot.runAsRoot(top)).as("only root can change the owner of a file").isTrue();
    host.looks.changeOwner(path("/data/member"), "etcd", "etcd");
    Files.setAttribute(host.real("data/member/wal/0.wal"), "unix:gid", 0);
    assertThat(host.looks.pathsNotOwnedBy(path("/data/member"), "etcd", "etcd"))
        .containsExactly(path("/data/member/wal/0.wal"));
  }

  @Test
  void findsNothingInAMissingFolder() {
    assertThat(host.looks.pathsNotOwnedBy(path("/no/such"), "etcd", "etcd")).isEmpty();
    host.looks.changeOwner(path("/no/such"), "etcd", "etcd");
  }
}
