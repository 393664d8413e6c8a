package io.github.etcdbootstrap.core.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.storage.BoltFile;
import io.github.etcdbootstrap.core.storage.LastLease;
import io.github.etcdbootstrap.core.storage.TestLease;
import io.github.etcdbootstrap.member.etcd.RealEtcd;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes snapshots of a real etcd with a real etcdctl. */
@Needs({Needs.OWN_NETWORK, "openssl"})
@Tag(TestClasses.SLOW)
class RealMemberSnapshotTest {
  private static final Duration LONG = Duration.ofMinutes(2);

  @TempDir static Path temp;
  private static RealEtcd etcd;
  private static Path top;
  private static InstalledEtcdctl snapshot;

  @BeforeAll
  static void twoOfThree() throws Exception {
    etcd = RealEtcd.prepare(temp);
    top = Files.createDirectory(temp.resolve("host"));
    etcd.install(top);
    etcd.startTwoOfThree();
    snapshot = new InstalledEtcdctl(new HostRoot(top));
  }

  @AfterAll
  static void close() {
    if (etcd != null) {
      etcd.close();
    }
  }

  @Test
  void etcdutlRestoresASnapshot(@TempDir Path saved) throws Exception {
    Path file = saved.resolve("one.db");

    snapshot.saveSnapshot(etcd.clientUrl(2), LONG, file);

    assertThat(names(saved)).containsExactly("one.db");
    Process restore =
        new ProcessBuilder(
                top.resolve("usr/local/lib/etcd/current/etcdutl").toString(),
                "snapshot",
                "restore",
                file.toString(),
                "--data-dir=" + saved.resolve("restored"))
            .redirectErrorStream(true)
            .start();
    String output = new String(restore.getInputStream().readAllBytes());
    assertThat(restore.waitFor()).as(output).isZero();
    assertThat(output).contains("restored snapshot");
  }

  /** A copied file has a new date, but the leases of K3s in it stay the same. */
  @Test
  void theLastLeaseShowsWhenK3sLastWrote(@TempDir Path saved) throws Exception {
    Path file = saved.resolve("one.db");
    snapshot.saveSnapshot(etcd.clientUrl(2), LONG, file);
    assertThat(LastLease.in(file)).isEmpty();
    put("/registry/leases/kube-node-lease/x-k3s-m-1", TestLease.of(1_767_434_300));
    put("/registry/leases/kube-node-lease/x-k3s-m-2", TestLease.of(1_767_434_400));
    put("/registry/leases/kube-node-lease/x-k3s-m-3", ByteString.copyFromUtf8("{}"));
    put("/registry/leasesofothers", TestLease.of(1));
    snapshot.saveSnapshot(etcd.clientUrl(2), LONG, file);

    assertThat(LastLease.in(file)).contains(Instant.parse("2026-01-03T10:00:00Z"));
    Files.write(file, new byte[5000]);
    assertThat(LastLease.in(file)).as("not an etcd database").isEmpty();
  }

  private static void put(String key, ByteString value) throws Exception {
    Path etc = top.resolve("etc/etcd");
    Process put =
        new ProcessBuilder(
                top.resolve("usr/local/lib/etcd/current/etcdctl").toString(),
                "--endpoints=" + etcd.clientUrl(2),
                "--cacert=" + etc.resolve("ca.pem"),
                "--cert=" + etc.resolve("client.pem"),
                "--key=" + etc.resolve("client-key.pem"),
                "put",
                key)
            .redirectErrorStream(true)
            .start();
    try (OutputStream in = put.getOutputStream()) {
      value.writeTo(in);
    }
    assertThat(new String(put.getInputStream().readAllBytes())).isEqualTo("OK\n");
    assertThat(put.waitFor()).isZero();
  }

