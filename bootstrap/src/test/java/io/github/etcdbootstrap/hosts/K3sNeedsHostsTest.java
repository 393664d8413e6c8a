package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.FixturePrograms;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** K3s gets what it needs of Alpine, on a server and an agent that have no package mirror. */
@Tag("k3s")
@Covers({
  "owner/up/k3s/",
  "sh/bin/k3s-needs",
  "sh/lib/k3s-process",
  "sh/ssh/k3s",
  "test-fixtures/k3s/*"
})
class K3sNeedsHostsTest {
  private static final int SERVER = 1;
  private static final int AGENT = 2;
  private static final List<Integer> BOTH = List.of(SERVER, AGENT);
  private static final Path OLD_JAR = Path.of("target", "without-needs", "etcd-bootstrap.jar");
  private static final String OWNERS_LINE = "rc_ulimit='-c 0'\n";

  /** Lets the ssh server start at each boot. */
  private static final String SSH_AT_BOOT =
      """
      printf '#!/bin/sh\\n/opt/ssh/%s\\n' >/etc/local.d/ssh.start
      chmod 755 /etc/local.d/ssh.start
      ln -s /etc/init.d/local /etc/runlevels/default/local
      """;

  /**
   * Runs crond as Alpine does, but without jobs. Alpine's crond writes its own pidfile, unlike
   * Debian's.
   */
  private static final String REAL_CROND =
      """
      rc-service crond stop
      mkdir /run/no-jobs
      printf '%s\\n' '#!/sbin/openrc-run' "command=$(which crond)" 'command_args="-c /run/no-jobs -f"' \\
        pidfile=/run/crond.pid command_background=true \\
        'start_post() { sleep 2; pidof crond >/run/crond.pid; }' >/etc/init.d/crond
      rc-service crond start
      """;

  /** Mounts the host's root as node-exporter does, and notes its own limit of open files. */
  private static final String PODS =
      """
      k3s kubectl apply -f - <<'END'
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: exporter}
      spec:
        selector: {matchLabels: {app: exporter}}
        template:
          metadata: {labels: {app: exporter}}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - name: exporter
                image: busybox:1
                imagePullPolicy: Never
                command: [sh, -c, 'ulimit -n >/host/run/pod; sleep 1d']
                volumeMounts: [{name: root, mountPath: /host, mountPropagation: HostToContainer}]
            volumes: [{name: root, hostPath: {path: /}}]
      END
      """;

  @AutoClose private final Laptop laptop = Laptop.withHosts(K3sNeedsHostsTest.class, 2);

  @BeforeEach
  void twoPisWithTheFilesOfK3s() {
    K3sOnLaptop.into(laptop.shared("k3s"), K3sNeedsHostsTest.class);
    laptop.seedWithRelease(1);
    for (int host : BOTH) {
      shell(host, SSH_AT_BOOT.formatted(host == AGENT ? "start-dropbear" : "start"));
    }
  }

  @Test
  @Tag("variants")
  void aNewClusterHasThemAtOnceAndAfterARestart() {
    install(laptop, "--agent", Laptop.login(AGENT)).expect(0);
    startPods();
    BOTH.forEach(this::hasAllThatK3sNeeds);

    laptop.run("host reboot --yes").expect(0);

    BOTH.forEach(this::hasAllThatK3sNeeds);
    laptop.up("--plan").expect(0);
  }

  @Test
  @RunsJobs("reboot-all")
  void anEarlierClusterGetsThemWithoutARestartOfItsServer() {
    FixturePrograms.buildOldJar("3612be12", OLD_JAR);
    BOTH.forEach(host -> K3sOnLaptop.giveLegacyTables(laptop.hosts, host));
    shell(SERVER, "printf %%s \"%s\" >/etc/conf.d/k3s".formatted(OWNERS_LINE));
    install(laptop.with(OLD_JAR), "--agent", Laptop.login(AGENT)).expect(0);
    BOTH.forEach(host -> awaitRules(host, "legacy"));
    String server = process(SERVER);

    laptop.up("--plan").expect(3);
    assertThat(laptop.up().expect(0).out())
        .contains(" host reboot")
        .containsPattern("nftables .* on x-k3s-m-1, x-k3s-m-2")
        .containsPattern("open files on x-k3s-m-1\n");
    // The agent has restarted for its own token, and so has the higher limit already.
    assertThat(process(SERVER)).isEqualTo(server);
    BOTH.forEach(this::hasSharedRoot);
    startPods();

    shell(SERVER, "rc-service k3s restart");
    assertThat(laptop.up().expect(0).out()).doesNotContain("open files on");
    assertThat(rules(SERVER, "nft")).as("the old rules would stay beside them").isEmpty();

    // The kernel of the next boot has no legacy tables.
    BOTH.forEach(host -> shell(host, "mv /boot/config-rpi /run; ln -s /run/config-rpi /boot"));
    assertThat(laptop.run("host reboot --yes").expect(0).out()).doesNotContain("nftables");
    BOTH.forEach(this::hasAllThatK3sNeeds);

    laptop.onTerminal("k3s", "cluster", "destroy").expect(0);
    BOTH.forEach(
        host -> assertThat(shell(host, "find /etc /usr /var -name '*k3s-needs*'")).isEmpty());
    assertThat(shell(SERVER, "cat /etc/conf.d/k3s")).isEqualTo(OWNERS_LINE);
  }

