package io.github.etcdbootstrap.core.command;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.program.SystemClock;

/** The base of all commands. The common options are set before a command runs. */
public abstract class Subcommand {
  public CommonOptions options;

  public final Clock clock = new SystemClock();
}
