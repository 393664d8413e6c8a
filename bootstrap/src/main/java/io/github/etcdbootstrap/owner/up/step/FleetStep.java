package io.github.etcdbootstrap.owner.up.step;

import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.util.List;

/**
 * A step of `up`, in a class that is named after what it does. `UpSteps` lists all steps in their
 * order.
 *
 * <p>A step learns of the steps before it from {@link Fleet} alone, or from the hosts and the seed.
 */
public interface FleetStep {
  /**
   * Returns what has to change. This only reads: with `--plan`, an attempt to change a host or the
   * seed ends the program.
   *
   * @throws io.github.etcdbootstrap.owner.up.host.StepFailure to refuse
   */
  Changes changes(Fleet fleet);

  /**
   * Lets a step that only keeps records ask its questions at the same time as this one, which saves
   * a round of ssh. Its changes follow.
   */
  default FleetStep beside(FleetStep other) {
    return fleet -> {
      List<Changes> both = HostTasks.map(List.of(this, other), step -> step.changes(fleet));
      return both.get(0).then(any -> both.get(1));
    };
  }
}
