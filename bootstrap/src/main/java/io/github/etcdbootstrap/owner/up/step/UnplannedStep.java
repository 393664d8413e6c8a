package io.github.etcdbootstrap.owner.up.step;

/** A step that `--plan` skips: it only reports or keeps records, or another step plans its work. */
public interface UnplannedStep extends FleetStep {
  @Override
  default StepPlan plan(Fleet fleet) {
    return StepPlan.nothing(fleet);
  }
}
