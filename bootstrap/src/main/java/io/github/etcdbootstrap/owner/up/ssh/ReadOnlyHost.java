package io.github.etcdbootstrap.owner.up.ssh;

import io.github.etcdbootstrap.core.host.Commands;
import java.util.List;
import java.util.Optional;

/** A host that can only be asked: a command that may change something there is never sent. */
record ReadOnlyHost(RemoteHost host) implements RemoteHost {

  @Override
  public Commands.Outcome run(HostCall call) {
    if (!call.onlyReads()) {
      throw new IllegalStateException("`up --plan` must not run this on a host: " + call);
    }
    return host.run(call);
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
