package io.github.etcdbootstrap.owner.up.agent;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.HostProblems;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import io.github.etcdbootstrap.owner.up.k3s.NetworkCheck;
import io.github.etcdbootstrap.owner.up.seed.Inventory;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.Subject;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks K3s agents, and hosts that become agents, before anything is changed there. Then it puts
 * them on the list of agents. The run goes on without a host that fails.
 *
 * @param typed the hosts that become agents
 */
public record CheckAgents(UpContext context, K3sRequest request, List<Destination> typed)
    implements FleetStep {
  @Override
  public Changes changes(Fleet before) {
    Fleet fleet = before;
    NetworkCheck networks =
        new NetworkCheck(
            fleet.isAnyServerUp() ? List.of() : request.line().options(), fleet.nodes());
    List<ReachedHost> agents = new ArrayList<>();
    for (ReachedHost host : installed(before)) {
      Destination login = host.destination();
      try {
        BadInput.throwIfAny(problems(host, networks).toList());
        Inventory.newMembers(Stream.concat(agents.stream(), Stream.of(host)).toList());
        agents.add(host);
      } catch (BadInput e) {
        e.problems().forEach(context.view()::say);
        fleet =
            fleet
                .with(HostRole.AGENT, fleet.survey(HostRole.AGENT).only(to -> !to.equals(login)))
                .withFailure(
                    Subject.K3S_AGENTS,
                    login,
                    typed.contains(login) ? ExitCode.WRONG_INPUT : ExitCode.FAILED);
      }
    }
    return Changes.found(fleet)
        .thenRun(
            () -> {
              agents.forEach(context.seed().intake()::takeAgent);
              context.seed().intake().takeMacAddresses(agents, host -> Optional.of(host.name()));
            });
  }

  /** Lists the new hosts last, so that of two with the same name the new one fails. */
  private List<ReachedHost> installed(Fleet fleet) {
    return fleet.survey(HostRole.AGENT).hosts().stream()
        .filter(host -> !host.report().isInMemory())
        .sorted(Comparator.comparing(host -> typed.contains(host.destination())))
        .toList();
  }

  /** An agent that has K3s already has its networks, too. */
  private Stream<Problem> problems(ReachedHost host, NetworkCheck networks) {
    if (isMember(host, context)) {
      return Stream.of(alreadyMember(host, context));
    }
    return Stream.of(
            HostProblems.of(host).agentProblems(),
            otherK3s(host),
            host.report().k3s().isAgent() ? List.<Problem>of() : networks.problems(host))
        .flatMap(List::stream);
  }

  static boolean isMember(ReachedHost host, UpContext context) {
    return context.seed().spec().filter(spec -> !Inventory.isNew(spec, host)).isPresent();
  }

  static Problem alreadyMember(ReachedHost host, UpContext context) {
    return host.problem(
        "this is a member of the cluster, and runs pods as a K3s server",
        Remedy.of(
            "leave it out, or remove it first: %s", new Job.RemovalJob(host.name()).asRemedy()));
  }

  /** Reports a K3s that this program has not installed, such as the agent of another cluster. */
  private static List<Problem> otherK3s(ReachedHost host) {
    boolean isOther =
        host.report().k3s().runsServer()
            || host.report().k3s().isAgent() && host.report().k3s().agentSettings().isEmpty();
    return isOther
        ? List.of(
            host.problem(
                "already has a K3s that this program has not installed",
                "remove it there with its own k3s-uninstall.sh or k3s-agent-uninstall.sh"))
        : List.of();
  }
}
