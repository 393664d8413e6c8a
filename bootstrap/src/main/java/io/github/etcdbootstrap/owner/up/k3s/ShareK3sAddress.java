package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.step.UpHosts;
import java.util.Optional;

/**
 * Lets K3s' servers share the address in the seed, or takes it off where there is none.
 *
 * @param typed the address that {@link SaveK3sAddress} saves, if there is a new one
 */
public record ShareK3sAddress(UpHosts hosts, Optional<Content> typed) implements Step {
  @Override
  public Plan plan(Fleet now) {
    Optional<SharedAddress> address = hosts.seed().k3sAddress(typed);
    return hosts.seed().spec().isEmpty()
        ? Plan.nothing(now)
        : Plan.changes(setup().plan(now.hosts(), address), now);
  }

  @Override
  public Fleet run(Fleet now) {
    return now.isLastPass() ? now.withExit(setup().run(now.usable(), typed.isPresent())) : now;
  }

  private AddressSetup setup() {
    return new AddressSetup(
        hosts.seed(),
        hosts.seed().spec().orElseThrow(),
        hosts.view(),
        hosts.line().next().with("--k3s"));
  }
}
