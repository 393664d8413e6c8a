package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.OverviewScreen;
import io.github.etcdbootstrap.core.status.UnfinishedSetup;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.FinalMemberStates;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.Summary;
import io.github.etcdbootstrap.owner.up.host.UnfinishedCommand;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Subject;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.system.SystemRequest;
import io.github.etcdbootstrap.owner.up.volumes.VolumeSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Ends a run with what was done and lost, the state of the cluster, and what comes next.
 *
 * @param status asks the Pis as `status` does
 */
record ShowSummary(UpContext context, List<Job> jobs, Supplier<OverviewScreen> status)
    implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    if (fleet.results().isEmpty() && fleet.failures().includeRefusal()) {
      return fleet;
    }
    Progress view = context.view();
    UnfinishedCommand next = fleet.hasDone(jobs) ? UnfinishedCommand.NONE : context.unfinished();
    UpOutcome outcome = context.outcome(fleet.survey(), fleet.results());
    CompletableFuture<List<Remedy>> suggestions =
        HostTasks.start(() -> fleet.failures().isEmpty() ? suggestions(fleet) : List.of());
    if (fleet.hasDone(jobs) && jobs.stream().anyMatch(Job.LockoutJob.class::isInstance)) {
      fleet.hosts().forEach(host -> view.summary().done("locked out the stolen keys", host));
    }
    boolean isUp = view.isTerminal() ? showStatus(fleet, outcome) : logMembers(fleet, outcome);
    view.summary().show(view::say);
    Remedy restart =
        Remedy.of("K3s gets this at the next restart (%s):", SystemRequest.RESTART_ALL.asRemedy());
    Summary.list(view.printer().text(restart), view.summary().deferred()).ifPresent(view::say);
    if (!fleet.failures().isEmpty() && (outcome.succeeded() || fleet.hasDone(jobs))) {
      view.say(conclusion(fleet));
    }
    if (!outcome.succeeded()) {
      view.say(outcomeNow(fleet).advice(next, context.cardAdvice()));
    } else if (isUp && fleet.failures().isEmpty()) {
      Summary.list("Next:", suggestions.join().stream().map(view.printer()::text).toList())
          .ifPresent(view::say);
    }
    return fleet;
  }

  /**
   * The advice for a missing Pi says that the others work, so they are asked again: this machine
   * may have lost its link since they answered.
   */
  private UpOutcome outcomeNow(Fleet fleet) {
    HostSurvey survey = fleet.survey();
    return context.outcome(survey.missing().isEmpty() ? survey : survey.again(), fleet.results());
  }

  /** Says whether the work is done in spite of a failure, and names the Pis that are at fault. */
  private String conclusion(Fleet fleet) {
    List<String> sick = fleet.failures().hosts();
    String attention =
        sick.isEmpty()
            ? "something else needs attention"
            : Enumeration.and(sick) + (sick.size() == 1 ? " needs attention" : " need attention");
    if (fleet.hasDone(jobs)) {
      return "`%s` is done, but %s: see above.".formatted(jobs.get(0).command(), attention);
    } else if (sick.isEmpty()) {
      return "Not everything was done: see above.";
    }
    boolean isRestDone =
        jobs.isEmpty() && fleet.failures().areAllOf(Subject.HEALTH) && !fleet.isCancelled();
    return (isRestDone
            ? "%s: see above. Nothing else has failed."
            : "Not everything was done, and %s: see above.")
        .formatted(attention);
  }

  /**
   * Shows the work, then the verdict and table of `status`. Returns false if a part is not known to
   * work.
   */
  private boolean showStatus(Fleet fleet, UpOutcome outcome) {
    Progress view = context.view();
    Optional<OverviewScreen> screen =
        context.seed().hasBegun(fleet.hosts()) ? readStatus() : Optional.empty();

    if (fleet.failures().isEmpty() && !view.summary().hasDoneAnything()) {
      view.say("\netcd: nothing to change");
    }
    view.summary().showWork(list -> view.say("\n" + list));
    if (screen.isEmpty()) {
      return false;
    }
    view.say("\n" + String.join("\n", screen.get().top()) + "\n");
    List<Finding> findings = screen.get().overview().findings();
    // A failed run prints its own cause and remedy, so only the warnings are added.
    findings.stream()
        .filter(finding -> outcome.succeeded() || finding.severity() == Finding.Severity.WARNING)
        .map(screen.get()::text)
        .forEach(view::say);
    return findings.stream()
        .filter(Finding::isProblem)
        .allMatch(finding -> finding.severity() == Finding.Severity.WARNING);
  }

  private Optional<OverviewScreen> readStatus() {
    try {
      return Optional.of(status.get());
    } catch (BadInput | HostFailure e) {
      context.view().warning("the state of the cluster is unknown: " + e.getMessage());
      return Optional.empty();
    }
  }

  /** Prints the lines about etcd that scripts read, and returns whether all members are up. */
  private boolean logMembers(Fleet fleet, UpOutcome outcome) {
    Progress view = context.view();
    FinalMemberStates members =
        FinalMemberStates.read(
            context.seed().spec().orElseThrow(), fleet.hosts(), outcome.unlisted());
    if (context.seed().hasBegun(fleet.hosts())) {
      view.say(members.text());
    }
    if (outcome.succeeded() && fleet.hasLeader()) {
      view.say(members.verdict(context.clock().sinceStart()));
    }
    members.findings(context.clock().now(), !fleet.healthy().isEmpty()).forEach(view::say);
    return members.areAllUp();
  }

  private List<Remedy> suggestions(Fleet fleet) {

    List<Remedy> suggestions = new ArrayList<>();
    try {
      suggestions.addAll(suggestionsForK3s(fleet));
    } catch (HostFailure e) {
      // A later run makes them.
    }
    if (context.seed().alert().isEmpty()) {
      suggestions.add(Remedy.of("get a message if a Pi fails: %s", Remedies.UP.with("--alert")));
    }
    if (context.cardAdvice().spares().isEmpty()) {
      suggestions.add(Remedy.of("prepare a spare card:        %s", Remedy.owners("card --spare")));
    }
    if (!context.view().isTerminal()) {
      suggestions.add(Remedy.of("see whether all is well:     %s", Remedies.STATUS));
    }
    return suggestions;
  }

  private List<Remedy> suggestionsForK3s(Fleet fleet) {

    if (!UnfinishedSetup.in(context.seed().folder()).isEmpty()) {
      return List.of();
    }
    K3sNodes nodes = fleet.nodes();
    if (fleet.hosts().stream().allMatch(host -> nodes.server(host).isEmpty())) {
      return List.of(Remedy.of("install K3s:                 %s", Remedies.UP.with("--k3s")));
    }
    List<Remedy> suggestions = new ArrayList<>();
    if (fleet.results().stream()
        .map(HostResult::host)
        .anyMatch(host -> isNew(host) && nodes.server(host).isEmpty())) {
      suggestions.add(Remedy.of("install K3s there too:       %s", Remedies.UP.with("--k3s")));
    }
    if (VolumeSettings.isOpen(context.seed().folder(), context.members().size())) {
      suggestions.add(
          Remedy.of("copy K3s' volumes nightly:   %s", Remedies.UP.with("--volume-copies on")));
    }
    return suggestions;
  }

  /** Returns whether the host had nothing of this cluster before this run. */
  private static boolean isNew(ReachedHost host) {
    return host.report().tokens().isEmpty();
  }
}
