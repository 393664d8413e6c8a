package io.github.etcdbootstrap.owner.up.step;

/** A step that `--plan` skips: it only reports or keeps records, or another step names its work. */
public interface UnplannedStep extends FleetStep {
  /** Does it, and returns the hosts as they are after it. */
  Fleet run(Fleet fleet);

  @Override
  default Changes changes(Fleet fleet) {
    return Changes.NONE.then(now -> Changes.found(run(now)));
  }
}