  /** The restored member has the IDs of the birth. The database of a member has no checksum. */
  @Test
  void aMemberStartsWithARestoredDatabase(@TempDir Path saved) throws Exception {
    Path file = top.resolve("one.db");
    put("/a", ByteString.copyFromUtf8("b"));
    snapshot.saveSnapshot(etcd.clientUrl(2), LONG, file);
    TestRoot host = new TestRoot(top);
    host.put("etc/passwd", "etcd:x:0:0::/:\n");
    host.put("etc/group", "etcd:x:0:\n");
    Birth birth =
        Birth.of(
            "edge-1a2b",
            List.of(new Birth.Named(new MemberName("a"), "https://192.168.7.11:2380")),
            "now",
            "a");
    RestoredDatabase database = new RestoredDatabase(host.looks);
    Files.createDirectories(top.resolve("data"));
    HostPath restored = HostPath.of("/data/restored");

    database.create(HostPath.of("/one.db"), birth, restored);
    try (FileChannel own = FileChannel.open(file, StandardOpenOption.WRITE)) {
      own.truncate(own.size() - 32);
    }
    database.create(HostPath.of("/one.db"), birth, restored);

    Host.Wal wal = new WalFolder(host.root, host.looks).header(restored.child("wal")).orElseThrow();
    assertThat(wal.cluster()).contains(birth.clusterId());
    assertThat(wal.member()).contains(birth.founders().get(0).id());
    try (BoltFile raised =
        new BoltFile(host.real("/data/restored/snap/db"), StandardOpenOption.READ)) {
      assertThat(
              raised
                  .last("meta", entry -> entry.hasKey("finishedCompactRev"))
                  .map(entry -> ByteBuffer.wrap(entry.value()).getLong()))
          .hasValueSatisfying(revision -> assertThat(revision).isGreaterThan(1_000_000_000));
    }
    Files.write(file, new byte[1000]);
    assertThatThrownBy(() -> database.create(HostPath.of("/one.db"), birth, restored))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("/one.db cannot be restored: ");
    assertThat(names(top.resolve("data"))).isEmpty();
  }

  @Test
  void givesUpOnAMemberThatHangs(@TempDir Path saved) throws Exception {
    etcd.signal(2, "STOP");
    try {
      assertGivenUp(etcd.clientUrl(2), saved);
    } finally {
      etcd.signal(2, "CONT");
    }
  }

  @Test
  void givesUpOnAMemberThatIsDown(@TempDir Path saved) throws Exception {
    assertGivenUp(etcd.clientUrl(4), saved);
  }

  private static void assertGivenUp(URI from, Path saved) throws IOException {
    Path file = saved.resolve("one.db");
    assertThatThrownBy(() -> snapshot.saveSnapshot(from, Duration.ofSeconds(2), file))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith(from + ": ")
        .hasMessageContaining("deadline")
        .hasMessageNotContainingAny("{", "Error");
    assertThat(names(saved)).isEmpty();
  }

  /** An etcdctl that is killed leaves such a file. */
  @Test
  void removesAnIncompleteSnapshot(@TempDir Path bare) throws Exception {
    TestRoot host = new TestRoot(bare);
    host.put(
        "usr/local/lib/etcd/current/etcdctl",
        "#!/bin/sh\nfor last; do :; done\necho half >$last.part\necho cut >&2\nexit 1\n");
    Files.setPosixFilePermissions(
        host.real("usr/local/lib/etcd/current/etcdctl"),
        PosixFilePermissions.fromString("rwxr-xr-x"));
    Path saved = Files.createDirectory(bare.resolve("saved"));

    assertThatThrownBy(
            () ->
                new InstalledEtcdctl(host.root)
                    .saveSnapshot(etcd.clientUrl(2), LONG, saved.resolve("one.db")))
        .isInstanceOf(IOException.class)
        .hasMessage(etcd.clientUrl(2) + ": cut");
    assertThat(names(saved)).isEmpty();
  }

  @Test
  void reportsAMissingEtcdctl(@TempDir Path bare) {
    InstalledEtcdctl none = new InstalledEtcdctl(new HostRoot(bare));
    assertThatThrownBy(() -> none.saveSnapshot(etcd.clientUrl(2), LONG, bare.resolve("one.db")))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("there is no program etcdctl in ");
  }

  private static List<String> names(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }
}
