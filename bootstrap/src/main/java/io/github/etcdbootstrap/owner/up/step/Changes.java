package io.github.etcdbootstrap.owner.up.step;

import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a step wants to change. `--plan` prints the words, and a run takes the actions: see {@link
 * StepExecutor}.
 *
 * @param words the lines of the plan
 * @param isTogether false to change the hosts in turn, and to stop at the first failure
 * @param advice printed after a host has failed
 * @param rest work that follows in a run if no host has failed. It gets a new look at the changed
 *     hosts, and may return further changes
 * @param found what the step has learnt, for a run and for a plan
 * @param expected what a plan assumes in place of the work
 */
public record Changes(
    List<String> words,
    List<HostChange> onHosts,
    boolean isTogether,
    Function<ReachedHost, Remedy> advice,
    List<FleetStep> rest,
    UnaryOperator<Fleet> found,
    UnaryOperator<Fleet> expected,
    Reach reach) {
  public static final Changes NONE = inTurn(Stream.of());

  /** How far the changes reach, which tells a plan how far it can see. */
  public enum Reach {
    /** They are no change of the cluster, so the plan still ends with 0. */
    ROUTINE,
    /** Later steps do not depend on them. */
    THIS_STEP,
    /** Later steps may find more to do once they are made. */
    LATER_STEPS,
    /** No later step can be planned before they are made. */
    EVERYTHING
  }

  public static Changes together(Stream<HostChange> changes) {
    return onHosts(changes.toList(), true);
  }

  public static Changes inTurn(Stream<HostChange> changes) {
    return onHosts(changes.toList(), false);
  }

  private static Changes onHosts(List<HostChange> changes, boolean isTogether) {
    List<String> words =
        changes.stream()
            .filter(change -> !change.words().isEmpty())
            .map(change -> change.host().label() + ": " + change.words())
            .toList();
    return new Changes(
        words,
        changes,
        isTogether,
        host -> Remedy.NONE,
        List.of(),
        fleet -> fleet,
        fleet -> fleet,
        Reach.THIS_STEP);
  }

  /** Returns work that is not about single hosts, or keeps its own order. */
  public static Changes of(List<String> words, FleetStep work) {
    return NONE.then(work).describedAs(words);
  }

  /** Returns a change on this machine. */
  public static Changes here(String words, Runnable action) {
    return NONE.thenRun(action).describedAs(List.of(words));
  }

  /** Returns no change, but what a step has learnt. */
  public static Changes found(Fleet fleet) {
    return new Changes(
        List.of(),
        List.of(),
        false,
        NONE.advice,
        List.of(),
        any -> fleet,
        NONE.expected,
        NONE.reach);
  }

  public Changes describedAs(List<String> lines) {
    return new Changes(lines, onHosts, isTogether, advice, rest, found, expected, reach);
  }

  public Changes ifFailed(Function<ReachedHost, Remedy> text) {
    return new Changes(words, onHosts, isTogether, text, rest, found, expected, reach);
  }

  public Changes then(FleetStep work) {
    List<FleetStep> all = Stream.concat(rest.stream(), Stream.of(work)).toList();
    return new Changes(words, onHosts, isTogether, advice, all, found, expected, reach);
  }

  public Changes thenRun(Runnable action) {
    return then(
        any -> {
          action.run();
          return NONE;
        });
  }

  /** Notes that a job is done once these changes are made. */
  public Changes finishing(Class<? extends Job> job) {
    return then(fleet -> found(fleet.withDone(job)));
  }

  /** Puts a question or a backup before these changes. If that returns false, none is made. */
  public Changes onlyIf(BooleanSupplier preparation) {
    return of(words, any -> preparation.getAsBoolean() ? this : NONE).reaching(reach);
  }

  public Changes expecting(Fleet fleet) {
    return expecting(any -> fleet);
  }

  public Changes expecting(UnaryOperator<Fleet> forecast) {
    return new Changes(words, onHosts, isTogether, advice, rest, found, forecast, reach);
  }

  /**
   * Lets a plan make a check that the work makes later. It only reads, and throws what a run would.
   */
  public Changes checkedInPlan(Consumer<Fleet> check) {
    return expecting(
        fleet -> {
          check.accept(fleet);
          return expected.apply(fleet);
        });
  }

  public Changes reaching(Reach other) {
    return new Changes(words, onHosts, isTogether, advice, rest, found, expected, other);
  }

  /** Says that later steps may find more to do once these changes are made. */
  public Changes leadingToMore() {
    return reaching(Reach.LATER_STEPS);
  }
}
