package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.K3sPod;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.ResticOnLaptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * K3s itself as an agent on Alpine's own kernel, with cgroups and without workarounds, and with an
 * owner's pods. The server is an ordinary test host.
 */
@Tag("kernel")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Covers({"sh/lib/pod-functions", "test-fixtures/hosts.d/alpine-*"})
class AlpineAgentHostsTest {
  private static final int SERVER = 1;
  private static final int AGENT = 2;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String K3S = "$(cat /run/openrc/options/k3s-agent/child_pid)";

  /** It would take minutes to unpack K3s, and to import the images of CoreDNS and local-path. */
  private static final String SPARE_THE_EMULATOR =
      """
      cd %1$s
      cp k3s %2$s/k3s; chroot %2$s /k3s --version; rm %2$s/k3s
      cp small-images.tar k3s-airgap-images-amd64.tar
      sha256sum k3s k3s-airgap-images-amd64.tar >sha256sum-amd64.txt
      """;

  /** A Guaranteed pod that fills a memory of this size in MiB. */
  private static final String LARGE_POD =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: large}
      spec:
        nodeName: x-k3s-m-2
        restartPolicy: Never
        containers:
          - name: main
            image: busybox:1
            command: [dd, if=/dev/zero, of=/dev/null, bs=%1$dM, count=1]
            resources: {limits: {memory: %1$dMi, cpu: 900m}}
      """;

  @AutoClose private final Laptop laptop = Laptop.withHosts(AlpineAgentHostsTest.class, AGENT);
  private K3sPod application;

  @BeforeAll
  void installTheServer() throws IOException {
    assumeTrue(K3sOnLaptop.IS_REAL, "the stand-in runs no pods");
    laptop.seedWithRelease(1);
    // The agent has no image of CoreDNS, whose request would also leave no room for LARGE_POD.
    Files.writeString(laptop.seed("k3s-failover.yml"), "coredns-pods: 0\ntoleration: 90s\n");

    K3sOnLaptop.into(laptop.shared("k3s"), AlpineAgentHostsTest.class);
    ResticOnLaptop.into(laptop);
    ResticOnLaptop.connect(laptop, SERVER);
    type("up --k3s --yes --k3s-airgap " + laptop.shared("k3s"));
    await(SERVER, "[ $(kubectl -n kube-system get deployments | grep -c 1/1) = 2 ]");
  }

  @Test
  @Order(1)
  void upInstallsTheAgentWithoutAFalseWarning() {
    laptop.insertAlpineCard(AlpineAgentHostsTest.class, AGENT);
    String lines = SPARE_THE_EMULATOR.formatted(laptop.shared("k3s"), laptop.hosts.cardOut(AGENT));
    laptop.hosts.fromOutside("sh", "-ec", lines).expect(0);
    laptop.hosts.cardIn(AGENT);
    laptop.hosts.boot(AGENT);
    ResticOnLaptop.connect(laptop, AGENT);
    // The hourly job for volumes would hold up a reboot, depending on the time. So it is never due.
    on(AGENT, "crontab -l | sed '/hourly/s/.*run-parts/0 0 30 2 * run-parts/' | crontab -");

    String said =
        type(
            "up --k3s --yes --k3s-airgap %s --agent %s"
                .formatted(laptop.shared("k3s"), Laptop.login(AGENT)));

    assertThat(said).doesNotContain("cgroup", "/etc/alternatives");
    assertThat(on(AGENT, "lsmod")).contains("overlay", "br_netfilter", "vxlan", "nf_tables");
    assertThat(on(AGENT, "stat -f -c %t /sys/fs/cgroup")).as("cgroup2").isEqualTo("63677270");
  }

  @Test
  @Order(2)
  void podsHaveLimitsVolumesAndServices() {
    K3sPod.apply(laptop.hosts, Laptop.text(Path.of("src/test/resources/k3s/daemon.yaml")));
    application = new K3sPod(laptop.hosts, AGENT, "home/photos");

    application.isReadFrom(SERVER);
    // This pod asks CoreDNS on the server.
    application.isReadFrom(AGENT);
    String inPod = "ulimit -n; cat /sys/fs/cgroup/memory.max; head -c 9 /proc/mounts";
    assertThat(on(SERVER, "kubectl -n home exec deploy/writer -- sh -c '" + inPod + "'").lines())
        .containsExactly("1048576", "" + (64 << 20), "overlay /");
  }

  @Test
  @Order(3)
  void aVolumeIsCopiedWhileItsPodIsFrozenAndComesBack() throws IOException {
    String file = "/var/lib/rancher/k3s/storage/" + application.volume + "/1.jpg";
    // A single member stores no copies.
    Files.writeString(laptop.seed("volume-store"), "/media/usb\n");
    Files.writeString(laptop.seed("volumes.yml"), "copies: on\npause home/photos: 300\n");
    type("up");
    on(AGENT, "echo tree >" + file);
    type("volume copy");
    assertThat(type("volume list")).contains("good").doesNotContain("unfrozen");
    on(AGENT, "echo oops >" + file);

    type("volume restore home/photos --yes");

    assertThat(on(AGENT, "cat " + file)).isEqualTo("tree");
    application.goesOn();
    assertThat(status().lines())
        .filteredOn(line -> line.matches("(error|warning): .*"))
        .allMatch(line -> line.contains(Phrases.HAS_NOT_BEEN_UPDATED_ON), "is about Alpine's age");
  }

  @Test
  @Order(4)
  void aPodThatTakesAllMemoryCostsOnlyPods() {
    String services = "pidof containerd crond syslogd; echo " + K3S;
    String before = on(AGENT, services);

    fillMemory();

    assertThat(on(AGENT, "dmesg")).contains("oom_memcg=/kubepods,").doesNotContain("global_oom");
    assertThat(on(AGENT, services)).isEqualTo(before);
    assertThat(status()).containsPattern("x-k3s-m-2.*memory");
  }

  @Test
  @Order(5)
  void podsGoOnWhileK3sRestartsWithoutTheReservation() throws IOException {
    await(AGENT, "pidof httpd && pidof keepalived");
    String k3s = on(AGENT, "echo " + K3S);
    String pods = on(AGENT, "pidof httpd keepalived");
    Files.writeString(laptop.seed("registries.yaml"), "mirrors: {}\n");
    Files.writeString(laptop.seed("k3s-memory.yml"), "server: 0\nagent: 0\n");

    type("up --yes");

    assertThat(on(AGENT, "echo " + K3S)).isNotEqualTo(k3s);
    assertThat(on(AGENT, "pidof httpd keepalived")).isEqualTo(pods);
  }

  @Test
  @Order(6)
  void withoutAReservationK3sAndCronOutlastALargePod() {
    on(AGENT, "(crontab -l; echo '* * * * * cat /proc/self/oom_score_adj >/run/job') | crontab -");

    fillMemory();

    assertThat(on(AGENT, "rm -f /run/job; dmesg")).contains("global_oom");
    await(AGENT, "[ -s /run/job ]");
    assertThat(on(AGENT, "cat /run/job")).as("the score of cron's jobs").isEqualTo("0");
    await(AGENT, "pidof keepalived");
    assertThat(on(AGENT, "cat /proc/$(pidof keepalived)/oom_score_adj")).isEqualTo("1000");
    application.goesOn();
    assertThat(status()).containsPattern("x-k3s-m-2.*memory");
  }

  @Test
  @Order(7)
  void aPodWithItsOwnEtcdStopsNoRestore() {
    assertThat(on(SERVER, "pidof etcd").split(" ")).hasSizeGreaterThan(1);
    type("snapshot save");
    on(SERVER, "kubectl create namespace mistake");

    laptop.onTerminal("k3s", "cluster restore").expect(0);

    assertThat(on(SERVER, "kubectl get namespaces")).contains("home").doesNotContain("mistake");
  }

  @Test
  @Order(8)
  void thePodsStartAgainIfTheLaptopDiesWhileTheyEnd() {
    String boot = on(AGENT, "cat /proc/sys/kernel/random/boot_id");
    clearNotes();

    String ssh = laptop.key().resolveSibling("bin/ssh") + " " + Laptop.login(AGENT);
    laptop.runUntil(
        "grep -qs 'remaining pods' %s && %s grep -q signal /srv/daemon/log"
            .formatted(laptop.seed("../log"), ssh),
        "host reboot x-k3s-m-2 --yes >log 2>&1");

    assertThatTheDaemonHasEndedInOrder();
    assertThat(on(AGENT, "cat /proc/sys/kernel/random/boot_id")).isEqualTo(boot);
  }

  @Test
  @Order(9)
  void aRebootGivesADaemonSetItsGracePeriodAndAddsAReservation() throws IOException {
    clearNotes();
    long memoryBefore = memoryForPods();
    Files.writeString(laptop.seed("k3s-memory.yml"), "server: 0\nagent: 320Mi\n");

    type("host reboot x-k3s-m-2 --yes");

    assertThatTheDaemonHasEndedInOrder();
    assertThat(on(AGENT, "dmesg")).doesNotContain("recovery");
    assertThat(memoryForPods()).isEqualTo(memoryBefore - 320);
    application.goesOn();
  }

  @Test
  @Order(10)
  void aShutdownEndsThePodsAndLeavesACleanCard() {
    clearNotes();

    type("cluster shutdown --yes");

    Wait.until("it is off", TIMEOUT, () -> laptop.hosts.console(AGENT).contains("Power down"));
    Wait.until("the emulator ends", TIMEOUT, () -> laptop.hosts.exec(AGENT, "true").exit() != 0);
    laptop.hosts.boot(AGENT);
    assertThat(on(AGENT, "cat /srv/daemon/log")).startsWith("signal\nend");
    assertThat(on(AGENT, "dmesg")).doesNotContain("recovery");
  }

  /** Gives a pod all memory that the node offers, and waits until it has ended. */
  private void fillMemory() {
    on(SERVER, "kubectl -n home scale deploy writer --replicas 0");
    await(SERVER, "[ ! \"$(kubectl -n home get pods -o name)\" ]");
    K3sPod.apply(laptop.hosts, LARGE_POD.formatted(memoryForPods()));
    await(SERVER, "kubectl get pod large -o jsonpath={.status.phase} | grep Failed");
    System.out.println(on(AGENT, "dmesg | grep 'Killed process'"));
    on(SERVER, "kubectl delete pod large; kubectl -n home scale deploy writer --replicas 1");
  }

  /** Returns the limit of all pods together, in MiB. */
  private long memoryForPods() {
    return Long.parseLong(on(AGENT, "cat /sys/fs/cgroup/kubepods/memory.max")) >> 20;
  }

  private void clearNotes() {
    await(AGENT, "pidof keepalived && sleep 2 && : >/srv/daemon/log");
  }

  private void assertThatTheDaemonHasEndedInOrder() {
    await(AGENT, "grep start /srv/daemon/log");
    assertThat(on(AGENT, "cat /srv/daemon/log").lines()).containsExactly("signal", "end", "start");
  }

  /** Asks again while the emulator is too busy to answer in time. */
  private String status() {
    AtomicReference<String> screen = new AtomicReference<>();
    Wait.until(
        "status shows the agent ready",
        TIMEOUT,
        () -> {
          screen.set(laptop.run("status").out());
          return screen.get().lines().anyMatch(line -> line.matches("x-k3s-m-2 +- +ready .*%.*"));
        });
    System.out.println(screen.get());
    return screen.get();
  }

  private String type(String line) {
    Result run = laptop.run(line).expect(0);
    System.out.printf("$ %s%n%s%s(%.0f s)%n", line, run.out(), run.err(), run.seconds());
    return run.out() + run.err();
  }

  private String on(int host, String lines) {
    return laptop.hosts.shell(host, lines).expect(0).out().strip();
  }

  private void await(int host, String condition) {
    Wait.until(
        condition, TIMEOUT, () -> laptop.hosts.shell(host, "sleep 3; " + condition).exit() == 0);
  }
}
