package io.github.etcdbootstrap.member.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus.Contact;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdict for faults that the test hosts cannot have, or that need no hosts. */
class VerdictTest {
  private final MadeUpCluster cluster = new MadeUpCluster(3, 1);

  private String verdict() {
    return cluster.overview().verdict();
  }

  private String remedy() {
    return Spelled.text(cluster.overview().worst().orElseThrow().remedy());
  }

  private void inSeed(String file, String text) {
    cluster.world.seed.files.put(file, Content.of(text));
  }

  @Test
  void aPiOfTheSeedThatEtcdDoesNotListHasARow() {
    cluster.members.remove(2);
    cluster.nodes.remove(2);
    cluster.readings.put("x-k3s-m-3", PiReading.SILENT);
    assertThat(verdict()).isEqualTo("Failure: etcd has no member on x-k3s-m-3.");
    assertThat(cluster.overview().pis().get(2).etcd()).isEqualTo("no member");
  }

  @Test
  void membersThatWereNotAskedAreNotDown() {
    MadeUpCluster alone = new MadeUpCluster(1, 0);
    for (int number : new int[] {2, 3}) {
      ListedMember member =
          ExampleCluster.listed(
              new EtcdId(number), "pi" + number, "https://pi%d.lan:2380".formatted(number), true);
      alone.members.add(
          StatusBuilder.of(ExampleCluster.FOREIGN_CLUSTER, member)
              .silent(Contact.NOT_ASKED, "was not asked")
              .build());
    }

    assertThat(alone.overview().verdict()).startsWith("Warning: pi2 is a member of etcd");
    assertThat(Spelled.text(alone.overview().worst().orElseThrow().remedy()))
        .contains("etcd-bootstrap host remove pi2", "put its line back");
  }

  @Test
  void aMemberThatHasNotStartedYetHasItsName() {
    ListedMember unnamed =
        ExampleCluster.listed(new EtcdId(9), "", "https://192.168.7.13:2380", false);
    cluster.members.set(
        2,
        StatusBuilder.of(ExampleCluster.FOREIGN_CLUSTER, unnamed)
            .silent(Contact.NO_ANSWER, "")
            .build());
    assertThat(verdict()).isEqualTo("Failure: etcd is down on x-k3s-m-3.");
    assertThat(cluster.overview().pis()).hasSize(4);
    assertThat(remedy()).isEqualTo("etcd-bootstrap up");
    cluster.answer("x-k3s-m-1", "up runs");
    assertThat(remedy()).startsWith("wait");
  }

  @Test
  void aDiskComesBeforeItsEtcdAndEtcdBeforeItsK3s() {
    String disk =
        "read-only-disk x-k3s-m-3: the disk of /ssd has become read-only\treplace it\t/ssd";
    cluster.answer("x-k3s-m-3", "stopped k3s");
    assertThat(verdict()).isEqualTo("Failure: K3s is down on x-k3s-m-3.");
    cluster.answer("x-k3s-m-3", "stopped k3s", "k3s-without-route x-k3s-m-3 has no default route");
    assertThat(verdict()).startsWith("Failure: x-k3s-m-3 has no default route");
    cluster.members.set(
        2,
        StatusBuilder.of(
                ExampleCluster.FOREIGN_CLUSTER,
                learner("x-k3s-m-3", 13, "https://192.168.7.13:2379"))
            .contact(Contact.FOLLOWER)
            .build());
    assertThat(verdict()).startsWith("Failure: x-k3s-m-3 has not finished joining");
    cluster.stopEtcd(3);
    cluster.answer("x-k3s-m-3", "stopped k3s", disk);
    assertThat(verdict()).startsWith("Failure: x-k3s-m-3: the disk of /ssd");
    assertThat(Spelled.text(cluster.overview().findings().get(1).remedy()))
        .startsWith("once the disk");
    cluster.stopEtcd(2);
    assertThat(verdict()).startsWith("Outage: x-k3s-m-3: the disk of /ssd");
  }

