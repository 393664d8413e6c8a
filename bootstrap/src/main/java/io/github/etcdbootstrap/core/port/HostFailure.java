package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;

/**
 * Thrown when something on the machine, in the seed or on the network fails during a run. Exit code
 * 1.
 */
public class HostFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Problem problem;

  public HostFailure(String cause, String remedy) {
    this(cause, Remedy.of(remedy));
  }

  public HostFailure(String cause, Remedy remedy) {
    this(new Problem(cause, remedy));
  }

  public HostFailure(Problem problem) {
    super(problem.cause());
    this.problem = problem;
  }

  public HostFailure(String cause, String remedy, Throwable because) {
    this(cause, Remedy.of(remedy), because);
  }

  public HostFailure(String cause, Remedy remedy, Throwable because) {
    super(cause, because);
    this.problem = new Problem(cause, remedy);
  }

  public Problem problem() {
    return problem;
  }
}
