package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.AlpineOnLaptop;
import io.github.etcdbootstrap.hosts.support.Background;
import io.github.etcdbootstrap.hosts.support.K3sCardFixture;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.SickHost;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.Wait;
import io.github.etcdbootstrap.member.status.KubernetesObjects;
import io.github.etcdbootstrap.owner.up.model.LastingFault;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Three servers and an agent: a fault that `status` finds is sent once, and so is its end. A
 * healthy job sends nothing. `-Dfaults=PATTERN` selects faults by their names.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("variants")
@Covers({
  "member/status/",
  "sh/cron/etcd-alert",
  "sh/lib/alert-*",
  "sh/lib/exit-functions",
  "sh/lib/package-report",
  "sh/lib/program-functions"
})
class AlertVerdictHostsTest extends K3sCardFixture {
  private static final Duration PATIENCE = Duration.ofMinutes(4);
  private static final Pattern SELECTED = Pattern.compile(System.getProperty("faults", ""));
  private static final String SENT = "/var/log/alerts";
  private static final String K3S = "$(cat /run/openrc/options/k3s/child_pid)";
  private static final String COREDNS = "/registry/deployments/kube-system/coredns";
  private static final String NODE = "/registry/minions/kitchen";

  /**
   * @param shown a pattern for the screen of `status`
   * @param sent a part of the alert; empty if none is due
   */
  private record Case(String name, Runnable cause, String shown, String sent, Runnable cure) {}

  @BeforeAll
  void addAnAgentAndAlerts() throws IOException {
    connect(AGENT);
    Files.writeString(laptop.seed("alert"), "/bin/cat >>" + SENT + "\n");
    laptop.up("--agent", Laptop.login(AGENT)).expect(0);
    quarter(1);
    assertThat(quarter(1)).isEmpty();
  }

  private Runnable on(int host, String lines) {
    return () -> laptop.hosts.shell(host, ". /etc/profile; " + lines).expect(0);
  }

  private Runnable onAll(String lines) {
    return () -> IntStream.rangeClosed(1, AGENT).forEach(host -> on(host, lines).run());
  }

  private Runnable store(String key, byte[] object) {
    return on(
        1,
        "echo %s | base64 -d | etcdctl put %s"
            .formatted(Base64.getEncoder().encodeToString(object), key));
  }

  /** Runs cron's job on all members that are on, and returns their messages. */
  private List<String> quarter(int pause) {
    String job =
        "ETCD_ALERT_PAUSE=%d ETCD_ALERT_TURN=5 ETCD_ALERT_TIMEOUT=60 ETCD_ALERT_HOUR=24 /etc/periodic/15min/etcd-alert; cat %s; rm -f %<s"
            .formatted(pause, SENT);
    List<Background<Result>> runs =
        IntStream.of(ALL)
            .mapToObj(
                host ->
                    Background.begin(
                        () -> laptop.hosts.exec(host, Duration.ofMinutes(10), "sh", "-c", job)))
            .toList();
    return runs.stream().map(run -> run.end().out()).filter(text -> !text.isBlank()).toList();
  }

  private String awaitStatus(String pattern) {
    List<String> screens = new ArrayList<>();
    Wait.until(
        pattern,
        PATIENCE,
        () -> {
          screens.add(0, laptop.run("status").out());
          System.out.println(screens.get(0).lines().findFirst().orElse(""));
          return Pattern.compile(pattern).matcher(screens.get(0)).find();
        });

    return screens.get(0);
  }

  private void switchOn(Integer... hosts) {
    laptop.hosts.boot(hosts);
    Stream.of(hosts).forEach(laptop::letIn);
  }

  @Test
  @Order(1)
  void aDeadAgentIsSentOnce() {
    tryOut(
        new Case(
            "an agent is dead",
            () -> laptop.hosts.powerCut(AGENT),
            "(?s)^Failure.*not ready",
            TestHosts.name(AGENT),
            () -> switchOn(AGENT)));
  }

  @TestFactory
  @Order(2)
  Stream<DynamicTest> sendsWhatStatusFinds() {
    return Stream.concat(ofK3s(), ofMachines())
        .filter(fault -> SELECTED.matcher(fault.name).find())
        .map(fault -> DynamicTest.dynamicTest(fault.name, () -> tryOut(fault)));
  }

  private Stream<Case> ofK3s() {
    SickHost third = new SickHost(laptop.hosts, 3);
    String upgrade =
        "sed -i '/^version=/s/[0-9]*+k3s/99+k3s/' /usr/local/bin/k3s; /etc/init.d/k3s* restart";
    Runnable deleteNode = on(1, "etcdctl del " + NODE);
    String well = "(?s)^" + Phrases.ALL_IS_WELL + ".*";
    return Stream.of(
        new Case(
            "CoreDNS has no pod",
            store(
                COREDNS,
                KubernetesObjects.deployment("coredns", 1, 0, Instant.now().minusSeconds(7200))),
            "^Failure.*coredns",
            "coredns",
            on(1, "etcdctl del " + COREDNS)),
        new Case(
            "a node evicts pods",
            store(NODE, KubernetesObjects.node("kitchen", "", false, "Ready", "MemoryPressure")),
            "^Failure.*kitchen",
            "MemoryPressure",
            deleteNode),
        new Case(
            "a node is cordoned",
            store(NODE, KubernetesObjects.node("kitchen", "", true, "Ready")),
            well + "uncordon",
            "",
            deleteNode),
        new Case(
            "a node is left over",
            store(NODE, KubernetesObjects.node("kitchen", TestHosts.address(3), false)),
            well + "kubectl.delete.node.kitchen",
            "",
            deleteNode),
        new Case(
            "K3s hangs",
            on(3, "kill -STOP " + K3S),
            "^Failure.*x-k3s-m-3",
            "x-k3s-m-3",
            on(3, "kill -CONT " + K3S)),
        new Case(
            "K3s cannot start",
            () -> third.inflict(LastingFault.K3S_EXITS),
            "^Failure.*x-k3s-m-3",
            "x-k3s-m-3",
            () -> {
              third.cure();
              on(3, "rc-service k3s restart").run();
            }),
        new Case(
            "one K3s is upgraded by hand",
            on(2, upgrade),
            "^Warning.*upgrade",
            "upgrade",
            onAll(upgrade)),
        new Case(
            "K3s keeps exiting",
            on(2, "for exit in 1 2; do kill %s; sleep 15; done".formatted(K3S)),
            "^Warning.*x-k3s-m-2",
            "x-k3s-m-2",
            on(2, "rc-service k3s restart")));
  }

