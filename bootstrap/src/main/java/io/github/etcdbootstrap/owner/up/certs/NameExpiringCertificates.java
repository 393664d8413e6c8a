package io.github.etcdbootstrap.owner.up.certs;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import java.util.List;
import java.util.Optional;

/** Names the certificates of etcd that end soon: only their owner can renew them. */
public record NameExpiringCertificates(UpSeed seed, Progress view) implements Step {
  /** An earlier step may issue certificates that the seed lacks. */
  @Override
  public Plan plan(Fleet now) {
    return now.exit() == ExitCode.OK
        ? new Plan(warnings(), ExitCode.OK, Optional.of(now))
        : Plan.nothing(now);
  }

  @Override
  public Fleet run(Fleet now) {
    if (now.isLastPass()) {
      warnings().forEach(view::say);
    }
    return now;
  }

  private List<String> warnings() {
    return seed.spec().stream()
        .flatMap(spec -> seed.maker().expiring(spec).stream())
        .map("warning: "::concat)
        .toList();
  }
}
