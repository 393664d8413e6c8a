package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Agreement;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A cluster gets new certificates while clients write. Nothing is restarted and no write is lost,
 * even if a run is interrupted.
 */
@Tag("restarts")
@Covers({"core/pki/", "member/plan/", "member/quorum/", "openrc/etcd-run", "openrc/etcd.*"})
class RenewHostsTest {
  private static final int KILLED = 137;
  private static final int NOT_AS_IT_SHOULD_BE = 1;
  private static final int WRONG_INPUT = 2;
  private static final int PENDING = 3;
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final List<String> output = new ArrayList<>();

  @Test
  void renewsCertificatesWithoutARestart() throws IOException {
    Path authority = TestFolder.temporary("authority");
    try (TestCluster cluster = TestCluster.ofBareHosts(RenewHostsTest.class, 3, "--manage-hosts")) {
      makeCertificates(cluster, authority);
      cluster.form();
      cluster.run(1, "certs", "check").expect(0);
      Map<Integer, String> pids = cluster.etcdPids();
      try (WriteLoad load = WriteLoad.begin(cluster)) {
        renew(cluster, authority, "--validity", "40d");
        for (int host : cluster.all()) {
          assertInstalls(cluster, host, load);
        }
        cluster.run(1, "certs", "check", "--within", "41d").expect(NOT_AS_IT_SHOULD_BE);
        assertThat(cluster.run(2).expect(0).err())
            .contains("x-k3s-m-2.pem " + Phrases.EXPIRES_ON + " ");

        renew(cluster, authority, "--new-keys");
        output.add(cluster.run(1, "plan", "--json").expect(PENDING).out());
        killRun(cluster, 1);
        killRun(cluster, 2);
        cutPowerWithinAPair(cluster, 3, load);
        pids.remove(3);
        for (int host : cluster.all()) {
          assertInstalls(cluster, host, load);
          cluster.run(host, "certs", "check", "--within", "3000d").expect(0);
        }
        System.out.println("renewed twice: " + load.endAndFindAll());
      }
      Map<Integer, String> now = cluster.etcdPids();
      now.remove(3);
      assertThat(now).as("nothing was restarted").isEqualTo(pids);
      for (int host : cluster.all()) {
        assertThat(cluster.run(host, "verify").expect(0).out())
            .contains(Phrases.CERTIFICATES_ARE_SERVED_AT + " https://");
        output.add(
            cluster
                .hosts
                .shell(host, "cat /var/log/etcd-bootstrap.log /var/log/etcd/*.log")
                .expect(0)
                .out());
        output.add(cluster.run(host, "plan", "--json").expect(0).out());
      }
      assertNoKeyWasPrinted(cluster.seed.folder(), authority);
    } finally {
      TestFolder.remove(authority);
    }
  }

  /**
   * The key of the CA is lost. All members get certificates of a new one, and stay connected all
   * the time.
   */
  @Test
  @Tag("variants")
  void replacesTheCa() throws IOException {
    Path old = TestFolder.temporary("authority");
    Path other = TestFolder.temporary("authority");
    Path made = TestFolder.temporary("made");
    Path before = TestFolder.temporary("before");
    try (TestCluster cluster = TestCluster.ofBareHosts(RenewHostsTest.class, 3, "--manage-hosts")) {
      makeCertificates(cluster, old);
      cluster.form();
      Files.copy(cluster.seed.file("cluster.yml"), made.resolve("cluster.yml"));
      jar("seed", "init", "--dir", made.toString(), "--ca-dir", other.toString());
      certificates(cluster.seed.folder(), before);
      String both =
          Files.readString(before.resolve("ca.pem")) + Files.readString(made.resolve("ca.pem"));

      certificates(made, cluster.seed.folder());
      assertThat(cluster.run(1).expect(WRONG_INPUT).err())
          .contains("error: /media/usb/ca.pem " + Phrases.HAS_NOT_ISSUED_CERTIFICATES);

      certificates(before, cluster.seed.folder());
      try (WriteLoad load = WriteLoad.begin(cluster)) {
        Files.writeString(cluster.seed.file("ca.pem"), both);
        runOnEach(cluster, load);
        certificates(made, cluster.seed.folder());
        Files.writeString(cluster.seed.file("ca.pem"), both);
        runOnEach(cluster, load);
        System.out.println("with both authorities: " + load.endAndFindAll());
      }
      certificates(made, cluster.seed.folder());
      for (int host : cluster.all()) {
        cluster.run(host).expect(0);
      }
      for (int host : cluster.all()) {
        cluster.run(host, "verify").expect(0);
      }
      Agreement.isReachedIn(cluster);
    } finally {
      Stream.of(old, other, made, before).forEach(TestFolder::remove);
    }
  }

