package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The faults that `status` has to find on three members and an agent. */
public record Faults(Laptop laptop) {
  public static final int AGENT = 4;

  /** The host whose `date` is a wrapper, so that its clock can be set without this machine's. */
  public static final int WITH_OWN_CLOCK = 3;

  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String OUTAGE = "Outage";
  private static final String FAILURE = "Failure";
  private static final String WARNING = "Warning";
  private static final String UNKNOWN = "Unknown";

  private static final String SNAPSHOT_SCRIPT = "/etc/periodic/hourly/etcd-snapshot";
  private static final String TAKES_BACKUP =
      "rm -f $B/*; %s && ls $B/*.db"
          .formatted(SNAPSHOT_SCRIPT)
          .replace("$B", "/var/lib/etcd-bootstrap/snapshots");
  private static final String RELEASE = "/usr/local/lib/etcd/current";
  private static final String IS_INTACT = "cd %s && sha256sum -c SHA256SUMS".formatted(RELEASE);
  private static final String CAN_START =
      "/usr/local/lib/etcd-bootstrap/etcd-run --check /var/lib/etcd";
  private static final String ALL_ARE_HEALTHY =
      "[ $(etcdctl endpoint health --cluster 2>&1 | grep -c 'is healthy') = 3 ]";
  private static final String K3S_SETTINGS = "/etc/rancher/k3s/config.yaml.d/";
  private static final String PIS_NETWORK = "192.168.7.0/25";

  /** Begins a loop over root's authorized keys for OpenSSH and for dropbear. */
  private static final String FOR_KEYS = "for keys in /etc/ssh/keys/root /root/.ssh; ";

  private TestHosts hosts() {
    return laptop.hosts;
  }

  private String on(int host, String lines) {
    return hosts().shell(host, ". /etc/profile; " + lines).expect(0).out().strip();
  }

  private void onMembers(String lines) {
    Stream.of(1, 2, 3).forEach(host -> on(host, lines));
  }

  private static String pidOf(String service) {
    return "$(cat /run/openrc/options/%s/child_pid)".formatted(service);
  }

  private boolean holds(int host, String lines) {
    return hosts().shell(host, ". /etc/profile; " + lines).exit() == 0;
  }

  /** Returns a fault that lines of shell cause, and others show to be cured. */
  private Fault shell(String name, String word, int host, String cause, String isCured) {
    return Fault.of(name, word, host, () -> on(host, cause), () -> holds(host, isCured));
  }

  private static String runs(String service) {
    return "rc-service %1$s status && [ -e /etc/runlevels/default/%1$s ]".formatted(service);
  }

  private static String isReady(int host) {
    return runs("k3s")
        + " && k3s kubectl get nodes | grep '^%s *Ready'".formatted(TestHosts.name(host));
  }

