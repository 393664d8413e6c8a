package io.github.etcdbootstrap.owner.up.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.member.plan.FakeSeed;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@Needs(Needs.LINUX)
class HostFilesTest {
  private static final String SEED = "/etc/etcd-bootstrap/seed/";
  private static final BootFiles PROGRAM =
      new BootFiles(
          Content.of("jar"),
          Content.of("launcher"),
          Content.of("at-boot"),
          Content.of("service"),
          Content.of("settings"));

  private final ModelPi host = ModelFleets.bare().pi(1);
  private final FakeSeed seed = new FakeSeed();

  @BeforeEach
  void fill() {
    Content inventory =
        Content.of("cluster: edge\nmembers: {x-k3s-m-1: 192.168.7.11, x-k3s-m-2: 192.168.7.12}\n");
    seed.files.put("cluster.yml", inventory);
    seed.files.put("birth.yml", Content.of("birth"));
    seed.files.put("ca.pem", Content.of("ca"));
    Stream.of("client", "server", "x-k3s-m-1", "x-k3s-m-2")
        .forEach(
            name -> {
              seed.files.put(name + ".pem", Content.of(name));
              seed.files.put(name + "-key.pem", Content.of(name + " key"));
            });
  }

  private HostFiles files() {
    ClusterSpec spec = ClusterFile.read("cluster.yml", seed.files.get("cluster.yml"));
    return HostFiles.of(
        host.reached(), spec.members().get(0), spec, seed, Optional.of(PROGRAM), Optional.empty());
  }

  private static List<String> paths(HostFiles files) {
    return files.missing().stream().map(file -> file.path().value()).toList();
  }

  private void give(HostFiles files) {
    host.reached().receive(files);
  }

  @Test
  void copiesOnlyTheHostsOwnKeys() {
    seed.files.put("cards.yml", Content.of("x-k3s-m-3: {}"));
    seed.files.put("known_hosts", Content.of("x-k3s-m-3 key"));
    assertThat(paths(files()))
        .contains(SEED + "x-k3s-m-1-key.pem", SEED + "client-key.pem", SEED + "birth.yml")
        .contains("/usr/local/lib/etcd-bootstrap/etcd-bootstrap.jar", "/etc/etcd-bootstrap.yml")
        .noneMatch(path -> path.contains("x-k3s-m-2") || path.contains("ca-key"))
        .noneMatch(path -> path.contains("cards") || path.contains("known_hosts"));
    assertThat(files().missing())
        .filteredOn(file -> file.path().value().startsWith(SEED))
        .allMatch(file -> file.ownership().mode() == 0600);
  }

  @Test
  void copiesNothingThatTheHostHas() {
    give(files());
    assertThat(files().isEmpty()).isTrue();
    seed.files.put("client.pem", Content.of("new"));
    assertThat(paths(files())).containsExactly(SEED + "client.pem");
  }

  /** The script `unpack-files` needs it to keep a partly replaced seed from being used. */
  @Test
  void sendsTheInventoryAgainIfSeveralFilesOfTheSeedChange() {
    give(files());
    seed.files.put("client.pem", Content.of("new"));
    seed.files.put("client-key.pem", Content.of("new key"));
    assertThat(paths(files()))
        .containsExactlyInAnyOrder(
            SEED + "client.pem", SEED + "client-key.pem", SEED + "cluster.yml");
  }

  @Test
  void removesObsoleteFilesButKeepsTheOwners() {
    give(files());
    String sum = "sum " + Sha256.of(new byte[0]) + "  ";
    host.report(sum + SEED + "conf.yml.in");
    host.report(sum + SEED + "notes.txt");
    assertThat(files().obsolete()).containsExactly(SEED + "conf.yml.in");
  }

  @Test
  void newMarksOfOthersAreIrrelevantToEtcd() {
    give(files());
    seed.files.put("members/x-k3s-m-2-00000000000000ab.started", Content.of(""));
    seed.files.put("members/edge-1.begun", Content.of(""));
    assertThat(paths(files())).containsExactly(SEED + "members/x-k3s-m-2-00000000000000ab.started");
    assertThat(files().isIrrelevantToEtcd()).isTrue();
  }

  @Test
  void copiesTheK3sTokenToAllHostsForRootOnly() {
    give(files());
    seed.files.put("k3s-token", Content.of("secret"));
    assertThat(files().missing())
        .singleElement()
        .matches(file -> file.path().value().equals(SEED + "k3s-token"))
        .matches(file -> file.ownership().mode() == 0600);
    assertThat(files().isIrrelevantToEtcd()).isTrue();
  }

  /** Busybox would silently cut off names in any other format. */
  @Test
  void keepsLongFileNames() throws Exception {
    String name = SEED + "x".repeat(100) + "-key.pem";
    byte[] tar = tar(new NodeFile(HostPath.of(name), Content.of("a"), Ownership.root(0600)));
    assertThat(new String(tar, StandardCharsets.US_ASCII)).startsWith("././@LongLink");
    assertThat(taken(tar)).isEqualTo(name.substring(1));
  }

  /** An invalid file mode makes writing fail; tar on the host must then fail too. */
  @Test
  void aTruncatedTarIsInvalid() throws Exception {
    NodeFile good = new NodeFile(HostPath.of("/a"), Content.of("a"), Ownership.root(0600));
    assertThat(taken(tar(good))).isEqualTo("a");
    byte[] cut = tar(good, new NodeFile(good.path(), good.content(), Ownership.root(1 << 30)));
    assertThat(taken(cut)).contains("exit code 2");
  }

  private static byte[] tar(NodeFile... files) throws Exception {
    ByteArrayOutputStream tar = new ByteArrayOutputStream();
    try {
      new HostFiles(List.of(files), List.of()).tar(tar);
    } catch (IllegalArgumentException e) {
      assertThat(e).hasMessageContaining("mode");
    }
    return tar.toByteArray();
  }

  /** Returns the file names that tar lists. */
  private static String taken(byte[] tar) throws Exception {
    Process process = new ProcessBuilder("sh", "-c", "tar -tf - 2>&1 || echo exit code $?").start();
    try (OutputStream to = process.getOutputStream()) {
      to.write(tar);
    }
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }

  /** The next boot would run an older program with the script that is on the card. */
  @Test
  void updatesTheBootScriptOfABakedCard() {
    host.report("sum " + Sha256.of(new byte[0]) + "  /etc/init.d/etcd-bootstrap");
    assertThat(paths(files()))
        .contains("/etc/init.d/etcd-bootstrap", "/usr/local/lib/etcd-bootstrap/at-boot");
  }
}
