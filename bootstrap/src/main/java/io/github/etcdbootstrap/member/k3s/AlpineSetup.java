package io.github.etcdbootstrap.member.k3s;

import io.github.etcdbootstrap.core.k3s.K3sNeeds;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.World;
import java.util.Optional;

/**
 * Gives K3s what it needs of Alpine on this host, without restarting it.
 *
 * @param script the script that has the list of needs, and meets them
 */
public record AlpineSetup(World world, NodeFile script) {
  /**
   * What the setup has done, and the needs that it has left.
   *
   * @param hasChanged whether the setup had anything to do
   */
  public record Outcome(boolean hasChanged, K3sNeeds left) {}

  public Outcome run() {
    Host host = world.host();
    boolean isCurrent = host.look(script.path()).content().equals(Optional.of(script.content()));
    if (isCurrent) {
      K3sNeeds needs = K3sNeeds.read(host.runScript(script.path(), "check"));
      if (needs.missing().isEmpty()) {
        return new Outcome(false, needs);
      }
    }
    world.report().applying(new K3sStep(script.path().value(), "prepare Alpine for K3s"));
    if (!isCurrent) {
      host.write(script);
    }
    return new Outcome(true, K3sNeeds.read(host.runScript(script.path(), "meet")));
  }
}