  private Stream<Case> ofMachines() {
    String notes =
        "for pi in 1 2 3 4; do etcdctl put /etcd-bootstrap/system/x-k3s-m-$pi '2020-01-01 current'; done; ";
    String packages = "mkdir -p /lib/apk/db; echo t:$(date +%s) >>/lib/apk/db/installed; ";
    String kernel = "mkdir -p /usr/share/kernel/rpi; echo 99 >/usr/share/kernel/rpi/kernel.release";
    return Stream.of(
        new Case(
            "memory is low",
            on(
                2,
                "printf 'MemTotal: 926000 kB\\nMemAvailable: 12000 kB\\n' >/run/low; mount -o bind /run/low /proc/meminfo"),
            "^Warning.*memory",
            "memory",
            on(2, "umount /proc/meminfo")),
        new Case(
            "the disk of volumes is not mounted",
            on(2, "echo /dev/sdz1 %s ext4 >>/etc/fstab".formatted(STORAGE)),
            "^Warning.*disk",
            "disk",
            on(2, "sed -i /sdz1/d /etc/fstab")),
        new Case(
            "ntpd is stopped",
            on(2, "cp /etc/init.d/crond /etc/init.d/ntpd; rc-update add ntpd default"),
            "^Warning.*ntpd",
            "ntpd",
            on(2, "rc-update del ntpd default; rm /etc/init.d/ntpd")),
        new Case(
            "a file system hangs",
            on(2, "mv /etc/fstab /etc/fstab.real; mkfifo /etc/fstab"),
            "^Unknown.*x-k3s-m-2",
            "x-k3s-m-2",
            on(2, "exec 3<>/etc/fstab; mv /etc/fstab.real /etc/fstab")),
        new Case(
            "the owner has updated by hand",
            () -> {
              onAll(packages).run();
              on(1, notes + kernel).run();
            },
            "(?s)^" + Phrases.ALL_IS_WELL + ".*x-k3s-m-1.runs.older",
            "",
            () -> {
              onAll("rm -rf /usr/share/kernel /lib/apk").run();
              on(1, "etcdctl del --prefix /etcd-bootstrap/system/").run();
            }));
  }

  private void tryOut(Case fault) {
    List<String> begun;
    try {
      fault.cause.run();
      String verdict = awaitStatus(fault.shown).lines().findFirst().orElseThrow();
      begun = quarter(1);
      System.out.printf("| %s | %s | %s%n", fault.name, verdict, begun);
    } finally {
      fault.cure.run();
    }
    awaitStatus("^" + Phrases.ALL_IS_WELL);
    if (fault.sent.isEmpty()) {
      assertThat(begun).isEmpty();
      return;
    }
    assertThat(quarter(1)).singleElement().asString().contains(Phrases.ALL_IS_WELL_AGAIN);
    assertThat(begun).singleElement().asString().contains(fault.sent);
  }

  @Test
  @Order(3)
  void anUpgradeOfK3sSendsNothing() {
    sendsNothingDuring("up --k3s --yes --k3s-version v1.34.3+k3s1");
  }

  @Test
  @Order(5)
  void anUpdateSendsNothing() {
    AlpineOnLaptop alpine = AlpineOnLaptop.of(laptop, getClass());
    onAll("/opt/ssh/apk/install").run();
    alpine.release(2);

    sendsNothingDuring("host update --yes");
    on(AGENT, "[ $(uname -r) = 6.2-rpi ]").run();
  }

  /** The pause is long enough for a test host to reboot, as five minutes are for a Pi. */
  private void sendsNothingDuring(String command) {
    CompletableFuture<Result> job = CompletableFuture.supplyAsync(() -> laptop.run(command));
    List<String> sent = new ArrayList<>();
    do {
      sent.addAll(quarter(90));
    } while (!job.isDone());
    System.out.println(job.join().expect(0).out());

    assertThat(sent).isEmpty();
    assertThat(quarter(1)).isEmpty();
  }

  @Test
  @Order(4)
  void nothingIsSentAfterAShutdown() {
    laptop.run("cluster shutdown --yes --grace 5").expect(0);
    Wait.until(
        "all are off",
        PATIENCE,
        () ->
            IntStream.rangeClosed(1, AGENT)
                .allMatch(host -> laptop.hosts.exec(host, "true").exit() != 0));
    switchOn(2, AGENT);
    assertThat(quarter(1)).isEmpty();
    Wait.until(
        "K3s has exited for minutes without a quorum",
        PATIENCE,
        () ->
            laptop
                    .hosts
                    .shell(
                        2,
                        "grep '[2-9]' /run/openrc/options/k3s/start_count && find /run/openrc/options/etcd/child_pid -mmin +2 | grep .")
                    .exit()
                == 0);
    switchOn(1, 3);
    awaitStatus("^" + Phrases.ALL_IS_WELL);

    assertThat(quarter(1)).isEmpty();
    assertThat(quarter(1)).isEmpty();
  }
}