  private static void certificates(Path from, Path to) throws IOException {
    for (Path file : TestFolder.list(from)) {
      if (file.toString().endsWith(".pem")) {
        Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  private static void runOnEach(TestCluster cluster, WriteLoad load) {
    for (int host : cluster.all()) {
      cluster.run(host).expect(0);
      load.awaitMore();
    }
  }

  /** Replaces the certificates that cfssl has issued. */
  private void makeCertificates(TestCluster cluster, Path authority) throws IOException {
    for (Path file : TestFolder.list(cluster.seed.folder())) {
      if (file.getFileName().toString().endsWith(".pem")) {
        Files.delete(file);
      }
    }
    jar("seed", "init", "--dir", cluster.seed.folder().toString(), "--ca-dir", "" + authority);
  }

  private void renew(TestCluster cluster, Path authority, String... options) {
    List<String> command = new ArrayList<>(List.of("certs", "renew"));
    command.addAll(List.of("--seed", cluster.seed.folder().toString(), "--ca-dir", "" + authority));
    command.addAll(List.of(options));
    jar(command.toArray(String[]::new));
  }

  private void jar(String... arguments) {
    List<String> command = new ArrayList<>(List.of("java", "-jar", "target/etcd-bootstrap.jar"));
    command.addAll(List.of(arguments));
    Result result = LocalCommand.run(Map.of(), LIMIT, command).expect(0);
    output.add(result.out() + result.err());
  }

  /**
   * Kills the run on each host at another change: before the first or before the second
   * certificate.
   */
  private void killRun(TestCluster cluster, int host) {
    Result run = cluster.runHaltingBefore(host, Integer.toString(host)).expect(KILLED);
    output.add(run.out() + run.err());
  }

  /**
   * Cuts the power between the new key and its certificate. etcd must start without another run.
   */
  private void cutPowerWithinAPair(TestCluster cluster, int host, WriteLoad load) {
    String name = TestHosts.name(host);
    String cut =
        """
        set -e
        cd /etc/etcd
        cp -p %1$s.pem .%1$s.pem-next
        cat /media/usb/%1$s.pem >.%1$s.pem-next
        cat /media/usb/%1$s-key.pem >%1$s-key.pem
        sync
        """;
    cluster.hosts.shell(host, cut.formatted(name)).expect(0);
    cluster.hosts.powerCut(host);
    load.awaitMore();
    cluster.hosts.boot(host);
    cluster.awaitHealthy(host);
    assertServed(cluster, host, 2380, name + ".pem");
    assertThat(cluster.hosts.shell(host, "cat /var/log/etcd/service.log").expect(0).out())
        .contains(
            Phrases.COMPLETED_INTERRUPTED_REPLACEMENT_OF
                + " /etc/etcd/"
                + name
                + ".pem and its key");
  }

  private void assertInstalls(TestCluster cluster, int host, WriteLoad load) {
    Result run = cluster.run(host).expect(0);
    output.add(run.out() + run.err());
    assertThat(run.out()).contains("replace /etc/etcd/").doesNotContain("restart");
    assertServed(cluster, host, 2379, TestHosts.name(host) + "-server.pem");
    assertServed(cluster, host, 2380, TestHosts.name(host) + ".pem");
    load.awaitMore();
    System.out.printf("%s took them over in %.1f s%n", TestHosts.name(host), run.seconds());
  }

  private void assertServed(TestCluster cluster, int host, int port, String file) {
    String seed = cluster.seed.folder().toString();
    String shown =
        "openssl s_client -connect %s:%d -cert %s/client.pem -key %s/client-key.pem </dev/null"
            .formatted(TestHosts.address(host), port, seed, seed);
    String serial = " 2>/dev/null | openssl x509 -noout -serial";
    Result served = cluster.hosts.fromOutside("sh", "-c", shown + serial).expect(0);
    Result made =
        cluster.hosts.fromOutside("openssl", "x509", "-noout", "-serial", "-in", seed + "/" + file);
    assertThat(served.out()).startsWith("serial=").isEqualTo(made.expect(0).out());
  }

  private void assertNoKeyWasPrinted(Path... folders) throws IOException {
    for (Path folder : folders) {
      for (Path file : TestFolder.list(folder)) {
        if (file.getFileName().toString().endsWith("-key.pem")) {
          Stream<String> lines = Files.readString(file).lines();
          lines
              .filter(line -> !line.startsWith("-----"))
              .forEach(line -> assertThat(output).noneMatch(text -> text.contains(line)));
        }
      }
    }
    assertThat(output).noneMatch(text -> text.contains("PRIVATE KEY"));
  }
}
