package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Kills a run at each of its points, one after the other, until a run reaches its end. Each time, a
 * second run must lead to the same state as an undisturbed run.
 */
final class StopEverywhere {
  private static final int KILLED = 137;

  private final StopScenario scenario;
  private final String which;
  private final boolean powerCut;
  private final int stride;
  private final AtomicInteger next;
  private final AtomicBoolean ended = new AtomicBoolean();
  private final Map<Integer, String> stops = new ConcurrentSkipListMap<>();
  private final List<String> failures = Collections.synchronizedList(new ArrayList<>());

  /**
   * @param which the kind of points that count
   * @param powerCut whether the power goes with the process, and the host boots before the rerun
   * @param from the number of the first point
   * @param stride the distance between points, which is more than 1 in a sample
   */
  StopEverywhere(StopScenario scenario, String which, boolean powerCut, int from, int stride) {
    this.scenario = scenario;
    this.which = which;
    this.powerCut = powerCut;
    this.stride = stride;
    this.next = new AtomicInteger(from);
  }

  /**
   * The result of all runs.
   *
   * @param stops the places at which runs were killed, by the number of the point
   */
  record Outcome(Map<Integer, String> stops, List<String> failures) {}

  /**
   * @param fleets the number of fleets of test hosts that share the work
   */
  Outcome run(int fleets) {
    var workers = IntStream.range(0, fleets).mapToObj(i -> Background.begin(this::work)).toList();
    workers.forEach(Background::end);
    return new Outcome(stops, failures);
  }

  private Void work() {
    String[] options = {"--manage-hosts"};
    try (var cluster = TestCluster.ofTable(StopEverywhere.class, scenario.size, options)) {
      Runnable prepare = scenario.begin(cluster);
      State undisturbed = undisturbed(cluster, prepare);
      while (!ended.get()) {
        int point = next.getAndAdd(stride);
        try {
          prepare.run();
          stopAt(point, cluster, undisturbed);
        } catch (AssertionError | RuntimeException e) {
          failures.add(scenario + ", point " + point + " " + stops.get(point) + ": " + e);
          System.out.println("FAILED: " + failures.get(failures.size() - 1));
          prepare = scenario.begin(cluster);
          undisturbed = undisturbed(cluster, prepare);
        }
      }
    }
    return null;
  }

  private State undisturbed(TestCluster cluster, Runnable prepare) {
    prepare.run();
    cluster.run(StopScenario.HOST, scenario.command).expect(0);
    return State.of(cluster);
  }

  private void stopAt(int point, TestCluster cluster, State undisturbed) {
    Result stopped = cluster.runStoppedAt(point, which, StopScenario.HOST, scenario.command);
    if (stopped.exit() == 0) {
      if (stride > 1 && point > 1 && stops.isEmpty()) {
        // The sample began behind the last point of a short run.
        next.set(point / 2);
        return;
      }
      ended.set(true);
    } else {
      stopped.expect(KILLED);
      String last = stopped.err().strip();
      stops.put(point, last.substring(last.lastIndexOf("point ")));
      if (powerCut) {
        letEtcdBegin(cluster);
        cluster.hosts.powerCut(StopScenario.HOST);
        cluster.hosts.boot(StopScenario.HOST);
      }
    }
    Result rerun = cluster.run(StopScenario.HOST, scenario.command);
    String where = stops.getOrDefault(point, "not stopped, as it has no point " + point);
    System.out.printf("%s, %s: rerun %.1f s%n", scenario, where, rerun.seconds());
    rerun.expect(0);
    assertThat(State.of(cluster).differencesFrom(undisturbed))
        .as("after %s", rerun)
        .allMatch(scenario::mayAdd);
    assertThat(cluster.run(StopScenario.HOST).expect(0).out())
        .startsWith(Phrases.NOTHING_TO_CHANGE);
  }

  /**
   * Waits until a starting etcd has written its members to the log. After a power cut before that,
   * the next run would move the blank log aside, which differs from an undisturbed run.
   */
  private static void letEtcdBegin(TestCluster cluster) {
    String members = "grep -q '\"peerURLs\"' /var/lib/etcd/member/wal/*.wal";
    String loop = "while rc-service --quiet etcd status && ! %s; do sleep 0.1; done";
    cluster.hosts.shell(StopScenario.HOST, loop.formatted(members)).expect(0);
  }

  /** The state that must be the same after both runs. */
  private record State(Map<String, Manifest> manifests, List<String> members, String written) {

    static State of(TestCluster cluster) {
      cluster.awaitHealthy(cluster.all());
      Agreement.isReachedIn(cluster);
      Map<String, Manifest> manifests = new TreeMap<>();
      manifests.put("seed", Manifest.of(cluster.seed.folder()));
      for (int host : cluster.all()) {
        manifests.put(TestHosts.name(host), Manifest.of(cluster.hosts.disk(host)));
      }
      // ID, status, name, peer URL, client URL, learner.
      String members = cluster.etcdctl(StopScenario.HOST, "member list").expect(0).out();
      return new State(
          manifests,
          members.lines().map(line -> line.replaceAll("^[0-9a-f]+", "ID")).sorted().toList(),
          cluster.etcdctl(StopScenario.HOST, "get written").expect(0).out());
    }

    List<String> differencesFrom(State undisturbed) {
      List<String> differences = new ArrayList<>();
      manifests.forEach(
          (where, manifest) ->
              manifest
                  .differencesFrom(undisturbed.manifests.get(where))
                  .forEach(line -> differences.add(where + ": " + line)));
      if (!members.equals(undisturbed.members)) {
        differences.add("members: " + members + ", not " + undisturbed.members);
      }
      if (!written.equals(undisturbed.written)) {
        differences.add("written: '" + written + "', not '" + undisturbed.written + "'");
      }
      return differences;
    }
  }
}
