package io.github.etcdbootstrap.owner.up.step;

/** A step that changes nothing, and so does the same with `--plan`. */
public interface Check extends Step {
  /** Throws if `up` must not go on. */
  void check(Fleet fleet);

  @Override
  default Plan plan(Fleet fleet) {
    return Plan.nothing(run(fleet));
  }

  @Override
  default Fleet run(Fleet fleet) {
    check(fleet);
    return fleet;
  }
}
