package io.github.etcdbootstrap.owner.up.certs;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import java.util.List;
import java.util.Optional;

/** Names the certificates of etcd that end soon: only their owner can renew them. */
public record NameExpiringCertificates(UpSeed seed, Progress view) implements FleetStep {
  /** An earlier step may issue certificates that the seed lacks. */
  @Override
  public StepPlan plan(Fleet fleet) {
    return fleet.exit() == ExitCode.OK
        ? new StepPlan(warnings(), ExitCode.OK, Optional.of(fleet))
        : StepPlan.nothing(fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    if (fleet.isLastPass()) {
      warnings().forEach(view::say);
    }
    return fleet;
  }

  private List<String> warnings() {
    return seed.spec().stream()
        .flatMap(spec -> seed.maker().expiring(spec).stream())
        .map("warning: "::concat)
        .toList();
  }
}
