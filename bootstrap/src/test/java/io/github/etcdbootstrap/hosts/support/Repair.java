package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/** A healthy cluster of three, one host of which is damaged and repaired. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class Repair {
  public static final int HOST = 1;

  private static final String OWNERS_FILES =
      """
      echo mine >/etc/etcd/mine.pem
      chmod 600 /etc/etcd/mine.pem
      echo mine >/usr/local/bin/mine
      echo 'export MINE=1' >/etc/profile.d/mine.sh
      mkdir /usr/local/lib/etcd/mine
      """;

  /**
   * Changes these folders, because the disk of a test host only shows folders that were changed.
   */
  private static final String SHOWN = "touch /etc/runlevels/boot /etc/profile.d /etc/init.d\n";

  @AutoClose public final TestCluster cluster = TestCluster.formed(getClass(), 3, TestSeed.FIRST);

  /** The PID of etcd on the host before the damage. */
  public String pid;

  public DiskSnapshot contents;
  private DiskSnapshot disk;
  private Map<Integer, String> othersPids;
  private boolean whole;

  @BeforeAll
  void addOwnersFiles() {
    byHand(OWNERS_FILES + SHOWN);
    othersPids = othersPids();
    whole = true;
  }

  /**
   * Records the state before the damage. If the previous test has failed, the cluster is restored
   * first.
   */
  @BeforeEach
  void formed() {
    if (!whole) {
      KeptCluster.formed(getClass(), 3, TestSeed.FIRST).putInto(cluster);
      addOwnersFiles();
    }
    whole = false;
    pid = cluster.etcdPid(HOST);
    disk = cluster.diskWithoutData(HOST);
    contents = cluster.contents(HOST);
  }

  private Map<Integer, String> othersPids() {
    Map<Integer, String> pids = cluster.etcdPids();
    pids.remove(HOST);
    return pids;
  }

  public void byHand(String commands) {
    cluster.hosts.shell(HOST, "set -e\n" + commands).expect(0);
  }

  /** Does something else to the host between the damage and the run. */
  public void beforeRun() {}

  public void isRepaired(Damage damage) {
    byHand(damage.commands());
    beforeRun();
    Result run = cluster.run(HOST);
    try {
      run.expect(0);
      System.out.printf("fixed in %.1f s: %s%n", run.seconds(), damage);
      switch (damage.etcd()) {
        case RUNS_ON -> assertThat(cluster.etcdPid(HOST)).isEqualTo(pid);
        case IS_RESTARTED -> assertThat(cluster.etcdPid(HOST)).isNotEmpty().isNotEqualTo(pid);
        case MAY_HAVE_ENDED -> assertThat(cluster.etcdPid(HOST)).isNotEmpty();
      }
      assertThat(cluster.diskWithoutData(HOST).changedSince(disk))
          .allMatch(path -> damage.paths().stream().anyMatch(p -> isTouched(path, p)));
      assertThat(cluster.contents(HOST).changesSince(contents))
          .allMatch(line -> line.matches("/etc/(passwd|shadow|group)-: .*"));
      isWhole();
    } catch (AssertionError e) {
      throw new AssertionError(damage + ": " + e.getMessage() + "\nafter: " + run, e);
    }
  }

  private static boolean isTouched(Path changed, String path) {
    Path touched = Path.of("/").relativize(Path.of(path));
    return changed.startsWith(touched) || changed.equals(touched.getParent());
  }

  /** Asserts that the host is healthy and that nothing is left to change. */
  public void isWhole() {
    cluster.run(HOST, "plan").expect(0);
    assertThat(cluster.isHealthy(HOST)).isTrue();
    String folders = "/var/lib/etcd /var/lib/etcd-bootstrap/marks /var/log/etcd";
    String look =
        "rc-service -q etcd status && stat -c '%a %U:%G' /var/lib/etcd && find "
            + folders
            + " ! -user etcd";
    assertThat(cluster.hosts.shell(HOST, look).out()).isEqualTo("700 etcd:etcd\n");
    assertThat(othersPids()).isEqualTo(othersPids);
    whole = true;
  }

  /** Marks the cluster as damaged until the test has undone its own changes. */
  public void expectMoreChanges() {
    whole = false;
  }
}
