package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs `up` again later, with new cards, with more hosts, and after all cards were lost. */
@Tag("up")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers({
  "owner/seed/",
  "owner/up/login/",
  "owner/up/seed/",
  "owner/up/ssh/",
  "sh/ssh/",
  "test-fixtures/offline/*",
  "test-fixtures/ssh-server"
})
class UpAgainHostsTest {
  private static final int FAILED = 1;
  private static final int WRONG_INPUT = 2;
  private static final int REFUSED = 4;
  private static final String ETCDCTL = ". /etc/profile; etcdctl ";

  private static final String READY = "x-k3s-m-%d .*(?<!not )ready\\S* v1";
  private static final String K3S = "/etc/rancher/k3s/";

  /** Writes one key several times, and compacts all values except the last. */
  private static final String FILL =
      """
      . /etc/profile
      head -c 999999 /dev/zero | tr '\\0' x >/tmp/value
      for i in $(seq 60); do etcdctl put key </tmp/value >/dev/null || exit; done
      revision=$(etcdctl put key x -w json | sed 's/.*"revision":\\([0-9]*\\).*/\\1/')
      etcdctl compact --physical "$revision"
      """;

  /** Each member compacts its own database, and updates the free space at its next writes. */
  private static final String AWAIT_COMPACTED =
      """
      . /etc/profile
      until wget -q -O - http://127.0.0.1:2381/metrics |
        awk '/^etcd_mvcc_db_total_size_in_use_in_bytes / { small = $2 < 20000000 } END { exit !small }'
      do etcdctl put x y >/dev/null; sleep 1; done
      """;

  @AutoClose private final Laptop laptop = Laptop.withHosts(UpAgainHostsTest.class, 4);

  @BeforeEach
  void aClusterOfThree() {
    SavedCluster.ETCD.putInto(laptop);
    laptop.hosts.shell(1, ETCDCTL + "put acknowledged before").expect(0);
  }

  @Test
  @RunsJobs("add-member")
  void replacesAMemberOnANewCardAndAddsAHost() {
    laptop.up().expect(0);
    TestCluster.of(laptop, 3).loseMember(2);
    assertThat(laptop.up("--plan").expect(FAILED).out())
        .contains(
            TestHosts.name(1) + ": " + Phrases.NOTHING_TO_CHANGE,
            TestHosts.name(2) + " " + Phrases.CANNOT_BE_REACHED + ": ");
    laptop.hosts.newCard(2);
    laptop.letIn(2);
    assertThat(laptop.up().expect(FAILED).out()).contains("do: ").contains("ssh-keygen -R");
    laptop.forgetHostKeys();
    laptop.up().expect(0);
    hasTheAcknowledgedWrite(2);

    assertThat(laptop.up(Laptop.login(4)).expect(0).out())
        .contains("| x-k3s-m-4 |")
        .doesNotContain("leave");
    hasTheAcknowledgedWrite(4);
    assertThat(laptop.up().expect(0).out())
        .contains(TestHosts.name(3) + ": " + Phrases.NOTHING_TO_CHANGE);
  }

  /** ssh on the laptop still has the host key of the dead card, but `up` asks no question. */
  @Test
  void aPreparedCardReplacesADeadOne() throws IOException {
    laptop.newPreparedCard(3);
    laptop.up().expect(0);
    hasTheAcknowledgedWrite(3);

    laptop.run("report").expect(0);
    Path report =
        TestFolder.list(laptop.seed("").getParent()).stream()
            .filter(file -> file.toString().endsWith(".txt"))
            .findFirst()
            .orElseThrow();
    assertThat(report).content().doesNotContain(Phrases.HOST_KEY_HAS_CHANGED);
    savesAndChecksSnapshots();
    assertThat(laptop.run("certs", "refused", "seed").expect(FAILED).lines())
        .as("the keys that are in use, on both ports of each member")
        .filteredOn(line -> line.contains(Phrases.ACCEPTS_THESE_KEYS))
        .hasSize(6);
    laptop
        .run(
            "seed init --dir other --ca-dir other-ca --cluster k3s --member x-k3s-m-1=192.168.7.11")
        .expect(0);
    laptop.run("certs", "refused", "other").expect(0);
    laptop.run("certs", "refused", ".").expect(WRONG_INPUT);

    laptop.hosts.powerCut(1, 2);
    Wait.until(
        "a snapshot is refused without a quorum",
        Duration.ofMinutes(2),
        () -> laptop.run("snapshot", "save").exit() == FAILED);
    laptop.run("snapshot", "check").expect(0);
    laptop.hosts.boot(1, 2);
  }

