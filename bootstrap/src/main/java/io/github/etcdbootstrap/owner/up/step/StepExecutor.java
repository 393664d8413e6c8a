package io.github.etcdbootstrap.owner.up.step;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Takes the steps of `up`, and makes their changes or prints them. It shows progress and failures,
 * and decides what a failure stops: further changes of that {@link Subject} on that host, and the
 * rollout that the host is part of.
 */
public final class StepExecutor {
  private final Progress view;
  private final Optional<PrintedPlan> plan;
  private final Set<Remedy> advised = new HashSet<>();
  private Fleet fleet;
  private Subject subject;

  private StepExecutor(Progress view, Optional<PrintedPlan> plan, Fleet fleet) {
    this.view = view;
    this.plan = plan;
    this.fleet = fleet;
  }

  /** Makes the changes, and returns the fleet after them. */
  public static Fleet run(List<Stage> stages, Fleet before, Progress view) {
    return new StepExecutor(view, Optional.empty(), before).take(stages);
  }

  /** Prints the changes, and returns the exit code. */
  public static int plan(List<Stage> stages, Progress view) {
    PrintedPlan plan = new PrintedPlan(view);
    Fleet after = new StepExecutor(view, Optional.of(plan), Fleet.unknown()).take(stages);
    plan.end(after);
    return ExitCode.gravest(
        after.failures().exit(), after.isForecast() ? ExitCode.CHANGES_PENDING : ExitCode.OK);
  }

  /**
   * Returns the exit code of a run. A job that is done must not seem refused because a Pi is sick.
   */
  public static int exitCode(Fleet after, List<Job> jobs) {
    Failures failures = after.failures();
    return after.hasDone(jobs) && !failures.hosts().isEmpty() ? ExitCode.FAILED : failures.exit();
  }

  private Fleet take(List<Stage> stages) {
    for (Stage stage : stages) {
      if (!take(stage)) {
        break;
      }
    }
    return fleet;
  }

  /** Returns false if no further stage may follow. */
  private boolean take(Stage stage) {
    subject = stage.subject();
    try {
      for (FleetStep step : stage.isDue().test(fleet) ? stage.steps() : List.<FleetStep>of()) {
        Changes changes = step.changes(fleet);
        if (plan.isEmpty()) {
          make(changes);
        } else {
          fleet = plan.get().add(changes, fleet);
          if (changes.reach() == Changes.Reach.EVERYTHING) {
            return false;
          }
        }
        view.end();
      }
      return true;
    } catch (StepFailure e) {
      fail(e, Optional.empty());
      return stage.work().isPresent();
    } catch (HostFailure e) {
      Problem why = e.problem();
      // The remedy for a host that has gone in the middle of a job only tells how to reach it.
      Remedy remedy =
          e instanceof SshException
              ? Remedy.of(
                  "%s\n%s", why.remedy(), MessageText.toDo("then run the same command again"))
              : why.remedy();
      String work = stage.work().orElseThrow(() -> new HostFailure(why.cause(), remedy, e));
      String state = plan.isPresent() ? "cannot be planned" : "has failed";
      fail(
          StepFailure.of(new HostFailure("%s %s: %s".formatted(work, state, why.cause()), remedy)),
          Optional.empty());
      return true;
    } finally {
      view.end();
    }
  }

  /** Returns false if a host has failed. */
  private boolean make(Changes changes) {
    fleet = changes.found().apply(fleet);
    if (!changes.words().isEmpty()) {
      fleet = fleet.changed();
    }
    return (changes.onHosts().isEmpty() || makeOnHosts(changes))
        && changes.rest().stream().allMatch(work -> make(work.changes(fleet)));
  }

  private boolean makeOnHosts(Changes changes) {
    view.resume(changes.onHosts().stream().map(HostChange::host).toList());
    List<ReachedHost> failed = new ArrayList<>();
    List<HostChange> due = new ArrayList<>();
    for (HostChange change : changes.onHosts()) {
      if (change.mayCure() || !fleet.failures().stop(subject, change.host())) {
        due.add(change);
      } else {
        view.finish(change.host().destination(), "skipped, because an earlier step failed there");
        failed.add(change.host());
      }
    }
    List<Optional<StepFailure>> ends =
        changes.isTogether() ? HostTasks.map(due, this::attempt) : inTurn(due, !failed.isEmpty());
    view.end();
    List<ReachedHost> tried = due.stream().limit(ends.size()).map(HostChange::host).toList();
    for (int i = 0; i < ends.size(); i++) {
      if (ends.get(i).isPresent()) {
        fail(ends.get(i).get(), Optional.of(tried.get(i)));
        failed.add(tried.get(i));
      }
    }
    failed.stream()
        .map(changes.advice())
        .filter(text -> !text.isEmpty() && advised.add(text))
        .forEach(view::say);
    fleet = fleet.lookAgain(tried);
    return failed.isEmpty();
  }

  /**
   * @param hasFailedHost true to make only the cures, with which a rollout begins
   */
  private List<Optional<StepFailure>> inTurn(List<HostChange> changes, boolean hasFailedHost) {
    List<Optional<StepFailure>> ends = new ArrayList<>();
    changes.forEach(change -> view.idle(change.host().destination(), "queued"));
    boolean goesOn = true;
    for (HostChange change : changes) {
      goesOn &= ends.stream().allMatch(Optional::isEmpty) && (change.mayCure() || !hasFailedHost);
      if (goesOn) {
        ends.add(attempt(change));
      } else {
        view.finish(change.host().destination(), "skipped, because another host failed");
      }
    }
    return ends;
  }

  private Optional<StepFailure> attempt(HostChange change) {
    Destination to = change.host().destination();
    if (!change.doing().isEmpty()) {
      view.step(to, change.doing());
    }
    try {
      change.action().run();
    } catch (HostFailure e) {
      view.finish(to, "failed");
      return Optional.of(StepFailure.of(e));
    } catch (BadInput e) {
      view.finish(to, "failed");
      return Optional.of(StepFailure.of(e));
    }
    view.idle(to, change.done());
    if (!change.done().isEmpty()) {
      view.summary().done(change.done(), change.host());
    }
    return Optional.empty();
  }

  /** Prints and notes a failure. A host is not at fault if a gate refuses to take it down. */
  private void fail(StepFailure failure, Optional<ReachedHost> host) {
    view.end();
    if (!failure.text().isEmpty()) {
      view.say(failure.text());
    }
    plan.ifPresent(PrintedPlan::noteGap);
    fleet =
        host.isPresent() && failure.exit() != ExitCode.REFUSED
            ? fleet.withFailure(subject, host.get().destination(), failure.exit())
            : fleet.withFailure(subject, failure.exit());
    if (failure.cancels()) {
      fleet = fleet.cancelled();
    }
  }
}
