package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.AlpineOnLaptop;
import io.github.etcdbootstrap.hosts.support.Background;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.KeepalivedOnLaptop;
import io.github.etcdbootstrap.hosts.support.KubectlWrites;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.Wait;
import io.github.etcdbootstrap.hosts.support.WriteLoad;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** `up` updates and restarts three members and an agent, one after the other. */
@Tag("up")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Covers({
  "owner/up/host/",
  "owner/up/system/",
  "sh/ssh/etcd-reason",
  "sh/ssh/node",
  "sh/ssh/pods",
  "sh/ssh/update"
})
class UpdateHostsTest {
  private static final int AGENT = 4;

  /** A host that is not in the cluster. */
  private static final int CLIENT = 5;

  /** The key of a pod that does not leave the third host. */
  private static final String STAYING = "/stand-in/staying/" + TestHosts.name(3);

  private static final List<Integer> ALL = List.of(1, 2, 3, AGENT);
  private static final Duration LONGEST = Duration.ofMinutes(5);
  private static final int FAILED = 1;

  /** Apk has finished, but a file of it was never written to the card. */
  private static final String LOSE_A_FILE =
      """
      kept=/var/cache/etcd-bootstrap
      apk --no-network --cache-dir $kept --repositories-file $kept/repositories upgrade --available --ignore k3s
      : >/usr/bin/example
      """;

  private static final String IS_LOCKED =
      "cd /run/etcd-bootstrap && [ -e up.lock ] && ! flock -n up.lock true";

  /** Makes the ssh server a service of OpenRC, as Alpine does, and counts its starts. */
  private static final String SSHD =
      """
      cat >/etc/init.d/sshd <<'END'
      #!/sbin/openrc-run
      start() {
        echo started >>/var/log/sshd-starts
        /opt/ssh/start
      }
      stop() {
        kill $(cat /run/sshd.pid)
      }
      END
      chmod 755 /etc/init.d/sshd
      kill $(cat /run/sshd.pid)
      rc-service sshd start
      """;

  @AutoClose private final Laptop laptop = Laptop.withHosts(UpdateHostsTest.class, CLIENT);
  private AlpineOnLaptop alpine;

  @BeforeAll
  void installAll() {
    SavedCluster.ETCD.putInto(laptop);
    K3sOnLaptop.into(laptop.shared("k3s"), UpdateHostsTest.class);
    alpine = AlpineOnLaptop.of(laptop, UpdateHostsTest.class);
    KeepalivedOnLaptop.into(laptop);
    ALL.forEach(host -> on(host, KeepalivedOnLaptop.APK));
    String agent = Laptop.login(AGENT);
    laptop
        .up("--k3s --yes --volume-copies off --k3s-address 192.168.7.50 --agent", agent)
        .expect(0);
    ALL.forEach(host -> on(host, "/opt/ssh/apk/install"));
    on(1, SSHD);
  }

  /** Opens the node that its owner has closed, and lets all pods leave. */
  @AfterEach
  void letPodsMove() {
    String lines = "k3s kubectl uncordon %s; . /etc/profile; etcdctl del %s";
    on(1, lines.formatted(TestHosts.name(2), STAYING));
  }

  private String on(int host, String line) {
    return laptop.hosts.shell(host, line).expect(0).out().strip();
  }

  private List<String> kernels() {
    return ALL.stream().map(host -> on(host, "uname -r")).toList();
  }

  private static List<String> all(String kernel) {
    return IntStream.range(0, ALL.size()).mapToObj(host -> kernel).toList();
  }

  /** Returns the hosts whose nodes let no pods in. */
  private List<Integer> closed() {
    String ask = "k3s kubectl get node %s --no-headers -o custom-columns=VALUE:.spec.unschedulable";
    return ALL.stream()
        .filter(host -> on(1, ask.formatted(TestHosts.name(host))).equals("true"))
        .toList();
  }

  private String boot(int host) {
    return on(host, "cat /proc/sys/kernel/random/boot_id");
  }

  @Test
  @Order(1)
  @RunsJobs("update")
  void allAreUpdatedWhileClientsWrite() {
    alpine.release(2);
    Result plan = laptop.up("--plan", "--update").expect(3);
    assertThat(plan.out())
        .contains(TestHosts.name(AGENT) + ": update 4 " + Phrases.PACKAGES_RESTART_IF_NEEDED)
        .contains(TestHosts.name(1) + ": update 4 " + Phrases.PACKAGES_RESTART_IF_NEEDED);
    laptop.onTerminal("no", "up", "--update").expect(0);
    assertThat(kernels()).isEqualTo(all("6.1-rpi"));
    assertThat(laptop.run("status").expect(0).out())
        .containsPattern(
            Phrases.HAS_NOT_BEEN_UPDATED_ON + " .*" + TestHosts.name(AGENT) + " since ");

    WriteLoad.Acknowledged written;
    WriteLoad.Acknowledged byKubectl;
    Result updated;
    try (WriteLoad load = WriteLoad.begin(TestCluster.of(laptop, 3))) {
      KubectlWrites kubectl = KubectlWrites.begin(laptop, CLIENT);
      updated = laptop.up("--update", "--yes");
      System.out.println(updated.out() + updated.err());
      updated.expect(0);
      byKubectl = kubectl.endAndFindAll(1);
      written = load.endAndFindAll();
    }
    System.out.printf("update of four hosts: %.1f s, %s%n", updated.seconds(), written);
    System.out.printf("kubectl, through the address that K3s' servers share: %s%n", byKubectl);

    assertThat(kernels()).isEqualTo(all("6.2-rpi"));
    assertThat(on(1, "cat /var/log/sshd-starts")).as("restarted once").hasLineCount(2);
    assertThat(on(1, "cat /usr/share/k3s/version")).isEqualTo("1");
    assertThat(on(1, "k3s kubectl get nodes")).doesNotContain("NotReady");
  }

