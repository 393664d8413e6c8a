package io.github.etcdbootstrap.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.sim.Event.Act;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two of three cards are lost, the cluster is restored on the third host, and then the old cards
 * come back: at once or one after the other, before or after new ones have joined, and with a run
 * on each host in any order. No run calls a member of the old cluster healthy ({@link
 * Violation.Rule#LIE}), and the printed commands solve the problem.
 */
class ReturningCardsTest {
  private static final int SURVIVOR = 1;
  private static final List<List<Integer>> ORDERS =
      List.of(
          List.of(1, 2, 3),
          List.of(1, 3, 2),
          List.of(2, 1, 3),
          List.of(2, 3, 1),
          List.of(3, 1, 2),
          List.of(3, 2, 1));

  private final List<String> story = new ArrayList<>();
  private SimWorld world;
  private Adversary adversary;

  static Stream<Arguments> firstOrders() {
    return cases(ORDERS.subList(0, 1));
  }

  static Stream<Arguments> otherOrders() {
    return cases(ORDERS.subList(1, ORDERS.size()));
  }

  private static Stream<Arguments> cases(List<List<Integer>> orders) {
    return Stream.of(Kind.RESTORING, Kind.PRIVATE)
        .flatMap(
            kind ->
                Stream.of(0, 1, 2)
                    .flatMap(
                        joined ->
                            Stream.of(true, false)
                                .flatMap(
                                    atOnce ->
                                        orders.stream()
                                            .map(o -> Arguments.of(kind, joined, atOnce, o)))));
  }

  @Tag(TestClasses.EXTENDED)
  @ParameterizedTest(name = "{0}, {1} new cards, at once: {2}, runs on {3}")
  @MethodSource("otherOrders")
  void theOrderOfTheRunsDoesNotMatter(Kind kind, int joined, boolean atOnce, List<Integer> order) {
    thePrintedCommandsSolveTheProblem(kind, joined, atOnce, order);
  }

  /**
   * @param kind the kind of seed; private ones are from before the restore
   * @param joined the number of new cards in the restored cluster before the old ones came back
   */
  @ParameterizedTest(name = "{0}, {1} new cards, at once: {2}, runs on {3}")
  @MethodSource("firstOrders")
  void thePrintedCommandsSolveTheProblem(
      Kind kind, int joined, boolean atOnce, List<Integer> order) {
    restored(kind);
    Stream.of(2, 3).limit(joined).forEach(host -> act(Act.RUN, host));
    Set<Integer> written = written(SURVIVOR);
    if (atOnce) {
      Stream.of(2, 3).forEach(this::oldCard);
    } else {
      oldCard(order.get(0) == SURVIVOR ? order.get(1) : order.get(0));
      order.forEach(host -> act(Act.RUN, host));
      oldCard(order.get(2) == SURVIVOR ? order.get(1) : order.get(2));
    }
    adversary.time(5);

    order.forEach(host -> act(Act.RUN, host));
    act(Act.RESTORE, SURVIVOR);
    Stream.of(2, 3).forEach(host -> act(Act.REJOIN, host));
    order.forEach(host -> act(Act.RUN, host));
    adversary.time(5);

    long cluster = world.pis.get(0).etcd.log.cluster;
    assertThat(world.pis)
        .as(() -> String.join("\n", story))
        .allMatch(pi -> pi.etcd != null && pi.etcd.log.cluster == cluster)
        .allMatch(pi -> pi.etcd.isVoter() && numbers(pi.etcd.log).containsAll(written));
  }

  @Test
  void anOldBirthThatWasPutBackIsNoInterruptedRestore() {
    Pi old = oldClusterWithOldBirth();
    world.pis.get(SURVIVOR - 1).stop();

    assertThat(refusalOfRestore(old)).endsWith("it needs no restore");
  }

  @Test
  void aRestoreThatAnotherHostHasCompletedIsNotTakenBack() {
    Pi old = oldClusterWithOldBirth();
    old.putLog(Layout.restored(ExampleCluster.DATA).child("wal"), new Log(1, 2));

    assertThat(refusalOfRestore(old)).endsWith("it needs no restore");
  }

  /** Returns a host of the old cluster, which has a quorum again and whose birth is birth.yml. */
  private Pi oldClusterWithOldBirth() {
    restored(Kind.RESTORING);
    Stream.of(2, 3).forEach(this::oldCard);
    adversary.time(5);
    Pi old = world.pis.get(1);
    Map<String, Content> seed = world.seeds.filesOf(old);
    String earlier = seed.keySet().stream().filter(Birth::isEarlierFile).findAny().orElseThrow();
    seed.put(Birth.FILE, seed.get(earlier));
    return old;
  }

  private String refusalOfRestore(Pi pi) {
    Run restore = new Run(world, pi, RunOptions.NONE, true);
    restore.go(Run.TO_THE_END);
    return restore.reason;
  }

  private void restored(Kind kind) {
    world = new SimWorld(kind, 3, 7, Broken.NOTHING, story);
    adversary = new Adversary(world);
    world.pis.forEach(InstalledCards::card);
    if (kind.isPrivate()) {
      world.pis.forEach(ReturningCardsTest::giveOldSeed);
    }
    Run.together(world.pis.stream().map(pi -> new Run(world, pi)).toList());
    adversary.time(5);
    Stream.of(2, 3).forEach(host -> act(Act.NEW_CARD, host));
    act(Act.RESTORE, SURVIVOR);
    adversary.time(5);
  }

  private static void giveOldSeed(Pi pi) {
    Content birth = ExampleCluster.birth(ExampleCluster.spec(3), "0badcafe").toContent();
    pi.copy.clear();
    pi.copy.put(Birth.FILE, birth);
  }

  private void oldCard(int host) {
    act(Act.OLD_CARD, host);
    giveOldSeed(world.pis.get(host - 1));
    adversary.time(2);
  }

  private void act(Act act, int host) {
    adversary.act(new Event(act, host, 0, 2, 11));
  }

  /** Returns the writes that the restored cluster has acknowledged. */
  private Set<Integer> written(int host) {
    act(Act.WRITE, host);
    adversary.time(2);
    Log log = world.pis.get(host - 1).log();
    return numbers(log);
  }

  private static Set<Integer> numbers(Log log) {
    return log.entries.subList(0, log.commit).stream()
        .filter(entry -> entry.kind() == Entry.Kind.WRITE)
        .map(Entry::number)
        .collect(Collectors.toSet());
  }
}
