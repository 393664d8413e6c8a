package io.github.etcdbootstrap.owner.up.step;

import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The output of `--plan`. It says "nothing to change" only of hosts that no step would touch. */
final class PrintedPlan {
  private final Progress view;
  private final Set<String> printed = new HashSet<>();
  private final List<String> changes = new ArrayList<>();
  private boolean hasGap;

  PrintedPlan(Progress view) {
    this.view = view;
  }

  /** Prints the changes of a step, and returns the fleet as the next step would find it. */
  Fleet add(Changes step, Fleet before) {
    view.end();
    step.words().stream().filter(printed::add).forEach(view::say);
    Fleet after = step.expected().apply(step.found().apply(before)).withNext(Optional.empty());
    if (step.words().isEmpty() || step.reach() == Changes.Reach.ROUTINE) {
      return after;
    }
    changes.addAll(step.words());
    return after.forecast(step.reach() != Changes.Reach.THIS_STEP);
  }

  /** Notes that some steps could not be planned. */
  void noteGap() {
    hasGap = true;
  }

  void end(Fleet fleet) {
    List<ReachedHost> hosts = fleet.allUsable();
    if (fleet.mayMoreFollow()) {
      view.say("More may follow: the other changes depend on these.");
    } else if (!hasGap
        && changes.stream()
            .allMatch(line -> hosts.stream().anyMatch(host -> isAbout(host, line)))) {
      hosts.stream()
          .filter(host -> changes.stream().noneMatch(line -> isAbout(host, line)))
          .forEach(host -> view.say(host.label() + ": nothing to change"));
    }
  }

  private static boolean isAbout(ReachedHost host, String line) {
    return line.startsWith(host.label() + ": ");
  }
}
