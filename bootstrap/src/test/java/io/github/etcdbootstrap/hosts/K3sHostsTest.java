package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Prepares the hosts of a real cluster for K3s. Keys in K3s' format stand for K3s itself. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers({
  "core/k3s/",
  "member/command/K3sCommand",
  "member/k3s/",
  "sh/bin/k3s-needs",
  "sh/lib/k3s-data-dir",
  "sh/ssh/k3s-folder"
})
@Tag("clusters")
class K3sHostsTest {
  private static final int WRONG_INPUT = 2;
  private static final int REFUSED = 4;
  private static final String FILE = "/etc/rancher/k3s/config.yaml.d/etcd.yaml";
  private static final String SERVER = "/var/lib/rancher/k3s/server";
  private static final String ETCDCTL = ". /etc/profile.d/etcd.sh; etcdctl ";

  /** The name of the keys that K3s encrypts with the token `another`. */
  private static final String ANOTHERS = "/bootstrap/ae448ac86c4e";

  /** The init script of Alpine's package, with a program that only sleeps. */
  private static final String SERVICE =
      """
      #!/sbin/openrc-run
      supervisor=supervise-daemon
      command="/bin/sh"
      command_args="-c \\"exec sleep 9999\\" ${K3S_EXEC} ${K3S_OPTS} >>/dev/null 2>&1"
      """;

  @AutoClose private final TestCluster cluster = TestCluster.formed(getClass(), 3, TestSeed.FIRST);

  @BeforeEach
  void withoutK3s() {
    cluster.onEach(
        "rm -rf /etc/rancher /var/lib/rancher; umount /proc/cgroups 2>/dev/null || true",
        cluster.all());
    shell(1, "find /media/usb -name k3s-token -delete");
    shell(1, ETCDCTL + "del --prefix /bootstrap/; etcdctl del --prefix /registry/");
    shell(1, ETCDCTL + "del /etcd-bootstrap/k3s-token");
  }

  private String shell(int host, String line) {
    return cluster.hosts.shell(host, line).expect(0).out();
  }

  private Result k3s(int host) {
    return cluster.run(host, "k3s");
  }

  private String written(int host, String key) {
    return shell(host, "sed -n 's/^" + key + ": \"\\(.*\\)\"$/\\1/p' " + FILE).strip();
  }

  @Test
  void serversUseTheirOwnEtcdAndShareAToken() {
    shell(1, "ip route add 10.42.7.0/24 via 192.168.7.1");
    assertThat(k3s(1).expect(WRONG_INPUT).err())
        .contains(
            Phrases.THIS_HOST_USES
                + " 10.42.7.0/24 (eth0), "
                + Phrases.WHICH_BELONGS_TO_K3S_PODS
                + " (10.42.0.0/16)")
        .contains("--cluster-cidr=10.52.0.0/16");
    shell(1, "ip route del 10.42.7.0/24; ! test -e " + FILE);

    Result first = k3s(1).expect(0);
    assertThat(first.lastLine())
        .startsWith("  " + Phrases.ADD_CURL_AND_DOWNLOAD + " -sfL https://get.k3s.io |");
    k3s(2).expect(0);

    String token = written(1, "token");
    assertThat(token).hasSize(32).isEqualTo(written(2, "token"));
    assertThat(first.out() + first.err() + shell(1, "cat /var/log/etcd-bootstrap.log"))
        .doesNotContain(token);
    assertThat(shell(1, "stat -c %a " + FILE)).isEqualTo("600\n");
    assertThat(written(1, "datastore-endpoint")).isEqualTo("https://127.0.0.1:2379");
    shell(
        1,
        "env -i PATH=$PATH etcdctl put /registry/a b --endpoints=%s --cacert=%s --cert=%s --key=%s"
            .formatted(
                written(1, "datastore-endpoint"),
                written(1, "datastore-cafile"),
                written(1, "datastore-certfile"),
                written(1, "datastore-keyfile")));
  }

