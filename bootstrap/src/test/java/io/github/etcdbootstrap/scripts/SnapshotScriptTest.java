package io.github.etcdbootstrap.scripts;

import static io.github.etcdbootstrap.scripts.CronHost.HOUR;
import static io.github.etcdbootstrap.scripts.CronHost.SNAPSHOTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.Retention;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the script that cron runs every hour, and that the commands `snapshot` use. */
@Timeout(60)
@Needs(Needs.BUSYBOX)
@Tag(TestClasses.SLOW)
class SnapshotScriptTest {
  private static final String LOG = "var/log/etcd-bootstrap.log";
  private static final String TROUBLE = "run/etcd-bootstrap/snapshot-trouble";

  @TempDir Path root;
  private CronHost host;

  @BeforeEach
  void aMember() throws Exception {
    host = new CronHost(root);
  }

  @Test
  void takesOneSnapshotInEachPeriod() throws Exception {
    for (int hour = 0; hour < 24; hour++) {
      host.run();
      host.now += HOUR;
    }
    assertThat(host.snapshots()).hasSize(2);
    assertThat(host.text(LOG) + host.text("out")).isEmpty();
    assertThat(host.names(SNAPSHOTS))
        .hasSize(6)
        .anyMatch(name -> name.endsWith(".birth.yml"))
        .anyMatch(name -> name.endsWith(".revision"));
  }

  @Test
  void theNextMemberTakesItsSnapshotLater() throws Exception {
    host.after = 4 * HOUR;
    host.run();
    host.now += 3 * HOUR;
    host.run();
    assertThat(host.snapshots()).hasSize(1);
    host.now += HOUR;
    host.run();
    assertThat(host.snapshots()).hasSize(2);
  }

  @Test
  void waitsForAQuorum() throws Exception {
    host.put("no-quorum", "");
    host.run();
    assertThat(host.snapshots()).isEmpty();
    assertThat(host.text(LOG)).isEmpty();
    Files.delete(root.resolve("no-quorum"));
    host.now += HOUR;
    host.run();
    assertThat(host.snapshots()).as("taken as soon as a quorum answers").hasSize(1);
  }

  @Test
  void deletesAnIncompleteSnapshot() throws Exception {
    host.run();
    host.now += 12 * HOUR;
    host.command("etcdctl", host.etcdctl().replace("sha256sum <data", "echo other | sha256sum"));
    host.run();
    host.now += HOUR;
    host.run();
    assertThat(host.snapshots()).hasSize(1);
    assertThat(host.names(SNAPSHOTS)).hasSize(3);
    assertThat(host.text(LOG).lines())
        .hasSize(1)
        .allMatch(line -> line.endsWith("snapshots: no snapshot is taken: the copy is incomplete"));
  }

  @Test
  void aDamagedSnapshotIsNotTheNewestAndIsReplaced() throws Exception {
    host.run();
    host.now += 12 * HOUR;
    host.revision++;
    host.run();
    List<String> taken = host.snapshots();
    Path newest = root.resolve(SNAPSHOTS).resolve(taken.get(1));
    Files.setLastModifiedTime(Files.writeString(newest, ""), FileTime.fromMillis(host.now * 1000));
    host.put("no-quorum", "");
    host.now += HOUR;
    host.run();
    host.run("damaged");
    assertThat(host.text("out")).isEqualTo(taken.get(1) + "\n");
    host.run("list");
    assertThat(host.text("out")).containsSubsequence(taken);

    Files.delete(root.resolve("no-quorum"));
    host.run();
    assertThat(host.snapshots()).hasSize(2).contains(taken.get(0)).doesNotContain(taken.get(1));
    assertThat(host.text(LOG)).contains(taken.get(1) + " was damaged");
  }

  @Test
  void reportsAFullCardOnce() throws Exception {
    Path df = host.command("df", "echo x x x 153000 x /");
    host.run();
    host.now += HOUR;
    host.run();
    assertThat(host.snapshots()).isEmpty();
    assertThat(host.text(LOG).lines()).hasSize(1);
    assertThat(host.text(TROUBLE)).contains("needs 150 MB of room");
    Files.delete(df);
    host.run();
    assertThat(host.snapshots()).hasSize(1);
    assertThat(root.resolve(TROUBLE)).doesNotExist();
  }

  /** On a Monday, there still is a snapshot from before the weekend. */
  @Test
  @Tag(TestClasses.EXTENDED)
  void keepsDailyAndWeeklySnapshots() throws Exception {
    host.keep = Retention.DEFAULT;
    for (int period = 0; period < 2 * 31 + 1; period++) {
      host.run();
      host.revision++;
      host.now += 12 * HOUR;
    }
    assertThat(host.snapshots())
        .containsExactly(
            "scheduled-20270131T120000Z.db",
            "scheduled-20270207T120000Z.db",
            "scheduled-20270211T120000Z.db",
            "scheduled-20270212T120000Z.db",
            "scheduled-20270213T120000Z.db",
            "scheduled-20270214T120000Z.db",
            "scheduled-20270215T000000Z.db");
  }