  private void savesAndChecksSnapshots() throws IOException {
    String save = "basename $(/etc/periodic/hourly/etcd-snapshot save)";
    String onNewCard = laptop.hosts.shell(3, save).expect(0).out().strip();
    assertThat(laptop.run("snapshot", "list").expect(0).out()).contains(onNewCard);
    assertThat(laptop.run("snapshot", "check").expect(0).out()).startsWith(onNewCard);

    laptop.hosts.shell(1, ETCDCTL + "put written just-before").expect(0);
    Result saved = laptop.run("snapshot", "save").expect(0);
    Path file = laptop.seed("").resolveSibling(saved.out().split(" ")[0]);
    assertThat(Laptop.text(file)).contains("just-before");
    assertThat(laptop.run("snapshot", "check").expect(0).out())
        .startsWith(file.getFileName().toString());

    byte[] damaged = Files.readAllBytes(file);
    damaged[damaged.length / 2] ^= 1;
    Files.write(laptop.seed("").resolveSibling("damaged.db"), damaged);
    laptop.run("snapshot", "check", "damaged.db").expect(FAILED);
    laptop.run("snapshot", "check", "missing.db").expect(FAILED);
  }

  @Test
  @Tag("variants")
  void anotherLaptopCopiesTheSeedFromTheHosts() throws IOException {
    laptop.forget();
    assertThat(laptop.up(Laptop.login(2)).expect(0).out())
        .contains(Phrases.COPYING_NEWER_SEED_FROM + " " + TestHosts.name(2))
        .contains(TestHosts.name(3) + ": " + Phrases.NOTHING_TO_CHANGE);
    // On a busy machine members may answer too late.
    Wait.until(
        "the members answer the laptop",
        Duration.ofMinutes(2),
        () -> laptop.run("status").exit() == 0);

    String settings = "tuning: {election-timeout: 6000}\n";
    Files.writeString(laptop.seed("cluster.yml"), settings, StandardOpenOption.APPEND);
    assertThat(laptop.up().expect(0).out()).contains("restart etcd: election-timeout 5000");
    hasTheAcknowledgedWrite(1);
  }

  /** A fake process keeps the log of K3s' own etcd open. */
  @Test
  @Tag("variants")
  void reportsAnExistingK3sBeforeChangingAnything() throws IOException {
    String db = "/var/lib/rancher/k3s/server/db";
    String holds = "mkdir -p %s/etcd/member/wal; cd %s/etcd/member/wal; ".formatted(db, db);
    laptop
        .hosts
        .shell(4, holds + "(exec sleep 9999 3>0.wal >/dev/null 2>&1 & echo $! >/run/k3s)")
        .expect(0);
    assertThat(laptop.up(Laptop.login(4)).expect(WRONG_INPUT).err())
        .contains("error: " + TestHosts.name(4) + ": " + Phrases.K3S_ALREADY_HAS_ITS_OWN_ETCD);
    laptop.hosts.shell(4, "kill $(cat /run/k3s); ! test -e /etc/etcd-bootstrap").expect(0);

    laptop.hosts.shell(2, "mkdir -p %s; echo x >%s/state.db".formatted(db, db)).expect(0);
    assertThat(laptop.up("--k3s").expect(REFUSED).out())
        .contains(
            "refused: " + Phrases.K3S_ALREADY_HAS_DEPLOYMENTS_HERE, "seen: " + db + "/state.db: ");
    String aside = "mv /var/lib/rancher/k3s/server /var/lib/rancher/k3s/server.aside; apk add curl";
    assertThat(laptop.up("--k3s", "--begin-empty").expect(0).out()).contains(aside);

    // K3s has started, and its token only exists next to a snapshot.
    laptop.hosts.shell(1, ETCDCTL + "put /bootstrap/ae448ac86c4e x").expect(0);
    Files.createDirectories(laptop.seed("snapshots"));
    Files.writeString(laptop.seed("snapshots/saved-1.k3s-token"), "K10ab::server:another\n");
    laptop.up("--k3s").expect(0);
    String token = "grep -h ^token: " + K3S + "config.yaml.d/etcd.yaml";
    assertThat(laptop.hosts.shell(3, token).expect(0).out()).isEqualTo("token: \"another\"\n");
  }