  /** Returns the faults that are tried before K3s is installed. */
  public List<Fault> withoutK3s() {
    return List.of(
        shell(
            "cron is off", WARNING, 2, "rc-service crond stop; rc-update del crond", runs("crond")),
        shell(
            "the crontab has no hourly jobs",
            WARNING,
            3,
            "sed -i /hourly/d /etc/crontabs/root",
            "grep '^0 .*run-parts /etc/periodic/hourly$' /etc/crontabs/root"),
        shell(
            "the JAR is gone, and the backup script is damaged",
            WARNING,
            1,
            "rm /usr/local/lib/etcd-bootstrap/*.jar; echo 'exit 0' >" + SNAPSHOT_SCRIPT,
            TAKES_BACKUP),
        shell("etcd hangs", FAILURE, 3, "kill -STOP " + pidOf("etcd"), ALL_ARE_HEALTHY),
        shell(
                "a learner has never started",
                WARNING,
                2,
                "for try in $(seq 30); do etcdctl member add x --learner --peer-urls https://192.168.7.14:2380 && exit; sleep 1; done; false",
                "[ $(etcdctl member list | wc -l) = 3 ]")
            .naming("192.168.7.14"),
        shell(
            "conf.yml and a key are deleted",
            WARNING,
            1,
            "rm /etc/etcd/conf.yml /etc/etcd/client-key.pem",
            CAN_START + " && " + ALL_ARE_HEALTHY),
        shell(
            "etcd's program is overwritten",
            WARNING,
            3,
            "cd %s; sleep 1; echo x >new; chmod 755 new; mv new etcd".formatted(RELEASE),
            IS_INTACT),
        shell(
            "all snapshots are empty",
            WARNING,
            2,
            "for file in $(%s); do : >$file; done".formatted(TAKES_BACKUP),
            "etcd-bootstrap snapshot check"),
        shell(
            "verify has found a flipped bit",
            WARNING,
            1,
            "cd %s; printf x | dd of=etcdutl bs=1 seek=9000000 conv=notrunc; touch -r SHA256SUMS etcdutl; ! etcd-bootstrap verify"
                .formatted(RELEASE),
            IS_INTACT),
        shell(
            "a clock is ten days ahead",
            WARNING,
            WITH_OWN_CLOCK,
            "grep -q clock-offset /bin/date && echo 864000 >/run/clock-offset",
            "[ $(tr -d - </run/clock-offset) -lt 60 ]"),
        certificatesExpireOnThePis(),
        followersAreCutOff(),
        aPiIsOffAndNoMember(),
        Fault.of(
                "all Pis reject the key",
                UNKNOWN,
                1,
                () -> onMembers(FOR_KEYS + "do [ ! -e $keys ] || mv $keys $keys.off; done"),
                () -> holds(1, "[ -s /etc/ssh/keys/root ]"))
            .undoneBy(
                () -> onMembers(FOR_KEYS + "do [ ! -e $keys.off ] || mv $keys.off $keys; done")),
        theLaptopHasNoNetwork());
  }

  /** Returns the faults that need K3s, its shared address, copies of volumes and alerts. */
  public List<Fault> withK3s() {
    String storage = "/var/lib/rancher/k3s/storage";
    String fill =
        "fallocate -l $(df -Pk / | awk 'END { printf \"%d\", ($4 - $2 * 0.03) / 1024 }')M /filler";
    return List.of(
        shell(
            "K3s is stopped and has no node",
            FAILURE,
            3,
            "rc-service k3s stop; for key in minions stand-in/line stand-in/alive; do etcdctl del /registry/$key/$(hostname); done",
            isReady(3)),
        Fault.of(
            "K3s is stopped on all servers",
            OUTAGE,
            2,
            () -> onMembers("rc-service k3s stop"),
            () -> Stream.of(1, 2, 3).allMatch(host -> holds(host, isReady(host)))),
        shell(
            "the agent has a wrong token",
            WARNING,
            AGENT,
            "sed -i 's/^token.*/token: \"wrong\"/' " + K3S_SETTINGS + "agent.yaml",
            "! grep -r wrong " + K3S_SETTINGS),
        shell("K3s' program is deleted", WARNING, 2, "rm /usr/local/bin/k3s", isReady(2)),
        shell(
                "keepalived has been killed twice",
                WARNING,
                2,
                "for exit in 1 2; do kill %s; sleep 8; done".formatted(pidOf("keepalived")),
                runs("keepalived"))
            .naming("keepalived does not stay up")
            .undoneBy(() -> on(2, "rc-service keepalived restart")),
        shell(
            "the store for volumes is stopped",
            WARNING,
            1,
            "rc-service volume-store stop",
            runs("volume-store")),
        shell(
            "the job that copies volumes is deleted",
            WARNING,
            AGENT,
            "rm /etc/periodic/hourly/k3s-volumes",
            "[ -x /etc/periodic/hourly/k3s-volumes ]"),
        shell(
            "K3s has a wrong port for etcd",
            WARNING,
            3,
            "sed -i s/:2379/:2399/ " + K3S_SETTINGS + "etcd.yaml",
            "grep -r :2379 " + K3S_SETTINGS),
        shell("a card is 97 % full", FAILURE, 2, fill, "[ ! -e /filler ]")
            .undoneBy(() -> on(2, "rm /filler")),
        shell(
                "the disk of the volumes is read-only",
                FAILURE,
                AGENT,
                "mkdir -p %1$s; mount -t tmpfs -o ro,size=1g ssd %1$s".formatted(storage),
                "touch %s/x".formatted(storage))
            .undoneBy(() -> on(AGENT, "umount " + storage)));
  }