  /** Each printed command is run exactly as it is. */
  @Test
  void reportsWhatK3sLacksWithTheCommandsThatHelp() {
    shell(
        1,
        "mkdir -p /boot; echo quiet >/boot/cmdline.txt; printf 'memory\\t0\\t1\\t0\\n"
            + "' >/run/cgroups");
    shell(1, "mount --bind /run/cgroups /proc/cgroups");
    String turnsItOn = k3s(1).expect(WRONG_INPUT).advice().get(0);
    shell(1, turnsItOn.replace("; reboot", ""));
    assertThat(shell(1, "cat /boot/cmdline.txt"))
        .isEqualTo("quiet cgroup_memory=1 cgroup_enable=memory\n");
    assertThat(k3s(1).expect(WRONG_INPUT).advice())
        .containsExactly(Phrases.REBOOT_SINCE + " /boot/cmdline.txt turns it on");
    shell(1, "umount /proc/cgroups");

    shell(1, "(nc -l -p 6443 >/dev/null 2>&1 </dev/zero & echo $! >/run/nc); sleep 1");
    assertThat(k3s(1).expect(WRONG_INPUT).err())
        .contains(Phrases.K3S_NEEDS_PORT + " 6443, which nc (PID ");
    shell(1, "kill $(cat /run/nc)");
    k3s(1).expect(0);
  }