  @Test
  @Tag("variants")
  void allHostsGetTheSameTokenForK3s() throws IOException {
    laptop.hosts.shell(2, "mkdir -p /etc/rancher/k3s; echo 'token: mine' >" + K3S + "config.yaml");

    String said = laptop.up("--k3s").expect(0).out();

    assertThat(said)
        .contains(
            "Next, on %s, then %s, then %s:\n  apk add curl "
                .formatted(TestHosts.name(2), TestHosts.name(1), TestHosts.name(3)))
        .containsOnlyOnce("INSTALL_K3S_CHANNEL=stable")
        .doesNotContain("mine");
    String look = "cd %s; grep -h ^token: config.yaml.d/etcd.yaml; cat %s; stat -c '%%a %%U' %s %s";
    for (int host : new int[] {1, 2, 3}) {
      String token = "/etc/etcd-bootstrap/seed/k3s-token";
      String line = look.formatted(K3S, token, token, "config.yaml.d/etcd.yaml");
      assertThat(laptop.hosts.shell(host, line).expect(0).out())
          .isEqualTo("token: \"mine\"\nmine\n600 root\n600 root\n");
      String log = "! grep -r mine /var/log/etcd-bootstrap.log";
      laptop.hosts.shell(host, log).expect(0);
    }
    assertThat(Files.getPosixFilePermissions(laptop.seed("k3s-token")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));

    String kubeconfig =
        "clusters:\\n- name: default\\n  cluster:\\n    server: https://127.0.0.1:6443\\n";
    laptop.hosts.shell(1, "printf '%s' >%sk3s.yaml".formatted(kubeconfig, K3S)).expect(0);
    String listen = "exec -a nc /run/k3s-server -ll -p 6443 -e true";
    laptop
        .hosts
        .shell(1, "ln -s /bin/busybox /run/k3s-server; (%s) >/dev/null 2>&1 &".formatted(listen))
        .expect(0);
    assertThat(laptop.up("--k3s").expect(0).out())
        .contains(
            TestHosts.name(1) + ": " + Phrases.NOTHING_TO_CHANGE,
            Phrases.TO_LIST_NODES_OF_K3S + ":");
    assertThat(laptop.seed("kubeconfig")).content().contains("https://192.168.7.11:6443");
  }

