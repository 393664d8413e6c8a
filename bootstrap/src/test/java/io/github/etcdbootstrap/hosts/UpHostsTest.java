package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.FinalScreen;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.LoadedClasses;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** `up` turns bare hosts into a cluster, and then installs K3s on them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Covers(
    value = {
      "core/message/Message",
      "member/etcd/JetcdCluster",
      "owner/command/",
      "owner/up/",
      "owner/up/fleet/",
      "owner/up/host/",
      "owner/up/step/",
      "sh/ssh/gate",
      "sh/ssh/look"
    },
    usual = {
      "bootstrap/pom.xml",
      "cli/",
      "core/command/",
      "core/message/",
      "core/model/",
      "core/port/",
      "core/text/",
      "owner/up/etcd/",
      "owner/up/gate/",
      "owner/up/login/",
      "owner/up/ssh/",
      "pom.xml",
      "sh/ssh/",
      "test-fixtures/hosts",
      "test-fixtures/hosts-selftest",
      "test-fixtures/hosts.d/",
      "test-fixtures/offline/*",
      "test-fixtures/ssh-server"
    })
class UpHostsTest {
  private static final String NEWER = "3.5.35";
  private static final String[] ALL = {Laptop.login(1), Laptop.login(2), Laptop.login(3)};

  @AutoClose private final Laptop laptop = Laptop.withHosts(UpHostsTest.class, 3);

  @BeforeAll
  void up() {
    laptop.knowing(NEWER);
  }

  /** Writes the same files as K3s' own installer. */
  @Test
  @Order(0)
  void reportsAnExistingAgentBeforeChangingAnything() {
    String files = "/etc/init.d/k3s-agent /etc/rancher/k3s/k3s-agent.env";
    String agent = "mkdir -p /etc/rancher/k3s; for f in %s; do echo \"K3S_URL='%s'\" >$f; done";
    laptop.hosts.shell(2, agent.formatted(files, "https://192.168.7.2:6443")).expect(0);

    Result refused = laptop.up(ALL).expect(2);

    assertThat(refused.err())
        .startsWith(
            "error: "
                + TestHosts.name(2)
                + ": "
                + Phrases.K3S_RUNS_HERE_AS_AGENT_OF
                + " https://192.168.7.2")
        .contains("k3s-agent-uninstall.sh");
    assertThat(laptop.seed("cluster.yml")).doesNotExist();
    laptop.hosts.shell(2, "rm " + files).expect(0);
  }

  @Test
  @Order(1)
  @RunsJobs("new-cluster")
  void createsAClusterAndThenChangesNothing() throws IOException {
    Result first = countingJvms(() -> laptop.onTerminal("", "up", String.join(" ", ALL)).expect(0));

    assertThat(first.out()).contains("etcd: " + NEWER + ".");
    assertThat(FinalScreen.of(first))
        .containsSubsequence(
            "x-k3s-m-1, x-k3s-m-2, x-k3s-m-3:", Phrases.ALL_IS_WELL, "x-k3s-m-3 ", "Next:");
    assertKeysArePrivate();
    // ssh also runs commands without a profile, and without /usr/local/bin.
    assertThat(
            laptop
                .hosts
                .exec(2, "env", "-i", "PATH=/usr/bin:/bin", "etcdctl", "endpoint", "health")
                .expect(0)
                .out())
        .contains("192.168.7.13:2379 is healthy");
    DiskSnapshot before = DiskSnapshot.ofAllButLogsAndData(laptop.hosts.disk(1));

    Result second = countingJvms(() -> laptop.onTerminal("", "up").expect(0));

    assertThat(second.out())
        .containsSubsequence("etcd: " + Phrases.NOTHING_TO_CHANGE, Phrases.ALL_IS_WELL)
        .doesNotContain("Done:");
    assertThat(DiskSnapshot.ofAllButLogsAndData(laptop.hosts.disk(1)).changesSince(before))
        .isEmpty();
    System.out.printf("up: %.1f s, then %.1f s%n", first.seconds(), second.seconds());
    assertLoadsAbout(1670, "apply");
    assertLoadsAbout(1660, "status");
  }

  /**
   * Loading classes is most of a short run. A number may be raised if the new classes are worth it.
   */
  private void assertLoadsAbout(int classes, String command) {
    // gRPC takes over if this machine is so busy that a member needs a second to answer.
    Optional<LoadedClasses> loaded =
        Stream.generate(() -> LoadedClasses.by(laptop.hosts, 1, command))
            .limit(5)
            .filter(run -> !run.hasGrpcOrTls())
            .findFirst();
    assertThat(loaded).as(command + " without gRPC and TLS").isPresent();
    assertThat(loaded.get().count())
        .as("the classes of " + command)
        .isBetween(classes / 2L, classes * 11L / 10);
  }

