package io.github.etcdbootstrap.owner.up.remove;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.status.UnfinishedSetup;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.gate.ErasePermit;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.PreflightResult;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes the cluster from all hosts, after the owner has typed its name. A last snapshot and the
 * seed stay on this machine, but the cluster is given up there at the end. So the next `up` starts
 * a new one, in which no member has an earlier ID. Before that, an interrupted removal counts as
 * the loss of some cards.
 */
public record RemoveCluster(UpContext hosts) implements FleetStep {

  @Override
  public Changes changes(Fleet fleet) {
    HostSurvey agents = fleet.survey(HostRole.AGENT);
    HostSurvey survey = fleet.survey().plus(agents).distinct(true);
    BadInput.throwIfAny(PreflightResult.otherClusters(survey.hosts(), hosts.seed()));
    if (!survey.missing().isEmpty()) {
      throw new StepFailure(ExitCode.REFUSED, Remedy.join("\n", missing(survey).toList()));
    }
    LastSnapshot snapshot =
        new LastSnapshot(hosts.seed().snapshots(), hosts.view(), hosts.clock().now());
    List<ReachedHost> left = left(survey, agents);
    List<String> words = left.isEmpty() ? List.of() : description(left);
    return Changes.of(words, any -> left.isEmpty() ? Changes.NONE : erase(left, words, snapshot))
        .thenRun(() -> giveUp(survey, agents, snapshot));
  }

  private void giveUp(HostSurvey survey, HostSurvey agents, LastSnapshot snapshot) {
    agents
        .hosts()
        .forEach(agent -> new AgentList(hosts.seed().folder()).remove(agent.destination()));
    String cluster = spec().cluster();
    hosts.seed().folder().remove(UnfinishedSetup.FILE);
    hosts.seed().giveUpCluster();
    hosts
        .view()
        .say(
            Remedy.of(
                """
                The cluster "%s" was removed from %s. Alpine, Java and other files stay there.
                %s
                  start a new, empty cluster:  %s\
                """,
                cluster, names(survey.hosts()), snapshot.description(), Remedies.UP));
  }

  /** Returns the hosts from which an earlier run has not removed everything yet. */
  private static List<ReachedHost> left(HostSurvey survey, HostSurvey ofAgents) {
    return survey.hosts().stream()
        .filter(host -> HostCleanup.isNeeded(host) || ofAgents.hosts().contains(host))
        .toList();
  }

  private ClusterSpec spec() {
    return hosts.seed().spec().orElseThrow();
  }

  /** Refuses to leave a member behind, which would continue alone or with others. */
  private Stream<Remedy> missing(HostSurvey survey) {
    Refusal refusal =
        Refusal.stands(
            "nothing was removed, because not all Pis answer",
            Remedy.of("switch them on, then run the same command again"),
            Remedy.when(
                "if one is gone for good, ",
                "delete its line in %s first",
                hosts.seed().inventoryFile()));
    return Stream.concat(
        survey.missing().stream().map(host -> MessageText.of(host.problem())),
        Stream.of(MessageText.of(refusal)));
  }

  private List<String> description(List<ReachedHost> left) {
    return Stream.concat(
            Stream.of(
                "This deletes K3s with everything in it, etcd and their data on %s."
                    .formatted(names(left))),
            new HostCleanup(hosts.view()).describeVolumes(left))
        .toList();
  }

  /**
   * Asks the owner to type the name of the cluster. A failure says so, since plain `up` would try
   * to repair what is left.
   */
  private Changes erase(List<ReachedHost> left, List<String> description, LastSnapshot snapshot) {
    Progress view = hosts.view();
    snapshot.save(left);
    view.end();
    description.forEach(view::say);
    view.say(snapshot.description());
    if (!hosts.terminal()) {
      throw StepFailure.refused(
          Refusal.stands(
              "this needs a confirmation, and there is no terminal to ask on",
              "run the same command on a terminal"));
    }
    String typed =
        view.ask("To continue, type the name of the cluster, %s:".formatted(spec().cluster()));
    List<ErasePermit> permits =
        MemberGate.toEraseCluster(spec().cluster(), typed, left)
            .orElseThrow(() -> new StepFailure(ExitCode.REFUSED, "Nothing was removed."));
    return Changes.together(
            permits.stream()
                .map(
                    permit ->
                        new HostChange(
                            permit.host(),
                            "remove K3s and etcd",
                            () -> new HostCleanup(view).clean(permit))))
        .ifFailed(any -> Remedy.of("The cluster is only partly removed."));
  }

  private static String names(List<ReachedHost> hosts) {
    return hosts.stream().map(ReachedHost::name).collect(Collectors.joining(", "));
  }
}
