package io.github.etcdbootstrap.core.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class StagingFolderTest {
  @TempDir Path top;
  TestRoot host;

  @BeforeEach
  void make() {
    host = new TestRoot(top);
  }

  private StagingFolder open() {
    return host.stage("/lib/etcd/v1");
  }

  private static void create(StagingFolder staging, String name, String text) throws IOException {
    try (OutputStream out = staging.append(name)) {
      out.write(text.charAt(0));
      out.write(text.substring(1).getBytes(UTF_8));
    }
  }

  @Test
  void isPrivateBeforeTheCommit() throws IOException {
    try (StagingFolder staging = open()) {
      create(staging, "etcd", "program");
      String name = host.names("/lib/etcd").get(0);
      assertThat(host.names("/lib/etcd")).hasSize(1).allMatch(n -> n.startsWith(".staging-"));
      assertThat(host.mode("/lib/etcd/" + name)).isEqualTo("rwx------");
      assertThat(host.mode("/lib/etcd/" + name + "/etcd")).isEqualTo("rw-------");
    }
    assertThat(host.real("lib/etcd")).doesNotExist();
  }

  @Test
  void keepsAnExistingParentFolder() throws IOException {
    host.folder("lib/etcd");
    open().close();
    assertThat(host.names("/lib/etcd")).isEmpty();
    assertThat(host.real("lib/etcd")).isDirectory();
  }

  @Test
  void hasItsNameAndModesAfterTheCommit() throws IOException {
    try (StagingFolder staging = open()) {
      create(staging, "etcd", "program");
      staging.note("sums", Content.of("s"));
      staging.commit();
    }
    assertThat(host.names("/lib/etcd")).containsExactly("v1");
    assertThat(host.mode("/lib/etcd/v1")).isEqualTo("rwxr-xr-x");
    assertThat(host.mode("/lib/etcd/v1/etcd")).isEqualTo("rwxr-xr-x");
    assertThat(host.mode("/lib/etcd/v1/sums")).isEqualTo("rw-r--r--");
    assertThat(host.text("/lib/etcd/v1/etcd")).isEqualTo("program");
  }

  @Test
  void replacesADamagedFolder() throws IOException {
    host.put("lib/etcd/v1/etcd", "rotten");
    host.put("lib/etcd/v1/more", "of it");
    try (StagingFolder staging = open()) {
      create(staging, "etcd", "good");
      staging.commit();
    }
    assertThat(host.names("/lib/etcd")).containsExactly("v1");
    assertThat(host.names("/lib/etcd/v1")).containsExactly("etcd");
    assertThat(host.text("/lib/etcd/v1/etcd")).isEqualTo("good");
  }

  @Test
  void removesTheLeftoversOfAnInterruptedRun() {
    host.put("lib/etcd/.staging-00ff/etcd", "half");
    host.put("lib/etcd/.staging-old-00ff/etcd", "old");
    try (StagingFolder staging = open()) {
      assertThat(staging).isNotNull();
      assertThat(host.names("/lib/etcd")).hasSize(1);
    }
  }

  @Test
  void filesCanBeExtendedReadAndRemoved() throws IOException {
    try (StagingFolder staging = open()) {
      create(staging, "etcd", "program");
      create(staging, "tarball", "one");
      create(staging, "tarball", " more");
      assertThat(staging.open("tarball")).hasContent("one more");
      assertThat(staging.checksum("tarball").get())
          .isEqualTo(Sha256.of("one more".getBytes(UTF_8)));
      staging.remove("tarball");
      staging.remove("tarball");
      staging.commit();
    }
    assertThat(host.names("/lib/etcd/v1")).containsExactly("etcd");
  }

  @Test
  void refusesAPathAsAName() {
    try (StagingFolder staging = open()) {
      assertThatThrownBy(() -> staging.append("../etcd"))
          .isInstanceOf(IllegalArgumentException.class);
      assertThatThrownBy(() -> staging.append("a/b")).isInstanceOf(IllegalArgumentException.class);
    }
  }
}
