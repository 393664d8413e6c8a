package io.github.etcdbootstrap.owner.up.gate;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.K3sService;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.RemoteService;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The only way in which `up` starts, restarts or stops K3s.
 *
 * <ul>
 *   <li>A node that is down may always go down.
 *   <li>A working server restarts only while all other servers are ready, and a working agent while
 *       all other agents that answer are. So a bad start costs one node, however often it is tried.
 *   <li>A reboot moves pods, so it also needs the nodes of the other kind that answer.
 *   <li>A node that does not answer counts as working, and goes down only if the owner has agreed.
 *   <li>A node without its network plugin counts as working, but as ready only for others like it.
 * </ul>
 *
 * @param members the members that were reached
 * @param agents the agents that were reached; they do not matter for the restart of a server
 */
public record K3sGate(
    UpContext context,
    List<ReachedHost> members,
    List<ReachedHost> agents,
    Optional<Exemption> exemption) {

  /**
   * The exceptions to those rules. `cluster shutdown` and `cluster destroy` need none: they take
   * down whole hosts with a permit of {@link MemberGate}.
   */
  public enum Exemption {
    /** The owner has asked for a change, so a node that does not answer may restart for it. */
    AGREED,
    /** Certificates expire within days, so servers whose Pi does not answer are ignored. */
    EXPIRING_CERTIFICATES,
    /** No server may write while its data is replaced. */
    RESTORE,
    /** All servers have to change their keys at once. */
    LOCKOUT,
    /** The servers that are down cannot start before the others have restarted. */
    TOKEN_REPAIR,
    /** The node is down already, whatever it answers. */
    EXPIRED_CERTIFICATES;

    private boolean liftsAllRules() {
      return this != AGREED && this != EXPIRING_CERTIFICATES;
    }
  }

  public static K3sGate of(UpContext context, Fleet fleet) {
    return new K3sGate(
        context, fleet.hosts(), fleet.survey(HostRole.AGENT).hosts(), Optional.empty());
  }

  public static K3sGate of(UpContext context, List<ReachedHost> members) {
    return new K3sGate(context, members, List.of(), Optional.empty());
  }

  public K3sGate exempt(Exemption reason) {
    return new K3sGate(context, members, agents, Optional.of(reason));
  }

  /** The permit to restart K3s on one host, also a second time to undo a change. */
  public interface Permit {
    /**
     * Takes an action, and waits for the node.
     *
     * @throws StepFailure if that does not become ready
     */
    void run(K3sAction action);
  }

  /**
   * Permits K3s to go down on a host.
   *
   * @throws HostFailure if it is needed, or if that cannot be found out
   */
  public Permit permit(ReachedHost host) {
    StepFailure.refuseIfAny(objection(host).stream());
    return script(host)::run;
  }

  /** Returns why K3s must not restart on a host now. */
  public Optional<Refusal> objection(ReachedHost host) {
    if (areAllRulesLifted()) {
      return Optional.empty();
    }
    String others = isAgent(host) ? "agents" : "servers";
    return objection(host, state(host), others, node -> node.isServer() != isAgent(host));
  }

  /**
   * Permits the Pi of a node to reboot or switch off, and returns the state of its K3s.
   *
   * @throws HostFailure if it is needed, or if that cannot be found out
   */
  public K3sState permitReboot(ReachedHost host) {
    K3sState state = state(host);
    StepFailure.refuseIfAny(objection(host, state, "nodes", any -> true).stream());
    return state;
  }

  private Optional<Refusal> objection(
      ReachedHost host, K3sState state, String others, Predicate<K3sNode> which) {
    if (state == K3sState.DOWN) {
      return Optional.empty();
    } else if (state == K3sState.SILENT && !isExempt(Exemption.AGREED)) {
      return Optional.of(
          Refusal.stands(
              "K3s is not restarted on %s, since it may only be slow".formatted(host.label()),
              List.of("it does not answer"),
              restartAdvice(host)));
    }
    return OtherNodes.of(
            this, host, which, !isAgent(host) && !isExempt(Exemption.EXPIRING_CERTIFICATES))
        .objection(
            state,
            "K3s keeps running on %s, since it may only stop while all other %s are ready"
                .formatted(host.label(), others));
  }

  private boolean mayRestartSilentNode() {
    return isExempt(Exemption.AGREED) || areAllRulesLifted();
  }

  private boolean areAllRulesLifted() {
    return exemption.filter(Exemption::liftsAllRules).isPresent();
  }

  private boolean isExempt(Exemption reason) {
    return exemption.equals(Optional.of(reason));
  }

  /**
   * Asks for the state of K3s on a host. A silent server whose etcd is down is not just slow.
   *
   * @throws HostFailure if the host gives no answer
   */
  public K3sState state(ReachedHost host) {
    K3sState state = hasK3s(host) ? script(host).state() : K3sState.DOWN;
    return state == K3sState.SILENT && !isAgent(host) && !host.report().isHealthy()
        ? K3sState.DOWN
        : state;
  }

  /** Asks several hosts at once. */
  public Map<ReachedHost, K3sState> states(List<ReachedHost> hosts) {
    return HostTasks.byHost(hosts, this::state);
  }

  /**
   * Returns a change for one host after the other. Those whose K3s does not work come first: the
   * change may be their cure, and the others have to wait for them.
   */
  public Changes rollout(Stream<ReachedHost> hosts, Function<ReachedHost, HostChange> change) {
    List<ReachedHost> all = hosts.toList();
    Map<ReachedHost, K3sState> states = states(all);
    List<HostChange> changes = new ArrayList<>();
    for (ReachedHost host : all.stream().sorted(Comparator.comparing(states::get)).toList()) {
      changes.add(
          states.get(host) == K3sState.DOWN ? change.apply(host).asCure() : change.apply(host));
    }
    Changes rollout =
        Changes.inTurn(changes.stream()).checkedInPlan(fleet -> foresee(all, states, fleet));
    boolean mayCureSilentNode = states.containsValue(K3sState.SILENT) && mayRestartSilentNode();
    boolean mayCureFailedNode =
        all.stream().anyMatch(host -> hasK3s(host) && states.get(host) == K3sState.DOWN);
    return mayCureSilentNode || mayCureFailedNode ? rollout.leadingToMore() : rollout;
  }

  /**
   * Refuses in a plan what a rollout would refuse. A node that is down or silent only comes back by
   * an earlier change that leads to more, and one whose Pi is off does not come back at all.
   */
  private void foresee(List<ReachedHost> hosts, Map<ReachedHost, K3sState> states, Fleet fleet) {
    boolean isMemberOff = !fleet.survey().missing().isEmpty();
    boolean isSilenceRefused = !mayRestartSilentNode() && !fleet.mayMoreFollow();
    boolean waitsForOther = !fleet.mayMoreFollow() && isOtherNodeSick(hosts);
    for (ReachedHost host : hosts) {
      if (isMemberOff || waitsForOther || isSilenceRefused && states.get(host) == K3sState.SILENT) {
        permit(host);
      }
    }
  }

  /** Returns whether a node of the same kind does not work, and is no part of the rollout. */
  private boolean isOtherNodeSick(List<ReachedHost> restarting) {
    if (restarting.isEmpty()) {
      return false;
    }
    List<ReachedHost> sameKind = isAgent(restarting.get(0)) ? agents : members;
    List<ReachedHost> others =
        sameKind.stream().filter(host -> hasK3s(host) && !restarting.contains(host)).toList();
    return !states(others).values().stream().allMatch(K3sState::isUp);
  }

  private static boolean hasK3s(ReachedHost host) {
    return host.report().k3s().isInstalled();
  }

  /** Returns the command with which the owner restarts K3s on a host. */
  public Remedy restartCommand(ReachedHost host) {
    return script(host).restartCommand();
  }

  public Remedy restartAdvice(ReachedHost host) {
    return Remedy.when(
        "if K3s hangs on %s, ".formatted(host.label()), "restart it: %s", restartCommand(host));
  }

  /** Returns the change that restarts K3s on a host. */
  public HostChange restart(
      ReachedHost host, String purpose, Function<ReachedHost, K3sAction> action) {
    return new HostChange(host, "restart K3s" + purpose, () -> permit(host).run(action.apply(host)))
        .shownAs("restarting K3s" + purpose, "restarted K3s" + purpose);
  }

  /** Waits for the node of a K3s that is starting. */
  public void await(ReachedHost host) {
    script(host).run(K3sAction.AWAIT);
  }

  /** Stops a server. After a restore's stop, the host remembers that it has to be started again. */
  public static void stop(ReachedHost server, Exemption reason) {
    new RemoteService(server)
        .run(
            HostScript.K3S_SERVICE.call(reason == Exemption.RESTORE ? "pause" : "stop"),
            "K3s does not stop");
  }

  /** Starts a server that was stopped, without waiting for it. */
  public static void start(ReachedHost server) {
    new RemoteService(server).run(HostScript.K3S_SERVICE.call("start"), "K3s does not start");
  }

  private boolean isAgent(ReachedHost host) {
    return host.report().k3s().isAgent()
        || members.stream().noneMatch(member -> member.destination().equals(host.destination()));
  }

  /** Returns the name of a host's service. An agent from Alpine's package has that of a server. */
  public String service(ReachedHost host) {
    return K3sService.on(host).map(K3sService::name).orElse(isAgent(host) ? "k3s-agent" : "k3s");
  }

  private K3sScript script(ReachedHost host) {
    return new K3sScript(host, service(host), context.view());
  }
}
