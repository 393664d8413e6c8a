package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.owner.up.etcd.LeaderCheck;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.ssh.NoAnswer;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Plan;
import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.volumes.VolumeSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Shows problems, the members and the next command; after the last pass only.
 *
 * @param k3s the step that may install K3s after this one
 */
record ShowOutcome(UpContext context, InstallK3s k3s, SystemClock clock) implements Step {
  /** The plans of the other steps show all there is. */
  @Override
  public Plan plan(Fleet now) {
    return Plan.nothing(now);
  }

  @Override
  public Fleet run(Fleet now) {
    Progress view = context.view();
    SuggestedCommand next = context.line().next();
    UpOutcome outcome = context.outcome(now.survey(), now.results());
    boolean isShown = now.isLastPass() && context.seed().hasBegun(now.hosts());
    CompletableFuture<String> table = HostTasks.start(isShown ? outcome::table : () -> "");
    List<String> suggestions = isShown ? suggestions(now) : List.of();
    table.join();
    view.end();
    showHostsThatAreOff(now.survey().missing());
    if (now.isLastPass() && outcome.succeeded() && !now.hasLeader()) {
      view.say(
          new LeaderCheck(outcome.members(), now.succeeded()).problem(next, context.cardAdvice()));
      return now.withExit(ExitCode.FAILED);
    } else if (now.isLastPass()) {
      ClusterSpec spec = context.seed().spec().orElseThrow();
      outcome.show(
          view, spec, table.join(), suggestions, clock.sinceStart(), next, context.cardAdvice());
    }
    return now;
  }

  private List<String> suggestions(Fleet now) {
    List<String> suggestions = new ArrayList<>();
    try {
      suggestions.addAll(suggestionsForK3s(now));
    } catch (NoAnswer e) {
      // The steps that need the answer ask again, and say so if there is none.
    }
    if (context.seed().alert().isEmpty()) {
      suggestions.add("get a message if one fails:  " + context.line().next().with("--alert"));
    }
    return suggestions;
  }

  private List<String> suggestionsForK3s(Fleet now) {
    SuggestedCommand next = context.line().next();
    K3sNodes nodes = K3sNodes.ofAny(now.usable());
    boolean hasK3s = now.hosts().stream().anyMatch(host -> nodes.server(host).isPresent());
    List<String> suggestions = new ArrayList<>();
    if (!k3s.isNext(now, nodes) && !hasK3s) {
      suggestions.add("next, install K3s:           " + next.with("--k3s"));
    } else if (!k3s.isNext(now, nodes)
        && now.hosts().stream().anyMatch(host -> isNew(host) && nodes.server(host).isEmpty())) {
      suggestions.add("next, install K3s there too: " + next.with("--k3s"));
    }
    if (hasK3s
        && VolumeSettings.isOpen(
            context.seed().folder(), context.seed().spec().orElseThrow().members().size())) {
      suggestions.add("copy K3s' volumes nightly:   " + next.with("--volume-copies on"));
    }

    return suggestions;
  }

  /** Returns whether the host had nothing of this cluster before this run. */
  private static boolean isNew(ReachedHost host) {
    return host.report().tokens().isEmpty();
  }

  /** Names the members that were not reached but are not needed for what was typed. */
  private void showHostsThatAreOff(List<HostSurvey.Missing> missing) {
    missing.stream()
        .filter(host -> !context.requested(missing).contains(host))
        .map(HostSurvey.Missing::problem)
        .forEach(
            problem ->
                context
                    .view()
                    .say(
                        "%s; the next `up` brings it up to date\n%s"
                            .formatted(problem.cause(), MessageText.toDo(problem.remedy()))));
  }
}
