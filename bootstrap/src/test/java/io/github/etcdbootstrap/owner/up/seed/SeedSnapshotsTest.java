package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.HostSnapshot;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedSnapshotsTest {
  private static final Instant NOW = Instant.parse("2027-02-01T00:00:00Z");
  private static final String THERE = "/var/lib/etcd-bootstrap/snapshots/";

  /** The token for the password `secret`. */
  private static final String KEY = "/bootstrap/2bb80d537b1d";

  private static final String TOKEN = "K10ab::server:secret";

  @TempDir private Path seed;

  private final List<ModelPi> hosts = ModelFleets.bare().pis.subList(0, 3);

  /** Adds a snapshot to a host. Older programs did not save its revision. */
  private void takes(int host, String stem, String revision, String birth) {
    takes(host, stem, revision, birth, stem);
  }

  private void takes(int host, String stem, String revision, String birth, String data) {
    ModelPi remote = hosts.get(host - 1);
    remote.report("snapshot %s.db 9 no %s %s".formatted(stem, revision, birth));
    remote.write(THERE + stem + ".birth.yml", birth(birth));
    putDatabase(remote, stem, snapshot(data));
  }

  private static void putDatabase(ModelPi pi, String stem, byte[] bytes) {
    pi.connect()
        .run(HostScript.FILE.call("write", THERE + stem + ".db").withInput(Content.of(bytes)));
  }

  private static String birth(String token) {
    return "token: \"%s\"\ncluster-id: 1\nfounders: {}\n".formatted(token);
  }

  private static byte[] snapshot(String data) {
    byte[] bytes = data.getBytes(StandardCharsets.UTF_8);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(bytes);
    out.writeBytes(HexFormat.of().parseHex(Sha256.of(bytes).hex()));
    return out.toByteArray();
  }

  private List<String> bring() {
    RecordedProgress progress = new RecordedProgress();
    OwnersFolder folder = OwnersFolder.at(seed.toString());
    new SeedSnapshots(folder).fetchNewest(ReachedHosts.of(hosts), NOW, progress);
    return progress.said;
  }

  private List<String> here() throws IOException {
    try (Stream<Path> files = Files.list(seed.resolve("snapshots"))) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  private String here(String name) throws IOException {
    return Files.readString(seed.resolve("snapshots").resolve(name)).strip();
  }

  @Test
  void aFileThatOnlyBeginsLikeASnapshotIsNone() throws IOException {
    Path folder = Files.createDirectory(seed.resolve("snapshots"));
    for (String end : List.of(".gz", ".bak", " (1)", "2")) {
      Files.write(folder.resolve("saved-20270131T080000Z.db" + end), snapshot("a"));
    }
    Files.write(folder.resolve("saved-20270130T080000Z.db"), snapshot("b"));

    assertThat(new SeedSnapshots(OwnersFolder.at(seed.toString())).newestFirst(NOW))
        .map(HostSnapshot::file)
        .containsExactly("saved-20270130T080000Z.db");
  }

  /** One clock was ten years ahead, and another one is years behind. */
  @Test
  void copiesTheNewestBackupOnceWithItsOtherFiles() throws IOException {
    List<ModelPi> senders = new ArrayList<>();
    hosts.forEach(pi -> pi.afterCall("file print .*", () -> senders.add(pi)));
    takes(1, "scheduled-20360131T040000Z", "7", "k3s-a");
    takes(2, "scheduled-20220131T080000Z", "9", "k3s-a");
    hosts.get(1).write(THERE + "scheduled-20220131T080000Z.k3s-token", "secret");
    takes(3, "saved-20270131T080000Z", "8", "k3s-a");
    takes(3, "scheduled-20270130T080000Z", "", "k3s-a");

    assertThat(bring())
        .singleElement()
        .asString()
        .startsWith(
            Phrases.COPIED_SNAPSHOT_OF
                + " "
                + TimeFormat.date(Instant.parse("2022-01-31T08:00:00Z"))
                + " to "
                + seed
                + "/snapshots (");
    assertThat(bring()).isEmpty();

    assertThat(senders).containsExactly(hosts.get(1));
    assertThat(here())
        .containsExactly(
            "scheduled-20220131T080000Z.birth.yml",
            "scheduled-20220131T080000Z.db",
            "scheduled-20220131T080000Z.k3s-token",
            "scheduled-20220131T080000Z.revision");
    assertThat(Files.getPosixFilePermissions(seed.resolve("snapshots")))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  /** An older program made these snapshots, and copied the first one. */
  @Test
  void comparesTimesWithoutRevisionsAndIgnoresFutureTimes() throws IOException {
    takes(1, "scheduled-20270131T040000Z", "", "k3s-a");
    takes(2, "scheduled-20380119T000000Z", "", "k3s-a");
    bring();
    assertThat(here()).contains("scheduled-20270131T040000Z.db").hasSize(2);
    takes(3, "scheduled-20220131T080000Z", "5", "k3s-a");
    bring();
    assertThat(here()).contains("scheduled-20220131T080000Z.db").hasSize(5);
  }

  /**
   * Only the first snapshot has the K3s token, and may be the last one of a cluster that was given
   * up.
   */
  @Test
  void keepsAsManyBackupsAsACardAndTheLastUsableOne() throws IOException {
    takes(1, "scheduled-20270101T040000Z", "7", "k3s-a");
    bring();
    takes(1, "scheduled-20270101T080000Z", "8", "k3s-a");
    bring();
    Files.writeString(seed.resolve("birth.yml"), birth("k3s-b"));
    hosts.get(0).write(THERE + "scheduled-20270102T120000Z.k3s-token", TOKEN);
    for (int day = 2; day <= 31; day++) {
      takes(1, "scheduled-202701%02dT120000Z".formatted(day), "" + day, "k3s-b");
      bring();
    }
    assertThat(here().stream().filter(name -> name.endsWith(".db")).map(n -> n.substring(16, 18)))
        .containsExactly("01", "02", "17", "24", "27", "28", "29", "30", "31");
    assertThat(here()).hasSize(3 * 9 + 1).contains("scheduled-20270101T080000Z.db");
  }

  @Test
  void neverDeletesWhatTheOwnerHasSavedHere() throws IOException {

    new SeedSnapshots(OwnersFolder.at(seed.toString()))
        .create(
            HostSnapshot.MANUAL,
            ModelFleets.etcd(1).pi(1).reached(),
            Instant.parse("2027-01-01T00:00:00Z"));
    for (int day = 2; day <= 31; day++) {
      takes(1, "scheduled-202701%02dT120000Z".formatted(day), "" + day, "");
      bring();
    }
    assertThat(here()).contains("manual-20270101T000000Z.db");
  }

  /** A new card has no K3s yet, but its data cannot be decrypted without the token. */
  @Test
  void findsTheK3sTokenOnOtherMachines() throws IOException {
    takes(1, "scheduled-20270131T040000Z", "7", "k3s-a", "x" + KEY);
    hosts.get(0).write(THERE + "scheduled-20270131T040000Z.k3s-token", TOKEN);
    bring();
    hosts.get(0).reported = List.of();
    String filler = "x".repeat((64 << 10) - 9);
    takes(2, "scheduled-20270131T080000Z", "8", "k3s-a", filler + KEY);
    bring();
    assertThat(here("scheduled-20270131T080000Z.k3s-token")).isEqualTo(TOKEN);

    takes(2, "scheduled-20270131T120000Z", "9", "k3s-a", "/bootstrap/000000000000");
    bring();
    assertThat(here()).doesNotContain("scheduled-20270131T120000Z.k3s-token");
    takes(2, "scheduled-20270131T160000Z", "10", "k3s-a", "x" + KEY);
    OwnersFolder.at(seed.toString())
        .replace(Seed.K3S_TOKEN, Content.of("secret\n"), Folder.Access.OWNER_ALONE);
    bring();
    assertThat(here("scheduled-20270131T160000Z.k3s-token")).isEqualTo("secret");
  }

  @Test
  void aDamagedSnapshotIsNotTheNewestOnAHostOrHere() throws IOException {
    String whole = "scheduled-20270131T040000Z";
    takes(1, whole, "7", "k3s-a");
    takes(2, "scheduled-20270131T080000Z", "8", "k3s-a");
    putDatabase(hosts.get(1), "scheduled-20270131T080000Z", new byte[0]);
    SeedSnapshots here = new SeedSnapshots(OwnersFolder.at(seed.toString()));
    bring();
    assertThat(here.newest(NOW).map(HostSnapshot::stem)).contains(whole);

    Files.writeString(seed.resolve("snapshots/" + whole + ".db"), "");
    assertThat(here.newest(NOW)).isEmpty();
    bring();
    assertThat(here.newest(NOW)).isPresent();
  }

  @Test
  void anIncompleteCopyReplacesNothing() throws IOException {
    takes(1, "scheduled-20270131T040000Z", "7", "k3s-a");
    bring();
    String next = "scheduled-20270131T080000Z";
    takes(1, next, "8", "k3s-a");
    for (byte[] damaged : List.of(new byte[0], new byte[40], snapshot(next + "x"))) {
      List<String> before = here();
      if (damaged.length > 40) {
        damaged[1] ^= 1;
        takes(2, "scheduled-20270131T090000Z", "1", "k3s-b");
      }
      putDatabase(hosts.get(0), next, damaged);
      assertThat(bring())
          .first()
          .asString()
          .startsWith(
              "warning: no snapshot was copied from x-k3s-m-1: the snapshot "
                  + next
                  + ".db is incomplete");
      assertThat(here()).containsAll(before);
    }
  }
}