  @Test
  @Tag("variants")
  void upSaysWhyK3sEndsAndRepairsItOnceTheCauseIsGone() {
    shell(SERVER, "echo 'export IPTABLES_MODE=legacy' >/etc/conf.d/k3s");

    assertThat(install(laptop).expect(1).out())
        .containsPattern("seen: .*iptables is not available");

    shell(SERVER, "rm /etc/conf.d/k3s");
    install(laptop).expect(0);
    awaitRules(SERVER, "nft");
  }

  @Test
  void crondComesBackAfterItWasKilled() {
    shell(SERVER, REAL_CROND);
    install(laptop).expect(0);
    String first = shell(SERVER, "pidof crond");

    shell(SERVER, "kill -KILL " + first);

    Wait.until(
        "crond runs again",
        Duration.ofMinutes(2),
        () -> !List.of("", first).contains(laptop.hosts.shell(SERVER, "pidof crond").out()));
    assertThat(shell(SERVER, "cat /proc/$(pidof crond)/oom_score_adj").strip()).isEqualTo("0");
    laptop.up("--plan").expect(0);
    shell(
        SERVER,
        "rc-service crond restart && rc-service crond status && rc-service crond stop && ! pidof crond");
    assertThat(shell(SERVER, "ps -o args")).doesNotContain("supervise-daemon crond");
  }

  private Result install(Laptop owner, String... more) {
    return owner.up(
        "--k3s --yes --volume-copies off --k3s-airgap",
        laptop.shared("k3s").toString(),
        String.join(" ", more));
  }

  /** The stand-in for K3s runs no pods. */
  private void startPods() {
    if (K3sOnLaptop.IS_REAL) {
      shell(SERVER, PODS);
      BOTH.forEach(this::limitInPod);
    }
  }

  private void hasAllThatK3sNeeds(int host) {
    awaitRules(host, "nft");
    assertThat(rules(host, "legacy")).isEmpty();
    hasSharedRoot(host);

    // Root can raise the hard limit on a Pi, but not on every machine that runs test hosts.
    String limit = shell(host, "ulimit -n 1048576 2>/dev/null; ulimit -Hn").strip();
    String supervisor = "/proc/$(cut -d ' ' -f 4 /proc/%s/stat)".formatted(process(host));
    assertThat(shell(host, "cat %s/limits".formatted(supervisor)))
        .containsPattern((Phrases.MAX_OPEN_FILES + " +%1$s +%1$s ").formatted(limit));
    if (K3sOnLaptop.IS_REAL) {
      assertThat(limitInPod(host)).isEqualTo(limit);
    }

    String log = "/var/log/%s.log".formatted(service(host));
    shell(host, "yes noise | head -c 11000000 >>%s; run-parts /etc/periodic/15min".formatted(log));
    assertThat(Long.parseLong(shell(host, "stat -c %s " + log).strip())).isLessThan(1 << 20);
  }

  private void hasSharedRoot(int host) {
    assertThat(shell(host, "cat /proc/%s/mountinfo".formatted(process(host))))
        .containsPattern(" / / \\S+ shared:");
  }

  private String limitInPod(int host) {
    Wait.until(
        "a pod with mount propagation runs",
        Duration.ofMinutes(5),
        () -> laptop.hosts.shell(host, "test -s /run/pod").exit() == 0);
    return shell(host, "cat /run/pod").strip();
  }

  private void awaitRules(int host, String kind) {
    Wait.until(
        "K3s has rules in " + kind, Duration.ofMinutes(3), () -> !rules(host, kind).isEmpty());
  }

  private String rules(int host, String kind) {
    String save = "/var/lib/rancher/k3s/data/current/bin/aux/xtables-%s-multi iptables-save";
    return laptop.hosts.shell(host, save.formatted(kind) + " | grep KUBE-").out();
  }

  private String process(int host) {
    return shell(host, "cat /run/openrc/options/%s/child_pid".formatted(service(host))).strip();
  }

  private static String service(int host) {
    return host == AGENT ? "k3s-agent" : "k3s";
  }

  private String shell(int host, String lines) {
    return laptop.hosts.shell(host, lines).expect(0).out();
  }
}
