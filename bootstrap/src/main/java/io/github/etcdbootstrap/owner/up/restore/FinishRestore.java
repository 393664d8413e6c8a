package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Starts K3s again where a restore has stopped it, saves a snapshot of the restored cluster, and
 * says what is left to do.
 *
 * @param snapshot false if the owner wants no snapshot on this machine
 */
public record FinishRestore(UpContext context, boolean snapshot) implements FleetStep {

  @Override
  public Changes changes(Fleet fleet) {
    Changes start =
        Changes.together(
            fleet.succeeded().stream()
                .filter(host -> host.report().k3s().isStoppedByRestore())
                .map(host -> start(host, K3sGate.of(context, fleet.hosts()))));
    boolean isRestored =
        fleet.changes().restored().isPresent()
            && !fleet.usable().isEmpty()
            && !fleet.hasMemberFailed();
    return (isRestored ? Changes.NONE.finishing(Job.RestoreJob.class) : Changes.NONE)
        .thenRun(
            () ->
                RestoreFinisher.of(context)
                    .tell(
                        fleet.results(), fleet.survey().missing(), snapshot, context.clock().now()))
        .then(any -> start)
        .describedAs(start.words())
        .leadingToMore();
  }

  /** Waits for the node too, of which the restored data says nothing that counts. */
  private HostChange start(ReachedHost host, K3sGate gate) {
    Runnable action =
        () -> {
          K3sGate.start(host);
          gate.await(host);
          context.view().say(host.label() + ": K3s is running again");
        };
    return new HostChange(host, "start K3s, which a restore has stopped", action)
        .shownAs("starting K3s", "started K3s");
  }
}
