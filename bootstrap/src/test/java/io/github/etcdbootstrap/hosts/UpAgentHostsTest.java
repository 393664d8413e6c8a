package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A K3s agent joins, comes back on a new card, and is removed. */
@Tag("up")
@Covers({
  "core/k3s/",
  "member/k3s/",
  "owner/up/",
  "owner/up/agent/",
  "owner/up/fleet/",
  "owner/up/host/",
  "owner/up/seed/",
  "owner/up/step/",
  "sh/lib/k3s-data-dir",
  "sh/ssh/k3s-folder",
  "sh/ssh/look",
  "test-fixtures/k3s/*"
})
class UpAgentHostsTest {
  private static final int AGENT = 2;

  /**
   * Folders that Alpine has anyway, the key of the ssh server, curl, and what K3s itself needs
   * here.
   */
  private static final String OF_ALPINE =
      "/etc/dropbear/.*|/usr/bin/curl: .*|(/opt|/etc)/cni/.*|.*: not there → \\{gid=0, mode=16877, uid=0}";

  @AutoClose private final Laptop laptop = Laptop.withHosts(UpAgentHostsTest.class, 2);

  @Test
  @RunsJobs("remove-agent")
  void installsReplacesAndRemovesAnAgent() {
    laptop.knowing("3.5.35");
    K3sOnLaptop.into(laptop.shared("k3s"), UpAgentHostsTest.class);
    connect(1);
    connect(AGENT);
    String token =
        "mkdir -p /etc/rancher/k3s; echo 'agent-token: theirs' >/etc/rancher/k3s/config.yaml";
    laptop.hosts.shell(1, token).expect(0);
    laptop.up(Laptop.login(1)).expect(0);

    String install = TestHosts.name(AGENT) + ": install the K3s agent";
    assertThat(laptop.up("--plan --k3s --agent", Laptop.login(AGENT)).expect(3).out())
        .contains(install);
    laptop.up("--k3s", "--yes", "--agent", Laptop.login(AGENT)).expect(0);

    assertThat(nodes()).containsPattern("x-k3s-m-2 +Ready");
    assertThat(laptop.hosts.exec(AGENT, "ls", "/etc/etcd", "/var/lib/etcd").exit()).isNotZero();
    assertThat(laptop.up().expect(0).out())
        .contains(TestHosts.name(AGENT) + ": " + Phrases.ITS_NODE_IS_READY);

    getsCertificatesForHalfAYear();
    assertThat(laptop.up("--plan").expect(3).out())
        .contains(
            TestHosts.name(AGENT)
                + ": "
                + Phrases.RESTART_K3S
                + " "
                + Phrases.TO_RENEW_ITS_CERTIFICATES);
    assertThat(laptop.up().expect(0).out())
        .contains(
            TestHosts.name(AGENT)
                + ": "
                + Phrases.RESTARTING_K3S
                + " "
                + Phrases.TO_RENEW_ITS_CERTIFICATES);
    assertThat(laptop.up().expect(0).out()).doesNotContain(Phrases.RESTARTING_K3S);

    laptop.newCards(AGENT);
    connect(AGENT);
    DiskSnapshot before = DiskSnapshot.ofContents(laptop.hosts.disk(AGENT));
    assertThat(laptop.up("--plan").expect(3).out()).contains(install);
    // On a new laptop: the members know the agents.
    laptop.forget();
    laptop.up(Laptop.login(1)).expect(0);
    laptop.hosts.shell(AGENT, "rc-service k3s-agent status").expect(0);
    assertThat(laptop.run("status").expect(0).out()).containsPattern("(?m)^x-k3s-m-2 +- +ready v");

    laptop.up("--remove", "x-k3s-m-2", "--yes").expect(0);
    assertThat(nodes()).contains("x-k3s-m-1").doesNotContain("x-k3s-m-2");
    assertThat(DiskSnapshot.ofContents(laptop.hosts.disk(AGENT)).changesSince(before))
        .filteredOn(change -> !change.matches(OF_ALPINE))
        .isEmpty();
    assertThat(laptop.seed("agents.yml")).doesNotExist();
  }

  /**
   * Lets the server issue them for a shorter time than its own. An agent whose server restarts
   * before it has all of them gets others.
   */
  private void getsCertificatesForHalfAYear() {
    String days = "CATTLE_NEW_SIGNED_CERT_EXPIRATION_DAYS=180";
    String variables = "/etc/rancher/k3s/k3s.env";
    laptop.hosts.shell(1, "echo %s >>%s; rc-service k3s restart".formatted(days, variables));
    String agent = "cd /var/lib/rancher/k3s/agent && ";
    laptop
        .hosts
        .shell(
            AGENT,
            agent + "ls client-*.crt >old && rm client-*.crt && rc-service k3s-agent restart")
        .expect(0);
    Wait.until(
        "the agent has its certificates",
        Duration.ofMinutes(5),
        () -> laptop.hosts.shell(AGENT, agent + "ls $(cat old)").exit() == 0);
    laptop.hosts.shell(1, "sed -i /%s/d %s; rc-service k3s restart".formatted(days, variables));
    // A plan leaves the agents out while no server answers.
    Wait.until(
        "the server answers",
        Duration.ofMinutes(5),
        () -> laptop.hosts.shell(1, "netstat -ltn | grep ':6443 '").exit() == 0);
  }

  private String nodes() {
    return laptop.hosts.exec(1, "/usr/local/bin/k3s", "kubectl", "get", "nodes").out();
  }

  /** Gives a host the part of the Internet that K3s' installer needs. */
  private void connect(int host) {
    laptop.hosts.shell(host, K3sOnLaptop.CONNECT).expect(0);
  }
}
