package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The objects that kubectl creates in K3s, with the owner's kubeconfig, on a host that is not in
 * the cluster. None that K3s has acknowledged may be lost.
 */
public final class KubectlWrites {
  private static final String KEYS = "/registry/configmaps/default/";
  private static final Duration UNTIL_WRITTEN = Duration.ofMinutes(2);

  /**
   * Each one has a new name, so that an attempt without an answer does not count. The answer goes
   * into a file, since a child that outlives the timeout would keep a pipe open. K3s itself first
   * has to unpack its programs, which takes longer than the timeout.
   */
  private static final String WRITING =
      """
      /opt/ssh/k3s/k3s --version
      cat >/run/write <<'END'
      until [ -e /run/written ]; do
        number=$((number + 1))
        timeout 5 /opt/ssh/k3s/k3s kubectl --kubeconfig /opt/ssh/kubeconfig create configmap write-$number >/run/said 2>&1
        grep -q created /run/said && awk -v name=write-$number '{ printf "%d %s\\n", $1 * 1000, name }' /proc/uptime
        sleep 1
      done
      END
      setsid sh /run/write >/run/writes 2>/run/errors </dev/null &
      """;

  private final Laptop laptop;
  private final int host;

  private KubectlWrites(Laptop laptop, int host) {
    this.laptop = laptop;
    this.host = host;
  }

  public static KubectlWrites begin(Laptop laptop, int host) {
    KubectlWrites writes = new KubectlWrites(laptop, host);
    try {
      Files.copy(laptop.seed("kubeconfig"), laptop.shared(".").resolve("kubeconfig"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    laptop.hosts.shell(host, WRITING).expect(0);
    writes.awaitMore();
    return writes;
  }

  private void awaitMore() {
    int before = notes().size();
    Wait.until("K3s acknowledges writes", UNTIL_WRITTEN, () -> notes().size() > before + 1);
  }

  private List<String> notes() {
    return laptop.hosts.exec(host, "cat", "/run/writes").expect(0).out().lines().toList();
  }

  /** Stops writing, and asserts that a member of etcd has all that was acknowledged. */
  public WriteLoad.Acknowledged endAndFindAll(int member) {
    awaitMore();
    laptop.hosts.exec(host, "touch", "/run/written").expect(0);
    WriteLoad.Acknowledged acknowledged = WriteLoad.Acknowledged.of(notes());
    String get = ". /etc/profile.d/etcd.sh; etcdctl get --prefix --keys-only " + KEYS;
    assertThat(laptop.hosts.shell(member, get).expect(0).lines())
        .containsAll(acknowledged.keys().stream().map(KEYS::concat).collect(Collectors.toSet()));
    return acknowledged;
  }
}