  /** The printed commands start K3s with an empty state, and keep its old files. */
  @Test
  void abandonsTheOldStateOfK3sOnlyIfTheOwnerAgrees() {
    shell(1, ETCDCTL + "put " + ANOTHERS + " x; echo another >/media/usb/k3s-token");
    shell(1, "mkdir -p " + SERVER + "/db; echo K10ab::server:own >" + SERVER + "/token");
    shell(1, "echo deployed >" + SERVER + "/db/state.db");
    shell(1, "printf '%s' >/etc/init.d/k3s; chmod 755 /etc/init.d/k3s".formatted(SERVICE));
    shell(1, "printf '%s' >/etc/conf.d/k3s".formatted("K3S_OPTS=\"--data-dir /mnt/k3s\"\\n"));
    shell(1, "mkdir -p /mnt/k3s; mv /var/lib/rancher/k3s/server /mnt/k3s/; rc-service k3s start");

    assertThat(k3s(1).expect(REFUSED).err())
        .contains("seen: /mnt/k3s/server/db/state.db: " + Phrases.K3S_OWN_DATABASE + ", ");
    shell(1, "! test -e " + FILE);

    shell(1, cluster.run(1, "k3s", "--begin-empty").expect(0).lastLine());
    assertThat(shell(1, "cat /mnt/k3s/server.aside/db/state.db")).isEqualTo("deployed\n");
    assertThat(written(1, "token")).isEqualTo("another");
    assertThat(k3s(1).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
    shell(1, "rc-service k3s stop; rm -r /etc/init.d/k3s /etc/conf.d/k3s /mnt/k3s");
  }

  @Test
  void reportsAWrongTokenBeforeK3sStarts() {
    shell(2, "mkdir -p /etc/rancher/k3s; echo 'token: wrong' >/etc/rancher/k3s/config.yaml");
    shell(1, ETCDCTL + "put " + ANOTHERS + " x");
    assertThat(k3s(2).expect(WRONG_INPUT).err())
        .contains("config.yaml:1: `token` " + Phrases.IS_NOT_TOKEN_THAT_K3S_USES);

    shell(2, "echo 'token: another' >/etc/rancher/k3s/config.yaml");
    k3s(2).expect(0);
    k3s(1).expect(0);
    assertThat(written(1, "token")).isEqualTo("another");
  }

  /**
   * Without a token, K3s would create new secrets and hang. With a token of an earlier installation
   * it would stop: "bootstrap data already found and encrypted with different token".
   */
  @Test
  void explainsHowToCopyTheTokenToAReinstalledServer() {
    shell(1, ETCDCTL + "put " + ANOTHERS + " x");
    assertThat(k3s(2).expect(WRONG_INPUT).err()).contains(Phrases.TOKEN_IS_NOT_ON_THIS_HOST);

    shell(2, "mkdir -p %s; echo K10ab::server:earlier >%s/token".formatted(SERVER, SERVER));
    Result other = k3s(2).expect(WRONG_INPUT);
    assertThat(other.err()).contains(SERVER + "/token " + Phrases.IS_NOT_TOKEN_THAT_K3S_USES);
    // The command copies between two hosts, one of which is this one.
    String ssh = "ssh() { [ \"$2 $3\" = 'cat %s/token' ] && echo another || sh -c \"$2\"; }; ";
    shell(2, ssh.formatted(SERVER) + commands(other.advice().get(0)));
    k3s(2).expect(0);
    assertThat(written(2, "token")).isEqualTo("another");
  }

  /** Returns only the commands in a remedy. */
  private static String commands(String remedy) {
    return remedy
        .replaceFirst("then copy it from .* ssh key: ", "")
        .replaceFirst("; if it is lost: .*", "");
  }

  /** The umask is 0, so only the program itself protects the token. */
  @Test
  void otherUsersCanNeverReadTheToken() throws IOException {
    List<String> calls = cluster.tracedRun(1, "k3s");

    String token = written(1, "token");
    List<String> made =
        calls.stream()
            .filter(call -> call.contains("O_CREAT"))
            .filter(call -> call.contains("etcd.yaml") || call.contains("k3s-token"))
            .toList();
    assertThat(made).hasSize(2).allMatch(call -> call.matches(".*, 0600(\\)| <unfinished).*"));
    assertThat(calls).noneMatch(call -> call.matches(".*chmod.*(etcd\\.yaml|k3s-token).*"));
    assertThat(calls.stream().filter(call -> call.contains(token)))
        .as("calls that write the token")
        .hasSize(2)
        .allMatch(call -> call.matches(".*write\\(\\d+<[^>]*/\\.(etcd\\.yaml|k3s-token)[.-].*"));
  }

  @Test
  void startingOverRemovesOnlyTheKeysOfK3s() {
    shell(1, ETCDCTL + "put /registry/a 1; etcdctl put " + ANOTHERS + " x; etcdctl put /mine 1");
    String name = "x-k3s";
    assertThat(startOver("no").expect(1).out())
        .contains(Phrases.TYPE_NAME_OF_CLUSTER + ", " + name);

    shell(
        2,
        "("
            + ETCDCTL
            + "; while sleep 1; do etcdctl put /registry/leases/a $(date +%s); done"
            + " >/dev/null 2>&1 & echo $! >/run/writer) >/dev/null 2>&1");
    assertThat(startOver(name).expect(REFUSED).err())
        .contains(
            "refused: " + Phrases.K3S_STILL_RUNS_ON_HOST, "seen: /registry/leases/a was written");
    shell(2, "kill $(cat /run/writer); sleep 2");
    assertThat(keys()).contains("/registry/a", ANOTHERS);

    Result gone = startOver(name).expect(0);
    System.out.printf("K3s' keys are gone after %.1f s%n", gone.seconds());
    assertThat(keys()).contains("/mine").doesNotContain("/registry/", "/bootstrap/");
    assertThat(
            shell(
                1,
                "for s in /var/lib/etcd-bootstrap/snapshots/k3s-*; do etcdutl snapshot status $s;"
                    + " done"))
        .hasLineCount(2);
    k3s(1).expect(0);
  }

  private Result startOver(String answer) {
    String line = "echo %s | java -jar %s k3s --start-over".formatted(answer, TestCluster.JAR);
    return cluster.hosts.shell(1, line);
  }

  private String keys() {
    return shell(1, ETCDCTL + "get / --prefix --keys-only");
  }
}
