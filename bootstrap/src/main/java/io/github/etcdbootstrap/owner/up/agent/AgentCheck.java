package io.github.etcdbootstrap.owner.up.agent;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.seed.MemberIdentity;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostProblems;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.k3s.NetworkCheck;
import io.github.etcdbootstrap.owner.up.seed.Inventory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks K3s agents, and hosts that become agents, before anything is changed there.
 *
 * @param spec the inventory of the members; empty before there is a cluster
 */
record AgentCheck(Optional<ClusterSpec> spec, NetworkCheck networks, SuggestedCommand next) {
  /**
   * Checks these hosts.
   *
   * @throws BadInput naming every problem
   */
  void requireGood(List<ReachedHost> agents) {
    BadInput.throwIfAny(agents.stream().flatMap(this::problems).toList());
    Inventory.newMembers(agents);
  }

  private Stream<Problem> problems(ReachedHost host) {
    return spec.flatMap(known -> MemberIdentity.likeliest(known, host.identity())).isPresent()
        ? Stream.of(AgentAdmission.isMember(host, next))
        : Stream.of(
                HostProblems.of(host).agentProblems().stream(),
                otherK3s(host),
                networkProblems(host).stream())
            .flatMap(problems -> problems);
  }

  /** An agent that has K3s already has its networks, too. */
  private List<Problem> networkProblems(ReachedHost host) {
    return host.report().k3sAgentProblem().isPresent() ? List.of() : networks.problems(host);
  }

  /** Reports a K3s that this program has not installed, such as the agent of another cluster. */
  private static Stream<Problem> otherK3s(ReachedHost host) {
    boolean isOther =
        host.report().runsK3s()
            || host.report().k3sAgentProblem().isPresent()
                && host.read(AgentSetup.SETTINGS).isEmpty();
    return isOther
        ? Stream.of(
            host.problem(
                "already has a K3s that belongs to another cluster",
                "remove it there with its own k3s-uninstall.sh or k3s-agent-uninstall.sh"))
        : Stream.empty();
  }
}
