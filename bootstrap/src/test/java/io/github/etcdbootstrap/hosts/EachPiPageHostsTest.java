package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.ChecksumTable;
import io.github.etcdbootstrap.hosts.support.DownloadPlaces;
import io.github.etcdbootstrap.hosts.support.ManualPage;
import io.github.etcdbootstrap.hosts.support.OwnersShell;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Types the commands of docs/install.md. The stick is a folder, Java is on the hosts already, and
 * etcd comes from a server in their network.
 */
@Tag("clusters")
@Covers({"conf/etcd-checksums.csv", "core/release/", "docs/install.md"})
class EachPiPageHostsTest {
  private static final String PAGE = "docs/install.md";
  private static final String VERSION = " --etcd \\S+";
  private static final String STICK = "/media/stick";
  private static final List<Integer> ALL = List.of(1, 2, 3);

  private final Path stick = TestFolder.temporary("stick");
  @AutoClose private TestHosts hosts;
  @AutoClose private DownloadPlaces places;
  @AutoClose private OwnersShell owner;

  @BeforeEach
  void start() throws Exception {
    hosts = TestHosts.up(getClass(), 3, "", stick, stick + ":" + STICK, TestCluster.TARGET);
    places = new DownloadPlaces();
    places.start(hosts);
    owner = new OwnersShell(hosts, places);
    for (int host : ALL) {
      hosts.unplug(host);
      places.admit(hosts, host);
    }
  }

  @Test
  void asWritten() throws IOException {
    owner.installBuilt(ChecksumTable.inJar(owner.home, ChecksumTable::withRecommended));
    places.publish(
        TestCluster.RECOMMENDED, Path.of(TestSeed.releaseFor("amd64", TestCluster.RECOMMENDED)));
    makeStick(UnaryOperator.identity());

    for (int host : ALL) {
      assertThat(runOn(host).expect(0).err()).doesNotContain("checksum");
    }

    assertHealthy(TestCluster.RECOMMENDED);
    assertThat(owner.home.resolve("pis/seed-ca/ca-key.pem")).exists();
  }

  @Test
  @Tag("variants")
  void withoutVersionAndChecksum() throws IOException {
    owner.installBuilt(ChecksumTable.inJar(owner.home, ChecksumTable::withWrongInference));
    makeStick(line -> line.replaceFirst(VERSION, ""));
    Path inventory = stick.resolve("seed/cluster.yml");
    assertThat(inventory).content().doesNotContainPattern("(?m)^etcd");
    Path tarball = Path.of(TestSeed.releaseFor("amd64", TestSeed.FIRST));
    String sum = TestSeed.releaseFor("amd64", "--sum", TestSeed.FIRST);

    places.publish(TestSeed.FIRST, tarball, "1".repeat(64));
    assertRefused(runOn(1), sum);

    places.publish(TestSeed.FIRST, tarball);
    String unchanged = Files.readString(inventory);
    Files.writeString(inventory, unchanged + "etcd: {sha256: {amd64: " + "a".repeat(64) + "}}\n");
    assertRefused(runOn(1), sum);

    Files.writeString(inventory, unchanged);
    for (int host : ALL) {
      assertThat(runOn(host).expect(0).err())
          .containsPattern("warning: .* " + Phrases.BOTH_PUBLISH + ": " + sum);
    }
    assertHealthy(TestSeed.FIRST);

    // The JAR of the build expects another checksum than the one that let this etcd in.
    places.stop();
    String process = hosts.exec(1, "pidof", "etcd").expect(0).out();
    for (String command : List.of("apply", "verify")) {
      hosts.exec(1, "java", "-jar", TestCluster.JAR, command, "--seed", STICK + "/seed").expect(0);
    }
    assertThat(hosts.exec(1, "pidof", "etcd").out()).isEqualTo(process);
  }

  private void makeStick(UnaryOperator<String> withVersion) throws IOException {
    for (List<String> block :
        ManualPage.blocks(PAGE, "### On your own machine", "### On each Pi")) {
      for (String line : block) {
        owner.type(withVersion.apply(line).replace("/media/usb", "" + stick)).expect(0);
      }
    }
  }

  /** Types the lines that run the JAR from the stick, and ends with the first that fails. */
  private Result runOn(int host) throws IOException {
    String lines =
        String.join(" && ", onEachPi().get(0))
            .replaceFirst("mount -t vfat -o \\S+ /dev/sda1", "mount --bind " + STICK);
    return hosts.exec(host, "sh", "-l", "-c", lines);
  }

  private static List<List<String>> onEachPi() throws IOException {
    return ManualPage.blocks(PAGE, "### On each Pi", "To add K3s");
  }

  private void assertRefused(Result run, String sumOfFile) {
    assertThat(run.expect(1).err()).contains(Phrases.ITS_CHECKSUM_IS + " " + sumOfFile);
    assertThat(run.advice())
        .singleElement()
        .asString()
        .contains("/v3.5.2/SHA256SUMS")
        .doesNotContain(sumOfFile);
    assertThat(hosts.shell(1, "umount /media/usb; find /usr/local -name etcdctl").out()).isEmpty();
  }

  private void assertHealthy(String version) throws IOException {
    String lines = "exec 2>&1; " + String.join(" && ", onEachPi().get(1));
    Result asked = hosts.exec(3, "env", TestCluster.PATIENT, "sh", "-l", "-c", lines).expect(0);
    assertThat(asked.lines()).filteredOn(line -> line.contains(" is healthy")).hasSize(3);
    assertThat(asked.lines()).filteredOn(line -> line.contains(" " + version + " ")).hasSize(3);
  }
}
