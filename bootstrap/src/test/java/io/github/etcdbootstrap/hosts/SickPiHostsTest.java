package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.JobCluster;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.SickHost;
import io.github.etcdbootstrap.hosts.support.Wait;
import io.github.etcdbootstrap.owner.up.model.LastingFault;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Three servers and two agents, of which some run but are sick. */
@Tag("variants")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Covers({"owner/up/agent/", "owner/up/gate/", "owner/up/step/", "owner/up/system/"})
class SickPiHostsTest {
  private static final String UPGRADE = "--k3s --k3s-version v1.35.1+k3s1";

  @AutoClose private final JobCluster cluster = new JobCluster();
  private final Laptop laptop = cluster.laptop;
  private final List<SickHost> servers = Stream.of(1, 2, 3).map(this::pi).toList();
  private final List<SickHost> agents = Stream.of(4, 5).map(this::pi).toList();

  private SickHost pi(int host) {
    return new SickHost(laptop.hosts, host);
  }

  private static List<String> processes(List<SickHost> pis) {
    return pis.stream().map(pi -> pi.host() + ":" + pi.process()).toList();
  }

  @BeforeAll
  void aClusterWithTwoAgents() {
    cluster.setUp();
    cluster.newCards(5);
    laptop.up("--agent", Laptop.login(5)).expect(0);
  }

  @Test
  @Order(1)
  void aRenewalThatFailsCostsOneServerWhichCanBeRebooted() {
    servers.forEach(server -> server.expireCertificatesIn(55));
    // The stand-in takes K3s' name once it has started.
    servers.forEach(
        server ->
            cluster.on(
                server.host(),
                "until grep -q k3s-server /proc/%s/comm; do sleep 1; done"
                    .formatted(server.process())));
    servers.forEach(server -> server.inflict(LastingFault.K3S_FAILS_AT_START));
    List<String> others = processes(servers.subList(1, 3));

    for (int run = 0; run < 3; run++) {
      assertThat(laptop.up().expect(1).out()).contains(Laptop.login(3) + " rc-service k3s restart");
    }
    assertThat(processes(servers)).containsAll(others);

    // Without a route K3s keeps exiting. A Pi gets it back when it boots.
    servers.forEach(
        server -> cluster.on(server.host(), "rm /etc/conf.d/k3s; touch /run/same-boot"));
    cluster.on(
        1,
        "echo ip route add $(ip route | grep ^default) >%1$s; chmod +x %1$s; ip route del default"
            .formatted("/etc/local.d/route.start"));
    laptop.run("host reboot x-k3s-m-1 --yes").expect(0);
    cluster.on(1, "[ ! -e /run/same-boot ]");
  }

  @Test
  @Order(2)
  void aBadUpgradeCostsOneAgent() {
    agents.forEach(agent -> agent.inflict(LastingFault.K3S_FAILS_AT_START));
    String second = pi(5).process();

    laptop.up(UPGRADE, "--yes").expect(1);
    laptop.up().expect(4);
    assertThat(pi(5).process()).isEqualTo(second);

    agents.forEach(SickHost::cure);
    cluster.on(4, "rc-service k3s-agent restart");
    laptop.up().expect(0);
    assertThat(cluster.on(5, "k3s --version")).contains("v1.35.1");
    laptop.up("--k3s --k3s-version v1.35.2+k3s1").expect(4);
  }

  @Test
  @Order(3)
  void aFullAgentStopsNoOtherJob() {
    String photo = cluster.volume().folder + "/first";
    String token = Laptop.text(laptop.seed("k3s-token"));
    cluster.on(3, "echo spoiled >" + photo);
    cluster.on(4, "fallocate -l $(($(df -Pk / | awk 'END { print $4 }') - 100000))k /root/large");

    assertThat(laptop.run("volume restore home/photos --yes").expect(1).out())
        .contains("error: x-k3s-m-4: ");
    assertThat(cluster.on(3, "cat " + photo)).isEqualTo("tree");
    laptop.run("cluster lock-out --yes").expect(1);
    agents.forEach(
        agent ->
            assertThat(cluster.on(agent.host(), "cat /etc/rancher/k3s/config.yaml.d/agent.yaml"))
                .doesNotContain(token.strip()));

    cluster.on(4, "rm /root/large");
    laptop.up().expect(0);
  }

  @Test
  @Order(4)
  void theCardOfAHungServerIsReplaced() {
    pi(3).inflict(LastingFault.K3S_HANGS);

    laptop.run("host replace-card x-k3s-m-3 --yes").expect(0);

    Wait.until("it is off", Duration.ofMinutes(3), () -> !cluster.isOn(3));
  }
}
