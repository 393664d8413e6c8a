package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.pki.K3sCertificate;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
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

  /** Within this time of their end, a server whose Pi is off no longer postpones a renewal. */
  private static final Duration URGENT = Duration.ofDays(7);

  /** Renews those that have expired. K3s is down there, so no host has to wait for another. */
  public Changes expired(Fleet fleet) {
    K3sGate gate = K3sGate.of(context, fleet).exempt(K3sGate.Exemption.EXPIRED_CERTIFICATES);
    List<ReachedHost> hosts = due(fleet).filter(this::hasExpired).toList();
    return hosts.isEmpty()
        ? Changes.NONE
        : Changes.together(hosts.stream().map(host -> renew(gate, host).asCure()))
            .thenRun(() -> tellOfOtherNodes(fleet))
            .leadingToMore();
  }

  /** Renews the others, beginning with those that expire first. */
  @Override
  public Changes changes(Fleet fleet) {
    List<ReachedHost> hosts =
        due(fleet)
            .filter(host -> !hasExpired(host))
            .sorted(
                Comparator.comparing(
                        (ReachedHost host) ->
                            fleet.hasK3sFailed(host) || wrongClock(host).isPresent())
                    .thenComparing(host -> certificate(host).orElseThrow().end()))
            .toList();
    return hosts.isEmpty() ? Changes.NONE : inTurn(hosts, fleet).leadingToMore();
  }

  /** Renews as far as the gate permits, and postpones the rest. That is no failure. */
  private Changes inTurn(List<ReachedHost> hosts, Fleet fleet) {
    if (hosts.isEmpty()) {
      return Changes.NONE.thenRun(() -> tellOfOtherNodes(fleet));
    }
    ReachedHost first = hosts.get(0);
    List<ReachedHost> rest = hosts.subList(1, hosts.size());
    K3sGate usual = K3sGate.of(context, fleet);
    K3sGate gate =
        certificate(first).orElseThrow().hasEnded(context.clock().now().plus(URGENT))
            ? usual.exempt(K3sGate.Exemption.EXPIRING_CERTIFICATES)
            : usual;
    Optional<List<String>> obstacle =
        fleet.hasK3sFailed(first)
            ? Optional.of(List.of("K3s has a problem on " + first.label()))
            : fleet.isForecast() ? Optional.empty() : gate.objection(first).map(Refusal::evidence);
    if (obstacle.isPresent()) {
      context.view().say(postponed(hosts, gate, String.join("; ", obstacle.get())));
      return Changes.NONE;
    }
    return Changes.inTurn(Stream.of(renew(gate, first)))
        .ifFailed(any -> postponed(rest, gate, "it has failed on " + first.label()))
        .then(now -> inTurn(rest, now))
        .describedAs(hosts.stream().map(host -> host.label() + ": restart" + PURPOSE).toList());
  }

  private Remedy postponed(List<ReachedHost> hosts, K3sGate gate, String reason) {
    return Remedy.join(
        "\n",
        hosts.stream()
            .map(
                host ->
                    Remedy.of(
                        "warning: %s: K3s' certificates expire on %s, and their renewal is postponed\n%s\n%s",
                        host.label(),
                        certificate(host).orElseThrow().lastDay(),
                        MessageText.evidence(reason),
                        MessageText.toDo(
                            Remedy.of(
                                "repair that and run `up`, or restart K3s yourself before that day: %s",
                                gate.restartCommand(host)))))
            .toList());
  }

  private Stream<ReachedHost> due(Fleet fleet) {
    Optional<Instant> ofServers =
        fleet.usable().stream()
            .filter(host -> role == HostRole.AGENT && !host.report().k3s().isAgent())
            .flatMap(host -> certificate(host).stream())
            .map(own -> own.end().minus(Duration.ofDays(1)))
            .min(Comparator.naturalOrder());
    Predicate<K3sCertificate> isDue =
        own ->
            own.endsSoon(context.clock().now())
                || ofServers.filter(own.end()::isBefore).isPresent();
    return fleet.usable(role).stream().filter(host -> certificate(host).filter(isDue).isPresent());
  }

  private boolean hasExpired(ReachedHost host) {
    return certificate(host).orElseThrow().hasEnded(context.clock().now());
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
            Remedy.of(
                "set it, then run `up` again: %s",
                host.shell("date -u -s @" + now.getEpochSecond()))));
  }

  private static Problem notRenewed(ReachedHost host, K3sService k3s) {
    return host.problem(
        "K3s was restarted, but its certificates still expire on " + k3s.certificate().lastDay(),
        Remedy.of(
            "renew them by hand, then run `up` again: %s",
            host.shell(
                "rc-service %1$s stop; k3s certificate rotate; rc-service %1$s start"
                    .formatted(k3s.name()))));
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
