package io.github.etcdbootstrap.owner.up.step;

/** A step that changes nothing, and so does the same with `--plan`. */
public interface Check extends FleetStep {
  /** Throws if `up` must not go on. */
  void check(Fleet fleet);

  @Override
  default Changes changes(Fleet fleet) {
    check(fleet);
    return Changes.NONE;
  }
}
