package io.github.etcdbootstrap.member.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.DatabaseSize;
import io.github.etcdbootstrap.core.model.DatabaseState;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which data `restore` takes, and what it says about it. */
class RestoredDataTest extends RestoreFixture {
  @Test
  void usesTheNewestGoodSnapshotIfTheDataIsDamaged() {
    snapshot("scheduled-1.db", 1);
    snapshot("scheduled-2.db", 2);
    world.host.snapshots =
        arguments -> {
          if (arguments.get(0).equals("database")
              || arguments.get(arguments.size() - 1).endsWith("-2.db")) {
            throw new HostFailure(arguments.get(1) + " is damaged", "take another");
          }
          return List.of("38ed9e21, 5, 10, 20 kB");
        };
    Ran ran = restore("yes\n");
    assertThat(ran.out())
        .contains("/scheduled-1.db, of an unknown time: it contains none, and the file was ")
        .contains("newer data cannot be used: " + DATABASE + " is damaged\n")
        .contains(
            "newer data cannot be used: " + Layout.SNAPSHOTS + "/scheduled-2.db is damaged\n");
    assertRestored();
  }

  /** Copying a file gives it a new date. */
  @Test
  void doesNotTakeTheDateOfTheFileForThatOfTheData() {
    Instant now = world.clock.now().truncatedTo(ChronoUnit.SECONDS);
    HostPath copy = HostPath.of("/root/snapshot.db");
    world.host.files.put(copy, file("x"));
    world.host.written.put(copy, now);
    assertThat(restore("", "/root/snapshot.db").out())
        .contains("db, of an unknown time: it contains none, and the file was written or copied")
        .contains(", " + Phrases.LESS_THAN_HOUR_AGO + "\n");

    world.host.leases.put(copy, now.minus(Duration.ofDays(200)));
    assertThat(restore("", "/root/snapshot.db").out())
        .contains("/root/snapshot.db, of 2026-05-07 10:00 UTC")
        .contains(", 200 days ago\n")
        .doesNotContain(Phrases.LESS_THAN_HOUR_AGO);

    HostPath named = HostPath.of("/root/scheduled-20200102T030405Z.db");
    world.host.files.put(named, file("x"));
    assertThat(restore("", named.value()).out()).contains("db, of 2020-01-02 03:04 UTC, ");
    HostPath misnamed = HostPath.of("/root/scheduled-20209902T030405Z.db");
    assertThat(restore("", misnamed.value()).out())
        .contains("db, " + Phrases.OF_UNKNOWN_TIME + ": ");
  }

  @Test
  void saysThatAMembersDatabaseHasNoChecksum() {
    world.host.snapshots = arguments -> List.of("38ed9e21, 5, 10, 20 kB", "unproved");
    assertThat(restore("", "/old/snap/db").out())
        .contains(
            "a member's own database: "
                + Phrases.IT_HAS_NO_CHECKSUM
                + ", and may lack the last writes");
    assertThat(restore("").out()).doesNotContain("no checksum");
  }

  @Test
  void namesK3sOnlyIfTheDataBelongsToIt() {
    assertThat(restore("yes\n").out()).doesNotContain("k3s restart").contains("etcd-bootstrap");
  }

  @Test
  void changesNothingIfTheFileIsDamaged() {
    world.host.snapshots =
        arguments -> {
          throw new HostFailure("/x.db is damaged", "take another");
        };
    assertThat(restore("yes\n", "./x.db").err()).startsWith("error: /x.db is damaged\n");
    assertThat(world.host.commands).isEmpty();
    assertThat(birth()).isEqualTo(before);
  }

  private static DatabaseState state(String version, boolean authentication, long inUse) {
    DatabaseSize size = new DatabaseSize(3L << 30, inUse);
    Set<String> alarms = Set.of("NOSPACE", "CORRUPT");
    return new DatabaseState(EtcdVersion.read(version), authentication, alarms, size);
  }

  /** An older snapshot could be restored, but would lose all later changes. */
  @Test
  void refusesASnapshotThatThisEtcdCannotUse() {
    snapshot("scheduled-1.db", 1);
    for (String file : new String[] {"/x.db", ""}) {
      String[] named = file.isEmpty() ? new String[0] : new String[] {file};
      world.host.databaseState = state("3.6.0", false, 5);
      Ran newer = restore("yes\n", named);
      assertThat(newer.exit()).isEqualTo(ExitCode.REFUSED);
      assertThat(newer.err())
          .contains("db " + Phrases.WAS_WRITTEN_BY_ETCD + " 3.6, and etcd 3.5.2 cannot read it\n")
          .contains("  do: write a version of 3.6 into cluster.yml");

      world.host.databaseState = state("3.5.0", false, 2L << 30);
      Ran larger = restore("yes\n", named);
      assertThat(larger.exit()).isEqualTo(ExitCode.REFUSED);
      assertThat(larger.err())
          .contains("db contains 2048 MiB of data, and etcd accepts no more writes at 2048 MiB\n")
          .contains("write `quota-backend-bytes: 4G` under `tuning:` in cluster.yml");
      assertThat(birth()).isEqualTo(before);
      assertThat(isUp()).isTrue();
    }
  }

  @Test
  void saysBeforeTheQuestionWhatIsNotRestored() {
    world.host.databaseState = state("3.5.0", true, 5);
    assertThat(restore("no\n", "/x.db").out())
        .contains("\n  " + Phrases.AUTHENTICATION_WILL_BE_OFF + ": ")
        .contains("\n  the members' data differed when this was saved (alarm CORRUPT)");
  }
}
