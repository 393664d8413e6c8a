package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Situation.Writes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Cuts the power of one, two or all hosts at random moments while the cluster does some work. In
 * the end the work must be done, all members healthy, and every acknowledged write present.
 */
public final class KilledCase {
  private static final int MOST_DURING_WORK = 10;
  private static final int MOST_RERUNS = 4;
  private static final Duration HEALTHY_AGAIN = Duration.ofMinutes(4);

  private static final String SNAPSHOTS_ARE_WHOLE =
      """
      for file in /var/lib/etcd-bootstrap/snapshots/*.db; do
        [ ! -e "$file" ] || etcdutl snapshot status "$file" || exit
      done
      """;

  private final TestCluster cluster;
  private final Random random;
  private final RunTimes times;
  private final boolean once;
  private final Situation situation;
  private final int host;
  private final List<String> story = new ArrayList<>();
  private int cuts;

  /**
   * @param seed the seed of all random choices; the timing of the machine still differs
   * @param times how long such work usually takes, which limits the moment of the power cut
   * @param wanted the number of power cuts in all cases together
   */
  public KilledCase(TestCluster cluster, long seed, RunTimes times, int wanted) {
    this.cluster = cluster;
    this.random = new Random(seed);
    this.times = times;
    this.once = wanted == 1;
    this.host = 1 + random.nextInt(cluster.all().length);
    this.situation =
        once
            ? Situation.repair(MemberFailure.DATA_DELETED_AND_ETCD_KILLED)
            : Situation.of(seed, random);
    story.add(situation + " of " + TestHosts.name(host));
  }

  /** Returns the number of power cuts, counted by host. */
  public int cuts() {
    return cuts;
  }

  /** Returns what happened, in one line. */
  public String story() {
    return String.join("; ", story);
  }

  public void run() {
    if (situation.writes() == Writes.ALONE) {
      writeAndFindAll(this::cutUnderLoad);
    } else if (situation.writes() == Writes.MEANWHILE) {
      writeAndFindAll(load -> workWhilePowerIsCut());
    } else if (situation.writes() == Writes.BEFORE) {
      try (WriteLoad load = WriteLoad.begin(cluster)) {
        WriteLoad.Acknowledged before = load.endAndFindAll();
        workWhilePowerIsCut();
        load.findAll(before, cluster.all());
        story.add(before.toString());
      }
    } else {
      workWhilePowerIsCut();
      writeAndFindAll(load -> {});
    }
    assertHealthy();
  }

  private void writeAndFindAll(Consumer<WriteLoad> meanwhile) {
    try (WriteLoad load = WriteLoad.begin(cluster)) {
      meanwhile.accept(load);
      story.add(load.endAndFindAll().toString());
    }
  }

  /** Usually waits until the cluster accepts writes again before the next power cut. */
  private void cutUnderLoad(WriteLoad load) {
    for (int left = 10 + random.nextInt(20); left > 0; left--) {
      Wait.pass(Duration.ofMillis(random.nextInt(1000)), () -> false);
      cut(random.nextBoolean() ? cluster.all() : victims());
      if (random.nextInt(4) > 0) {
        load.awaitMore();
      }
    }
    story.add(cuts + " cuts");
  }

  private void workWhilePowerIsCut() {
    situation.prepare().on(cluster, host);
    boolean done = cutDuringWork();
    for (int left = once ? 0 : random.nextInt(MOST_DURING_WORK); left > 0; left--) {
      if (done && situation.canBeginAgain()) {
        situation.prepare().on(cluster, host);
      }
      done = cutDuringWork();
    }
    finish();
  }

  /** Returns whether the work was done despite the power cut. */
  private boolean cutDuringWork() {
    Integer[] victims = victims();
    long instant = (long) (random.nextDouble() * times.usual(situation).toMillis());
    Background<Result> running = Background.begin(() -> situation.work().on(cluster, host));
    Wait.pass(Duration.ofMillis(instant), running::hasEnded);
    String ended = running.hasEnded() ? " (it had ended)" : "";
    cut(victims);
    Result run = running.end();
    story.add(
        "power of %s cut after %.1f s%s: %s"
            .formatted(List.of(victims), instant / 1000.0, ended, result(run)));
    return run.exit() == 0;
  }

  private void cut(Integer... victims) {
    cluster.hosts.powerCut(victims);
    cuts += victims.length;
    Wait.pass(Duration.ofMillis(random.nextInt(1000)), () -> false);
    cluster.hosts.boot(victims);
  }

  private Integer[] victims() {
    List<Integer> hosts = new ArrayList<>(List.of(cluster.all()));
    Collections.shuffle(hosts, random);
    int count = once || random.nextBoolean() ? 1 : 2 + random.nextInt(hosts.size() - 1);
    if (once || count == 1 && random.nextInt(3) > 0) {
      return new Integer[] {host};
    }
    return hosts.subList(0, Math.min(count, hosts.size())).toArray(Integer[]::new);
  }

  private static String result(Result run) {
    String last =
        (run.out() + run.err()).lines().filter(line -> !line.isBlank()).reduce("", (a, b) -> b);
    return "ended with %d (%s)".formatted(run.exit(), last);
  }

  /** Finishes the work like an owner, who runs the command again if it asks for that. */
  private void finish() {
    Result run = situation.work().on(cluster, host);
    for (int reruns = 1; run.exit() != 0 && reruns < MOST_RERUNS; reruns++) {
      story.add("rerun " + result(run));
      run = situation.work().on(cluster, host);
    }
    run.expect(0);
    story.add("done in %.1f s".formatted(run.seconds()));
    times.add(situation, run.took());
  }

  private void assertHealthy() {
    Wait.until(
        "all are healthy",
        HEALTHY_AGAIN,
        () -> Stream.of(cluster.all()).allMatch(cluster::isHealthy));
    List<String> members = cluster.etcdctl(1, "member list").expect(0).lines();
    assertThat(members).as("voters").allMatch(line -> line.endsWith(", false"));
    assertThat(members.stream().map(line -> line.split(", ")[2]))
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(cluster.all()).map(TestHosts::name).toList());
    Agreement.isReachedIn(cluster);
    cluster.hosts.shell(host, SNAPSHOTS_ARE_WHOLE).expect(0);
    story.add(result(cluster.run(host).expect(0)));
    assertThat(cluster.run(host).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
  }
}
