package io.github.etcdbootstrap.owner.bake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.TestMachine;
import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Staging;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a host whose root is a folder on this machine. No access leaves that folder, and every run
 * writes the same files.
 */
@Timeout(60)
@Needs(Needs.LINUX)
class ImageHostTest {
  private static final String BEFORE = "2020-01-01T00:00:00Z";

  @TempDir Path top;
  @TempDir Path outside;
  private TestImage image;

  @BeforeEach
  void make() {
    image = new TestImage(top, TestImage.ARM64);
  }

  @Test
  void readsTheProcessorFromThePrograms() {
    Host.Identity identity = image.host().identity();
    assertThat(identity.architecture()).contains(Architecture.ARM64);
    assertThat(identity.openRc()).isTrue();
    assertThat(identity.addresses()).isEmpty();
    assertThat(image.host().problems()).isEmpty();
  }

  @Test
  void reportsAnUnsupportedProcessor() {
    image.program("bin/busybox", 40);
    assertThat(causes()).contains("etcd is not released for the processor of").contains("40");
  }

  @Test
  void refusesAFolderWithoutPrograms() throws Exception {
    Files.delete(image.root.real("bin/busybox"));
    Files.delete(image.root.real("sbin/openrc-run"));
    assertThat(causes()).contains("is not the root file system");
  }

  @ParameterizedTest
  @ValueSource(strings = {"x.apkovl.tar.gz", ".alpine-release"})
  void refusesTheMediumOfADisklessHost(String name) {
    image.root.put(name, "");
    assertThat(causes()).contains("diskless").doesNotContain("\n");
  }

  @Test
  void refusesTheRootOfADisklessHost() {
    image.root.put("etc/lbu/lbu.conf", "# LBU_MEDIA=usb\n");
    assertThat(image.host().problems()).isEmpty();
    image.root.put("etc/lbu/lbu.conf", "LBU_MEDIA=mmcblk0p1\n");
    assertThat(causes()).contains("diskless");
    image.root.put(
        "etc/fstab", "#/dev/mmcblk0p2 / ext4\n/dev/cdrom\t/media/cdrom iso9660 ro 0 0\n");
    assertThat(causes()).contains("diskless");
  }

  /** `setup-disk` installs a diskless host on a disk, and copies its lbu.conf too. */
  @Test
  void acceptsARootWithADiskInFstab() {
    image.root.put("etc/lbu/lbu.conf", "LBU_MEDIA=mmcblk0p1\n");
    image.root.put("etc/fstab", "/dev/mmcblk0p1 /boot vfat ro 0 2\nUUID=0a-1b\t/\text4\trw 0 1\n");
    assertThat(image.host().problems()).isEmpty();
  }

  @Test
  void namesThePackageForAMissingJava() throws Exception {
    Files.delete(image.root.real("usr/lib/jvm/java-17-openjdk/bin/java"));
    assertThat(causes()).contains("has no Java");
    assertThat(Spelled.text(image.host().problems().get(0).remedy()))
        .contains("openjdk17-jre-headless", "update-ca-certificates");
  }

  @Test
  void refusesAJavaThatCannotRunHere() {
    image.program("usr/lib/jvm/java-17-openjdk/bin/java", TestImage.AMD64);
    assertThat(causes()).contains("for another processor");
    image.program("usr/lib/jvm/java-17-openjdk/bin/java", TestImage.ARM64);
    image.root.put("usr/lib/jvm/java-17-openjdk/release", "JAVA_VERSION=\"1.8.0_1\"\n");
    assertThat(causes()).contains("has Java 8");
  }

