package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.change.ChangeResult;
import io.github.etcdbootstrap.member.change.LockGuard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Carries out a plan: applies each change, observes the host and plans again, until there is
 * nothing left to change. Fails if a change that was just made is planned again, or after {@value
 * #MOST_ROUNDS} rounds.
 *
 * @param planner observes the host and makes a new plan
 */
public record Convergence(World world, Supplier<Plan> planner) {
  private static final int MOST_ROUNDS = 8;
  private static final Duration FOR_OTHERS = Duration.ofSeconds(30);

  /** How long chronyd or ntpd may take to set the clock at boot. */
  private static final Duration FOR_CLOCK = Duration.ofSeconds(60);

  private static final Duration STEP = Duration.ofSeconds(2);

  /**
   * The result of all rounds.
   *
   * @param last the last plan: an empty one, or a refusal
   * @param changes how many changes were made
   */
  public record Result(Plan last, int changes) {}

  public Result run() {
    try {
      return converge();
    } finally {
      world.cluster().unlock();
    }
  }

  private Result converge() {
    int made = 0;
    List<Change> lastMade = List.of();
    for (int round = 0; round < MOST_ROUNDS; round++) {
      Plan plan = settledPlan();
      if (plan.changes().isEmpty()) {
        return new Result(plan, made);
      }
      failIfRepeated(plan, lastMade);
      lastMade = applyAll(plan);
      made += lastMade.size();
    }
    throw new HostFailure(
        "this host still needs changes after %d rounds".formatted(MOST_ROUNDS),
        Remedy.of("run `%s` to see which", Remedy.program("plan")));
  }

  /**
   * Returns a plan that waiting would not improve. A refusal may only be temporary: peers may still
   * be starting, the clock may not be set yet, or a run on another host may be repairing the cause.
   * Then this waits for a while and plans again.
   */
  private Plan settledPlan() {
    Deadline othersDeadline = Deadline.forOthers(world.clock(), FOR_OTHERS);
    Deadline lockDeadline = Deadline.in(world.clock(), LockGuard.LONGEST);
    Deadline clockDeadline = Deadline.forOthers(world.clock(), FOR_CLOCK);
    while (true) {
      // Ask for the lock before planning: then the plan sees all that its holder did.
      Optional<String> lockHolder =
          othersDeadline.isOver() && !lockDeadline.isOver()
              ? world.cluster().lockedBy()
              : Optional.empty();
      boolean waitedEnough = othersDeadline.isOver() && lockHolder.isEmpty();
      Plan plan = planner.get();
      Optional<Refusal> temporary = plan.refusal().filter(Refusal::mayPass);
      boolean dependsOnClock = temporary.filter(Refusal::dependsOnClock).isPresent();
      if (temporary.isEmpty() || (dependsOnClock ? clockDeadline.isOver() : waitedEnough)) {
        return plan;
      }
      // The host that we are waiting for may need the lock.
      world.cluster().unlock();
      String cause =
          dependsOnClock ? "the clock" : lockHolder.map(LockGuard::describe).orElse("the others");
      Deadline deadline =
          dependsOnClock ? clockDeadline : lockHolder.isPresent() ? lockDeadline : othersDeadline;
      world.report().waiting("for %s: %s".formatted(cause, temporary.get().reason()), deadline);
      world.clock().sleep(STEP);
    }
  }

  private List<Change> applyAll(Plan plan) {
    List<Change> made = new ArrayList<>();
    try {
      for (Change change : plan.changes()) {
        world.report().applying(change);
        ChangeResult result = change.apply(world);
        if (result != ChangeResult.LOOK_AGAIN) {
          made.add(change);
        }
        if (result != ChangeResult.DONE) {
          return made;
        }
      }
      return made;
    } finally {
      // Stop listening for the other founders: whatever the next plan finds on that port must not
      // be this run itself.
      world.cluster().endMeeting();
    }
  }

  private static void failIfRepeated(Plan plan, List<Change> lastMade) {
    for (Change change : plan.changes()) {
      if (change.leavesTrace() && lastMade.contains(change)) {
        throw new HostFailure(
            "this change was undone: " + change.describe(),
            "another program on this host undoes it, such as a cron job or Ansible: stop that, then run this"
                + " again");
      }
    }
  }
}