  /** The age of a snapshot follows from its revision, not from its name. */
  @Test
  void deletesOldSnapshotsOnAFullCardButNeverTheLastOnes() throws Exception {
    host.keep = Retention.ofNewest(5);
    host.put("data", "x".repeat(100_000));
    for (int period = 0; period < 3; period++) {
      host.run();
      host.revision++;
      host.now -= 12 * HOUR;
    }
    List<String> there = host.snapshots();
    host.command(
        "df",
        "echo x x x $((153550 + 100 * (3 - $(ls %s/%s/*.db | wc -l)))) x /"
            .formatted(root, SNAPSHOTS));
    host.run();
    assertThat(host.snapshots()).hasSize(3).containsAll(there.subList(0, 2));

    host.now -= 12 * HOUR;
    host.command("df", "echo x x x 153000 x /");
    host.run();
    assertThat(host.snapshots()).as("deleting more would not have freed enough space").hasSize(3);
    assertThat(host.text(TROUBLE)).contains("needs 150 MB of room");
  }

  @Test
  void copiesTheNewestSnapshotOnceTheDiskIsMounted() throws Exception {
    host.copyTo = Files.createDirectory(root.resolve("nas")).toString();
    host.run();
    host.now += HOUR;
    host.run();
    assertThat(host.names("nas")).isEmpty();
    assertThat(host.text(LOG).lines()).hasSize(1);
    assertThat(host.text(TROUBLE)).contains("nas (copy-to in cluster.yml)");

    host.mount("nas");
    for (int period = 0; period < 3; period++) {
      host.run();
      host.now += 12 * HOUR;
    }
    assertThat(host.names("nas/x-k3s-m-1")).isEqualTo(host.names(SNAPSHOTS)).hasSize(6);
    assertThat(root.resolve(TROUBLE)).doesNotExist();
  }

  /** Somebody else can write to the share. */
  @ParameterizedTest
  @ValueSource(strings = {".new", "NEWEST.db", "NEWEST.revision", "scheduled-1.revision"})
  void followsNoLinkOnTheNas(String name) throws Exception {
    host.run();
    String newest = host.snapshots().get(0);
    host.mount("nas");
    host.command("etcdutl", "echo '3a, 1, 1, 20 kB'");
    host.put("nas/x-k3s-m-1/scheduled-1.db", "");
    host.put("private/file", name.startsWith("scheduled") ? "" : "root's");
    String content = host.text("private/file");
    Files.createSymbolicLink(
        root.resolve("nas/x-k3s-m-1/" + name.replace("NEWEST", newest.replace(".db", ""))),
        root.resolve(name.endsWith(".db") ? "private" : "private/file"));

    host.run();

    assertThat(host.names("private")).containsExactly("file");
    assertThat(host.text("private/file")).isEqualTo(content);
    assertThat(root.resolve("nas/x-k3s-m-1/" + newest))
        .hasSameBinaryContentAs(root.resolve(SNAPSHOTS).resolve(newest));
  }

  @Test
  void refusesALinkInPlaceOfItsFolderOnTheNas() throws Exception {
    host.mount("nas");
    host.put("private/file", "");
    Files.createSymbolicLink(root.resolve("nas/x-k3s-m-1"), root.resolve("private"));
    host.run();
    assertThat(host.names("private")).containsExactly("file");
    assertThat(host.text(TROUBLE)).contains("x-k3s-m-1 is a link there");
  }

  @Test
  void aFileOnTheNasCannotNameWhatIsDeleted() throws Exception {
    host.keep = Retention.ofNewest(1);
    host.mount("nas");
    host.put("private/file.txt", "");
    host.put("nas/x-k3s-m-1/scheduled-1.db", "");
    host.put("nas/x-k3s-m-1/scheduled-1.revision", "0\n");
    host.put(
        "nas/x-k3s-m-1/scheduled-1.birth.yml", "when: \"../../private/file\"\nwhen: \"2020\"\n");
    host.put("private/file", "");
    host.run();
    assertThat(host.names("private")).containsExactly("file", "file.txt");
    assertThat(host.names("nas/x-k3s-m-1")).isEqualTo(host.names(SNAPSHOTS));
  }