  /** The launcher takes the program `java`, unless only another one is new enough. */
  @Test
  void checksTheJavaThatTheLauncherChooses() throws Exception {
    Files.delete(image.root.real("usr/bin/java"));
    image.program("usr/lib/jvm/java-11-openjdk/bin/java", TestImage.ARM64);
    image.root.link("usr/bin/java", "../lib/jvm/java-11-openjdk/bin/java");
    assertThat(image.host().problems()).isEmpty();
    image.program("usr/lib/jvm/java-17-openjdk/bin/java", TestImage.AMD64);
    assertThat(causes()).contains("for another processor, /usr/lib/jvm/java-17-openjdk/bin/java");
    image.root.put("usr/lib/jvm/java-17-openjdk/release", "JAVA_VERSION=\"16.0.1\"\n");
    assertThat(causes()).as("the version from the name of the folder").contains("has Java 11");
    image.program("usr/lib/jvm/mine/bin/java", TestImage.ARM64);
    assertThat(image.host().problems()).as("a Java of unknown version").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"x-k3s-m-1,x-k3s-m-1", "'# mine\n\n x-k3s-m-1 \n',x-k3s-m-1", "'',''"})
  void readsTheHostName(String file, String name) {
    image.root.put("etc/hostname", file);
    assertThat(image.host().identity().hostname()).isEqualTo(name);
  }

  @Test
  void aMissingOpenRcIsTheImages() throws Exception {
    Files.delete(image.root.real("sbin/openrc-run"));
    assertThat(image.host().problems())
        .singleElement()
        .asString()
        .contains(
            image.root.top + " has no OpenRC", "apk --root " + image.root.top + " add alpine-base");
  }

  @ParameterizedTest
  @CsvSource({
    "true, '', true, true",
    "true, default, false, true",
    "true, default, true, false",
    "false, '', false, false"
  })
  void onlyAnAlpineThatHasNotBootedIsBeingBuilt(
      boolean isAlpine, String runlevel, boolean isRootOfInit, boolean expected) throws Exception {
    if (isAlpine) {
      image.root.put("etc/alpine-release", "3.22.1");
    }
    image.root.put("run/openrc/softlevel", runlevel);
    image.root.link("proc/1/root", (isRootOfInit ? image.root.top : outside).toString());
    assertThat(ImageHost.isBeingBuilt(image.root.top)).isEqualTo(expected);
  }

  @Test
  void refusesTheRootOfThisMachine() throws Exception {
    Assumptions.assumeFalse(TestMachine.isAlpine(), "a container of Alpine counts as an image");
    assertThatThrownBy(() -> new ImageHost("/", TestImage.TIME))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("this machine's " + Phrases.OWN_ROOT);
    Path link = Files.createSymbolicLink(outside.resolve("link"), Path.of("/"));
    assertThatThrownBy(() -> new ImageHost(link.toString(), TestImage.TIME))
        .isInstanceOf(BadInput.class);
    assertThatThrownBy(() -> new ImageHost(outside + "/none", TestImage.TIME))
        .hasMessageContaining("no such folder");
    assertThatThrownBy(() -> new ImageHost(" ", TestImage.TIME))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("--root is empty");
  }

  @Test
  void writtenFilesHaveTheSameTime() throws Exception {
    Path untouched = image.root.put("etc/issue", "Alpine\n");
    Path folder = image.root.folder("etc/conf.d");
    for (Path path : new Path[] {untouched, folder, top, image.root.real("usr")}) {
      Files.setLastModifiedTime(path, FileTime.from(Instant.parse(BEFORE)));
    }
    Host host = image.host();
    host.write(file("/etc/conf.d/etcd"));
    host.link(path("/usr/local/bin/etcd"), "/nowhere");
    host.makeFolder(path("/var/lib/etcd"), root(0700));
    host.link(path("/etc/runlevels/default/etcd"), "/etc/init.d/etcd");
    try (Staging staging = host.stage(path("/usr/local/lib/etcd/v3.5.2"))) {
      try (OutputStream out = staging.append("etcd")) {
        out.write("etcd".getBytes(StandardCharsets.UTF_8));
      }
      staging.commit();
    }

    assertThat(times("etc/conf.d", "etc/conf.d/etcd", "usr", "usr/local", "usr/local/bin/etcd"))
        .containsOnly(TestImage.TIME);
    assertThat(times("var/lib/etcd", "var/lib", "etc/runlevels/default/etcd", "etc"))
        .containsOnly(TestImage.TIME);
    assertThat(times("usr/local/lib/etcd/v3.5.2", "usr/local/lib/etcd/v3.5.2/etcd"))
        .containsOnly(TestImage.TIME);
    assertThat(times("etc/issue")).containsOnly(Instant.parse(BEFORE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/..", "../../../../../../..", "{outside}"})
  void followsNoLinkOutOfTheRoot(String target) throws Exception {
    String away = target.replace("{outside}", outside.toString());
    Files.writeString(outside.resolve("conf.yml"), "theirs");
    image.root.link("etc/etcd", away);
    image.root.link("etc/runlevels", away);
    image.root.link("etc/hostname", away + "/etc/hostname");
    Host host = image.host();

    assertThat(host.identity().hostname()).isEmpty();
    host.service("etcd");
    try {
      host.write(file("/etc/etcd/conf.yml"));
      host.link(path("/etc/runlevels/default/etcd"), "/etc/init.d/etcd");
      host.makeFolder(path("/etc/etcd"), root(0755));
      host.remove(path("/etc/etcd/conf.yml"));
    } catch (HostFailure e) {
      assertThat(e.problem().cause()).contains("/etc/");
    }

    assertThat(Files.readString(outside.resolve("conf.yml"))).isEqualTo("theirs");
    try (var inOutside = Files.list(outside)) {
      assertThat(inOutside).hasSize(1);
    }
    assertThat(Path.of("/conf.yml")).doesNotExist();
    assertThat(Path.of("/default")).doesNotExist();
  }

  @Test
  void reportsALoopOfLinks() {
    image.root.link("etc/etcd", "loop");
    image.root.link("etc/loop", "etcd");
    assertThatThrownBy(() -> image.host().write(file("/etc/etcd/conf.yml")))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("form a loop");
  }

  /** Reading a pipe would block until another process writes to it. */
  @Test
  void neverOpensAPipe() throws Exception {
    for (String name : new String[] {"etc/passwd", "etc/hostname", "bin/busybox"}) {
      Files.deleteIfExists(image.root.real(name));
      new ProcessBuilder("mkfifo", image.root.real(name).toString()).start().waitFor();
    }
    ImageHost host = image.host();
    assertThatThrownBy(() -> host.look(path("/etc")))
        .isInstanceOf(HostFailure.class)
        .hasMessage("/etc/passwd is not a file");
    image.root.put("etc/group", "root:x:0:\n");
    Files.delete(image.root.real("etc/passwd"));
    image.root.put("etc/passwd", "root:x:0:0:root:/root:/bin/ash\n");
    assertThat(host.identity().hostname()).isEmpty();
    assertThat(host.identity().architecture()).isEmpty();
    assertThat(host.look(path("/bin/busybox")).is(FileState.Kind.OTHER)).isTrue();
  }

  private String causes() {
    return String.join("\n", image.host().problems().stream().map(Problem::cause).toList());
  }

  private Instant[] times(String... paths) throws Exception {
    Instant[] times = new Instant[paths.length];
    for (int i = 0; i < paths.length; i++) {
      Path real = image.root.real(paths[i]);
      times[i] = Files.getLastModifiedTime(real, LinkOption.NOFOLLOW_LINKS).toInstant();
    }
    return times;
  }

  private static NodeFile file(String path) {
    return new NodeFile(path(path), Content.of("ours"), root(0644));
  }

  private static Ownership root(int mode) {
    return Ownership.root(mode);
  }

  private static HostPath path(String path) {
    return HostPath.of(path);
  }
}
