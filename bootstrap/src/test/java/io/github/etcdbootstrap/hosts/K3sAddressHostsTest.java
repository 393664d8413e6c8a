package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Background;
import io.github.etcdbootstrap.hosts.support.KeepalivedOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** K3s' servers share an address by means of the real keepalived. */
@Tag("up")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Covers({
  "conf/keepalived.conf",
  "openrc/keepalived.confd",
  "owner/up/k3s/",
  "sh/bin/k3s-ready",
  "sh/lib/k3s-process",
  "sh/ssh/address",
  "sh/ssh/k3s",
  "test-fixtures/k3s/*"
})
class K3sAddressHostsTest {
  private static final String SHARED = "192.168.7.50";
  private static final List<Integer> ALL = List.of(1, 2, 3);
  private static final Duration LONGEST = Duration.ofMinutes(5);

  /** The default route goes with a host's address, and K3s does not start again without it. */
  private static final String ADD_GATEWAY = "ip route replace default via 192.168.7.1";

  @AutoClose private final Laptop laptop = Laptop.withHosts(K3sAddressHostsTest.class, 3);

  private int agent;

  @BeforeAll
  void installK3s() {
    SavedCluster.K3S.putInto(laptop);
    KeepalivedOnLaptop.into(laptop);
    ALL.forEach(host -> laptop.hosts.shell(host, KeepalivedOnLaptop.APK).expect(0));
  }

  @Test
  @Order(1)
  @RunsJobs("k3s-address")
  void theServersShareAnAddressThatKubectlUses() {
    assertThat(laptop.up("--k3s-address", TestHosts.address(2)).expect(2).err())
        .contains(
            Phrases.K3S_CANNOT_HAVE_ADDRESS + " 192.168.7.12: it is the address of x-k3s-m-2");
    // The bridge of the test hosts.
    assertThat(laptop.up("--k3s-address", "192.168.7.1").expect(2).err())
        .contains(Phrases.IT_IS_ALREADY_IN_USE);

    assertThat(laptop.up("--plan --k3s-address", SHARED).expect(3).out().lines())
        .filteredOn(line -> line.contains(": " + Phrases.SHARE_K3S_ADDRESS + " " + SHARED))
        .hasSize(3);
    Result first = laptop.up("--k3s-address", SHARED).expect(0);

    assertThat(first.out()).contains(Phrases.K3S_ANSWERS_AT + " " + SHARED);
    assertThat(holders()).hasSize(1);
    assertThat(Laptop.text(laptop.seed("kubeconfig"))).contains("https://" + SHARED + ":6443");
    Result again = laptop.up().expect(0);
    assertThat(again.out()).doesNotContain(Phrases.RESTARTING_K3S);
    assertThat(laptop.hosts.shell(2, "etcd-bootstrap status").out())
        .contains("K3s' address %s is held by x-k3s-m-%d".formatted(SHARED, holders().get(0)));
    System.out.printf(
        "up --k3s-address: %.1f s, again: %.1f s%n", first.seconds(), again.seconds());
  }

  @Test
  @Order(2)
  @Tag("variants")
  void anotherServerTakesTheAddressIfKeepalivedDiesAndOpenRcStartsItAgain() {
    int host = holders().get(0);
    laptop.hosts.shell(host, "kill -9 $(pgrep -o keepalived)").expect(0);
    Wait.until(
        "another server holds the address",
        LONGEST,
        () -> holders().size() == 1 && !holders().contains(host));
    Wait.until("keepalived runs", LONGEST, () -> isRunning(host));
  }

