package io.github.etcdbootstrap.owner.up.ssh;

import com.google.errorprone.annotations.CheckReturnValue;
import io.github.etcdbootstrap.core.host.Commands;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A connection whose calls pass through a function, which may log or refuse them.
 *
 * @param calls runs a call on the host
 */
record InterceptedHost(RemoteHost host, Function<HostCall, Commands.Outcome> calls)
    implements RemoteHost {
  @Override
  @CheckReturnValue
  public Commands.Outcome run(HostCall call) {
    return calls.apply(call);
  }

  @Override
  public String rootCommand() {
    return host.rootCommand();
  }

  @Override
  public boolean needsPassword() {
    return host.needsPassword();
  }

  @Override
  public Optional<String> newLogin(Optional<String> identity) {
    return host.newLogin(identity);
  }

  @Override
  public List<String> identities() {
    return host.identities();
  }
}