  /** A snapshot contains all secrets of K3s, and the token is saved next to it. */
  @ParameterizedTest
  @CsvSource({
    "cifs rw, 'add uid=0,file_mode=0600,dir_mode=0700 to its options in /etc/fstab, then run umount"
        + " '",
    "exfat rw, 'add uid=0,umask=077 to its options in /etc/fstab, then run umount '",
    "'fuse.rclone rw,allow_other', put it below a folder that only root can enter",
    "nfs4 rw, put it below a folder that only root can enter",
  })
  void copiesNothingToAFolderThatOthersCanRead(String mount, String remedy) throws Exception {
    host.mount("nas");
    host.put("proc/mounts", "it %s/nas %s 0 0\n".formatted(root.toRealPath(), mount));
    host.put("modes", "755 root\n");
    host.run();
    assertThat(host.snapshots()).hasSize(1);
    assertThat(host.names("nas/x-k3s-m-1")).isEmpty();
    assertThat(host.text(TROUBLE))
        .startsWith(
            Phrases.NO_SNAPSHOT_IS_COPIED_TO
                + " "
                + root
                + "/nas/x-k3s-m-1: "
                + Phrases.OTHER_USERS_CAN_READ
                + " ")
        .contains("; " + remedy);

    host.put("modes", "700 root\n");
    host.run();
    assertThat(host.names("nas/x-k3s-m-1")).isEqualTo(host.names(SNAPSHOTS));
    assertThat(root.resolve(TROUBLE)).doesNotExist();

    host.put("modes", "700 pi\n");
    host.run();
    assertThat(host.text(TROUBLE))
        .as("the copies that exist already")
        .contains(Phrases.OTHER_USERS_CAN_READ);
  }

  /**
   * rclone mounts a bucket like this: others seem to have access to the files, but Linux denies it.
   */
  @Test
  void acceptsAPrivateFuseFileSystem() throws Exception {
    host.mount("nas");
    host.put(
        "proc/mounts", "s3:b %s/nas fuse.rclone rw,user_id=0 0 0\n".formatted(root.toRealPath()));
    host.put("modes", "755 root\n");
    host.run();
    assertThat(host.names("nas/x-k3s-m-1")).isEqualTo(host.names(SNAPSHOTS));
  }

  /** `mount` fails as long as the server of the share is off. */
  @Test
  void mountsAShareThatWasMissingAtBoot() throws Exception {
    host.copyTo = Files.createDirectories(root.resolve("nas/backups")).toString();
    String setMounts = root + "/mounted";
    host.command(
        "mount", "[ \"$*\" = %s/nas ] && [ -e %s/on ] && >%s".formatted(root, root, setMounts));
    host.run();
    assertThat(host.text(TROUBLE)).contains("is not mounted");
    host.put("on", "");
    host.run();
    assertThat(host.names("nas/backups/x-k3s-m-1")).isEqualTo(host.names(SNAPSHOTS)).hasSize(3);
    assertThat(root.resolve(TROUBLE)).doesNotExist();
  }

  /** The token of another cluster would be useless, and should not be copied around. */
  @ParameterizedTest
  @CsvSource({
    "etc/rancher/k3s/config.yaml, data-dir: /mnt/k3s",
    "etc/init.d/k3s, command_args=\"server --data-dir /mnt/k3s $NOT_SET\""
  })
  void findsTheTokenInAnotherDataFolder(String file, String setting) throws Exception {
    host.put(file, setting + "\n");
    host.put("mnt/k3s/server/token", "K10x::server:a\n");
    host.put("keys", "/bootstrap/ca978112ca1b\n");

    host.run();

    assertThat(tokens()).hasSize(1);
  }

  @ParameterizedTest
  @CsvFileSource(resources = "/k3s-tokens.csv", numLinesToSkip = 1)
  void savesTheTokenOfK3sIfItDecryptsTheKeys(String token, String key) throws Exception {
    host.put("var/lib/rancher/k3s/server/token", token + "\n");
    host.put("keys", "/bootstrap/000000000000\n");
    host.run();
    assertThat(host.names(SNAPSHOTS)).hasSize(3);
    host.put("keys", key + "\n");
    host.now += 12 * HOUR;
    host.run();
    assertThat(tokens()).hasSize(1);
    Files.delete(root.resolve("var/lib/rancher/k3s/server/token"));
    for (int period = 0; period < 3; period++) {
      host.now += 12 * HOUR;
      host.run();
      assertThat(host.text(SNAPSHOTS + "/" + tokens().get(tokens().size() - 1)))
          .as("copied from the previous snapshot once K3s is removed")
          .isEqualTo(token + "\n");
    }
  }

  private List<String> tokens() throws Exception {
    return host.names(SNAPSHOTS).stream().filter(name -> name.endsWith(".k3s-token")).toList();
  }

