package io.github.etcdbootstrap.owner.up.step;

/**
 * A step of `up`, in a class that is named after what it does. It does nothing if it is not needed.
 * `UpSteps` lists all steps in their order.
 *
 * <p>A step learns of the steps before it from {@link Fleet} alone, or from the hosts and the seed.
 */
public interface FleetStep {
  /**
   * Says what {@link #run} would do now. With `--plan` the hosts and the seed can only be read: an
   * attempt to change them ends the program.
   */
  StepPlan plan(Fleet fleet);

  /**
   * Does it, and returns the hosts as they are after it.
   *
   * @throws StepRefused if `up` must not go on
   */
  Fleet run(Fleet fleet);
}