  /** After a power cut a network card may appear late, and a router that assigns addresses too. */
  @Test
  @Order(3)
  @Tag("variants")
  void aServerTakesTheAddressEvenIfItsInterfaceAndItsOwnAddressCameLate() {
    int late = holders().get(0);
    ALL.forEach(host -> laptop.hosts.shell(host, "rc-service keepalived stop").expect(0));
    String own = TestHosts.address(late) + "/24";
    laptop
        .hosts
        .shell(
            late,
            "ip addr flush dev eth0; ip link set eth0 down; ip link set eth0 name late"
                + "; rc-service keepalived start")
        .expect(0);
    Wait.until("keepalived has ended", LONGEST, () -> !isRunning(late));
    laptop.hosts.shell(late, "ip link set late name eth0; ip link set eth0 up").expect(0);
    Wait.until("keepalived runs again", LONGEST, () -> isRunning(late));
    String lease = "sleep 2; ip addr add %s brd + dev eth0; %s".formatted(own, ADD_GATEWAY);
    laptop.hosts.shell(late, lease).expect(0);

    Wait.until("it holds the address", LONGEST, () -> holders().equals(List.of(late)));
    laptop.up().expect(0);
    ALL.forEach(host -> assertThat(isRunning(host)).isTrue());
  }

  @Test
  @Order(4)
  @Tag("variants")
  void theNextRunRestartsKeepalivedIfNoServerHoldsTheAddress() {
    String hang = "kill -STOP $(pidof keepalived); ip addr del %s/32 dev eth0; true";
    ALL.forEach(host -> laptop.hosts.shell(host, hang.formatted(SHARED)).expect(0));
    assertThat(holders()).isEmpty();

    laptop.up().expect(0);
    assertThat(holders()).hasSize(1);
  }

  private boolean isRunning(int host) {
    return laptop.hosts.shell(host, "pidof keepalived").exit() == 0;
  }

  /** K3s and flannel take the first address of an interface for the host's own. */
  @Test
  @Order(5)
  @Tag("variants")
  void theAddressComesAfterThatOfTheHost() {
    int host = holders().get(0);
    String own = TestHosts.address(host) + "/24";
    laptop
        .hosts
        .shell(
            host,
            "ip addr del %1$s dev eth0; ip addr add %1$s brd + dev eth0; %2$s"
                .formatted(own, ADD_GATEWAY))
        .expect(0);
    String first = "ip -o -4 addr show dev eth0 | head -n 1 | grep -q " + own;
    Wait.until("its own comes first", LONGEST, () -> laptop.hosts.shell(host, first).exit() == 0);
    Wait.until("a server holds the address", LONGEST, () -> holders().size() == 1);

    // The program on the host does not list it either, here for a cluster that lacks this host.
    String other =
        "mkdir /tmp/seed; printf 'cluster: k3s\\n"
            + "members: {a: 192.168.7.99}\\n"
            + "' >/tmp/seed/cluster.yml; etcd-bootstrap plan --seed /tmp/seed";
    int holder = holders().get(0);
    assertThat(laptop.hosts.shell(holder, other).expect(2).err())
        .contains(Phrases.MATCHES_NO_SINGLE_MEMBER, TestHosts.address(holder) + " (eth0)")
        .doesNotContain(SHARED);

    assertThat(laptop.up("root@" + SHARED).expect(1).out())
        .contains(SHARED + ": " + Phrases.ADDRESS_MOVES_BETWEEN_SERVERS)
        .contains(Phrases.NAME_PI_BY_ITS_OWN_ADDRESS + ": " + TestHosts.address(holders().get(0)));
  }

  @Test
  @Order(6)
  void theAddressMovesWhenItsHostLosesPowerAndNobodyElseAnswersThere() {
    int off = holders().get(0);
    Path stop = laptop.shared("k3s").resolve("stop");
    Background<Result> client = Background.begin(() -> askUntil(stop));
    Wait.until(
        "the client has an answer", LONGEST, () -> Files.exists(stop.resolveSibling("begun")));

    laptop.hosts.powerCut(off);
    Wait.until("another server holds the address", LONGEST, () -> !holders().isEmpty());
    int next = holders().get(0);
    laptop.hosts.boot(off);
    laptop.letIn(off);
    laptop.up().expect(0);
    Wait.never(
        "another server holds the address too",
        Duration.ofSeconds(10),
        () -> holders().equals(List.of(next)) ? "" : holders().toString());
    String cards = "arping -b -c 5 -I eth0 %s | sed -n 's/.*\\[\\(.*\\)\\].*/\\1/p' | sort -u";
    assertThat(laptop.hosts.shell(off, cards.formatted(SHARED)).expect(0).out().lines()).hasSize(1);

    LocalCommand.run(Map.of(), LONGEST, List.of("touch", stop.toString())).expect(0);
    long[] answers = client.end().out().lines().mapToLong(Long::parseLong).toArray();
    long away =
        IntStream.range(1, answers.length)
            .mapToLong(i -> answers[i] - answers[i - 1])
            .max()
            .orElseThrow();
    System.out.printf(
        "the address was away for %.1f s, of %d answers%n", away / 1e3, answers.length);
  }

