package io.github.etcdbootstrap.owner.up.gate;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.K3sService;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.RemoteService;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The only way in which `up` starts, restarts or stops K3s. A working server may go down only while
 * all other servers are ready. One that is down already, and any agent, always may. The servers
 * come from K3s' own list, and each is asked just before the action: its node looks ready for a
 * minute after it has died.
 *
 * @param members the members that were reached
 * @param exemption the reason why the other servers do not count
 */
public record K3sGate(UpContext context, List<ReachedHost> members, Optional<Exemption> exemption) {
  /** A server may need some seconds to find its etcd again, if that has just restarted. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final Duration PAUSE = Duration.ofSeconds(5);

  /**
   * The jobs that may stop a working server while another one is down. So may `cluster shutdown`
   * and `cluster destroy`, which take down whole hosts with a permit of {@link MemberGate}.
   */
  public enum Exemption {
    /** No server may write while its data is replaced. */
    RESTORE,
    /** All servers have to change their keys at once. */
    LOCKOUT,
    /** The servers that are down cannot start before the others have restarted. */
    TOKEN_REPAIR,
    /** The working server would go down too once its certificates expire. */
    EXPIRING_CERTIFICATES
  }

  public static K3sGate of(UpContext context, List<ReachedHost> members) {
    return new K3sGate(context, members, Optional.empty());
  }

  public K3sGate exempt(Exemption reason) {
    return new K3sGate(context, members, Optional.of(reason));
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
    if (exemption.isEmpty() && !isAgent(host) && host.report().hasK3s() && isReady(host)) {
      List<K3sNode> others = otherServers(host);
      List<String> down = new ArrayList<>();
      Deadline.in(context.clock(), PATIENCE)
          .await(
              PAUSE,
              () -> {
                down.clear();
                others.stream()
                    .filter(node -> !isReady(node))
                    .map(K3sNode::name)
                    .forEach(down::add);
                return down.isEmpty()
                    || others.stream().anyMatch(node -> hostOf(node).isEmpty() && !isReady(node));
              });
      if (!down.isEmpty()) {
        throw refusal(host, Enumeration.and(down));
      }
    }
    return script(host)::run;
  }

  private StepFailure refusal(ReachedHost host, String down) {
    return StepFailure.refused(
        Refusal.stands(
            "K3s keeps running on %s, since it may only stop while all other servers are ready"
                .formatted(host.label()),
            List.of("not ready: " + down),
            "switch on or repair %s, then run the same command again".formatted(down)));
  }

  private List<K3sNode> otherServers(ReachedHost host) {
    K3sNodes nodes = K3sNodes.of(host);
    return nodes.servers().filter(node -> !nodes.server(host).equals(Optional.of(node))).toList();
  }

  private Optional<ReachedHost> hostOf(K3sNode node) {
    return members.stream()
        .filter(host -> new K3sNodes(List.of(node)).server(host).isPresent())
        .findFirst();
  }

  /**
   * A member that does not answer is not ready. Of a server that is no member, only its node is
   * known.
   */
  private boolean isReady(K3sNode node) {
    try {
      return hostOf(node)
          .map(this::isReady)
          .orElseGet(() -> node.isReady() && !context.isMember(node));
    } catch (HostFailure e) {
      return false;
    }
  }

  /**
   * Asks whether K3s works on a host now.
   *
   * @throws HostFailure if that is unknown
   */
  public boolean isReady(ReachedHost host) {
    return script(host).isReady();
  }

  /**
   * Puts the hosts first whose K3s is down: the change may be their cure, and the others have to
   * wait for them.
   */
  public Stream<ReachedHost> downFirst(Stream<ReachedHost> hosts) {
    Map<Boolean, List<ReachedHost>> areReady =
        hosts.collect(Collectors.partitioningBy(host -> host.report().hasK3s() && isReady(host)));
    return Stream.concat(areReady.get(false).stream(), areReady.get(true).stream());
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
    return host.report().isK3sAgent()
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
