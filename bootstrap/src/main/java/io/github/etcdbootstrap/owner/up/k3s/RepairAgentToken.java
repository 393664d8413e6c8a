package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.owner.up.gate.K3sAction;
import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Repairs servers of K3s with another token for agents than the cluster has. If K3s starts with
 * another one, it changes the file of passwords, but not its copy in the cluster. At the next start
 * it finds the difference, and ends: the file is "newer than datastore and could cause a cluster
 * outage". Only a new token for the servers makes K3s save the file in the cluster.
 */
public record RepairAgentToken(UpContext context) implements FleetStep {
  @Override
  public Changes changes(Fleet fleet) {
    K3sNodes nodes = fleet.nodes();
    List<ReachedHost> servers =
        fleet.usable().stream()
            .filter(host -> host.report().k3s().runsServer() && nodes.server(host).isPresent())
            .toList();
    List<ReachedHost> ended =
        servers.stream().filter(host -> host.report().k3s().hasOutdatedPasswords()).toList();
    if (ended.isEmpty() && !nodes.haveAgentToken()) {
      return Changes.NONE;
    }
    Optional<AgentToken> token = rightToken(servers);
    List<ReachedHost> without =
        servers.stream()
            .filter(host -> token.isPresent() && !AgentToken.of(host).equals(token))
            .toList();
    String ending = ReachedHost.names(without.isEmpty() ? ended : without);
    if (ending.isEmpty()) {
      return Changes.NONE;
    }
    return Changes.of(
            List.of("give K3s a new token, since it has another one for agents on " + ending),
            any -> {
              context
                  .view()
                  .say(
                      """
                  K3s has another token for agents on %s than in the cluster, and does not start with it.
                  To repair that, K3s gets a new token, and restarts on one Pi after the other.\
                  """
                          .formatted(ending));
              without.forEach(host -> token.orElseThrow().saveOn(host));
              return save(servers, without);
            })
        .leadingToMore();
  }

  /** A server that has ended may have another value in its settings than in its data folder. */
  private static Optional<AgentToken> rightToken(List<ReachedHost> servers) {
    List<ReachedHost> running =
        servers.stream().filter(host -> !host.report().k3s().hasOutdatedPasswords()).toList();
    if (running.stream().flatMap(host -> AgentToken.of(host).stream()).distinct().count() > 1) {
      throw new HostFailure(
          "K3s has different tokens for agents on %s, and will fail there at its next start"
              .formatted(ReachedHost.names(running)),
          "give --agent-token the same value on all of them, then run the same command again");
    }
    return AgentToken.ofAny(running.isEmpty() ? servers : running);
  }

  /**
   * Lets agents use the token of the servers, since their own one was on cards that are lost. The
   * cluster still has it.
   */
  Changes replaceLost(List<ReachedHost> servers) {
    context
        .view()
        .say(
            """
        warning: K3s' token for agents was lost with the old cards: agents get that of the servers
        K3s saves that in the cluster, and restarts for it on one Pi after the other.\
        """);
    return save(servers, List.of());
  }

  /**
   * Makes K3s save the file of passwords in the cluster as it is on the first server with the right
   * token. An interrupted run may have left a new token on some servers only, so it is shared
   * first.
   *
   * @param without servers that did not have the right token of agents
   */
  private Changes save(List<ReachedHost> servers, List<ReachedHost> without) {
    ReachedHost first =
        servers.stream()
            .filter(host -> !without.contains(host) && !host.report().k3s().hasOutdatedPasswords())
            .findFirst()
            .orElse(servers.get(0));
    K3sGate gate = K3sGate.of(context, servers).exempt(K3sGate.Exemption.TOKEN_REPAIR);
    Function<ReachedHost, HostChange> restart =
        host -> gate.restart(host, "", K3sAction::reloadPasswords).asCure();
    KeyRotation rotation = new KeyRotation(context);
    rotation.shareToken(servers);
    return Changes.inTurn(Stream.of(first).map(restart))
        .thenRun(() -> rotation.createToken(first))
        .thenRun(() -> rotation.shareToken(servers))
        .then(any -> Changes.inTurn(servers.stream().map(restart)));
  }
}