  /** The restart that applies a changed file would take K3s down. */
  @Test
  void aFileThatK3sCannotReadIsNamedInPlaceOfARestart() {
    String changed = "k3s-unread config.yaml";
    cluster.answer("x-k3s-m-3", changed, k3sFile("config.yaml", "node-label: [a"));
    assertThat(verdict()).startsWith("Warning: K3s cannot read its settings on x-k3s-m-3");
    assertThat(cluster.overview().findings())
        .noneMatch(finding -> Spelled.text(finding.remedy()).contains("rc-service k3s restart"));

    String tls = "configs: {a.lan: {tls: {%s}}}";
    cluster.answer(
        "x-k3s-m-3",
        "stopped k3s",
        k3sFile("registries.yaml", tls.formatted("insecure_skip_verify: 'true'")));
    assertThat(verdict()).startsWith("Failure: K3s cannot read its settings on x-k3s-m-3");

    cluster.answer("x-k3s-m-3", k3sFile("registries.yaml", tls.formatted("ignored: key")));
    assertThat(verdict()).startsWith("All is well");
  }

  private static String k3sFile(String name, String text) {
    return "k3s-config /etc/rancher/k3s/%s:%s"
        .formatted(name, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
  }

  private static ListedMember learner(String name, int host, String... clientUrls) {
    return new ListedMember(
        new EtcdId(host),
        name,
        List.of("https://192.168.7.%d:2380".formatted(host)),
        List.of(clientUrls),
        true);
  }

  @Test
  void anEtcdThatHangsIsRestartedUnlessItWouldNotStartAgain() {
    cluster.stopEtcd(3);
    cluster.answer("x-k3s-m-3", "etcd-hangs yes");
    assertThat(remedy()).endsWith("ssh root@x-k3s-m-3 rc-service etcd restart");
    cluster.answer("x-k3s-m-3", "etcd-hangs yes", "refusal its data is gone");
    assertThat(remedy()).isEqualTo("etcd-bootstrap up");
  }

  @Test
  void aStrangerThatNeverStartedIsRemoved() {
    cluster.members.add(
        StatusBuilder.of(ExampleCluster.FOREIGN_CLUSTER, learner("", 14))
            .silent(Contact.NO_ANSWER, "")
            .build());
    assertThat(verdict())
        .isEqualTo("Warning: https://192.168.7.14:2380 was added to etcd but never started.");
    assertThat(remedy()).isEqualTo("ssh root@x-k3s-m-1 etcdctl member remove e");
  }

  @ParameterizedTest
  @CsvSource({"etcd, etcd", "k3s, K3s", "keepalived, keepalived"})
  void aServiceThatKeepsExitingIsNotWell(String service, String name) {
    cluster.answer("x-k3s-m-2", "exiting " + service + " does not stay up on x-k3s-m-2");
    assertThat(verdict()).isEqualTo("Warning: " + name + " does not stay up on x-k3s-m-2.");
  }

  @ParameterizedTest
  @CsvSource({
    "REFUSED, true, Unknown",
    "SILENT, true, Unknown: no answer by ssh",
    "REFUSED, false, All is well",
    "SILENT, false, All is well",
    "NOT_ASKED, true, All is well"
  })
  void pisThatCannotBeAskedAreUnknownOnceUpHasUsedTheSeed(
      PiReading.Contact contact, boolean isUsed, String word) {
    if (isUsed) {
      inSeed(Seed.REVISION, "number: 1");
    }
    cluster.readings.replaceAll(
        (name, old) -> PiReading.without(contact, new Problem("no login", "log in")));
    assertThat(verdict()).startsWith(word);
    cluster.stopEtcd(3);
    assertThat(verdict()).startsWith("Failure");
  }

  @ParameterizedTest
  @CsvSource({
    "94, 89, set `quota-backend-bytes: 4096M`",
    "90, 60, x-k3s-m-2 /usr/local/bin/etcd-bootstrap defrag"
  })
  void aDatabaseNearItsQuotaIsAWarning(int file, int inUse, String cure) {
    long percent = cluster.world.config.quota() / 100 + 1;
    cluster.members.set(
        1,
        StatusBuilder.like(cluster.members.get(1))
            .database(file * percent, inUse * percent)
            .build());
    assertThat(verdict())
        .isEqualTo("Warning: the database of x-k3s-m-2 is over 90 % of its quota.");
    assertThat(remedy()).contains(cure);
  }

  @Test
  void theStepsForAnAlarmLeadToAPi() {
    cluster.members.replaceAll(
        status ->
            StatusBuilder.like(status)
                .version("3.5.33")
                .database(2L << 30, 1L << 30)
                .build()
                .withError("memberID:1 alarm:NOSPACE "));
    assertThat(verdict()).startsWith("Outage: writes fail because of alarm NOSPACE");
    assertThat(remedy().lines().limit(4)).allMatch(line -> line.startsWith("ssh root@x-k3s-m-"));
    assertThat(remedy()).contains("compact", "x-k3s-m-3 /usr/local/bin/etcd-bootstrap defrag");
  }

  @ParameterizedTest
  @CsvSource({"damaged-backup", "verified a snapshot is damaged:"})
  void aDamagedSnapshotIsAWarning(String words) {
    cluster.answer("x-k3s-m-2", words + " scheduled-20270101T000000Z.db");
    assertThat(verdict()).isEqualTo("Warning: a snapshot on x-k3s-m-2 is damaged.");
  }

  @Test
  void aFirewallInFrontOfEtcdIsNoOutage() {
    for (int number = 1; number <= 3; number++) {
      cluster.stopEtcd(number);
      cluster.answer("x-k3s-m-" + number, "etcd_server_has_leader 1");
    }
    assertThat(verdict())
        .startsWith("Unknown: etcd has a leader, but does not answer this machine");
  }

  @Test
  void whatIsNotKnownIsNeverGood() {
    cluster.hasRecords = false;
    assertThat(verdict()).isEqualTo("Unknown: etcd is slow or starting.");
    cluster.hasRecords = true;
    cluster.heard.put("x-k3s-m-2", cluster.world.clock.now().minusSeconds(600));
    assertThat(verdict()).isEqualTo("Unknown: K3s has not heard of x-k3s-m-2 for minutes.");
    cluster.readings.put("x-k3s-a-1", PiReading.SILENT);
    assertThat(verdict())
        .isEqualTo("Failure: no answer from the agent x-k3s-a-1 (and 1 other problem).");
    cluster.answer("x-k3s-a-1", "stopped k3s-agent");
    assertThat(verdict()).startsWith("Failure: K3s is down on x-k3s-a-1");
  }

  @Test
  void aMemberWhoseSystemIsInMemoryIsNotWell() {
    cluster.answer("x-k3s-m-2", "in-memory yes");

    assertThat(verdict()).startsWith("Warning: Alpine runs from memory on x-k3s-m-2");
  }

  @Test
  void aReportWithoutItsDisksIsUnknown() {
    cluster.leaveOut("x-k3s-m-2", "free");
    assertThat(verdict()).isEqualTo("Unknown: x-k3s-m-2 could not be asked.");
  }

  @Test
  void whatOnlyRootSeesIsUnknownOnOnePiAndNotLookedAtOnAll() {
    cluster.leaveOut("x-k3s-m-2", "root");
    assertThat(verdict()).startsWith("Unknown: ").contains("x-k3s-m-2");
    List.copyOf(cluster.readings.keySet()).forEach(name -> cluster.leaveOut(name, "root"));
    assertThat(verdict()).startsWith(Phrases.ALL_IS_WELL).contains("Not looked at: snapshots");
  }

  @Test
  void theServedCertificateCountsWithoutSsh() {
    cluster.readings.replaceAll((name, reading) -> PiReading.NOT_ASKED);
    cluster.served.put(
        cluster.world.config.members().get(1), cluster.world.clock.now().plus(Duration.ofDays(20)));
    assertThat(verdict()).startsWith("Warning: a certificate on x-k3s-m-2 expires on");
    assertThat(remedy()).isEqualTo("etcd-bootstrap up");
  }

  @Test
  void lateBackupsAreAProblemUnlessTheirCauseIsKnownOrThePiWasOff() {
    String old = "backup " + (cluster.now() - 200_000);
    for (String cause :
        List.of("", "service crond does not run on x-k3s-m-2\tx\tcrond", "uptime 60")) {
      cluster.answer("x-k3s-m-2", cause, old);
      cluster.leaveOut("x-k3s-m-2", "backup " + (cluster.now() - 11_000));
      assertThat(verdict())
          .startsWith(
              cause.isEmpty()
                  ? "Warning: the last two snapshots of x-k3s-m-2 are missing."
                  : cause.contains("cron")
                      ? "Warning: crond does not run on x-k3s-m-2."
                      : Phrases.ALL_IS_WELL);
    }
  }

  @Test
  void aWrongClockIsNamedUnlessNtpIsAboutToSetIt() {
    String ahead = "clock " + (cluster.now() + 864_000);
    cluster.answer("x-k3s-m-3", ahead);
    assertThat(verdict()).isEqualTo("Warning: the clock of x-k3s-m-3 is 10 d ahead.");
    cluster.answer("x-k3s-m-3", "clock " + (cluster.now() - 3600), "ntp yes", "uptime 40");
    assertThat(verdict()).startsWith(Phrases.ALL_IS_WELL);
    List.copyOf(cluster.readings.keySet())
        .forEach(name -> cluster.answer(name, ahead, "synchronized yes"));
    assertThat(verdict()).startsWith("Warning: this machine's clock differs by 10 d");
  }

  @Test
  void exactlyOneServerHoldsTheSharedAddress() {
    inSeed(Seed.K3S_ADDRESS, "192.168.7.50\n");
    assertThat(verdict()).isEqualTo("Failure: K3s' address 192.168.7.50 is held by no server.");
    cluster.answer(
        "x-k3s-m-1", "address 192.168.7.50/32", "file 755 root root 1 " + SharedAddress.CHECK);
    assertThat(verdict()).startsWith(Phrases.ALL_IS_WELL);
    cluster.answer("x-k3s-m-3", "address 192.168.7.13/24");
    assertThat(verdict()).startsWith("Warning: x-k3s-m-3 cannot take over");
    cluster.answer("x-k3s-m-2", "address 192.168.7.50/32");
    assertThat(verdict()).startsWith("Failure: x-k3s-m-1 and x-k3s-m-2 hold");
  }

  @ParameterizedTest
  @CsvSource({
    "stolen/stolen.yml, a lockout",
    "snapshots/restore.yml, a restore",
    "next/ca.pem, the change to a new CA"
  })
  void anUnfinishedJobIsAWarning(String file, String job) {
    inSeed(file, "x");
    assertThat(verdict()).startsWith("Warning: " + job + " is not finished");
  }

  @Test
  void aNodeThatTakesNoPodsHasFailedUnlessItsOwnerHasCordonedIt() {
    storeNode(true);
    assertThat(verdict()).startsWith(Phrases.ALL_IS_WELL);
    assertThat(cluster.overview().findings())
        .anyMatch(note -> Spelled.text(note.remedy()).equals("kubectl uncordon x-k3s-a-1"));

    storeNode(false, "DiskPressure");
    assertThat(cluster.overview().worst().orElseThrow().toString())
        .startsWith("error: the node of x-k3s-a-1 takes no pods: it has DiskPressure\n");
  }

  private void storeNode(boolean isCordoned, String... conditions) {
    byte[] stored = KubernetesObjects.node("x-k3s-a-1", "", isCordoned, conditions);
    cluster.limits.clear();
    cluster.limits.add(NodeLimits.read(stored).orElseThrow());
  }

  @Test
  void aCommandForAPiReachesItsRootAsItIs() {
    String line = "echo \"$HOME *\" >>file";
    assertThat(Shell.split(Spelled.text(Remedy.shell(line).at(Place.over("ssh root@pi")))))
        .containsExactly("ssh", "root@pi", line);
    assertThat(Shell.split(Spelled.text(Remedy.shell(line).at(Place.over("ssh me@pi doas")))))
        .containsExactly("ssh", "me@pi", "doas", "sh -c \"echo \\\"\\$HOME *\\\" >>file\"");
  }

  @Test
  void twoMembersAreWellWithANote() {
    Overview two = new MadeUpCluster(2, 0).overview();

    assertThat(two.verdict()).startsWith("All is well");
    assertThat(two.findings())
        .map(Finding::text)
        .anyMatch(text -> text.contains("either Pi fails"));
    assertThat(cluster.overview().findings())
        .map(Finding::text)
        .noneMatch(text -> text.contains("either Pi fails"));
  }
}
