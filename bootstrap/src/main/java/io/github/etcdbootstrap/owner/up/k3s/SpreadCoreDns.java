package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.k3s.Failover;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import java.time.Duration;
import java.util.List;

/**
 * Gives each node its CoreDNS at the end of a run that has changed something. Cron does the same on
 * each server, so a quiet run leaves it out, and a failure is only a warning.
 */
public record SpreadCoreDns(Progress view) implements UnplannedStep {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int LONGEST_REASON = 400;

  @Override
  public Fleet run(Fleet fleet) {
    List<ReachedHost> servers =
        fleet.workingServers().stream()
            .filter(host -> host.report().sums().containsKey(Failover.ON_NODE))
            .toList();
    if (fleet.isChanged() && !servers.isEmpty()) {
      spread(servers.get(0));
    }
    return fleet;
  }

  private void spread(ReachedHost server) {
    try {
      Commands.Outcome ended = server.run(HostScript.K3S_NEEDS.call("coredns").within(TIMEOUT));
      if (!ended.succeeded()) {
        warn(ended.reason());
      }
    } catch (HostFailure e) {
      warn(e.problem().cause());
    }
  }

  private void warn(String reason) {
    view.warning(
        "some nodes may lack their CoreDNS, until the servers try again within 15 minutes: "
            + SafeText.text(reason, LONGEST_REASON));
  }
}