  /** Each run is interrupted one step later than the one before, and the next one continues. */
  @Test
  @Order(2)
  @Tag("variants")
  void anInterruptedUpdateGoesOn() {
    String[] update = {"--update", "3.20", "--yes"};
    on(1, "k3s kubectl cordon " + TestHosts.name(2));
    laptop.upUntilItHasSaid(Phrases.DOWNLOADING_ITS_PACKAGES, update);
    laptop.upUntilItHasSaid(Phrases.DRAINING_ITS_NODE, update);
    laptop.up().expect(0);
    assertThat(closed()).as("only its owner has closed it").containsExactly(2);

    laptop.upUntilItHasSaid(Phrases.UPDATING_ITS_PACKAGES, update);
    laptop.upUntilItHasSaid("restarting", update);
    awaitAll();
    laptop.upUntilItHasSaid("x-k3s-m-[123]: " + Phrases.ITS_NODE_IS_READY, update);
    awaitAll();
    finishAfterAPowerCut(update);
    laptop.up(update).expect(0);

    assertThat(kernels()).isEqualTo(all("6.4-rpi"));
    assertThat(closed()).containsExactly(2);
  }

  @Test
  @Order(3)
  void aMachineIsNotRestartedWhileAPodStays() {
    String before = boot(3);
    on(1, ". /etc/profile; etcdctl put %s home/database".formatted(STAYING));

    assertThat(laptop.up("--reboot", TestHosts.name(3), "--yes").expect(FAILED).out())
        .contains(
            Phrases.IT_WAS_NOT_RESTARTED
                + " "
                + Phrases.THESE_PODS_DID_NOT_LEAVE
                + ": home/database");

    assertThat(boot(3)).isEqualTo(before);
    assertThat(closed()).isEmpty();
  }

  @Test
  @Order(4)
  @RunsJobs("switch-off")
  void aMachineIsMovedWhileItIsOff() {
    String before = boot(1);
    laptop
        .upUntilItSays(
            Phrases.SWITCHED_OFF_SWITCH_IT_ON_AGAIN,
            () -> {
              Wait.until("it is off", LONGEST, () -> !succeedsOn("true").contains(1));
              Background<Duration> boot = Background.begin(() -> laptop.hosts.timedBoot(1));
              Wait.until(
                  "it is locked against another `up` again",
                  LONGEST,
                  () -> laptop.hosts.shell(1, IS_LOCKED).exit() == 0);
              boot.end();
            },
            "--reboot",
            TestHosts.name(1),
            "--off",
            "--yes")
        .expect(0);

    assertThat(boot(1)).isNotEqualTo(before);
    assertThat(closed()).isEmpty();
  }

  @Test
  @Order(5)
  @Tag("variants")
  void theOthersWorkOnIfAMachineDoesNotComeBack() {
    on(
        3,
        "rm /sbin/reboot; printf '#!/bin/sh\\nexec poweroff\\n' >/sbin/reboot; chmod 755 /sbin/reboot");
    List<String> before = ALL.stream().map(this::boot).toList();

    assertThat(
            laptop.up("--reboot", TestHosts.name(3), "--yes", "--wait", "60").expect(FAILED).out())
        .contains(TestHosts.name(3) + ": " + Phrases.IT_HAS_NOT_COME_BACK);

    laptop.hosts.boot(3);
    assertThat(closed()).containsExactly(3);
    laptop.up().expect(0);
    assertThat(closed()).isEmpty();
    assertThat(boot(1)).isEqualTo(before.get(0));
  }

  /** Cuts the power when apk has replaced the files of a machine, but does not know it yet. */
  private void finishAfterAPowerCut(String... update) {
    ALL.forEach(host -> on(host, "touch /run/pause"));
    String paused = "grep -q pausing /run/etcd-bootstrap/update/said";
    Result cut =
        laptop.upUntilItSays(
            Phrases.UPDATING_ITS_PACKAGES,
            () -> {
              Wait.until("an update has begun", LONGEST, () -> !succeedsOn(paused).isEmpty());
              laptop.hosts.powerCut(succeedsOn(paused).get(0));
            },
            update);
    assertThat(cut.out()).contains(Phrases.CONNECTION_WAS_LOST_DURING_ITS_UPDATE);
    int off = ALL.stream().filter(host -> !succeedsOn("true").contains(host)).findFirst().get();
    String interrupted = "An update or restart was interrupted on " + TestHosts.name(off);
    assertThat(laptop.run("status").out()).contains(interrupted);

    laptop.hosts.boot(off);
    ALL.forEach(host -> on(host, "rm -f /run/pause"));
    on(off, LOSE_A_FILE);
    alpine.whileMirrorIsAway(() -> finishFromTheCard(off, interrupted));
  }

  private void finishFromTheCard(int off, String interrupted) {
    awaitAll();
    assertThat(laptop.run("status").out()).contains(interrupted);
    assertThat(laptop.up().expect(0).out()).contains(TestHosts.name(off) + ": updated");
    assertThat(on(off, "uname -r; apk audit --system")).isEqualTo("6.4-rpi");
    assertThat(laptop.run("status").out()).doesNotContain(interrupted);
  }

  private List<Integer> succeedsOn(String line) {
    return ALL.stream().filter(host -> laptop.hosts.shell(host, line).exit() == 0).toList();
  }

  private void awaitAll() {
    ALL.forEach(
        host ->
            Wait.until(
                TestHosts.name(host) + " is on again",
                LONGEST,
                () -> laptop.ssh(host, "true").exit() == 0));
  }
}