  /** The seed has renewed certificates, which no Pi has got. */
  private Fault certificatesExpireOnThePis() {
    Runnable cause =
        () -> {
          laptop.run("certs renew --validity 20d").expect(0);
          laptop.up().expect(0);
          laptop.run("certs renew").expect(0);
        };
    String renewed = "client.pem";
    return Fault.of(
        "the Pis' certificates expire in 20 days",
        WARNING,
        2,
        cause,
        () ->
            Stream.of(1, 2, 3)
                .allMatch(
                    host ->
                        on(host, "cat /etc/etcd/" + renewed)
                            .equals(Laptop.text(laptop.seed(renewed)).strip())));
  }

  private String idOf(int host) {
    return "$(etcdctl member list | grep %s | cut -d , -f 1)".formatted(TestHosts.name(host));
  }

  private boolean leads(int host) {
    return holds(
        host, "wget -q -O - http://127.0.0.1:2381/metrics | grep '^etcd_server_is_leader 1'");
  }

  private Fault followersAreCutOff() {
    Runnable cause =
        () -> {
          if (leads(3)) {
            on(3, "rc-service etcd restart");
            Wait.until("another one leads", PATIENCE, () -> leads(1) || leads(2));
          }
          on(3, "ip route add blackhole " + TestHosts.address(leads(1) ? 2 : 1));
        };
    String undo = "ip route del blackhole $(ip route | sed -n 's/^blackhole //p')";
    return Fault.of(
            "two followers cannot reach each other",
            FAILURE,
            3,
            cause,
            () -> holds(3, ALL_ARE_HEALTHY))
        .undoneBy(() -> on(3, undo));
  }

  private Fault aPiIsOffAndNoMember() {
    Runnable cause =
        () -> {
          hosts().switchOff(2);
          Wait.until(
              "the member is removed",
              PATIENCE,
              () -> holds(1, "etcdctl member remove " + idOf(2)));
        };
    return Fault.of("a Pi is off and no member", FAILURE, 2, cause, () -> holds(1, ALL_ARE_HEALTHY))
        .after(
            () -> {
              hosts().boot(2);
              laptop.letIn(2);
            });
  }

  /** The route is in the hosts' own namespace, where the laptop is. */
  private Fault theLaptopHasNoNetwork() {
    Runnable cause =
        () -> {
          hosts().fromOutside("ip", "route", "add", "throw", PIS_NETWORK).expect(0);
          for (String command :
              List.of(
                  "up", "up --plan", "host reboot x-k3s-m-2", "cluster restore", "volume list")) {
            assertThat(laptop.run(command).expect(1).err())
                .contains(Phrases.NO_PI_ANSWERS)
                .doesNotContain("card", "restore");
          }
          // The seed remembers a restore from the moment it is typed, and `status` would name it.
          assertThat(laptop.seed("snapshots/restore.yml").toFile().delete()).isTrue();
          assertThat(laptop.run("status").expect(1).out()).doesNotContain("new card", "restore");
        };
    return Fault.of("the laptop has no network", UNKNOWN, 1, cause, () -> holds(1, ALL_ARE_HEALTHY))
        .naming(Phrases.NO_PI_ANSWERS)
        .undoneBy(() -> hosts().fromOutside("ip", "route", "del", "throw", PIS_NETWORK).expect(0));
  }
}
