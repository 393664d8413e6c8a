package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Repairs servers of K3s with another token for agents than the cluster has. If K3s starts with
 * another one, it changes the file of passwords, but not its copy in the cluster. At the next start
 * it finds the difference, and ends: the file is "newer than datastore and could cause a cluster
 * outage". Only a new token for the servers makes K3s save the file in the cluster.
 *
 * @param nodes the nodes that K3s lists
 */
record AgentTokenRepair(UpSeed seed, K3sNodes nodes, Progress view) {
  /**
   * The problem of the servers.
   *
   * @param without the servers that do not have the right token
   * @param token the right token; empty if none has one
   * @param problem the reason if only the owner can repair them
   */
  private record Fault(
      List<ReachedHost> servers,
      List<ReachedHost> without,
      Optional<AgentToken> token,
      Optional<Problem> problem) {
    /** Returns the servers that have ended, or would end at their next start. */
    List<ReachedHost> ending() {
      return without.isEmpty()
          ? servers.stream().filter(host -> host.report().hasEndedK3s()).toList()
          : without;
    }
  }

  /** Says which servers {@link #run} would repair. */
  List<String> plan(List<ReachedHost> hosts) {
    return fault(hosts).stream()
        .map(
            fault ->
                fault.problem.isPresent()
                    ? MessageText.of(fault.problem.get())
                    : "give K3s a new token, since it has another one for agents on "
                        + names(fault.ending()))
        .toList();
  }

  /**
   * Repairs all servers if one of them has ended, or would end at its next start.
   *
   * @return the exit code
   */
  int run(List<ReachedHost> hosts) {
    Optional<Fault> found = fault(hosts);
    if (found.isEmpty()) {
      return ExitCode.OK;
    }
    Fault fault = found.get();
    if (fault.problem.isPresent()) {
      view.say(fault.problem.get());
      return ExitCode.FAILED;
    }
    view.say(
        """
        K3s has another token for agents on %s than in the cluster, and does not start with it.
          To repair that, K3s gets a new token, and restarts on one Pi after the other.\
        """
            .formatted(names(fault.ending())));
    fault.without.forEach(host -> fault.token.orElseThrow().saveOn(host));
    return save(fault.servers, fault.without) ? ExitCode.OK : ExitCode.FAILED;
  }

  private Optional<Fault> fault(List<ReachedHost> hosts) {
    List<ReachedHost> servers =
        hosts.stream()
            .filter(host -> host.report().runsK3s() && nodes.server(host).isPresent())
            .toList();
    List<ReachedHost> running =
        servers.stream().filter(host -> !host.report().hasEndedK3s()).toList();
    boolean hasEnded = running.size() < servers.size();
    if (!hasEnded && !nodes.haveAgentToken()) {
      return Optional.empty();
    }
    Map<ReachedHost, Optional<AgentToken>> tokens =
        servers.stream().collect(Collectors.toMap(Function.identity(), AgentToken::of));
    // A server that has ended may have another value in its settings than in its data folder.
    List<AgentToken> found =
        (running.isEmpty() ? servers : running)
            .stream().flatMap(host -> tokens.get(host).stream()).distinct().toList();
    if (found.size() > 1 && !running.isEmpty()) {
      Problem problem =
          new Problem(
              "K3s has different tokens for agents on %s, and will fail there at its next start"
                  .formatted(names(running)),
              "give --agent-token the same value on all of them, then run the same command again");
      return Optional.of(new Fault(servers, List.of(), Optional.empty(), Optional.of(problem)));
    }
    List<ReachedHost> without =
        found.isEmpty()
            ? List.of()
            : servers.stream()
                .filter(host -> !tokens.get(host).equals(Optional.of(found.get(0))))
                .toList();
    return Optional.of(new Fault(servers, without, found.stream().findFirst(), Optional.empty()))
        .filter(any -> hasEnded || !without.isEmpty());
  }

  /**
   * Lets agents use the token of the servers, since their own one was on cards that are lost. The
   * cluster still has it.
   *
   * @return the exit code
   */
  int replaceLost(List<ReachedHost> servers) {
    view.say(
        """
        warning: K3s' token for agents was lost with the old cards: agents get that of the servers
          K3s saves that in the cluster, and restarts for it on one Pi after the other.\
        """);
    return save(servers, List.of()) ? ExitCode.OK : ExitCode.FAILED;
  }

  private static String names(List<ReachedHost> hosts) {
    return hosts.stream().map(ReachedHost::label).collect(Collectors.joining(", "));
  }

  /**
   * Makes K3s save the file of passwords in the cluster as it is on the first server with the right
   * token. An interrupted run may have left a new token on some servers only, so it is shared
   * first.
   *
   * @param without servers that did not have the right token of agents
   * @return false if a host has a problem, which is printed
   */
  private boolean save(List<ReachedHost> servers, List<ReachedHost> without) {
    ReachedHost first =
        servers.stream()
            .filter(host -> !without.contains(host) && !host.report().hasEndedK3s())
            .findFirst()
            .orElse(servers.get(0));
    KeyRotation rotation = new KeyRotation(seed, view);
    view.resume(servers);
    boolean isReady = succeeded(rotation.shareToken(servers)) && restart(List.of(first));
    if (isReady) {
      rotation.createToken(first);
      isReady = succeeded(rotation.shareToken(servers)) && restart(servers);
    }
    view.end();
    return isReady;
  }

  private boolean restart(List<ReachedHost> servers) {
    return succeeded(
        new K3sInstallScript(view, "restarting K3s").run(servers, K3sAction::reloadPasswords));
  }

  private boolean succeeded(List<HostResult> ended) {
    UpOutcome outcome = new UpOutcome(List.of(), List.of(), ended, seed.place());
    outcome.showProblems(view);
    return outcome.succeeded();
  }
}
