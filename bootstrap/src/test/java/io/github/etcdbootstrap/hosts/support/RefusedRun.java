package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

/** A cluster of three in which a run must be refused, change nothing and say why. */
public abstract class RefusedRun extends Loss {
  public static final int HOST = 1;
  public static final int WRONG_INPUT = 2;

  private static final String MEMBER = DATA + "/member";
  private static final String LOST = "/root/lost-and-found";

  public RefusedRun() {
    super(CURRENT, 3);
  }

  /** Returns a shell script that starts a peer which accepts connections but never answers. */
  public static String hangingPeer(String options, String listens) {
    return """
    setsid nc -lk %s -p 2380 -e sleep 600 >/dev/null 2>&1 </dev/null &
    i=0; until netstat -ltn | grep -q '%s'; do i=$((i + 1)); [ $i -lt 600 ]; sleep 0.2; done
    """
        .formatted(options, listens);
  }

  /**
   * Moves the data away, so that it can be restored later. For etcd, this is the same as deleting
   * it.
   */
  public void loseData() {
    byHand(HOST, STOP + "mv " + MEMBER + " " + LOST);
  }

  public void restoreData() {
    byHand(HOST, "mkdir -p " + DATA + "; rm -rf " + MEMBER + "; mv " + LOST + " " + MEMBER);
    startsAgain();
  }

  public void startsAgain() {
    byHand(HOST, "chown -R etcd:etcd " + DATA + "\n" + START);
    cluster.awaitHealthy(cluster.all());
    isWhole(HOST);
  }

  /**
   * Asserts that a run is refused with these words, gives a remedy, and changes neither host nor
   * seed.
   */
  public Result isRefused(List<String> expected) {
    DiskSnapshot disk = cluster.disk(HOST);
    DiskSnapshot seed = DiskSnapshot.of(cluster.seed.stick());
    String running = cluster.etcdPid(HOST);

    Result run = cluster.run(HOST, TestCluster.IMPATIENT).expect(REFUSED);

    System.out.printf("after %.1f s %s%n", run.seconds(), run.err());
    List<String> words = new ArrayList<>(List.of("refused: ", "  do: "));
    words.addAll(expected);
    assertThat(run.err()).contains(words);
    assertThat(run.out()).isEmpty();
    assertThat(cluster.disk(HOST).changesSince(disk)).isEmpty();
    assertThat(DiskSnapshot.of(cluster.seed.stick()).changesSince(seed)).isEmpty();
    assertThat(cluster.etcdPid(HOST)).isEqualTo(running);
    return run;
  }
}