  @Test
  @Tag("variants")
  void theNextRunContinuesAFailedInstallationOfK3s() throws IOException {
    K3sOnLaptop.into(laptop.shared("k3s"), UpAgainHostsTest.class);
    for (int host : new int[] {1, 2, 3}) {
      laptop.hosts.shell(host, K3sOnLaptop.CONNECT).expect(0);
    }
    laptop.hosts.shell(2, "touch /run/offline").expect(0);

    assertThat(laptop.onTerminal("yes", "up", "--k3s").expect(FAILED).out())
        .contains(
            Phrases.INSTALL_K3S_NOW + "? " + Phrases.YES_OR_NO + ":",
            "error: " + TestHosts.name(2) + ": K3s v1.35.1+k3s1 " + Phrases.COULD_NOT_BE_DOWNLOADED)
        .containsPattern(READY.formatted(1))
        .containsPattern(READY.formatted(3));
    laptop.hosts.shell(2, "! test -e /etc/init.d/k3s").expect(0);

    // An installer leaves this state if it is interrupted after it has written the service.
    laptop.hosts.shell(1, "rc-service k3s stop && rc-update del k3s default").expect(0);
    laptop.hosts.shell(2, "rm /run/offline").expect(0);
    assertThat(laptop.onTerminal("yes", "up", "--k3s").expect(0).out())
        .contains(Phrases.BRINGING_BACK_K3S_SERVER + " " + TestHosts.name(1))
        .containsPattern(READY.formatted(2));
    for (int host : new int[] {1, 2, 3}) {
      laptop.hosts.shell(host, "rc-service k3s status && rc-update show | grep k3s").expect(0);
    }
    assertCopiesARotatedToken();
    assertThat(laptop.up(Laptop.login(4)).expect(0).out())
        .containsPattern(Phrases.INSTALL_K3S_THERE_TOO + ": .* up --k3s\n");
  }

  private void assertCopiesARotatedToken() throws IOException {
    String token = Files.readString(laptop.seed("k3s-token"));
    laptop.hosts.shell(1, "/usr/local/bin/k3s token rotate").expect(0);

    assertThat(laptop.onTerminal("yes", "up", "--k3s").expect(0).out())
        .containsPattern(READY.formatted(1))
        .containsPattern(READY.formatted(3));

    String drawn = Files.readString(laptop.seed("k3s-token"));
    assertThat(drawn).hasSameSizeAs(token).isNotEqualTo(token);
    for (int host : new int[] {1, 2, 3}) {
      String told = "grep -h %s %sconfig.yaml.d/etcd.yaml /var/lib/rancher/k3s/server/token";
      assertThat(laptop.hosts.shell(host, told.formatted(drawn.strip(), K3S)).out().lines())
          .hasSize(2);
    }
  }

  @Test
  @RunsJobs("defrag")
  void shrinksDatabasesThatAreMostlyFree() {
    laptop.hosts.shell(1, FILL + "run-parts /etc/periodic/hourly").expect(0);
    for (int host : new int[] {1, 2, 3}) {
      laptop.hosts.shell(host, AWAIT_COMPACTED).expect(0);
    }
    laptop.hosts.shell(3, "run-parts /etc/periodic/weekly").expect(0);
    assertThat(laptop.hosts.shell(3, "tail -n 1 /var/log/etcd-bootstrap.log").expect(0).out())
        .containsPattern("x-k3s-m-3: \\d+ MB → ");

    assertThat(laptop.up("--plan --defrag").expect(3).out())
        .contains(
            TestHosts.name(1) + ": " + Phrases.SHRINK_ITS_DATABASE,
            TestHosts.name(2) + ": shrink its ")
        .doesNotContain(TestHosts.name(3) + ": shrink");
    assertThat(laptop.up("--defrag").expect(0).out())
        .containsPattern(Phrases.COPIED_SNAPSHOT_OF + " \\S+ \\S+ to \\S+/seed/snapshots ")
        .containsPattern(TestHosts.name(1) + ": \\d+ MB → ")
        .containsPattern(TestHosts.name(2) + ": \\d+ MB → ")
        .contains(TestHosts.name(3) + ": " + Phrases.ITS_DATABASE_STAYS_AS_IT_IS + ": ");
    hasTheAcknowledgedWrite(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"doas", "sudo"})
  void becomesRootWithAPassword(String as) {
    Assumptions.assumeTrue(Files.exists(Path.of("/usr/bin", as)), "it is not here");
    laptop.hosts.exec(1, "/opt/ssh/start-user", as).expect(0);
    String[] all = {"up", "pi@" + TestHosts.address(1), Laptop.login(2), Laptop.login(3)};

    assertThat(laptop.run(all).expect(WRONG_INPUT).err())
        .contains(
            "x-k3s-m-1: " + Phrases.THIS_USER_IS_NOT_ROOT, Phrases.RUN_THIS_COMMAND_ON_TERMINAL);

    assertThat(laptop.onTerminal("secret", all).expect(0).out()).containsOnlyOnce("password");
    assertThat(laptop.onTerminal("secret", "up").expect(0).out())
        .as("the login that worked last time, also for the final table")
        .containsOnlyOnce("password")
        .contains(Phrases.ALL_IS_WELL);
    assertThat(laptop.hosts.shell(1, "ls -d /tmp/up.*").exit()).isNotZero();
  }

