package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.member.facts.Facts;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A system that forgets etcd's programs or its service at the next boot, as a diskless Alpine does.
 */
public record VolatileRoot(Host.Mount mount) {
  private static final String REMEDY =
      "install Alpine on the card in the mode sys (setup-alpine), without the kernel option overlaytmpfs";

  public static Optional<VolatileRoot> of(Host host) {
    return Stream.of(Layout.RELEASES, Layout.SERVICES)
        .map(host::mount)
        .filter(Host.Mount::inMemory)
        .findFirst()
        .map(VolatileRoot::new);
  }

  /** Refuses a first installation. A member that exists is still repaired, and may leave. */
  Optional<Refusal> refusal(Facts facts) {
    boolean isMember = facts.data().hasWal() || !facts.card().marks().isEmpty();
    return isMember || facts.options().leave()
        ? Optional.empty()
        : Optional.of(Refusal.stands(cause(), REMEDY + ", then run again"));
  }

  public String warning() {
    return cause() + "; " + REMEDY;
  }

  private String cause() {
    return "%s is on %s, as on a diskless Alpine: etcd and this program are gone at the next boot"
        .formatted(mount.point(), mount.type());
  }
}
