package io.github.etcdbootstrap.owner.up.stolen;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.login.StolenKeys;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.Subject;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Optional;

/**
 * Takes ssh keys that were stolen earlier off hosts that still let them in. During a lockout, its
 * first step does that.
 */
public record RemoveStolenKeys(UpContext context, HostRole role) implements FleetStep {
  @Override
  public Changes changes(Fleet fleet) {
    StolenKeys keys = new StolenKeys(context.seed().folder(), context.view(), context.terminal());
    List<ReachedHost> hosts =
        role == HostRole.MEMBER && Lockout.isRunning(context.seed())
            ? List.of()
            : fleet.survey(role).hosts();
    List<String> words =
        HostTasks.map(hosts, host -> keys.plan(host).map((host.label() + ": ")::concat)).stream()
            .flatMap(Optional::stream)
            .toList();
    return words.isEmpty()
        ? Changes.NONE
        : Changes.of(
            words,
            now ->
                Changes.found(
                    now.withFailure(
                        Subject.LOGINS,
                        keys.removeFrom(hosts) ? ExitCode.OK : ExitCode.CHANGES_PENDING)));
  }
}
