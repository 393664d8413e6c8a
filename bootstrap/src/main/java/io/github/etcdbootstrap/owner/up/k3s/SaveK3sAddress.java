package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import java.util.List;
import java.util.Optional;

/**
 * Saves the address that K3s' servers share from now on, so that later runs repair it.
 *
 * @param typed the address; an empty text takes it off
 */
public record SaveK3sAddress(UpSeed seed, Optional<Content> typed) implements Step {
  @Override
  public Plan plan(Fleet now) {
    return seed.k3sAddress(typed).equals(seed.k3sAddress())
        ? Plan.nothing(now)
        : Plan.changes(
            List.of(
                seed.k3sAddress(typed)
                    .map(address -> "save %s as K3s' address".formatted(address))
                    .orElse("delete K3s' address from the seed")),
            now);
  }

  @Override
  public Fleet run(Fleet now) {
    typed.ifPresent(seed::saveK3sAddress);
    return now;
  }
}
