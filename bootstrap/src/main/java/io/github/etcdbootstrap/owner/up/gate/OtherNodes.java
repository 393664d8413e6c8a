package io.github.etcdbootstrap.owner.up.gate;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.NetworkPlugin;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The nodes that have to be ready before a working one goes down. They come from K3s' own list, and
 * each is asked just before the action: its node looks ready for a minute after it has died.
 *
 * @param reached the hosts of those nodes that can be asked
 * @param absent the names of the servers that cannot be asked, and are not known to be ready
 */
record OtherNodes(K3sGate gate, List<ReachedHost> reached, List<String> absent) {
  /** A server may need some seconds to find its etcd again, if that has just restarted. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final Duration PAUSE = Duration.ofSeconds(5);

  /**
   * Lists the nodes beside a host. An agent that is off never counts. Of a server that is no
   * member, only its node is known.
   */
  static OtherNodes of(
      K3sGate gate, ReachedHost host, Predicate<K3sNode> which, boolean needsAllServers) {
    List<ReachedHost> members =
        gate.members().stream()
            .sorted(Comparator.comparing(one -> !one.report().isHealthy()))
            .toList();
    K3sNodes nodes =
        HostTasks.firstSuccess(members, K3sNodes::of).with(gate.context().listedAgents());
    Map<K3sNode, ReachedHost> hosts = new HashMap<>();
    Stream.concat(members.stream(), gate.agents().stream())
        .forEach(one -> nodes.node(one).ifPresent(node -> hosts.put(node, one)));
    List<K3sNode> others =
        nodes.all().stream()
            .filter(which)
            .filter(node -> !nodes.node(host).equals(Optional.of(node)))
            .toList();
    return new OtherNodes(
        gate,
        others.stream().filter(hosts::containsKey).map(hosts::get).toList(),
        others.stream()
            .filter(node -> needsAllServers && node.isServer() && !hosts.containsKey(node))
            .filter(node -> !node.isReady() || gate.context().isMember(node))
            .map(K3sNode::name)
            .toList());
  }

  /**
   * Waits a little for all to be ready, and returns a refusal with this reason if they are not.
   *
   * @param own the state of the node that is to go down. Without a network plugin it has no pods to
   *     hand over, so the others need none either
   */
  Optional<Refusal> objection(K3sState own, String reason) {
    Predicate<K3sState> isEnough =
        own == K3sState.NO_NETWORK ? K3sState::isUp : K3sState.READY::equals;
    Map<ReachedHost, K3sState> states = new HashMap<>();
    Deadline.in(gate.context().clock(), PATIENCE)
        .await(
            PAUSE,
            () -> {
              states.putAll(HostTasks.byHost(reached, this::state));
              return !absent.isEmpty() || states.values().stream().allMatch(isEnough);
            });
    List<String> down = new ArrayList<>(absent);
    reached.stream()
        .filter(host -> states.get(host) == K3sState.DOWN)
        .forEach(host -> down.add(host.name()));
    List<ReachedHost> silent =
        reached.stream().filter(host -> states.get(host) == K3sState.SILENT).toList();
    Stream<String> notReady =
        reached.stream().filter(host -> !isEnough.test(states.get(host))).map(ReachedHost::name);
    List<String> all = Stream.concat(absent.stream(), notReady).sorted().toList();
    return all.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Refusal.stands(
                reason, List.of("not ready: " + Enumeration.and(all)), remedy(down, silent)));
  }

  private Remedy remedy(List<String> down, List<ReachedHost> silent) {
    List<Remedy> lines = new ArrayList<>(silent.stream().map(gate::restartAdvice).toList());
    if (down.isEmpty() && silent.isEmpty()) {
      lines.add(Remedy.of(NetworkPlugin.REMEDY));
    }
    lines.add(
        Remedy.of(
            (down.isEmpty() ? "" : "switch on or repair %s, ".formatted(Enumeration.and(down)))
                + "then run the same command again"));
    return Remedy.join("\n" + MessageText.TO_DO, lines);
  }

  /** A host that gives no answer is not ready. */
  private K3sState state(ReachedHost host) {
    try {
      // K3s may have been installed there since its last report.
      return gate.state(host.report().k3s().isInstalled() ? host : host.again());
    } catch (HostFailure e) {
      return K3sState.DOWN;
    }
  }
}
