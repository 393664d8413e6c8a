package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.k3s.UnfinishedUpgrade;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.gate.K3sAction;
import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings the K3s servers to a newer version: one server after the other, and one minor version
 * after the other. The cluster says what each server runs, so an interrupted upgrade continues with
 * the same command.
 *
 * @param agents upgrades the agents to the version of the servers
 */
public record UpgradeK3s(UpContext context, K3sRequest request, FleetStep agents)
    implements FleetStep {

  @Override
  public Changes changes(Fleet fleet) {
    boolean isWanted = request.isWanted() && request.isReleaseNamed() && !versions(fleet).isEmpty();
    if (isWanted && fleet.hasMemberFailed()) {
      context.view().say("K3s is not upgraded while a member has a problem.");
    }
    if (request.files().isPresent() && !versions(fleet).isEmpty()) {
      context
          .view()
          .warning(
              "--k3s-airgap upgrades no K3s that is installed; its files are only for Pis without K3s");
    }
    if (!isWanted || fleet.hasMemberFailed()) {
      UnfinishedUpgrade.of(fleet.nodes().all())
          .ifPresent(upgrade -> context.view().say(upgrade.words()));
      return Changes.NONE;
    }
    // Only a run can look up a channel, since the host needs curl for that.
    Optional<K3sVersion> named = request.line().version();
    named.ifPresent(target -> requireNotOlder(target, fleet));
    String release = named.map(K3sVersion::toString).orElse("channel " + request.line().channel());
    Set<ReachedHost> hosts =
        named.map(target -> older(fleet, target)).orElse(versions(fleet)).keySet();
    List<String> words =
        hosts.stream()
            .map(host -> "%s: upgrade K3s (%s)".formatted(host.label(), release))
            .toList();
    return Changes.of(words, any -> begin(fleet)).leadingToMore();
  }

  private static Map<ReachedHost, K3sVersion> versions(Fleet fleet) {
    Map<ReachedHost, K3sVersion> versions = new LinkedHashMap<>();
    for (ReachedHost host : fleet.usable()) {
      Optional<K3sNode> server = fleet.nodes().server(host);
      server.flatMap(K3sNode::version).ifPresent(version -> versions.put(host, version));
    }
    return versions;
  }

  private static Map<ReachedHost, K3sVersion> older(Fleet fleet, K3sVersion target) {
    Map<ReachedHost, K3sVersion> older = versions(fleet);
    older.values().removeIf(version -> !version.isOlderThan(target));
    return older;
  }

  private Changes begin(Fleet fleet) {
    K3sVersion target = K3sDownloads.versionOf(request.line(), fleet.hosts());
    requireNotOlder(target, fleet);
    String older =
        older(fleet, target).entrySet().stream()
            .map(server -> "%s (%s)".formatted(server.getKey().label(), server.getValue()))
            .collect(Collectors.joining(", "));
    if (older.isEmpty()) {
      context.view().say("K3s already runs %s on all servers".formatted(target));
      return Changes.NONE;
    } else if (!request.agreed()
        && !context
            .view()
            .confirm(
                "Upgrade K3s to %s on %s%s, one at a time?"
                    .formatted(target, older, agentsAfter(fleet, target)))) {
      throw StepFailure.declined(
          "K3s was not upgraded to %s.".formatted(target), context.terminal());
    }
    context.saveSnapshot("the upgrade", fleet.usable());
    return from(Collections.min(versions(fleet).values()), target, fleet)
        .thenRun(() -> context.view().say("K3s runs %s on all servers now".formatted(target)));
  }

  private static void requireNotOlder(K3sVersion target, Fleet fleet) {
    K3sVersion newest = Collections.max(versions(fleet).values());
    if (target.isOlderThan(newest)) {
      throw new BadInput(
          "K3s runs %s, and an older version such as %s may not be able to read its data"
              .formatted(newest, target),
          "name a newer version. To go back to a snapshot of the older one:"
              + " https://docs.k3s.io/upgrades/roll-back");
    }
  }

  /** Names the agents that the same run upgrades, for the question. */
  private static String agentsAfter(Fleet fleet, K3sVersion target) {
    String names =
        olderAgents(fleet, target).stream()
            .map(
                agent ->
                    "%s (%s)"
                        .formatted(
                            agent.label(), agent.report().k3s().agentVersion().orElseThrow()))
            .collect(Collectors.joining(", "));
    return names.isEmpty() ? "" : ", then on " + names;
  }

  private static List<ReachedHost> olderAgents(Fleet fleet, K3sVersion target) {
    List<ReachedHost> agents = new ArrayList<>();
    for (ReachedHost agent : fleet.survey(HostRole.AGENT).hosts()) {
      Optional<K3sVersion> running = agent.report().k3s().agentVersion();
      if (running.isPresent() && running.get().isOlderThan(target)) {
        agents.add(agent);
      }
    }
    return agents;
  }

  /**
   * Takes the next step. Agents go first if they would be too old for it, and otherwise follow
   * after the last one.
   */
  private Changes from(K3sVersion oldest, K3sVersion target, Fleet fleet) {
    K3sVersion step =
        oldest.skipsMinorTo(target)
            ? K3sDownloads.newestOf(oldest.nextChannel(), fleet.hosts())
            : target;
    return (agentsTooOldFor(fleet, step).isEmpty() ? Changes.NONE : agents.changes(fleet))
        .then(now -> download(now, step, step.equals(target)))
        .then(now -> upgrade(now, step))
        .then(now -> step.equals(target) ? Changes.NONE : from(step, target, now));
  }

  /**
   * Downloads a step on all hosts before the first server goes down. No server waits for an agent
   * whose download fails: that one tries again in its own turn.
   */
  private Changes download(Fleet fleet, K3sVersion step, boolean isLast) {
    requireAgentsCanFollow(fleet, step);
    List<ReachedHost> servers = List.copyOf(older(fleet, step).keySet());
    List<ReachedHost> following = isLast ? olderAgents(fleet, step) : List.of();
    List<ReachedHost> all = Stream.concat(servers.stream(), following.stream()).toList();
    Map<ReachedHost, HostFailure> failures = new K3sDownloads(context.view()).fetch(all, step);
    for (ReachedHost agent : following) {
      if (failures.containsKey(agent)) {
        context.view().warning(failures.get(agent).problem().cause());
      }
    }
    Changes refused = Changes.together(K3sDownloads.failing(servers, failures));
    return Changes.found(fleet.lookAgain(all))
        .then(any -> refused.ifFailed(host -> continuation()));
  }

  private Remedy continuation() {
    return Remedy.of(
        "The upgrade of K3s is not complete. To continue: %s", context.unfinished().again());
  }

  private void requireAgentsCanFollow(Fleet fleet, K3sVersion step) {
    String left = agentsTooOldFor(fleet, step);
    if (!left.isEmpty()) {
      throw new HostFailure(
          "K3s was not upgraded to %s: that is too new for %s".formatted(step, left),
          Remedy.of(
              "upgrade K3s there, or remove it: %s. Then run the same command again",
              new Job.RemovalJob("NAME").asRemedy()));
    }
  }

  private Changes upgrade(Fleet fleet, K3sVersion step) {
    K3sGate gate = K3sGate.of(context, fleet).exempt(K3sGate.Exemption.AGREED);
    return gate.rollout(
            older(fleet, step).keySet().stream(),
            host ->
                new HostChange(host, "upgrade K3s", () -> gate.permit(host).run(action(host, step)))
                    .shownAs("upgrading K3s to " + step, "upgraded K3s to " + step))
        .ifFailed(any -> continuation());
  }

  private static String agentsTooOldFor(Fleet fleet, K3sVersion servers) {
    return fleet
        .nodes()
        .agents()
        .filter(agent -> agent.version().filter(own -> own.isTooOldFor(servers)).isPresent())
        .map(agent -> "%s (%s)".formatted(agent.name(), agent.version().orElseThrow()))
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the installer's command with the arguments of this host's service, because the
   * installer replaces that.
   */
  private K3sAction action(ReachedHost host, K3sVersion version) {
    String script = host.read(ServerSettings.SERVICE);
    if (script.contains("K3S_EXEC")) {
      throw new HostFailure(
          host.label() + ": K3s comes from Alpine's package there",
          host.shell("apk upgrade k3s")
              .after("upgrade it there, then run the same command again: "));
    }
    List<String> words =
        ServerSettings.ServiceArguments.words(host.read(ServerSettings.SERVICE_CONF), script);
    InstallLine line = request.line().upgrade(version, words.stream().skip(1).toList());
    return K3sAction.upgrade(line.withoutInternet()).from(version);
  }
}
