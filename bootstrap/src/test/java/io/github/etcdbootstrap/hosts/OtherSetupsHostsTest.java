package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Pis that were set up by hand, by an older program or from a stick lose nothing. */
@Tag("up")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Covers({"member/plan/ClusterWithoutTls", "owner/up/fleet/KeepSettingsOfPis", "owner/up/seed/"})
class OtherSetupsHostsTest {
  private static final String FAILOVER = "k3s-failover.yml";
  private static final String ALERT = "http://127.0.0.1:9/pis";

  @AutoClose private final Laptop laptop = Laptop.withHosts(OtherSetupsHostsTest.class, 3);

  @Test
  @Order(1)
  void theFirstUpKeepsWhatTheStickHasSet() {
    laptop.seedWithRelease(3);
    laptop.run("seed", "init").expect(0);
    K3sOnLaptop.into(laptop.shared("k3s"), getClass());
    TestCluster cluster = TestCluster.of(laptop, 3);
    LocalCommand.run(
            Map.of(),
            Duration.ofMinutes(1),
            List.of("cp", "-r", laptop.seed("") + "/.", laptop.shared("seed").toString()))
        .expect(0);
    laptop
        .hosts
        .shell(
            1, "cp -r /opt/ssh/seed /media/usb/ && echo %s >/media/usb/seed/alert".formatted(ALERT))
        .expect(0);
    cluster.runAtOnce(1, 2, 3).forEach(run -> run.expect(0));
    cluster.run(1, "k3s").expect(0);
    laptop
        .hosts
        .shell(
            1,
            "cp /opt/ssh/k3s/k3s /usr/local/bin/ && chmod 755 /usr/local/bin/k3s && INSTALL_K3S_SKIP_DOWNLOAD=true sh /opt/ssh/k3s/install.sh server")
        .expect(0);

    laptop.up().expect(0);

    laptop
        .hosts
        .shell(1, "ls /etc/etcd-bootstrap/k3s-failover /etc/etcd-bootstrap/k3s-memory")
        .expect(0);
    assertThat(laptop.seed("alert")).hasContent(ALERT);
  }

  @Test
  @Order(2)
  void theRevisionOfAnOlderProgramIsAccepted() throws IOException {
    Files.writeString(laptop.seed(FAILOVER), "toleration: 45\n");
    laptop.up().expect(0);
    Path jar = laptop.shared("older").resolve("etcd-bootstrap.jar");
    LocalCommand.run(
            Map.of(),
            Duration.ofMinutes(15),
            List.of(
                Path.of("../test-fixtures/old-jar").toAbsolutePath().normalize().toString(),
                "16271acf",
                jar.toString()))
        .expect(0);
    Laptop older = laptop.another().with(jar);
    older.up(Laptop.login(1)).expect(0);
    Files.writeString(older.seed("alert"), ALERT + "2\n");
    older.up();

    laptop.up().expect(0);

    assertThat(laptop.seed("alert")).hasContent(ALERT + "2");
    assertThat(laptop.seed(FAILOVER)).hasContent("toleration: 45");
  }

  @Test
  @Order(3)
  void aStrayEtcdWithoutTlsCostsOnlyItsOwnData() {
    TestCluster cluster = TestCluster.of(laptop, 3);
    cluster.etcdctl(1, "put kept yes").expect(0);
    laptop.newCards(3);
    laptop
        .hosts
        .shell(
            3,
            """
        set -e
        tar -xzf /media/usb/seed/etcd-v*.tar.gz -C /opt
        printf '%s\\n' '#!/sbin/openrc-run' supervisor=supervise-daemon "command=$(echo /opt/etcd-v*/etcd)" \\
          'command_args="--name stray --data-dir /var/lib/etcd --listen-peer-urls http://0.0.0.0:2380"' >/etc/init.d/etcd
        chmod 755 /etc/init.d/etcd && rc-service etcd start
        timeout 60 sh -c 'until wget -qO- http://127.0.0.1:2379/health; do sleep 1; done'
        """)
        .expect(0);

    Result refused = cluster.run(3).expect(ExitCode.REFUSED);

    assertThat(refused.err()).doesNotContain("--lost");
    laptop.hosts.shell(3, refused.printed("(rc-service etcd stop; .*)")).expect(0);
    assertThat(cluster.readFrom(3, "kept")).isEqualTo("yes");
  }
}