  /** Runs a command, and asserts that it has started one JVM on each host. */
  private Result countingJvms(Supplier<Result> command) {
    // The files are in memory, so that the card stays as it is.
    String count =
        """
        cp $(command -v java) /run/java
        sed -i '1a echo >>/run/jvms' /run/java; mount --bind /run/java $(command -v java)
        """;
    IntStream.rangeClosed(1, ALL.length).forEach(host -> laptop.hosts.shell(host, count).expect(0));
    Result result = command.get();
    for (int host = 1; host <= ALL.length; host++) {
      assertThat(
              laptop
                  .hosts
                  .shell(host, "umount $(command -v java); wc -l </run/jvms; rm /run/jvms")
                  .out())
          .isEqualTo("1\n");
    }
    return result;
  }

  /** The host on the line answers, but the members come from etcd's own list. */
  @Test
  @Order(2)
  void noSecondMemberGoesDown() {
    laptop.hosts.shell(3, "rc-service etcd stop").expect(0);
    String gate = HostScript.GATE.line(List.of());
    assertThat(laptop.hosts.shell(2, gate).out()).contains("down x-k3s-m-3", "permit no");
    assertThat(laptop.hosts.shell(3, gate).out()).contains("permit yes");
    laptop.hosts.powerCut(3);
    Result refused = laptop.up(Laptop.login(1), "--replace", "x-k3s-m-2", "--yes").expect(1);
    assertThat(refused.out()).contains(Phrases.IT_STAYS_ON + " x-k3s-m-3 " + Phrases.IS_DOWN);
    laptop.hosts.shell(2, ". /etc/profile; etcdctl member list").expect(0);
    laptop.hosts.boot(3);
    laptop.letIn(3);
  }

  /** Tries each option that changes something. */
  @Test
  @Order(3)
  @Tag("variants")
  void aPlanChangesNothingWhateverElseIsTyped() throws IOException {
    laptop.up(ALL).expect(0);
    Path backup = laptop.hosts.disk(1).resolve("root/x.db");
    laptop.hosts.shell(1, ". /etc/profile; etcdctl snapshot save /root/x.db").expect(0);
    Files.writeString(laptop.seed("../alert"), "/bin/true\n");
    Map<String, String> said = new LinkedHashMap<>();
    said.put("", TestHosts.name(1) + ": " + Phrases.NOTHING_TO_CHANGE);
    said.put("--defrag", TestHosts.name(1) + ": " + Phrases.NOTHING_TO_CHANGE);
    said.put("--alert-file alert", Phrases.SAVE_ADDRESS_FOR_MESSAGES);
    said.put("--k3s-address 192.168.7.10", "save 192.168.7.10 " + Phrases.AS_K3S_ADDRESS);
    said.put(
        "--k3s --agent root@192.168.7.99", TestHosts.name(3) + ": install K3s (channel stable)");
    said.put("--etcd 3.6.14", "etcd %s → 3.6.14".formatted(NEWER));
    said.put("--restore " + backup, Phrases.THIS_RESTORES + " the state in " + backup);
    said.put("--stolen", Phrases.THIS_MAKES_ALL_OLD_KEYS_USELESS);
    said.put("--remove x-k3s-m-3", "x-k3s-m-3 " + Phrases.LEAVES_THE_CLUSTER);
    said.put("--remove", Phrases.THIS_DELETES_K3S_WITH_EVERYTHING + " x-k3s-m-1");
    List<DiskSnapshot> files = files();
    String cluster = cluster();
    said.forEach(
        (options, plan) -> {
          assertThat(laptop.up("--plan", options).out()).contains(plan);
          for (int i = 0; i < files.size(); i++) {
            assertThat(files().get(i).changesSince(files.get(i))).as(options).isEmpty();
          }
          assertThat(cluster()).as(options).isEqualTo(cluster);
        });
  }

  /** Returns the files on the laptop and on all hosts. */
  private List<DiskSnapshot> files() {
    return List.of(
        DiskSnapshot.of(laptop.seed("..")),
        DiskSnapshot.ofAllButLogsAndData(laptop.hosts.disk(1)),
        DiskSnapshot.ofAllButLogsAndData(laptop.hosts.disk(2)),
        DiskSnapshot.ofAllButLogsAndData(laptop.hosts.disk(3)));
  }