  /** The signal to start reaches the program on its input, which passes through doas here. */
  @Test
  @Tag("variants")
  void startsTheFirstMembersWithAPassword() {
    Assumptions.assumeTrue(Files.exists(Path.of("/usr/bin/doas")), "it is not here");
    laptop.forget();
    laptop.newCards(1, 2, 3);
    laptop.seedWithRelease(3);
    laptop.hosts.exec(1, "/opt/ssh/start-user", "doas").expect(0);
    String[] all = {"up", "pi@" + TestHosts.address(1), Laptop.login(2), Laptop.login(3)};

    assertThat(laptop.onTerminal("secret", all).expect(0).out()).contains(Phrases.ALL_IS_WELL);
  }

  private void hasTheAcknowledgedWrite(int host) {
    String own = "ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 etcdctl get --print-value-only ";
    String get = ". /etc/profile; " + own + "acknowledged";
    assertThat(laptop.hosts.shell(host, get).expect(0).out()).isEqualTo("before\n");
  }

  /** The cluster was restored on the last host, not from the laptop. */
  @Test
  @Tag("variants")
  void otherHostsJoinARestoredCluster() {
    laptop.hosts.shell(1, "/usr/local/bin/etcd-bootstrap snapshot save").expect(0);
    laptop.newCards(2, 3);
    String restore = "/usr/local/bin/etcd-bootstrap restore --lost x-k3s-m-2 --lost x-k3s-m-3";
    laptop.hosts.shell(1, restore + " --yes").expect(0);
    laptop.forgetHostKeys();

    laptop.up().expect(0);

    hasTheAcknowledgedWrite(2);
    hasTheAcknowledgedWrite(3);
    laptop.hosts.powerCut(3);
    Result listed = laptop.run("snapshot", "list").expect(0);
    assertThat(listed.out()).containsPattern("saved-.* \\| x-k3s-m-1, here \\(before .*\\)");
    assertThat(listed.err())
        .contains("warning: " + TestHosts.name(3) + " " + Phrases.CANNOT_BE_REACHED + ": ");
  }

  /**
   * New cards would start the same cluster again, and an old card could vote in it with other data.
   */
  @Test
  @Tag("variants")
  void refusesToStartIfAllCardsAreNew() throws IOException {
    laptop.hosts.switchOff(1);
    Path old = laptop.hosts.imageOfCard(1);
    laptop.hosts.boot(1);
    laptop.newCards(1, 2, 3);

    assertThat(laptop.up().expect(REFUSED).out())
        .startsWith(
            "refused: " + Phrases.NOTHING_IS_LEFT_OF + " k3s: " + Phrases.ALL_CARDS_ARE_NEW);
    laptop.hosts.writeImage(1, old);
    laptop.hosts.boot(1);
    laptop.letIn(1);
    laptop.forgetHostKeys();
    laptop.up().expect(REFUSED);
    for (int host : new int[] {2, 3}) {
      assertThat(laptop.hosts.exec(host, "ls", "/var/lib/etcd/member").exit()).isNotZero();
    }

    laptop.hosts.exec(1, "rc-service", "etcd", "stop").expect(0);
    Files.move(laptop.seed("birth.yml"), laptop.seed("birth-20260101T000000Z.yml"));
    laptop.up().expect(0);
    assertThat(laptop.hosts.shell(1, ETCDCTL + "get acknowledged").expect(0).out()).isEmpty();
  }
}
