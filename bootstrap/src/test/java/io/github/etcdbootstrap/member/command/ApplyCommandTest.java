package io.github.etcdbootstrap.member.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.conf.TemplateNotes;
import io.github.etcdbootstrap.core.message.MembersTableTest;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.Founder;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.VersionNotes;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.LocalMember.OwnHealth;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.NetworkErrors;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeCluster;
import io.github.etcdbootstrap.member.plan.FakeEtcd;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApplyCommandTest {
  private static final String DISK = "  disk          fast enough: 99 % of flushes within 5.0 ms\n";

  @TempDir private Path root;

  @Test
  void theFirstRunPrintsALineForEachPhase() {
    Ran ran = on(1).run();

    assertThat(ran.exit()).isZero();
    assertThat(ran.out())
        .isEqualTo(
            """
            x-k3s-m-1: member 1 of 1 of k3s-edge
              etcd 3.5.2    installed, checksum good
              settings      7 certificates and keys, conf.yml, service etcd
            """
                + DISK
                + "x-k3s-m-1 is a healthy member (1 s). To check: etcd-bootstrap status\n");
    assertThat(ran.err()).isEmpty();
  }

  @Test
  void verbosePrintsEachChange() {
    FakeSessions sessions = on(1);
    List<String> planned = Spelled.text(sessions.world.planning().get().text()).lines().toList();

    Ran ran = sessions.run("apply", "--verbose");

    assertThat(ran.out().lines().map(String::strip)).containsSequence(planned);
    assertThat(planned).hasSizeGreaterThan(20);
  }

  @Test
  void aFewChangesArePrintedInFull() {
    FakeSessions sessions = on(1);
    sessions.run();
    sessions.world.host.setOwnership(ExampleCluster.DATA, Ownership.root(0755));
    sessions.world.host.disable("etcd", "default");

    assertThat(sessions.run().out())
        .isEqualTo(
            """
            x-k3s-m-1: member 1 of 1 of k3s-edge
              set /var/lib/etcd: 0755 root:root → 0700 etcd:etcd
              add etcd to the runlevel default
            x-k3s-m-1 is a healthy member (1 s).
            """);
  }

  @Test
  void endsWithTheNextStep() {
    FakeSessions sessions = on(3);
    sessions.world.cluster.health = () -> new OwnHealth(true, true, "");
    sessions.world.cluster.statuses.addAll(
        List.of(MembersTableTest.status(1, true), MembersTableTest.status(2, false)));
    assertThat(sessions.run("apply").out())
        .endsWith(
            """
              cluster       x-k3s-m-1 leader, x-k3s-m-2 follower, x-k3s-m-3 not started yet
            x-k3s-m-1 is a healthy member (1 s). Next: run the same command on x-k3s-m-3.
            """);

    sessions.world.cluster.statuses.add(MembersTableTest.status(3, false));
    sessions.world.host.setOwnership(ExampleCluster.DATA, Ownership.root(0755));
    assertThat(sessions.run("apply").out()).endsWith(" (1 s). All 3 members are up.\n");
  }

  @Test
  void sendsNobodyToAMemberThatIsOnlySlow() {
    FakeSessions sessions = on(3);
    sessions.world.cluster.health = () -> new OwnHealth(true, true, "");
    sessions.world.cluster.statuses.addAll(
        List.of(
            MembersTableTest.status(1, true),
            MembersTableTest.silent(2),
            MembersTableTest.silent(3)));
    Member slow = sessions.world.config.members().get(1);
    sessions.run("apply");
    sessions.world.cluster.pages.put(
        slow,
        () ->
            new Cluster.PeerPage(
                slow, Cluster.PeerPage.Answer.UNREADABLE, Optional.empty(), "no answer in time"));
    sessions.world.host.setOwnership(ExampleCluster.DATA, Ownership.root(0755));

    Ran ran = sessions.run("apply");
    assertThat(ran.out())
        .contains("x-k3s-m-2 slow to answer, x-k3s-m-3 down\n")
        .doesNotContain(Phrases.RUN_SAME_COMMAND_ON);
    assertThat(ran.err()).contains("cannot reach x-k3s-m-3").doesNotContain("x-k3s-m-2");
  }

  @Test
  void aWrongAddressStopsANewClusterButNoRepair() {
    FakeSessions sessions = on(1);
    Optional<Problem> wrong = Optional.of(new Problem("it moves", "take another"));
    sessions.address = wrong;
    assertThat(sessions.run("apply").exit()).isEqualTo(ExitCode.WRONG_INPUT);
    assertThat(sessions.world.host.look(Layout.CONF).content()).isEmpty();

    sessions.address = Optional.empty();
    sessions.run("apply");
    sessions.address = wrong;
    assertThat(sessions.run("apply").err()).isEqualTo("warning: it moves\n  do: take another\n");
    sessions.world.host.stop("etcd");
    assertThat(sessions.run("apply").exit()).isZero();
    assertThat(sessions.world.host.isRunning("etcd")).isTrue();
  }

  @Test
  void onlyPlanAndTheFirstRunPrintAllNotesOnATemplate() {
    FakeSessions sessions = on(1);
    sessions.template = new TemplateNotes(List.of("all notes"), List.of("a dangerous key"));
    sessions.world.seed.put(Seed.TEMPLATE, Content.of("cors:\n"));

    assertThat(sessions.run("apply").err()).isEqualTo("note: all notes\n");
    assertThat(sessions.run("apply").out()).doesNotContain("warning");

    sessions.world.host.remove(Layout.CONF_D);
    assertThat(sessions.run("plan").err()).contains("note: all notes");
    assertThat(sessions.run("apply").err())
        .contains("note: a dangerous key")
        .doesNotContain("all notes");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/etc/conf.d/etcd|export ETCD_NAME=a ETCD_QUOTA_BACKEND_BYTES=\"4294967296\" ETCD_ENABLE_V2=true",
        "/etc/init.d/etcd|command_args=\"--name a --enable-v2 --quota-backend-bytes 4294967296\" # --max-wals 9",
        "/etc/etcd/conf.yml|{name: a, quota-backend-bytes: 4294967296, enable-v2: true, cors: ''}"
      })
  void namesTheSettingsOfAnEtcdThatWasSetUpByHand(String file, String text) {
    FakeSessions sessions = on(1);
    sessions.run("apply");
    sessions.world.host.write(
        new NodeFile(HostPath.of(file), Content.of(text), Ownership.root(0644)));

    assertThat(sessions.run("plan").err())
        .contains(
            "tuning: {quota-backend-bytes: 4294967296}\n",
            "cannot be set in the seed: enable-v2\n");
  }

  @Test
  void keepsTheOwnersLinesInTheServicesSettings() {
    FakeSessions sessions = on(1);
    sessions.run("apply");
    sessions.world.host.write(
        new NodeFile(
            Layout.CONF_D,
            Content.of("# Written by etcd-bootstrap\nrc_need=nfsmount\n"),
            Ownership.root(0644)));

    assertThat(sessions.run("plan").out()).contains(Phrases.KEEP_A_COPY_OF + " /etc/conf.d/etcd");
  }

  /** The owner did not choose the version, so the advice must not look like a mistake of theirs. */
  @Test
  void mentionsANewerEtcdAfterTheResult() {
    VersionNotes notes =
        VersionNotes.of(
            EtcdVersion.DEFAULT,
            1,
            EtcdVersion.parse("3.6.15"),
            Remedy.of("set it in cluster.yml"));
    FakeSessions sessions = on(1);
    sessions.versionNotes = notes;
    Ran ran = sessions.run();

    assertThat(ran.err()).isEmpty();
    assertThat(ran.out())
        .contains("\n  newer etcd    3.6.15 fixes bugs that can lose data\n")
        .contains("\n                set it in cluster.yml\n");
    assertThat(sessions.run("plan").err()).contains(Spelled.texts(notes.warnings()));
    assertThat(sessions.run("verify").err())
        .contains(Spelled.text(notes.summary().orElseThrow()))
        .doesNotContain(Spelled.texts(notes.warnings()));
    assertThat(sessions.run().out()).doesNotContain("warnings");
  }

  @Test
  void theSecondRunHasNothingToChange() {
    FakeSessions sessions = on(1);
    sessions.run("apply");
    Ran ran = sessions.run("apply");

    assertThat(ran.exit()).isZero();
    assertThat(ran.out())
        .isEqualTo("nothing to change: x-k3s-m-1 is a healthy member of k3s-edge\n");
    assertThat(ran.err()).isEmpty();
  }

  @Test
  void onlyTheFirstRunMeasuresTheDisk() {
    FakeSessions sessions = on(1);
    sessions.run("apply");
    sessions.world.host.setOwnership(ExampleCluster.DATA, Ownership.root(0755));

    Ran ran = sessions.run("apply");
    assertThat(ran.exit()).isZero();
    assertThat(ran.out()).contains(ExampleCluster.DATA.value()).doesNotContain("flushes");
  }

  /** A run that changes nothing only counts its warnings. */
  @Test
  void printsEachWarningOnce() {
    FakeSessions sessions = on(1);
    sessions.warnings.add("conf.yml.in:3: `debug` is left out");
    String warning = "warning: conf.yml.in:3: `debug` is left out\n";

    assertThat(sessions.run("apply").err()).isEqualTo(warning);
    Ran quiet = sessions.run("apply");
    assertThat(quiet.err()).isEmpty();
    assertThat(quiet.out()).endsWith("k3s-edge (1 warning: `etcd-bootstrap plan` shows it)\n");
    assertThat(sessions.run("apply", "--verbose").err()).isEqualTo(warning);
  }

  @Test
  void theFirstOfThreeSucceedsAndNamesTheHostsThatAreNext() {
    Ran ran = on(3).run();

    assertThat(ran.exit()).isZero();
    assertThat(ran.out())
        .endsWith(
            "service etcd\n"
                + DISK
                + "1 of 3 up; run etcd-bootstrap on the next: x-k3s-m-2, x-k3s-m-3\n");
    assertThat(ran.err()).contains("waiting for the cluster: 1 of 3 up, not yet: x-k3s-m-2");
  }

  /**
   * The cluster has run before, so this is not a first start. At boot, such a run must not fail, or
   * it would be repeated for ever.
   */
  @ParameterizedTest
  @CsvSource({"apply, 1", "apply --unattended, 0", "verify, 1", "status, 1"})
  void reportsAClusterWithoutAMajority(String command, int exit) {
    FakeSessions sessions = on(3);
    sessions.run();
    addRunningCluster(sessions.world);
    FakeCluster cluster = sessions.world.cluster;
    cluster.statuses.add(MembersTableTest.status(1, false, 3, List.of("etcdserver: no leader")));
    cluster.statuses.addAll(List.of(MembersTableTest.silent(2), MembersTableTest.silent(3)));

    Ran ran = sessions.run(command.split(" "));

    assertThat(ran.exit()).isEqualTo(exit);
    assertThat(ran.out()).doesNotContain(Phrases.ON_THE_NEXT);
    assertThat(ran.err())
        .contains(
            "error: the cluster accepts no writes: 1 of 3 members up; no answer from x-k3s-m-2"
                + " (192.168.7.12), x-k3s-m-3 (192.168.7.13)\n",
            "  do: check power, cable, address and card of x-k3s-m-2, x-k3s-m-3; then run")
        .doesNotContain("/var/log/etcd/etcd.log");
    assertThat(ran.err().contains("\n \n  Only if too many members are gone for good"))
        .isEqualTo(command.startsWith("apply"));
  }

  @ParameterizedTest
  @CsvSource({
    "SILENT, no answer in time, do: let TCP ports 2379 and 2380",
    "SILENT, no connection: No route to host, do: let TCP ports 2379 and 2380",
    "SILENT, no connection: Connection refused, a firewall rejects the port",
    "UNREADABLE, TLS: PKIX path validation failed: validity check failed, do: run etcd-bootstrap on x-k3s-m-2",
    "UNREADABLE, Unsupported or unrecognized SSL message, A cluster without TLS",
    "UNREADABLE, TLS: Received fatal alert: bad_certificate, do: check `date`"
  })
  void pisThatAreOnNeedNoRestore(PeerPage.Answer answer, String seen, String advice) {
    FakeSessions sessions = on(3);
    sessions.run();
    addRunningCluster(sessions.world);
    for (Member other : sessions.world.config.others()) {
      sessions.world.host.neighbours.add(other.address());
      sessions.world.cluster.pages.put(
          other, () -> PeerPage.failed(other, answer, new IOException(seen)));
    }

    Ran ran = sessions.run();

    assertThat(ran.exit()).isOne();
    assertThat(ran.err())
        .contains("port 2380: " + NetworkErrors.inPlainWords(seen), advice)
        .doesNotContain("restore");
  }

  @ParameterizedTest
  @CsvSource({"1, apply, 0", "2, apply, 1", "2, apply --unattended, 0"})
  void aMemberThatHasStartedIsNotTheNext(int started, String command, int exit) {
    FakeSessions sessions = on(3);
    sessions.run();
    Birth birth = Birth.read(Birth.FILE, sessions.world.seed.files.get(Birth.FILE));
    for (Founder other : birth.founders().subList(1, 1 + started)) {
      sessions.world.seed.files.put(
          Seed.MARKS + "/" + Mark.fileName(other.name().value(), other.id(), Mark.State.STARTED),
          Content.of(""));
    }

    Ran ran = sessions.run(command.split(" "));

    assertThat(ran.exit()).isEqualTo(exit);
    assertThat(ran.out()).doesNotContain("x-k3s-m-2");
    assertThat(ran.err()).contains("x-k3s-m-2 (192.168.7.12), port 2380").doesNotContain("restore");
  }

  private static PeerPage addRunningCluster(FakeWorld world) {
    Member self = world.config.self();
    PeerPage empty = world.cluster.pages(List.of(self)).get(0);
    PeerPage formed = new PeerPage(self, PeerPage.Answer.FORMED, empty.list(), "");
    world.cluster.pages.put(self, () -> formed);
    return formed;
  }

  /** A run only notices this if it has to ask the other members for another reason. */
  @Test
  void namesMembersThatAreKnownToBeDown() {
    FakeSessions sessions = on(3);
    sessions.run();
    sessions.world.cluster.health = () -> new OwnHealth(true, true, "");
    assertThat(sessions.run().err()).isEmpty();

    // The card does not show that its member votes.
    sessions.world.host.list(Layout.MARKS).stream()
        .filter(mark -> mark.startsWith("x-k3s-m-1-"))
        .map(Layout.MARKS::child)
        .forEach(sessions.world.host::remove);
    sessions.world.cluster.members = addRunningCluster(sessions.world).list();
    Ran ran = sessions.run();

    assertThat(ran.out()).startsWith("nothing to change: x-k3s-m-1 is a healthy member");
    assertThat(ran.err()).contains("warning: cannot reach x-k3s-m-2 (192.168.7.12), port 2380: ");
  }

  @Test
  void aRefusedPlanEndsTheRunBeforeItAsksUp() {
    FakeSessions sessions = on(3);
    sessions.world.seed.writable = false;

    Ran ran = sessions.run("apply", "--plan-first");

    assertThat(ran.exit()).isEqualTo(4);
    assertThat(ran.out()).startsWith("refused: the seed in /media/usb is not shared");
    assertThat(ran.err()).isEmpty();
    assertThat(sessions.locks).isZero();
  }

  @Test
  void aRefusalChangesNothing() {
    FakeSessions sessions = on(3);
    sessions.world.seed.writable = false;
    var before = new TreeMap<>(sessions.world.host.files);

    Ran ran = sessions.run();

    assertThat(ran.exit()).isEqualTo(4);
    assertThat(ran.out()).isEmpty();
    assertThat(ran.err())
        .contains("waiting for the others: the seed in /media/usb is not shared")
        .contains("\nrefused: the seed in /media/usb is not shared")
        .contains("\n  seen: /media/usb is read-only\n")
        .contains("\n  do: use one seed for all hosts");
    assertThat(sessions.world.host.files).isEqualTo(before);
  }

  @Test
  void showsTheLogOfAnUnhealthyMember() {
    FakeSessions sessions = on(1);
    sessions.world.cluster.health = () -> new OwnHealth(true, false, "no leader");
    sessions.world.host.makeFolder(Layout.LOGS, Ownership.root(0755));
    sessions.world.host.write(
        new NodeFile(Layout.SERVICE_LOG, Content.of("panic: disk\n"), Ownership.root(0644)));

    Ran ran = sessions.run();

    assertThat(ran.exit()).isEqualTo(1);
    assertThat(ran.err())
        .endsWith(
            """
            error: x-k3s-m-1 is not healthy: no leader
              seen: etcd's log: it says "panic: disk"
              do: fix that, then run again
            """);
  }

  /** The owner should hear of both problems at once. */
  @Test
  void warnsOfExpiryEvenIfTheMemberIsNotHealthy() {
    FakeSessions sessions = on(1);
    sessions.run("apply");
    String ends = "client.pem expires on 2027-01-01";
    sessions.world.certificates =
        new Certificates.Verdict(
            List.of(), List.of(), List.of(), List.of(Remedy.of(ends)), Instant.EPOCH);
    assertThat(sessions.run("apply").err()).isEqualTo("warning: " + ends + "\n");
    assertThat(sessions.run("verify").err()).startsWith("warning: " + ends + "\n");
    assertThat(sessions.run("plan").err()).isEqualTo("warning: " + ends + "\n");

    sessions.world.cluster.health = () -> new OwnHealth(true, false, "no leader");
    Ran ran = sessions.run("apply");
    assertThat(ran.exit()).isEqualTo(1);
    assertThat(ran.err()).containsOnlyOnce("warning: " + ends + "\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"always", "never"})
  void printsColorsOnRequest(String when) {
    Ran ran = on(1).run("apply", "--color", when);

    assertThat(ran.out().contains("\u001b[32m")).isEqualTo(when.equals("always"));
  }

  private FakeSessions on(int members) {
    FakeWorld world = new FakeWorld(ExampleCluster.config(ExampleCluster.spec(members), 1));
    new FakeEtcd().runsOn(world);
    return new FakeSessions(world, root);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aClusterWithoutTlsGetsTheWayThatKeepsItsData(boolean hasBirth) {
    FakeSessions sessions = on(3);
    FakeWorld world = sessions.world;
    if (hasBirth) {
      world.seed.files.put(Birth.FILE, ExampleCluster.BIRTH.toContent());
    }
    world.writeLog();
    world.host.pids = List.of(812L);
    IOException plain = new IOException("Unsupported or unrecognized SSL message");
    for (Member member : world.config.members()) {
      world.cluster.pages.put(
          member, () -> PeerPage.failed(member, PeerPage.Answer.UNREADABLE, plain));
    }

    Ran ran = sessions.run();

    assertThat(ran.exit()).isEqualTo(4);
    assertThat(ran.err())
        .containsSubsequence(
            "refused: this cluster does not use TLS",
            "snapshot save",
            "rc-service etcd stop",
            "--lost x-k3s-m-3");

    world.cluster.pages.remove(world.config.others().get(0));
    assertThat(sessions.run().err())
        .as("a silent Pi may be a healthy member")
        .doesNotContain("on each Pi", "--lost");
  }

  @Test
  void aMemberWhoseOwnSettingsLostTlsIsRepaired() {
    FakeSessions sessions = on(1);
    sessions.run("apply");
    Member self = sessions.world.config.self();
    IOException plain = new IOException("Unsupported or unrecognized SSL message");
    sessions.world.cluster.pages.put(
        self, () -> PeerPage.failed(self, PeerPage.Answer.UNREADABLE, plain));
    sessions.world.cluster.health = () -> Cluster.OwnHealth.SILENT;
    sessions.world.host.remove(Layout.CONF);

    assertThat(sessions.run("plan").exit()).isEqualTo(ExitCode.CHANGES_PENDING);
  }
}
