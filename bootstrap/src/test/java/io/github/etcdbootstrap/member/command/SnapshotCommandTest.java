package io.github.etcdbootstrap.member.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.DatabaseSize;
import io.github.etcdbootstrap.core.model.DatabaseState;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotCommandTest {
  private static final String STATUS = "38ed9e21, 5, 10, 20 kB";
  private static final String FOLDER = Layout.SNAPSHOTS + "/";

  @TempDir private Path root;
  private FakeSessions sessions;
  private final List<List<String>> asked = new ArrayList<>();

  @BeforeEach
  void aHost() {
    sessions = new FakeSessions(new FakeWorld(ExampleCluster.config()), root);
    sessions.world.host.makeFolder(Layout.SNAPSHOTS, Ownership.ROOT_ALONE);
    sessions.world.host.snapshots =
        arguments -> {
          asked.add(arguments);
          return arguments.get(0).equals("save")
              ? List.of(FOLDER + "saved-1.db")
              : List.of(STATUS, "k3s");
        };
  }

  @Test
  void savesAndChecksASnapshot() {
    Ran ran = sessions.run("snapshot", "save");
    assertThat(ran.exit()).isZero();
    assertThat(ran.out())
        .isEqualTo(
            FOLDER + "saved-1.db is intact: revision 5, 10 keys, 20 kB, with K3s' own keys\n");
  }

  @Test
  void checksTheNewestSnapshotByDefault() {
    assertThat(sessions.run("snapshot", "check").err())
        .isEqualTo(
            "error: there is no snapshot in /var/lib/etcd-bootstrap/snapshots\n"
                + "  do: save one: etcd-bootstrap snapshot save\n");
    put("scheduled-1.db", 2);
    put("snapshot-2.db", 1);
    assertThat(sessions.run("snapshot", "check").out()).startsWith(FOLDER + "scheduled-1.db is");
    assertThat(sessions.run("snapshot", "check", "x.db").exit()).isZero();
    assertThat(asked.get(1)).containsExactly("check", Path.of("x.db").toAbsolutePath().toString());
  }

  /**
   * The script that cron runs compares the data itself. Snapshots that it does not list were saved
   * by an older version.
   */
  @Test
  void theNewestSnapshotIsTheOneWithTheNewestData() {
    put("scheduled-1.db", 3);
    put("scheduled-2.db", 2);
    put("scheduled-3.db", 1);
    sessions.world.host.write(
        new NodeFile(Layout.SNAPSHOT_SCRIPT, Content.of("x"), Ownership.root(0755)));
    sessions.world.host.snapshots =
        arguments ->
            arguments.get(0).equals("list")
                ? List.of(FOLDER + "scheduled-3.db", FOLDER + "scheduled-1.db")
                : List.of(STATUS);
    assertThat(sessions.run("snapshot", "check").out()).startsWith(FOLDER + "scheduled-3.db is");
    assertThat(sessions.run("snapshot", "list").out())
        .containsSubsequence("scheduled-3.db", "scheduled-1.db", "scheduled-2.db");
  }

  @Test
  void saysThatAMembersDatabaseHasNoChecksum() {
    sessions.world.host.snapshots = arguments -> List.of(STATUS, "unproved");
    assertThat(sessions.run("snapshot", "check", "/x").out())
        .isEqualTo(
            "/x can be read, but has no checksum that proves it complete: revision 5, 10 keys, 20"
                + " kB\n");
  }

  @Test
  void failsUnlessTheRightTokenOfK3sIsThere() {
    String key = "/bootstrap/" + Content.of("swordfish").sum().toString().substring(0, 12);
    sessions.world.host.snapshots = arguments -> List.of(STATUS, key, "k3s");
    HostPath token = HostPath.of("/x.k3s-token");
    sessions.world.host.write(new NodeFile(token, Content.of("another"), Ownership.root(0600)));
    assertThat(sessions.run("snapshot", "check", "/x.db").err())
        .startsWith("error: K3s' token for /x.db is neither beside it nor in the seed");

    sessions.world.host.write(new NodeFile(token, Content.of("swordfish\n"), Ownership.root(0600)));
    assertThat(sessions.run("snapshot", "check", "/x.db").out())
        .contains("K3s' token is in /x.k3s-token");
  }

  /** An intact snapshot may still not fit this etcd. */
  @Test
  void reportsWhatARestoreWouldRefuseOrLeaveOut() {
    DatabaseSize size = new DatabaseSize(20_000, 10_000);
    Optional<EtcdVersion> newer = EtcdVersion.read("3.6.0");
    sessions.world.host.databaseState = new DatabaseState(newer, true, Set.of(), size);
    Ran ran = sessions.run("snapshot", "check", "/x");
    assertThat(ran.exit()).isEqualTo(1);
    assertThat(ran.out())
        .startsWith("/x is intact: revision 5, ")
        .contains("\n  " + Phrases.AUTHENTICATION_WILL_BE_OFF);
    assertThat(ran.err())
        .startsWith("error: /x was written by etcd 3.6, and etcd 3.5.2 cannot read it\n  do: ");
  }

  @Test
  void failsForADamagedSnapshot() {
    sessions.world.host.snapshots =
        arguments -> {
          throw new HostFailure("/x is damaged", "take another");
        };
    Ran ran = sessions.run("snapshot", "check", "/x");
    assertThat(ran.exit()).isEqualTo(1);
    assertThat(ran.err()).isEqualTo("error: /x is damaged\n  do: take another\n");
  }

  @Test
  void listsTheSnapshotsOfThisHost() {
    assertThat(sessions.run("snapshot", "list").out()).startsWith("there is no snapshot in ");
    put("scheduled-1.db", 1);
    put("snapshot-2.db", 2);
    put("scheduled-1.k3s-token", 1);
    List<String> rows = sessions.run("snapshot", "list").out().lines().toList();
    assertThat(rows).hasSize(6);
    assertThat(rows.get(3)).contains("snapshot-2.db  | 1970-01-01 00:00 UTC | 20 kB |           |");
    assertThat(rows.get(4)).contains("scheduled-1.db", "| yes ");
  }

  /** Scripts rely on this list. The seed is on a member too if the owner ran `up` there. */
  @Test
  void aMemberListsItsOwnSnapshotsEvenWithASeed() throws IOException {
    put("scheduled-1.db", 1);
    Files.writeString(
        root.resolve("cluster.yml"), "cluster: x\nmembers: {x-k3s-m-1: 192.168.7.11}\n");
    assertThat(sessions.run("snapshot", "list", "--seed", root.toString()).out())
        .contains("| " + FOLDER + "scheduled-1.db |");
  }

  @Test
  void requiresRootOrASeed() {
    sessions.world.host.identity =
        new Host.Identity("laptop", List.of(), Optional.empty(), "x", false, false);
    assertThat(sessions.run("snapshot", "list", "--seed", root.toString()).err())
        .startsWith("error: there is no seed in " + root + ", and on a Pi this command needs root")
        .contains("or add --seed FOLDER; on a Pi, run this as root");
  }

  /** A file on the owner's machine is checked without asking a Pi. */
  @Test
  void checksAFileOnTheOwnersMachine() throws IOException {
    sessions.world.host.identity =
        new Host.Identity("laptop", List.of(), Optional.empty(), "x", false, false);
    String inventory = "cluster: x\nmembers: {x-k3s-m-1: 192.168.7.11}\n";
    Files.writeString(root.resolve("cluster.yml"), inventory);
    Path file = Files.createDirectory(root.resolve("snapshots")).resolve("a.db");
    byte[] snapshot = TestDatabase.snapshot();
    Files.write(file, snapshot);
    String[] check = {"snapshot", "check", "a.db", "--seed", root.toString()};

    assertThat(sessions.run(check).out()).startsWith("a.db is intact: ");

    Files.write(file, TestDatabase.snapshotOf("3.6.0"));
    assertThat(sessions.run(check).err()).contains("a.db was written by etcd 3.6, and etcd 3.5");

    snapshot[snapshot.length - 1] ^= 1;
    Files.write(file, snapshot);
    Ran damaged = sessions.run(check);
    assertThat(damaged.exit()).isEqualTo(1);
    assertThat(damaged.err()).contains("a.db is damaged");
    assertThat(asked).isEmpty();
  }

  @Test
  void listsSnapshotsAsJson() {
    put("scheduled-1.db", 1);
    put("scheduled-1.k3s-token", 1);
    assertThat(JsonParser.parseString(sessions.run("snapshot", "list", "--json").out()))
        .isEqualTo(
            JsonParser.parseString(
                """
                {"snapshots": [{"file": "/var/lib/etcd-bootstrap/snapshots/scheduled-1.db",
                  "taken": "1970-01-01T00:00:01Z", "bytes": 20480, "k3sToken": true}]}
                """));
  }

  @Test
  void requiresASubcommand() {
    assertThat(sessions.run("snapshot").exit()).isEqualTo(2);
    assertThat(sessions.run("snapshot", "--help").out()).contains("save", "list", "check");
    assertThat(sessions.run("snapshot", "list", "--seed", "/x").exit()).isZero();
    assertThat(sessions.seed).contains("/x");
  }

  private void put(String name, int second) {
    HostPath file = Layout.SNAPSHOTS.child(name);
    sessions.world.host.write(new NodeFile(file, Content.of("x"), Ownership.root(0600)));
    sessions.world.host.written.put(file, Instant.ofEpochSecond(second));
  }
}