  @Test
  @Order(7)
  @Tag("variants")
  void aNewCardGetsTheSharedAddressAndARemovedHostLosesIt() {
    int first = holders().get(0);
    laptop.newCards(first);
    laptop.hosts.shell(first, KeepalivedOnLaptop.APK).expect(0);
    Result back = laptop.up().expect(0);
    assertThat(back.out())
        .contains(Phrases.CAN_HOLD_K3S_ADDRESS)
        .doesNotContain(Phrases.RESTARTING_K3S);

    int second = holders().get(0);
    laptop.up("--remove", TestHosts.name(second), "--yes").expect(0);
    Wait.until("another server holds the address", LONGEST, () -> holders().size() == 1);
    assertThat(holders()).doesNotContain(second);
    assertThat(laptop.hosts.shell(second, "ls /etc/keepalived /etc/init.d/keepalived").exit())
        .isNotZero();
    // An agent joins through the address, which may move while it runs.
    laptop.up("--agent", Laptop.login(second)).expect(0);
    assertThat(serverOfAgent(second)).isEqualTo("https://" + SHARED + ":6443");
    agent = second;
    String peers = "grep -c '^    192.168.7.1' /etc/keepalived/keepalived.conf";
    assertThat(laptop.hosts.shell(holders().get(0), peers).out().strip()).isEqualTo("1");
  }

  @Test
  @Order(8)
  @Tag("variants")
  void theSameOptionChangesAndRemovesTheAddress() {
    assertThat(laptop.up("--k3s-address", "192.168.7.60").expect(0).out())
        .contains(Phrases.K3S_ANSWERS_AT + " 192.168.7.60");
    assertThat(holders()).isEmpty();

    assertThat(laptop.up("--k3s-address", "none").expect(0).out())
        .contains(Phrases.K3S_SERVERS_NO_LONGER_SHARE_ADDRESS);
    assertThat(Laptop.text(laptop.seed("kubeconfig"))).contains("https://192.168.7.1");
    assertThat(serverOfAgent(agent)).startsWith("https://192.168.7.1");
    for (int host : ALL) {
      assertThat(laptop.hosts.shell(host, "ip -o addr | grep :k3s").exit()).isNotZero();
    }
  }

  /** Asks the API at the shared address, as kubectl does, and prints when there was an answer. */
  private Result askUntil(Path stop) {
    String ask =
        Laptop.text(laptop.seed("kubeconfig"))
            .replaceFirst(
                "(?s).*data: (\\S+)\\s+server: https://([0-9.]+):6443.*certificate-data: (\\S+).*",
                "exec 3<>/dev/tcp/$2/6443 && echo $1 $3 get nodes >&3 && grep -q Ready <&3");
    String asking =
        "until [ -e %s ]; do timeout 1 bash -c '%s' 2>/dev/null && date +%%s%%3N && touch %s; sleep 0.1; done"
            .formatted(stop, ask, stop.resolveSibling("begun"));
    return laptop.hosts.fromOutside(LONGEST, "bash", "-c", asking);
  }

  private String serverOfAgent(int host) {
    String file = "/etc/rancher/k3s/config.yaml.d/agent.yaml";
    return laptop.hosts.shell(host, "sed -n 's/^server: \"\\(.*\\)\"/\\1/p' " + file).out().strip();
  }

  private List<Integer> holders() {
    String has = "ip -o addr | grep -q ' %s/32 .*eth0:k3s'".formatted(SHARED);
    return ALL.stream().filter(host -> laptop.hosts.shell(host, has).exit() == 0).toList();
  }
}
