package io.github.etcdbootstrap.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.sim.Event.Act;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * `up` was interrupted before the first start of a cluster with one member. Then somebody runs the
 * program on that host, and meanwhile `up` comes again with a second member in the inventory. At
 * whatever point that finds the first run, both hosts end in one cluster.
 */
@Tag(TestClasses.SLOW)
class RunBesideUpTest {
  private static final int INTERRUPTED_BEFORE_START = 10;

  private final List<String> story = new ArrayList<>();

  @Test
  void bothHostsEndInOneCluster() {
    int calls = 0;
    do {
      calls++;
    } while (isInterrupted(calls));
    assertThat(calls).as("calls of a first run").isGreaterThan(50);
  }

  /** Returns false if the run on the first host is over before `up` comes again. */
  private boolean isInterrupted(int calls) {
    story.clear();
    SimWorld world = new SimWorld(Kind.TWO_LAPTOPS, 1, 7, Broken.NOTHING, story);
    Adversary adversary = new Adversary(world);
    act(adversary, Act.UP, INTERRUPTED_BEFORE_START);
    act(adversary, Act.RUN_A_WHILE, calls);
    boolean isInterrupted = world.pis.get(0).run != null;

    act(adversary, Act.GROW, 0);
    act(adversary, Act.UP, 1);
    Run.together(world.pis.stream().map(pi -> pi.run).filter(Objects::nonNull).toList());
    act(adversary, Act.UP, 2);
    adversary.time(5);

    assertThat(world.pis.subList(0, 2))
        .as(() -> "after %d calls:\n%s".formatted(calls, String.join("\n", story)))
        .allMatch(pi -> pi.etcd != null && pi.etcd.log.cluster == world.laptop.cluster())
        .allMatch(pi -> pi.etcd.isVoter());
    return isInterrupted;
  }

  private static void act(Adversary adversary, Act act, int amount) {
    adversary.act(new Event(act, 1, 0, amount, 11));
  }
}