  @Test
  void aRequestedSnapshotIsNeverDeleted() throws Exception {
    host.every = 0;
    assertThat(host.run()).isZero();
    assertThat(root.resolve(SNAPSHOTS)).doesNotExist();
    assertThat(host.run("list")).isZero();
    assertThat(host.run("save")).isZero();
    String file = host.text("out").strip();
    assertThat(Path.of(file)).exists().hasParentRaw(root.resolve(SNAPSHOTS));
    host.every = 12 * HOUR;
    for (int period = 0; period < 4; period++) {
      host.run();
      host.now += 12 * HOUR;
    }
    assertThat(Path.of(file)).exists();
    host.put("no-quorum", "");
    assertThat(host.run("save")).isEqualTo(1);
    assertThat(host.text("out")).startsWith("no quorum is reachable\nfix that");
  }

  @Test
  void severalSnapshotsCanBeTakenAtOnce() throws Exception {
    host.command("etcdctl", host.etcdctl().replace("cat data >", "sleep 0.3; cat data >"));
    List<Process> all = List.of(host.start("1", "save"), host.start("2", "save"), host.start("3"));
    for (Process one : all) {
      assertThat(one.waitFor()).isZero();
    }
    assertThat(host.text("1")).endsWith(".db\n").isNotEqualTo(host.text("2"));
    assertThat(host.text("2")).endsWith(".db\n");
    assertThat(host.names(SNAPSHOTS)).hasSize(9);
  }

  /** Snapshots of older versions and of repairs come without a file for their revision. */
  @Test
  void readsTheRevisionOfAnOldSnapshotOnce() throws Exception {
    host.command(
        "etcdutl",
        "echo read >>%s/reads; echo \"3a, $(head -c 1 \"$3\"), 1, 20 kB\"".formatted(root));
    for (String old : List.of("scheduled-20360101T000000Z 3", "scheduled-20270101T000000Z 7")) {
      String file = SNAPSHOTS + "/" + old.replaceAll(" .*", "");
      host.putSnapshot(file + ".db", old.replaceAll(".* ", ""));
      Files.copy(
          root.resolve("var/lib/etcd-bootstrap/seed/birth.yml"), root.resolve(file + ".birth.yml"));
    }
    host.revision = 5;
    host.run();
    host.run("list");
    assertThat(host.text("out").lines().map(line -> line.replaceAll(".*-(....).*", "$1")))
        .containsExactly("2027", host.snapshots().get(1).substring(10, 14));
    assertThat(host.text("reads")).isEqualTo("read\nread\n");

    String repairs = SNAPSHOTS + "/snapshot-20270115T000000Z";
    host.putSnapshot(repairs + ".db", "9");
    host.run("list");
    assertThat(host.text("out")).startsWith(root.resolve(repairs) + ".db\n");
    Files.delete(root.resolve(repairs + ".db"));
    host.run();
    assertThat(host.names(SNAPSHOTS)).noneMatch(name -> name.startsWith("snapshot-"));
  }

  @Test
  void checksASnapshot() throws Exception {
    host.command("etcdutl", "echo \"$@\"");
    host.run("save");
    String file = host.text("out").strip();
    assertThat(host.run("check", file)).isZero();
    assertThat(host.text("out")).isEqualTo("snapshot status " + file + "\n");
    host.put("data", "\0\0 /bootstrap/ca978112ca1b");
    host.run("save");
    host.run("check", host.text("out").strip());
    assertThat(host.text("out")).endsWith(".db\n/bootstrap/ca978112ca1b\nk3s\n");
    host.put("own", "a member's");
    assertThat(host.run("check", root + "/own")).as("without a checksum").isEqualTo(1);
    assertThat(host.run("database", root + "/own")).isZero();
    assertThat(host.text("out")).endsWith("/own\nunproved\n");
    byte[] damaged = Files.readAllBytes(Path.of(file));
    damaged[1] ^= 1;
    Files.write(Path.of(file), damaged);
    assertThat(host.run("check", file)).isEqualTo(1);
    assertThat(host.text("out")).startsWith(file + " is damaged").contains("\ntake another: ");
    assertThat(host.run("check", "/none")).isEqualTo(1);
    host.put("empty", "");
    assertThat(host.run("check", root + "/empty")).isEqualTo(1);
  }

  /** Unlike a snapshot, it has no checksum behind its last page. */
  @Test
  void acceptsTheDatabaseOfAMember() throws Exception {
    host.command("etcdutl", "echo \"$@\"");
    byte[] database = new byte[1024];
    System.arraycopy(HexFormat.of().parseHex("edda0ced"), 0, database, 16, 4);
    Path file = Files.write(root.resolve("db"), database);
    assertThat(host.run("check", file.toString())).isZero();
    assertThat(host.text("out")).endsWith("/db\nunproved\n");
    try (FileChannel etcd = FileChannel.open(file, StandardOpenOption.WRITE)) {
      etcd.write(ByteBuffer.allocate(1), 1024);
    }
    assertThat(host.run("check", file.toString())).isEqualTo(1);
    assertThat(host.text("out")).startsWith(file + " is damaged");
  }
}
