package io.github.etcdbootstrap.owner.up.step;

/** Ends a pass of `up` with exit code 4. The step has printed the reason already. */
public final class StepRefused extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Returns {@code fleet} if `up` may go on, and throws otherwise. */
  public static Fleet unless(boolean mayGoOn, Fleet fleet) {
    if (!mayGoOn) {
      throw new StepRefused();
    }
    return fleet;
  }
}
