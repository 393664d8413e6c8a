package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.Optional;

/**
 * Lets K3s' servers share the address in the seed, or takes it off where there is none.
 *
 * @param typed the address that {@link SaveK3sAddress} saves, if there is a new one
 */
public record ShareK3sAddress(UpContext context, Optional<Content> typed) implements Step {
  @Override
  public Plan plan(Fleet now) {
    Optional<SharedAddress> address = context.seed().k3sAddress(typed);
    return context.seed().spec().isEmpty()
        ? Plan.nothing(now)
        : Plan.changes(setup().plan(now.hosts(), address), now);
  }

  @Override
  public Fleet run(Fleet now) {
    return now.isLastPass() ? now.withExit(setup().run(now.usable(), typed.isPresent())) : now;
  }

  private AddressSetup setup() {
    return new AddressSetup(
        context.seed(),
        context.seed().spec().orElseThrow(),
        context.view(),
        context.line().next().with("--k3s"));
  }
}
