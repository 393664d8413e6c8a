package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.pki.K3sCertificate;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.gate.K3sAction;
import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.host.HostProblems;
import io.github.etcdbootstrap.owner.up.host.K3sService;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Restarts K3s where its certificates end soon: they last a year, and K3s renews them only when it
 * starts. The kubeconfig, which has one of them, is updated by a later step.
 *
 * <p>No program on an agent warns of their end, but an agent gets new certificates whenever it
 * starts. So theirs are renewed if they end before those of the servers, of which the owner gets to
 * know.
 */
public record RenewK3sCertificates(UpContext context, HostRole role) implements FleetStep {
  private static final String PURPOSE = " K3s to renew its certificates";

  /**
   * Where they have expired K3s is down already, so none of those hosts has to wait for another.
   */
  @Override
  public Changes changes(Fleet fleet) {
    K3sGate gate =
        K3sGate.of(context, fleet.hosts()).exempt(K3sGate.Exemption.EXPIRING_CERTIFICATES);
    Instant now = context.clock().now();
    Optional<Instant> ofServers =
        fleet.usable().stream()
            .filter(host -> role == HostRole.AGENT && !host.report().isK3sAgent())
            .flatMap(host -> certificate(host).stream())
            .map(own -> own.end().minus(Duration.ofDays(1)))
            .min(Comparator.naturalOrder());
    Predicate<K3sCertificate> isDue =
        own -> own.endsSoon(now) || ofServers.filter(own.end()::isBefore).isPresent();
    List<ReachedHost> due =
        fleet.usable(role).stream()
            .filter(host -> certificate(host).filter(isDue).isPresent())
            .toList();
    if (due.isEmpty()) {
      return Changes.NONE;
    }
    Predicate<ReachedHost> hasExpired = host -> certificate(host).orElseThrow().hasEnded(now);
    Changes expired =
        Changes.together(due.stream().filter(hasExpired).map(host -> renew(gate, host)));
    Changes others =
        Changes.inTurn(
            gate.downFirst(due.stream().filter(hasExpired.negate()))
                .sorted(Comparator.comparing(host -> wrongClock(host).isPresent()))
                .map(host -> renew(gate, host)));
    return expired
        .then(any -> others)
        .thenRun(() -> tellOfOtherNodes(fleet))
        .describedAs(Stream.concat(expired.words().stream(), others.words().stream()).toList())
        .leadingToMore();
  }

  private static Optional<K3sCertificate> certificate(ReachedHost host) {
    return K3sService.on(host).map(K3sService::certificate);
  }

  private HostChange renew(K3sGate gate, ReachedHost host) {
    K3sService k3s = K3sService.on(host).orElseThrow();
    Runnable action =
        () -> {
          Optional<Problem> clock = wrongClock(host.again());
          if (clock.isPresent()) {
            throw new HostFailure(clock.get());
          }
          gate.permit(host).run(k3s.isAgent() ? K3sAction.RENEW : K3sAction.RESTART);
          if (certificate(host.again())
              .filter(own -> own.end().isAfter(k3s.certificate().end()))
              .isEmpty()) {
            throw new HostFailure(notRenewed(host, k3s));
          }
        };
    return new HostChange(host, "restart" + PURPOSE, action)
        .shownAs("restarting" + PURPOSE, "restarted" + PURPOSE);
  }

  /** Returns a problem with a clock that would give new certificates a wrong end. */
  private Optional<Problem> wrongClock(ReachedHost host) {
    Instant now = context.clock().now();
    Optional<Problem> problem = HostProblems.of(host).clockProblem(now);
    if (problem.isPresent() || !host.isBehind(now)) {
      return problem;
    }
    return Optional.of(
        host.problem(
            "its clock is not set, so K3s cannot renew its certificates, which expire soon",
            "set it, then run `up` again: %s date -u -s @%d"
                .formatted(host.remote().rootCommand(), now.getEpochSecond())));
  }

  private static Problem notRenewed(ReachedHost host, K3sService k3s) {
    return host.problem(
        "K3s was restarted, but its certificates still expire on " + k3s.certificate().lastDay(),
        "renew them by hand, then run `up` again: %1$s sh -c 'rc-service %2$s stop; k3s certificate rotate; rc-service %2$s start'"
            .formatted(host.remote().rootCommand(), k3s.name()));
  }

  /** Names the nodes that are neither members nor agents that `up` has set up. */
  private void tellOfOtherNodes(Fleet fleet) {
    Set<String> agents = new AgentList(context.seed().folder()).all().keySet();
    List<String> others =
        fleet.nodes().all().stream()
            .filter(node -> !context.isMember(node))
            .map(K3sNode::name)
            .filter(name -> agents.stream().noneMatch(name::equalsIgnoreCase))
            .toList();
    if (role == HostRole.MEMBER && !others.isEmpty()) {
      context
          .view()
          .say(
              "K3s also runs on %s, which `up` does not manage. To renew its certificates there too:\n"
                      .formatted(String.join(", ", others))
                  + "  rc-service k3s-agent restart || systemctl restart k3s-agent");
    }
  }
}
