package io.github.etcdbootstrap.owner.up.remove;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.gate.ErasePermit;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.PreflightResult;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.StepRefused;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes the cluster from all hosts, after the owner has typed its name. A last snapshot and the
 * seed stay on this machine, but the cluster is given up there at the end. So the next `up` starts
 * a new one, in which no member has an earlier ID. Before that, an interrupted removal counts as
 * the loss of some cards.
 */
public record RemoveCluster(UpContext hosts, Clock clock) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    HostSurvey ofAgents = hosts.search().surveyAgents();
    HostSurvey survey = checked(fleet.survey(), ofAgents);
    if (!survey.missing().isEmpty()) {
      List<String> lines = missing(survey).toList();
      return new StepPlan(lines, ExitCode.REFUSED, Optional.empty());
    }
    List<ReachedHost> left = left(survey, ofAgents);
    return StepPlan.changes(left.isEmpty() ? List.of() : description(left), fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    return StepRefused.unless(remove(fleet.survey(), hosts.search().surveyAgents()), fleet);
  }

  private AgentList list() {
    return new AgentList(hosts.seed().folder());
  }

  /** Returns members and agents, all of which belong to this cluster. */
  private HostSurvey checked(HostSurvey members, HostSurvey ofAgents) {
    HostSurvey survey = members.plus(ofAgents).distinct(true);
    BadInput.throwIfAny(PreflightResult.otherClusters(survey.hosts(), hosts.seed()));
    return survey;
  }

  /** Returns false if the cluster was not removed, and then the reason is printed. */
  boolean remove(HostSurvey members, HostSurvey ofAgents) {
    UpSeed seed = hosts.seed();
    Progress view = hosts.view();
    HostSurvey survey = checked(members, ofAgents);
    if (!survey.missing().isEmpty()) {
      view.end();
      missing(survey).forEach(view::say);
      return false;
    }
    LastSnapshot snapshot = new LastSnapshot(seed.snapshots(), view, clock.now());
    List<ReachedHost> left = left(survey, ofAgents);
    if (!left.isEmpty()) {
      snapshot.save(left);
      Optional<List<ErasePermit>> confirmed = confirmed(left, snapshot);
      if (confirmed.isEmpty()) {
        return false;
      }
      clean(confirmed.get());

      ofAgents.hosts().forEach(agent -> list().remove(agent.destination()));
    }
    String cluster = spec().cluster();
    seed.giveUpCluster();
    view.end();
    view.say(
        """
        The cluster "%s" was removed from %s. Alpine, Java and other files stay there.
        %s
          start a new, empty cluster:  %s\
        """
            .formatted(
                cluster, names(survey.hosts()), snapshot.description(), hosts.line().next()));
    return true;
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
  private Stream<String> missing(HostSurvey survey) {
    Refusal refusal =
        Refusal.stands(
            "nothing was removed, because not all Pis answer",
            "switch them on, then run the same command again",
            "if one is gone for good, delete its line in %s first"
                .formatted(hosts.seed().inventoryFile()));
    return Stream.concat(
        survey.missing().stream().map(host -> MessageText.of(host.problem())),
        Stream.of(MessageText.of(refusal).stripTrailing()));
  }

  private List<String> description(List<ReachedHost> left) {
    return Stream.concat(
            Stream.of(
                "This deletes K3s with everything in it, etcd and their data on %s."
                    .formatted(names(left))),
            new HostCleanup(hosts.view()).describeVolumes(left))
        .toList();
  }

  /** Asks the owner to type the name of the cluster; empty if that was not done. */
  private Optional<List<ErasePermit>> confirmed(List<ReachedHost> left, LastSnapshot snapshot) {
    Progress view = hosts.view();
    List<String> description = description(left);
    view.end();
    description.forEach(view::say);
    view.say(snapshot.description());
    if (!hosts.terminal()) {
      view.say(
          Refusal.stands(
              "this needs a confirmation, and there is no terminal to ask on",
              "run the same command on a terminal"));
      return Optional.empty();
    }
    String typed =
        view.ask("To continue, type the name of the cluster, %s:".formatted(spec().cluster()));
    Optional<List<ErasePermit>> confirmed =
        MemberGate.toEraseCluster(spec().cluster(), typed, left);
    confirmed.ifPresentOrElse(any -> view.resume(left), () -> view.say("Nothing was removed."));
    return confirmed;
  }

  /** Says so if it fails, since plain `up` would try to repair what is left. */
  private void clean(List<ErasePermit> confirmed) {
    try {
      HostTasks.map(confirmed, this::clean);
    } catch (HostFailure e) {
      hosts.view().end();
      hosts.view().say("The cluster is only partly removed.");
      throw e;
    }
  }

  private ErasePermit clean(ErasePermit host) {
    new HostCleanup(hosts.view()).clean(host);
    return host;
  }

  private static String names(List<ReachedHost> hosts) {
    return hosts.stream().map(ReachedHost::name).collect(Collectors.joining(", "));
  }
}
