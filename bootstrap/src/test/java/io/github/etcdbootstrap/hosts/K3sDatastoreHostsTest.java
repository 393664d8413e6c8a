package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.Address;
import io.github.etcdbootstrap.hosts.support.K3sWrites;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Runs the code of K3s that reads its settings and connects to its datastore, on a host that `k3s`
 * has prepared.
 */
@Tag("k3s")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers({
  "member/k3s/",
  "test-fixtures/k3s/*.go",
  "test-fixtures/k3s/build",
  "test-fixtures/k3s/go.*"
})
class K3sDatastoreHostsTest {
  private static final int SERVER = 1;
  private static final String NAMES = "--no-domain";
  private static final String CONFIG = "/etc/rancher/k3s/config.yaml";

  /** Longer than the 40 s after which etcd's client gives up a silent connection. */
  private static final Duration AWAY = Duration.ofSeconds(45);

  private final Path ca = TestFolder.temporary("ca");

  @AutoClose
  private final TestCluster cluster =
      TestCluster.ofTable(getClass(), 3, NAMES, "--ca-dir", ca.toString());

  @BeforeAll
  void up() {
    cluster.form();
    K3sWrites.install(cluster, SERVER);
    shell("mkdir -p %s.d".formatted(CONFIG));
    shell("echo 'token: mine' >" + CONFIG);
    shell("echo 'datastore-endpoint: https://192.168.7.12:2379' >>" + CONFIG);
    cluster.run(SERVER, "k3s").expect(0);
  }

  private String shell(String line) {
    return cluster.hosts.shell(SERVER, line).expect(0).out();
  }

  /**
   * `k3s` relies on this: config.yaml is read first, and a later file replaces the whole value of a
   * key.
   */
  @Test
  void k3sReadsTheSettings() {
    String ours = "[https://127.0.0.1:2379] /etc/etcd/ca.pem /etc/etcd/client.pem";
    assertThat(shell(K3sWrites.PROGRAM)).startsWith(ours).endsWith(" mine\n");

    shell("echo 'datastore-cafile: /earlier' >%s.d/a.yaml".formatted(CONFIG));
    assertThat(shell(K3sWrites.PROGRAM)).startsWith(ours);
    shell("echo 'datastore-cafile: /later' >%s.d/zz.yaml".formatted(CONFIG));
    assertThat(shell(K3sWrites.PROGRAM)).contains(" /later ");
    Result overruled = cluster.run(SERVER, "k3s").expect(2);
    assertThat(overruled.err()).contains("zz.yaml:1: `datastore-cafile` overrides ");
    shell("rm %1$s.d/a.yaml %1$s.d/zz.yaml".formatted(CONFIG));
  }

  /** Each member is the leader when it fails, which is the worst case for the others. */
  @Test
  @Tag("variants")
  void k3sContinuesToWriteWhileMembersFail() {
    K3sWrites writes = K3sWrites.begin(cluster, SERVER);
    writes.goOnWhile(
        "its own is restarted",
        () -> {
          cluster.lead(SERVER);
          shell("rc-service etcd restart");
        });
    for (int other : new int[] {2, 3}) {
      writes.goOnWhile(
          other + " is switched off",
          () -> {
            cluster.lead(other);
            cluster.hosts.powerCut(other);
            Wait.pass(AWAY, () -> false);
            cluster.hosts.boot(other);
            cluster.awaitHealthy(other);
          });
      writes.goOnWhile(
          other + " hangs",
          () -> {
            cluster.lead(other);
            String pid = cluster.etcdPid(other);
            cluster.hosts.exec(other, "kill", "-STOP", pid).expect(0);
            Wait.pass(AWAY, () -> false);
            cluster.hosts.exec(other, "kill", "-CONT", pid).expect(0);
            cluster.awaitHealthy(other);
          });
      writes.goOnWhile(
          other + " is replaced",
          () -> {
            cluster.lead(other);
            String lose = "rc-service etcd stop && rm -r /var/lib/etcd/member";
            cluster.hosts.shell(other, lose).expect(0);
            cluster.run(other).expect(0);
          });
    }
    writes.goOnWhile("2 moves", () -> move(2));
    writes.goOnWhile("3 moves", () -> move(3, "--address", "2=" + moved(2)));
    writes.end().findAll();
  }

  private static String moved(int host) {
    return "192.168.7." + (20 + host);
  }

  /** Gives a host another address, and runs the program on all hosts. */
  private void move(int host, String... before) {
    Address.move(cluster, host, TestHosts.address(host), moved(host), NAMES, ca, before);
    cluster.run(host).expect(0);
    for (int other : cluster.all()) {
      cluster.run(other).expect(0);
    }
  }
}
