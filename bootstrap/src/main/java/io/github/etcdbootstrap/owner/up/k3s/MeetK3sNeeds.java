package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.k3s.K3sNeeds;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostReport;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives K3s what it needs of Alpine where it is installed, without restarting it. The command `k3s`
 * does that for a new server.
 */
public record MeetK3sNeeds(HostRole role) implements FleetStep {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  @Override
  public Changes changes(Fleet fleet) {
    return Changes.together(
        (role == HostRole.MEMBER ? fleet.succeeded() : fleet.usable(role))
            .stream()
                .filter(host -> host.report().k3s().isInstalled() && lacksSomething(host.report()))
                .map(
                    host ->
                        new HostChange(
                                host,
                                "give K3s what it needs of Alpine",
                                () -> {
                                  requireDisk(host, host.report().k3s().needs());
                                  meet(host);
                                })
                            .shownAs("", "prepared Alpine for K3s")));
  }

  private static boolean lacksSomething(HostReport report) {
    return !report.has(Program.k3sNeedsScript())
        || !report.k3s().needs().missing().isEmpty()
        || report.k3s().needs().missingDisk().isPresent();
  }

  /**
   * Meets the needs on a server or an agent, also before K3s is installed there.
   *
   * @throws HostFailure if K3s would start without them, or cannot start
   */
  public static void meet(ReachedHost host) {
    host.receive(
        Stream.of(Program.k3sNeedsScript()).filter(script -> !host.report().has(script)).toList());
    Commands.Outcome met = host.run(HostScript.K3S_NEEDS.call("meet").within(TIMEOUT));
    host.requireSuccess(
        met,
        "Alpine cannot be prepared for K3s",
        "check whether its card is full or worn out, then run the same command again");
    requireDisk(host, K3sNeeds.read(met.out().lines().toList()));
  }

  private static void requireDisk(ReachedHost host, K3sNeeds needs) {
    Optional<Problem> missingDisk = needs.missingDisk();
    if (missingDisk.isPresent()) {
      throw new HostFailure(host.problem(missingDisk.get().cause(), missingDisk.get().remedy()));
    }
  }
}
