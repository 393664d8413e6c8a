package io.github.etcdbootstrap.owner.up.certs;

import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import java.util.List;

/** Names the certificates of etcd that end soon: only their owner can renew them. */
public record NameExpiringCertificates(UpSeed seed, Progress view) implements FleetStep {

  @Override
  public Changes changes(Fleet fleet) {
    // The seed of a plan may lack certificates that an earlier step issues.
    List<String> known = fleet.isForecast() ? List.of() : warnings();
    return Changes.NONE
        .thenRun(() -> known.forEach(view::say))
        .describedAs(known)
        .reaching(Changes.Reach.ROUTINE);
  }

  private List<String> warnings() {
    return seed.spec().stream()
        .flatMap(spec -> seed.maker().expiring(spec).stream())
        .map(text -> "warning: " + view.printer().text(text))
        .toList();
  }
}