  /** Returns the members and the revision of the cluster's data. */
  private String cluster() {
    return laptop
        .hosts
        .shell(1, ". /etc/profile; etcdctl member list; etcdctl get x --write-out=fields")
        .expect(0)
        .out()
        .replaceAll("\"(MemberID|RaftTerm)\".*", "");
  }

  /** Uses K3s' own installer with a stand-in for K3s. */
  @Test
  @Order(4)
  @Tag("variants")
  void installsK3sOnOneHostAtATimeAndOnlyOnce() {
    laptop.up(ALL).expect(0);
    Path files = K3sOnLaptop.files(UpHostsTest.class);
    String arguments = "'--disable traefik'";
    String settings = "/etc/rancher/k3s/config.yaml.d";
    laptop.hosts.shell(
        3, "mkdir -p %1$s; echo 'data-dir: /mnt/k3s' >%1$s/disk.yaml".formatted(settings));

    // The hosts have no package mirror for the programs that copy volumes.
    String[] typed = {
      "--k3s",
      "--yes",
      "--k3s-airgap",
      "" + files,
      "--k3s-extra-args",
      arguments,
      "--volume-copies",
      "off"
    };
    String plan = laptop.up("--plan", String.join(" ", typed)).expect(3).out();
    assertThat(
            plan.lines().filter(line -> line.endsWith(": " + Phrases.INSTALL_K3S_FROM_YOUR_FILES)))
        .hasSize(3);

    Result first = laptop.up(typed).expect(0);

    assertThat(first.out())
        .contains("install.sh server --disable traefik\n")
        .containsPattern("x-k3s-m-1 Ready .*\nx-k3s-m-2 Ready .*\nx-k3s-m-3 Ready ");
    assertThat(laptop.seed("kubeconfig")).content().contains("https://192.168.7.11:6443");
    assertThat(laptop.hosts.exec(3, "ls", "/mnt/k3s/agent/images").out()).startsWith("k3s-airgap-");
    assertK3sStartedInOrder();
    assertThat(laptop.up("--plan --k3s").expect(0).out()).doesNotContain(Phrases.INSTALL_K3S);
    assertThat(laptop.up("--k3s").expect(0).out())
        .contains(
            TestHosts.name(2)
                + ": "
                + Phrases.NOTHING_TO_CHANGE
                + ": K3s runs on x-k3s-m-2 and uses ");
    assertK3sStartedInOrder();
    assertThat(laptop.up().expect(0).out()).doesNotContain("--k3s");
    System.out.printf("up --k3s: %.1f s%n", first.seconds());
    TestFolder.remove(files);
  }

  @Test
  @Order(5)
  @Tag("variants")
  void aHostIsRemovedAsThePlanSays() {
    Result plan = laptop.up("--plan --remove x-k3s-m-3").expect(3);
    String removal = plan.out().lines().findFirst().orElseThrow();
    assertThat(removal)
        .startsWith(
            "x-k3s-m-3 "
                + Phrases.LEAVES_THE_CLUSTER
                + " \"k3s\". "
                + Phrases.K3S_ETCD_AND_THEIR_DATA);

    assertThat(laptop.up("--remove x-k3s-m-3 --yes").expect(0).out()).contains(removal);

    assertThat(laptop.up("--plan").expect(0).out())
        .contains(
            TestHosts.name(1) + ": " + Phrases.NOTHING_TO_CHANGE,
            TestHosts.name(2) + ": " + Phrases.NOTHING_TO_CHANGE)
        .doesNotContain("x-k3s-m-3");
  }

  private void assertK3sStartedInOrder() {
    for (int host : new int[] {1, 2, 3}) {
      assertThat(laptop.hosts.exec(host, "cat", "/var/lib/rancher/k3s/begun").expect(0).out())
          .matches((host == 1 ? "0" : "[12]") + " were ready\n");
    }
  }

  /**
   * Asserts that a host only has its own keys, that only root can read them, and that it does not
   * have the key of the CA.
   */
  private void assertKeysArePrivate() {
    String keys = "cd /etc/etcd-bootstrap/seed && ls *-key.pem && stat -c %a . * | sort -u";
    assertThat(laptop.hosts.shell(1, keys).expect(0).out())
        .isEqualTo("client-key.pem\nx-k3s-m-1-key.pem\nx-k3s-m-1-server-key.pem\n600\n700\n");
  }
}
