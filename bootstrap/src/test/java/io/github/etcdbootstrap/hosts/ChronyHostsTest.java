package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Corrects the settings of chronyd on a member and an agent that already run. */
@Tag("up")
@Covers({
  "core/model/ChronySettings",
  "owner/up/agent/",
  "owner/up/fleet/",
  "test-fixtures/chrony/"
})
class ChronyHostsTest {
  private static final int MEMBER = 1;
  private static final int AGENT = 2;
  private static final int CHANGES_PENDING = 3;
  private static final Path ALPINES = Path.of("..", "test-fixtures", "chrony");
  private static final String CONF = "/etc/chrony/chrony.conf";
  private static final String SERVICE_CONF = "/etc/conf.d/chronyd";

  @AutoClose private final Laptop laptop = Laptop.withHosts(ChronyHostsTest.class, 2);

  @Test
  void correctsAlpinesSettingsAndLeavesTheOwners() throws IOException {
    laptop.knowing("3.5.35");
    K3sOnLaptop.into(laptop.shared("k3s"), ChronyHostsTest.class);
    connect(MEMBER);
    connect(AGENT);
    laptop.up(Laptop.login(MEMBER), "--k3s", "--yes", "--agent", Laptop.login(AGENT)).expect(0);
    String etcd = shell(MEMBER, "pidof etcd");

    installChrony(MEMBER);
    installChrony(AGENT);
    assertThat(laptop.up("--plan").expect(CHANGES_PENDING).out())
        .contains("update " + CONF, TestHosts.name(AGENT) + ": write " + CONF);
    laptop.up().expect(0);
    assertCorrected(MEMBER);
    assertCorrected(AGENT);
    assertThat(laptop.up("--plan").expect(0).out()).doesNotContain("chrony");

    installChrony(MEMBER);
    shell(MEMBER, "/usr/local/bin/etcd-bootstrap apply");
    assertCorrected(MEMBER);
    assertThat(shell(MEMBER, "pidof etcd")).isEqualTo(etcd);

    shell(MEMBER, "printf 'server router' >" + CONF);
    shell(AGENT, "printf 'server router' >" + CONF);
    assertThat(shell(MEMBER, "/usr/local/bin/etcd-bootstrap apply 2>&1")).contains("makestep 1 3");
    Result result = laptop.up().expect(0);
    for (int host : new int[] {MEMBER, AGENT}) {
      assertThat(result.out() + result.err())
          .containsPattern(TestHosts.name(host) + ".* " + Phrases.ADD_THIS_LINE + " 1 3");
      assertThat(shell(host, "cat " + CONF)).isEqualTo("server router");
    }
  }

  private void assertCorrected(int host) {
    assertThat(shell(host, "cat %s %s; stat -c %%a %1$s".formatted(CONF, SERVICE_CONF)))
        .contains("\npool pool.ntp.org", "\nmakestep 1 3\n", "\nARGS=\"-s\"\n644\n");
  }

  private void installChrony(int host) throws IOException {
    shell(
        host,
        "mkdir -p /etc/chrony; printf %%s %s >%s; printf %%s %s >%s"
            .formatted(quoted("chrony.conf"), CONF, quoted("chronyd.confd"), SERVICE_CONF));
  }

  private static String quoted(String file) throws IOException {
    return Shell.quote(Files.readString(ALPINES.resolve(file)));
  }

  /** Gives a host the part of the Internet that K3s' installer needs. */
  private void connect(int host) {
    shell(host, K3sOnLaptop.CONNECT);
  }

  private String shell(int host, String line) {
    return laptop.hosts.shell(host, line).expect(0).out();
  }
}
