package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.ssh.NoAnswer;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Brings K3s back where it lists a server that does not run, as after a new card. A host that K3s
 * does not list was meant for etcd alone.
 */
public record BringBackK3s(UpContext context, K3sRequest request) implements FleetStep {
  @Override
  public Changes changes(Fleet fleet) {
    List<ReachedHost> down =
        fleet.usable().stream()
            .filter(
                host -> !host.report().k3s().runsServer() && fleet.nodes().server(host).isPresent())
            .filter(host -> !fleet.hasK3sFailed(host))
            .toList();
    ServerInstallation installation = new ServerInstallation(context, request, fleet);
    return down.isEmpty()
        ? Changes.NONE
        : Changes.of(installation.words(down), any -> install(installation, down)).leadingToMore();
  }

  private Changes install(ServerInstallation installation, List<ReachedHost> down) {
    Progress view = context.view();
    for (ReachedHost host : down) {
      if (host.report().k3s().isStoppedByRestore()) {
        throw new NoAnswer(
            host.label() + ": it is unknown whether the volumes of its K3s are complete",
            "fix the problem above, then run the same command again");
      }
    }
    if (view.hasAsked(InstallK3s.QUESTION) && !view.confirmOnce(InstallK3s.QUESTION)) {
      return Changes.NONE;
    }
    view.say("Bringing back the K3s server on " + ReachedHost.names(down));
    boolean isTokenKnown = context.seed().folder().read(Seed.K3S_TOKEN).isPresent();
    Stream<ReachedHost> withToken =
        installation.fleet().usable().stream()
            .filter(host -> !isTokenKnown && host.report().k3s().runsServer())
            .limit(1);
    ServerDownloads downloads = installation.downloads(down);
    List<HostResult> prepared =
        installation.prepare(
            Stream.concat(withToken, down.stream()).toList(),
            request.agreed(down),
            downloads::make);
    List<ReachedHost> ready =
        prepared.stream()
            .filter(HostResult::succeeded)
            .map(HostResult::host)
            .filter(down::contains)
            .toList();
    if (ready.isEmpty()) {
      installation.requirePrepared(prepared);
    }
    Map<ReachedHost, String> commands = installation.commands(prepared);
    // K3s' keys exist, so no server has to wait for another.
    Stream<HostChange> changes =
        installation.starts(ready, commands, downloads).all().map(this::curable);
    return installation
        .completing(Changes.together(changes))
        .thenRun(() -> installation.requirePrepared(prepared));
  }

  /**
   * Leaves a K3s that fails with its old options to the typed ones. {@link AwaitK3s} reports it if
   * they do not help.
   */
  private HostChange curable(HostChange change) {
    Runnable action =
        () -> {
          try {
            change.action().run();
          } catch (StepFailure e) {
            if (!request.areOptionsNamed() || !change.host().again().report().k3s().isInstalled()) {
              throw e;
            }
          }
        };
    return new HostChange(change.host(), change.words(), action)
        .shownAs(change.doing(), change.done());
  }
}
