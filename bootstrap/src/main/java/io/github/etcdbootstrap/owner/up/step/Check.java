package io.github.etcdbootstrap.owner.up.step;

/** A step that changes nothing, and so does the same with `--plan`. */
public interface Check extends FleetStep {
  /** Throws if `up` must not go on. */
  void check(Fleet fleet);

  @Override
  default StepPlan plan(Fleet fleet) {
    return StepPlan.nothing(run(fleet));
  }

  @Override
  default Fleet run(Fleet fleet) {
    check(fleet);
    return fleet;
  }
}
