package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.status.OwnersCommands;
import io.github.etcdbootstrap.owner.up.host.FinalMemberStates;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.host.Summary;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.system.SystemRequest;
import io.github.etcdbootstrap.owner.up.volumes.VolumeSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Ends a run with the members, what was done and lost, what is still wrong, and what comes next.
 */
record ShowSummary(UpContext context, SystemClock clock) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    if (fleet.results().isEmpty() && fleet.exit() == ExitCode.REFUSED) {
      return fleet;
    }
    Progress view = context.view();
    SuggestedCommand next = context.line().next();
    ClusterSpec spec = context.seed().spec().orElseThrow();
    UpOutcome outcome = context.outcome(fleet.survey(), fleet.results());
    CompletableFuture<List<String>> suggestions =
        HostTasks.start(() -> fleet.exit() == ExitCode.OK ? suggestions(fleet) : List.of());
    FinalMemberStates members = FinalMemberStates.read(spec, fleet.hosts());
    view.end();
    if (context.seed().hasBegun(fleet.hosts())) {
      view.say(members.text());
    }
    if (outcome.succeeded() && fleet.hasLeader()) {
      view.say(members.verdict(clock.sinceStart()));
    }
    members.findings(new OwnersCommands(next.seed(), false), clock.now()).forEach(view::say);
    view.summary().show(view::say);
    String restart =
        "K3s gets this at the next restart (%s):".formatted(next.of(SystemRequest.RESTART_ALL));
    Summary.list(restart, view.summary().deferred()).ifPresent(view::say);
    if (!outcome.succeeded()) {
      view.say(outcome.advice(next, context.cardAdvice()));
    } else if (fleet.exit() != ExitCode.OK) {
      view.say("Not all is done: see above.");
    } else if (members.areAllUp()) {
      Summary.list("Next:", suggestions.join()).ifPresent(view::say);
    }
    return fleet;
  }

  private List<String> suggestions(Fleet fleet) {
    SuggestedCommand next = context.line().next();
    List<String> suggestions = new ArrayList<>();
    try {
      suggestions.addAll(suggestionsForK3s(fleet));
    } catch (HostFailure e) {
      // A later run makes them.
    }
    if (context.seed().alert().isEmpty()) {
      suggestions.add("get a message if a Pi fails: " + next.with("--alert"));
    }
    if (context.cardAdvice().spares().isEmpty()) {
      suggestions.add("prepare a spare card:        etcd-bootstrap card --spare" + next.seed());
    }
    suggestions.add("see whether all is well:     " + next.status());
    return suggestions;
  }

  private List<String> suggestionsForK3s(Fleet fleet) {
    SuggestedCommand next = context.line().next();
    K3sNodes nodes = K3sNodes.ofAny(fleet.usable());
    if (fleet.hosts().stream().allMatch(host -> nodes.server(host).isEmpty())) {
      return List.of("install K3s:                 " + next.with("--k3s"));
    }
    List<String> suggestions = new ArrayList<>();
    if (fleet.hosts().stream().anyMatch(host -> isNew(host) && nodes.server(host).isEmpty())) {
      suggestions.add("install K3s there too:       " + next.with("--k3s"));
    }
    if (VolumeSettings.isOpen(
        context.seed().folder(), context.seed().spec().orElseThrow().members().size())) {
      suggestions.add("copy K3s' volumes nightly:   " + next.with("--volume-copies on"));
    }
    return suggestions;
  }

  /** Returns whether the host had nothing of this cluster before this run. */
  private static boolean isNew(ReachedHost host) {
    return host.report().tokens().isEmpty();
  }
}
