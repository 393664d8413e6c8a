package io.github.etcdbootstrap.owner.up.step;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Takes the steps of `up`, and makes their changes or prints them. It shows progress and failures,
 * and keeps the exit code.
 */
public final class StepExecutor {
  private final Progress view;
  private final Optional<PrintedPlan> plan;
  private Fleet fleet;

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
    return after.exit();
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
      fail(e);
      return stage.work().isPresent();
    } catch (HostFailure e) {
      Problem why = e.problem();
      // The remedy for a host that has gone in the middle of a job only tells how to reach it.
      CharSequence remedy =
          e instanceof SshException
              ? why.remedy() + "\n" + MessageText.toDo("then run the same command again")
              : why.remedy();
      String work = stage.work().orElseThrow(() -> new HostFailure(why.cause(), remedy, e));
      String state = plan.isPresent() ? "unknown" : "left undone";
      fail(
          StepFailure.of(
              new HostFailure("%s is %s: %s".formatted(work, state, why.cause()), remedy)));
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
    List<ReachedHost> hosts = changes.onHosts().stream().map(HostChange::host).toList();
    view.resume(hosts);
    List<Optional<StepFailure>> ends =
        changes.isTogether()
            ? HostTasks.map(changes.onHosts(), this::attempt)
            : inTurn(changes.onHosts());
    view.end();
    List<ReachedHost> failed = new ArrayList<>();
    for (int i = 0; i < ends.size(); i++) {
      if (ends.get(i).isPresent()) {
        fail(ends.get(i).get());
        failed.add(hosts.get(i));
      }
    }
    failed.stream()
        .map(changes.advice())
        .distinct()
        .filter(text -> !text.isEmpty())
        .forEach(view::say);
    fleet = fleet.withFailed(failed).lookAgain(hosts.subList(0, ends.size()));
    return failed.isEmpty();
  }

  private List<Optional<StepFailure>> inTurn(List<HostChange> changes) {
    List<Optional<StepFailure>> ends = new ArrayList<>();
    changes.forEach(change -> view.idle(change.host().destination(), "queued"));
    for (HostChange change : changes) {
      if (ends.stream().allMatch(Optional::isEmpty)) {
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
    }
    view.idle(to, change.done());
    if (!change.done().isEmpty()) {
      view.summary().done(change.done(), change.host());
    }
    return Optional.empty();
  }

  private void fail(StepFailure failure) {
    view.end();
    if (!failure.text().isEmpty()) {
      view.say(failure.text());
    }
    plan.ifPresent(PrintedPlan::noteGap);
    fleet = fleet.withExit(failure.exit());
  }
}
