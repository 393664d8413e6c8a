package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The secrets that a kube-apiserver on a host writes, with the time at which each was acknowledged.
 * `test-fixtures/k3s` starts it the way K3s does.
 */
public final class K3sWrites {
  /** The program, which has the same process name as K3s' server. */
  public static final String PROGRAM = "/usr/local/bin/k3s-server";

  private static final String NOTES = "/run/k3s-server/acknowledged";
  private static final String ENDED = NOTES + ".ended";
  private static final String READ = NOTES + ".read";
  private static final String KEYS = "/registry/secrets/default/";
  private static final int A_FEW = 20;
  private static final Duration BUILDING = Duration.ofHours(2);
  private static final Duration UNTIL_WRITTEN = Duration.ofMinutes(4);

  /** An election takes up to 10 s; the rest is for a machine that has other work. */
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final TestCluster cluster;
  private final int host;

  /** An acknowledged write, with its time in milliseconds. */
  private record Write(long time, String key) {
    static Write of(String note) {
      String[] words = note.split(" ");
      return new Write(Long.parseLong(words[0]), KEYS + words[1]);
    }
  }

  private K3sWrites(TestCluster cluster, int host) {
    this.cluster = cluster;
    this.host = host;
  }

  /** Installs the service k3s on a host from the stick. */
  public static void install(TestCluster cluster, int host) {
    install(cluster.hosts, host, cluster.seed.folder(), "/media/usb");
  }

  /**
   * @param folder a shared folder on this machine
   * @param there the path of the same folder on the host
   */
  public static void install(TestHosts hosts, int host, Path folder, String there) {
    Path fixture = Path.of("..", "test-fixtures", "k3s");
    List<String> build = List.of(fixture.resolve("build").toString());
    Result built = LocalCommand.run(Map.of(), BUILDING, build).expect(0);
    try {
      Files.copy(Path.of(built.out().strip()), folder.resolve("k3s-server"));
      Files.copy(fixture.resolve("k3s.initd"), folder.resolve("k3s.initd"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String bring = "cd %s && install k3s-server %s && install k3s.initd /etc/init.d/k3s";
    hosts.shell(host, bring.formatted(there, PROGRAM)).expect(0);
  }

  public static K3sWrites begin(TestCluster cluster, int host) {
    K3sWrites writes = new K3sWrites(cluster, host);
    cluster.hosts.exec(host, "rc-service", "k3s", "start").expect(0);
    writes.awaitMore();
    return writes;
  }

  public void awaitMore() {
    int before = writes(NOTES).size();
    Wait.until("K3s writes", UNTIL_WRITTEN, () -> writes(NOTES).size() >= before + A_FEW);
  }

  /** Prints the longest time without an acknowledgement, which may not be too long. */
  public void goOnWhile(String what, Runnable happens) {
    int before = writes(NOTES).size();
    happens.run();
    awaitMore();
    List<Write> writes = writes(NOTES);
    long longest = 0;
    for (int i = before; i < writes.size(); i++) {
      longest = Math.max(longest, writes.get(i).time() - writes.get(i - 1).time());
    }
    System.out.printf(
        "K3s writes while %s: %d acknowledged, longest gap %.1f s%n",
        what, writes.size() - before, longest / 1000.0);
    String logs = "tail -n 20 /run/k3s.log; tail -n 100 /var/log/etcd/*";
    assertThat(Duration.ofMillis(longest))
        .as(() -> what + ": " + cluster.hosts.shell(host, logs).out())
        .isLessThan(LIMIT);
  }

  /** Reads the complete lines of a file that may still be written to. */
  private List<Write> writes(String file) {
    String notes = cluster.hosts.exec(host, "cat", file).out();
    return notes.substring(0, notes.lastIndexOf('\n') + 1).lines().map(Write::of).toList();
  }

  public boolean goesOn() {
    return cluster.hosts.exec(host, "rc-service", "k3s", "status").exit() == 0;
  }

  /** Stops the service, if it still runs. */
  public K3sWrites end() {
    String end = "rc-service k3s stop; mv %s %s".formatted(NOTES, ENDED);
    cluster.hosts.shell(host, end).expect(0);
    return this;
  }

  /** Asserts that every acknowledged secret exists. */
  public void findAll() {
    findAllBut(Duration.ZERO);
  }

  /** Asserts the same, except for secrets that were acknowledged in the last moments. */
  public void findAllBut(Duration last) {
    List<String> acknowledged = acknowledgedBefore(last);
    assertThat(cluster.etcdctl(host, "get --prefix --keys-only " + KEYS).expect(0).lines())
        .containsAll(acknowledged);
    System.out.printf("K3s: all %d acknowledged secrets are there%n", acknowledged.size());
  }

  /** Asserts that the new kube-apiserver has read the secrets of the previous one. */
  public void hasReadAllBut(Duration last) {
    assertThat(cluster.hosts.exec(host, "cat", READ).out().lines().map(KEYS::concat))
        .containsAll(acknowledgedBefore(last));
  }

  private List<String> acknowledgedBefore(Duration last) {
    List<Write> writes = writes(ENDED);
    long latest = writes.get(writes.size() - 1).time() - last.toMillis();
    return writes.stream().filter(write -> write.time() <= latest).map(Write::key).toList();
  }
}
