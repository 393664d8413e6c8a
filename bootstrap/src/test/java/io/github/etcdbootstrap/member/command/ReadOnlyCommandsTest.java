package io.github.etcdbootstrap.member.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.message.MembersTableTest;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.LocalMember.OwnHealth;
import io.github.etcdbootstrap.core.port.PermissionDenied;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeCluster;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rules that `plan`, `verify` and `status` have in common. */
class ReadOnlyCommandsTest extends ReadOnlyCommandFixture {
  @Test
  void planListsTheChanges() {
    Ran ran = sessions.run("plan");

    assertThat(ran.exit()).isEqualTo(3);
    assertThat(ran.out())
        .isEqualTo(Spelled.text(sessions.world.planning().get().text()))
        .startsWith("install etcd 3.5.2 for arm64 in /usr/local/lib/etcd/v3.5.2\n");
    assertThat(ran.err()).isEqualTo("warning: look here\n");
  }

  @Test
  void anEmptyPlanIsASuccess() {
    sessions.run("apply");
    Ran ran = sessions.run("plan");

    assertThat(ran.exit()).isZero();
    assertThat(ran.out()).isEqualTo("nothing to change\n");
  }

  @Test
  void planReportsARefusalWithoutWaiting() {
    sessions.world.seed.writable = false;
    Ran ran = sessions.run("plan");

    assertThat(ran.exit()).isEqualTo(4);
    assertThat(ran.out()).startsWith("refused: the seed in /media/usb is not shared");
    assertThat(sessions.world.clock.sinceStart()).as("the time that plan waits").isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"plan", "plan --json", "verify", "verify --json", "status", "status --json"})
  void changesNothingAndTakesNoLock(String line) {
    var files = new TreeMap<>(sessions.world.host.files);
    var seed = new TreeMap<>(sessions.world.seed.files);

    sessions.run(line.split(" "));

    assertThat(sessions.world.host.files).isEqualTo(files);
    assertThat(sessions.world.seed.files).isEqualTo(seed);
    assertThat(sessions.world.host.commands).isEmpty();
    assertThat(sessions.locks).isZero();
  }

  /** Warnings and errors go to standard error. */
  @ParameterizedTest
  @ValueSource(strings = {"plan --json", "verify --json", "status --json"})
  void jsonIsTheOnlyStandardOutput(String line) {
    assertThat(json(sessions.run(line.split(" "))).entrySet()).isNotEmpty();
    sessions.world.seed.writable = false;
    assertThat(json(sessions.run(line.split(" "))).entrySet()).isNotEmpty();
    sessions.world.seed.writable = true;
    sessions.run("apply");
    assertThat(json(sessions.run(line.split(" "))).entrySet()).isNotEmpty();
  }

  @Test
  void jsonHasTheChangesOfThePlan() {
    Ran ran = sessions.run("plan", "--json");

    assertThat(ran.exit()).isEqualTo(3);
    assertThat(json(ran).getAsJsonArray("changes")).hasSizeGreaterThan(20);
    assertThat(json(ran).get("refusal").isJsonNull()).isTrue();
    assertThat(ran.err()).isEqualTo("warning: look here\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"verify", "status"})
  void showsTheCauseInTheLogOfAStoppedMember(String command) {
    sessions.run("apply");
    sessions.world.cluster.health = () -> OwnHealth.SILENT;
    sessions.world.cluster.statuses.add(MembersTableTest.silent(1));
    sessions.world.host.write(
        new NodeFile(
            Layout.SERVICE_LOG,
            Content.of("panic: cannot use none as id\n"),
            Ownership.root(0640)));

    assertThat(sessions.run(command).err())
        .contains(
            "  seen: etcd's log: its data is corrupt: it says \"panic: cannot use "
                + "none as id\"\n")
        .endsWith(
            "  do: run etcd-bootstrap on this host: it moves the data aside and replaces "
                + "the member from its peers\n");
  }

  /** As on a stolen Pi: it runs, but the others have other certificates since. */
  @Test
  void statusSaysWhyTheOthersRefuseThisMember() {
    sessions.run("apply");
    sessions.world.cluster.statuses.add(
        StatusBuilder.like(MembersTableTest.status(1, false))
            .contact(MemberStatus.Contact.NO_LEADER)
            .build());
    sessions.world.cluster.statuses.add(MembersTableTest.silent(2));
    String refused =
        "{\"level\":\"warn\",\"msg\":\"prober detected unhealthy status\",\"error\":\"x509: certificate"
            + " signed by unknown authority\"}\n";
    sessions.world.host.write(new NodeFile(Layout.LOG, Content.of(refused), Ownership.root(0640)));

    Ran ran = sessions.run("status");

    assertThat(ran.err())
        .contains(Phrases.IT_WAS_LOCKED_OUT_AS_STOLEN + ", or has missed a new CA");
    assertThat(ran.out()).doesNotContain("run etcd-bootstrap on x-k3s-m-2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"plan", "verify", "status", "apply"})
  void showsAnAlarmWithTheCommandsThatHelp(String command) {
    sessions.run("apply");
    sessions.world.cluster.health = () -> new OwnHealth(true, false, true, "ALARM NOSPACE");
    sessions.world.cluster.statuses.add(
        MembersTableTest.status(1, true, 1, List.of("alarm:NOSPACE ")));

    assertThat(sessions.run(command).err())
        .contains(
            "warning: writes fail because of alarm NOSPACE: the database of a member has reached its quota")
        .contains("  seen: x-k3s-m-1 says alarm:NOSPACE\n")
        .contains(": etcdctl alarm disarm\n")
        .doesNotContain("etcd's log");
  }

  /** etcd's own page calls such a member healthy. */
  @ParameterizedTest
  @ValueSource(strings = {"plan", "verify", "verify --json", "status", "status --json", "apply"})
  void aMemberThatRejectsK3sIsNotHealthy(String line) {
    sessions.run("apply");
    FakeCluster cluster = sessions.world.cluster;
    cluster.statuses.add(MembersTableTest.status(1, true));
    Birth birth = Birth.read(Birth.FILE, sessions.world.seed.files.get(Birth.FILE));
    MemberList list = ExampleCluster.list(birth, List.of(1));
    cluster.members = Optional.of(list);
    cluster.page(1, PeerPage.Answer.FORMED, list);
    cluster.forbidden = Optional.of(new PermissionDenied("edge k3s etcd client").problem());

    Ran ran = sessions.run(line.split(" "));
    assertThat(ran.exit()).isEqualTo(line.startsWith("status") ? 0 : ExitCode.REFUSED);
    assertThat(ran.out()).doesNotContain(Phrases.IS_A_HEALTHY_MEMBER, "\"healthy\": true");
    assertThat(ran.out() + ran.err())
        .contains("the cluster refuses client.pem", "etcdctl --user root auth disable");
  }

  @Test
  void statusAdvisesANewerEtcdWhileTheClusterHasAQuorum() {
    sessions.world.cluster.statuses.add(MembersTableTest.status(1, true));
    sessions.world.cluster.statuses.add(MembersTableTest.status(2, false));

    assertThat(sessions.run("status").out())
        .contains(
            "note: etcd 3.5.2 has bugs that can lose data\n  do: first set `version: "
                + PinnedReleases.load().newestOf(EtcdVersion.DEFAULT));
  }

  @Test
  void statusPrintsTheTable() {
    sessions.world.cluster.statuses.add(MembersTableTest.status(1, true));
    sessions.world.cluster.statuses.add(MembersTableTest.silent(2));
    Ran ran = sessions.run("status");

    assertThat(ran.exit()).isZero();
    assertThat(ran.out())
        .startsWith("Outage: etcd has no quorum (and 1 other problem). Not looked at: ")
        .contains(
            "x-k3s-m-2 does not answer. The cluster cannot work now",
            "do: switch x-k3s-m-2 on again",
            "snapshot     none yet, the first is taken within an hour\n")
        .doesNotContain("has bugs that can lose data")
        .endsWith(MembersTable.of(sessions.world.cluster.statuses));
    assertThat(sessions.run("status", "--verbose").out())
        .endsWith(MembersTable.wide(sessions.world.cluster.statuses));
  }

  @Test
  void statusNamesDisksThatWearOut() {
    sessions.world.cluster.statuses.add(MembersTableTest.status(1, true));
    sessions.world.cluster.statuses.add(MembersTableTest.status(2, true));
    String warning = "the card of x-k3s-m-2 has had errors since 2027-01-16: replace it soon";
    sessions.world.cluster.keys.put("/etcd-bootstrap/disk/x-k3s-m-2", warning);
    sessions.world.cluster.keys.put("/etcd-bootstrap/disk/x-k3s-m-9", "it has left the cluster");

    assertThat(sessions.run("status").err())
        .contains("warning: " + warning + "\n", "give x-k3s-m-2 a new card")
        .doesNotContain("x-k3s-m-9");
    assertThat(sessions.run("status", "--json").out())
        .contains("\"wornDisks\": {\n    \"x-k3s-m-2\": \"" + warning + "\"\n  }");
  }

  /**
   * The owner restored the cluster with etcd's own guide, so the seed only knows the previous one.
   */
  @Test
  void statusShowsAClusterThatWasRestoredByHand() {
    sessions.run("apply");
    MemberStatus up = MembersTableTest.status(1, true);
    sessions.world.cluster.runs = Optional.of(up.clusterId());
    for (int member = 1; member <= 3; member++) {
      sessions.world.cluster.statuses.add(MembersTableTest.status(member, member == 1));
      PeerPage page =
          new PeerPage(ExampleCluster.member(member), PeerPage.Answer.FORMED, Optional.empty(), "");
      sessions.world.cluster.pages.put(page.peer(), () -> page);
    }

    Ran ran = sessions.run("status");

    assertThat(ran.exit()).isZero();
    assertThat(ran.out()).endsWith(MembersTable.of(sessions.world.cluster.statuses));
  }

  @Test
  void statusNamesDatabasesThatAreMostlyFree() {
    for (int member = 1; member <= 2; member++) {
      MemberStatus full = MembersTableTest.status(member, true, 90_000_000, List.of());
      sessions.world.cluster.statuses.add(member == 1 ? full : withInUse(full, 30_000_000));
    }
    assertThat(sessions.run("status").out())
        .contains(
            "note: the database of x-k3s-m-2 is mostly free space\n  do: run `etcd-bootstrap defrag` there\n");
  }

  private static MemberStatus withInUse(MemberStatus status, long inUse) {
    return StatusBuilder.like(status).database(status.dbSize(), inUse).build();
  }

  @Test
  void statusFailsIfNoMemberAnswers() {
    sessions.world.cluster.statuses.add(MembersTableTest.silent(1));

    assertThat(sessions.run("status").exit()).isEqualTo(1);
  }
}
