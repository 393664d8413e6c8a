package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** K3s as owners set it up: without flannel, or behind a proxy. */
@Tag("k3s")
@Covers({"sh/lib/k3s-sources", "sh/ssh/k3s", "sh/ssh/k3s-download", "test-fixtures/k3s/*"})
class OwnK3sSetupHostsTest {
  private static final int AGENT = 3;
  private static final String INSTALL =
      "--k3s --yes --volume-copies off --agent " + Laptop.login(AGENT);
  private static final String PROXY = "HTTPS_PROXY=http://127.0.0.1:3128";
  private static final String SOURCES =
      "printf 'export %s\\n' "
          + PROXY
          + " NO_PROXY=192.168.7.0/24 INSTALL_K3S_ARTIFACT_URL=https://mirror.test";

  @AutoClose private final Laptop laptop = Laptop.withHosts(OwnK3sSetupHostsTest.class, 3);

  @BeforeEach
  void threePisWithInternet() {
    K3sOnLaptop.into(laptop.shared("k3s"), OwnK3sSetupHostsTest.class);
    List.of(1, 2, AGENT).forEach(host -> shell(host, K3sOnLaptop.CONNECT));
  }

  @Test
  void nodesWithoutFlannelAreInstalledAndRestartInTurn() throws IOException {
    laptop.seedWithRelease(2);

    laptop
        .up(INSTALL, "--k3s-extra-args '--flannel-backend=none --disable-network-policy'")
        .expect(0);

    assertThat(laptop.seed("kubeconfig")).exists();
    assertThat(shell(1, "k3s kubectl get nodes | grep -c NotReady")).isEqualTo("3");
    assertThat(laptop.run("status").expect(0).out())
        .contains(Phrases.INSTALL_YOUR_NETWORK_PLUGIN)
        .doesNotContain("rc-service");

    List<String> before = List.of(process(1), process(2), process(AGENT));
    Files.writeString(laptop.seed("registries.yaml"), "mirrors: {}\n");
    laptop.up().expect(0);
    for (int host = 1; host <= AGENT; host++) {
      assertThat(process(host)).isNotEqualTo(before.get(host - 1));
    }
  }

  @Test
  void aProxyAndAMirrorOutlastAnInstallationAnUpgradeAndANewCard() {
    laptop.seedWithRelease(1);
    shell(
        1,
        "touch /run/behind-proxy; mkdir -p /etc/rancher/k3s; "
            + SOURCES
            + " >/etc/rancher/k3s/k3s.env");
    shell(AGENT, "touch /run/behind-proxy; " + SOURCES + " >/etc/conf.d/k3s-agent");

    laptop.up(INSTALL, "--k3s-version v1.34.3+k3s1").expect(0);
    assertBothHaveTheProxy();

    laptop.up("--k3s --yes --k3s-channel stable").expect(0);
    assertThat(shell(AGENT, "k3s --version")).contains("v1.35");
    assertBothHaveTheProxy();

    laptop.newCards(AGENT);
    shell(AGENT, K3sOnLaptop.CONNECT + "touch /run/behind-proxy");
    laptop.up().expect(0);
    assertBothHaveTheProxy();
  }

  private void assertBothHaveTheProxy() {
    for (int host : List.of(1, AGENT)) {
      assertThat(shell(host, "cat /proc/%s/environ".formatted(process(host)))).contains(PROXY);
    }
  }

  private String process(int host) {
    return shell(host, "cat /run/openrc/options/k3s*/child_pid");
  }

  private String shell(int host, String lines) {
    return laptop.hosts.shell(host, lines).expect(0).out().strip();
  }
}
