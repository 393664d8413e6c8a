package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Check;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.Optional;

/**
 * Refuses an address for K3s that its servers cannot share.
 *
 * @param typed the address that they get; an empty text takes it off, and without one they keep the
 *     one in the seed
 */
public record CheckK3sAddress(UpContext context, Optional<Content> typed) implements Check {
  @Override
  public void check(Fleet fleet) {
    UpSeed seed = context.seed();
    Optional<SharedAddress> before = seed.k3sAddress();
    Optional<SharedAddress> wanted = seed.k3sAddress(typed);
    if (wanted.isPresent()) {
      AddressCheck address =
          new AddressCheck(
              wanted.get(),
              seed.plannedSpec(context.check(fleet.survey()), fleet.changes()),
              fleet.hosts());
      address.requireNoMachine(new AgentList(seed.folder()).all().values());
      if (!wanted.equals(before)) {
        address.requireFree();
      }
    }
  }
}
