package io.github.etcdbootstrap.owner.up.ssh;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Remedy;

/**
 * Thrown when a host that is still connected gives no usable answer to a {@link HostQuery}: the
 * command failed, or its output is incomplete or cannot be parsed. What was asked is unknown then,
 * and must never count as "nothing".
 */
public final class NoAnswer extends HostFailure {
  private static final long serialVersionUID = 1L;

  public NoAnswer(String cause, String remedy) {
    super(cause, remedy);
  }

  public NoAnswer(String cause, Remedy remedy) {
    super(cause, remedy);
  }
}
