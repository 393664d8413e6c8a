package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostProblems;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.K3sService;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Restarts K3s where its certificates end soon: they last a year, and K3s renews them only when it
 * starts. The kubeconfig, which has one of them, is updated by a later step.
 */
public record RenewK3sCertificates(UpSeed seed, Progress view, Instant now) {
  private static final Duration DAY = Duration.ofDays(1);
  private static final String RENEWAL = "restart K3s to renew its certificates";

  /** Says that K3s would be restarted on this host; empty if its certificates do not end soon. */
  public Optional<String> plan(ReachedHost host) {
    return K3sService.on(host).filter(k3s -> k3s.certificate().endsSoon(now)).map(k3s -> RENEWAL);
  }

  /**
   * Renews those of the members, and returns the exit code.
   *
   * @param unknown the nodes of K3s that `up` does not reach, whose owner has to restart them
   */
  public int onMembers(List<ReachedHost> members, List<String> unknown) {
    Predicate<K3sService> ends = k3s -> k3s.certificate().endsSoon(now);
    boolean isDue = members.stream().anyMatch(host -> plan(host).isPresent());
    int exit = run(members, ends);
    if (isDue && !unknown.isEmpty()) {
      view.say(
          "K3s also runs on %s, which `up` does not manage. To renew its certificates there too:\n"
                  .formatted(String.join(", ", unknown))
              + "  rc-service k3s-agent restart || systemctl restart k3s-agent");
    }
    return exit;
  }

  /**
   * Renews those of agents on other machines, and returns the exit code. No program there warns of
   * their end, but an agent gets new certificates whenever it starts. So theirs never end before
   * those of the servers, of which the owner gets to know.
   *
   * @param hasSettings returns false for an agent that is going to be restarted anyway
   * @param members the members as they were before K3s was restarted there
   */
  public int onAgents(
      List<ReachedHost> agents, Predicate<ReachedHost> hasSettings, List<ReachedHost> members) {
    if (agents.stream().noneMatch(agent -> K3sService.on(agent).isPresent())) {
      return ExitCode.OK;
    }
    Predicate<K3sService> ends = endsOnAgent(members);
    return run(
        agents.stream()
            .filter(agent -> K3sService.on(agent).filter(ends).isPresent())
            .filter(hasSettings)
            .toList(),
        ends);
  }

  /** Says the same as {@link #plan} for an agent. */
  public Optional<String> planAgent(ReachedHost agent, List<ReachedHost> members) {
    return K3sService.on(agent).filter(endsOnAgent(members)).map(k3s -> RENEWAL);
  }

  private Predicate<K3sService> endsOnAgent(List<ReachedHost> members) {
    Optional<Instant> ofServer =
        members.stream()
            .filter(host -> K3sService.on(host).filter(k3s -> !k3s.isAgent()).isPresent())
            .findFirst()
            .flatMap(host -> K3sService.on(host.again()))
            .map(k3s -> k3s.certificate().end().minus(DAY));
    return k3s ->
        k3s.certificate().endsSoon(now)
            || ofServer.filter(k3s.certificate().end()::isBefore).isPresent();
  }

  private int run(List<ReachedHost> hosts, Predicate<K3sService> ends) {
    List<ReachedHost> due =
        hosts.stream()
            .filter(host -> K3sService.on(host).filter(ends).isPresent())
            // An earlier step may have restarted K3s, or set the clock.
            .map(ReachedHost::again)
            .filter(host -> K3sService.on(host).filter(ends).isPresent())
            .toList();
    if (due.isEmpty()) {
      return ExitCode.OK;
    }
    List<Problem> clocks = due.stream().flatMap(host -> wrongClock(host).stream()).toList();
    List<ReachedHost> ready = due.stream().filter(host -> wrongClock(host).isEmpty()).toList();
    view.resume(ready);
    List<HostResult> results = restart(ready);
    view.end();
    clocks.forEach(view::say);
    UpOutcome outcome = new UpOutcome(List.of(), List.of(), results, seed.place());
    outcome.showProblems(view);
    return clocks.isEmpty() ? outcome.exit() : Math.max(outcome.exit(), ExitCode.FAILED);
  }

  /** Returns a problem with a clock that would give new certificates a wrong end. */
  private Optional<Problem> wrongClock(ReachedHost host) {
    return HostProblems.of(host)
        .clockProblem(now)
        .or(
            () ->
                Optional.of(
                        host.problem(
                            "its clock is not set, so K3s cannot renew its certificates, which expire soon",
                            "set it, then run `up` again: %s date -u -s @%d"
                                .formatted(host.remote().rootCommand(), now.getEpochSecond())))
                    .filter(any -> host.isBehind(now)));
  }

  /**
   * Restarts K3s on one host after the other, each once the node before it is ready. Where the
   * certificates have ended, K3s is down already, so it restarts on all of these hosts at once:
   * none of them has to wait for another.
   */
  private List<HostResult> restart(List<ReachedHost> hosts) {
    Predicate<ReachedHost> hasEnded =
        host -> K3sService.on(host).orElseThrow().certificate().hasEnded(now);
    List<HostResult> results =
        new ArrayList<>(HostTasks.map(hosts.stream().filter(hasEnded).toList(), this::restart));
    for (ReachedHost host : hosts.stream().filter(hasEnded.negate()).toList()) {
      if (results.stream().allMatch(HostResult::succeeded)) {
        results.add(restart(host));
      } else {
        view.finish(host.destination(), "skipped, because another host failed");
      }
    }
    return results;
  }

  private HostResult restart(ReachedHost host) {
    K3sService k3s = K3sService.on(host).orElseThrow();
    K3sAction restart = k3s.isAgent() ? K3sAction.RENEW : K3sAction.RESTART;
    HostResult ended =
        new K3sInstallScript(view, "restarting K3s to renew its certificates", "", k3s.name())
            .run(List.of(host), any -> restart)
            .get(0);
    return ended.succeeded() && !isRenewed(host, k3s)
        ? HostResult.failed(host, notRenewed(host, k3s))
        : ended;
  }

  private static boolean isRenewed(ReachedHost host, K3sService before) {
    return K3sService.on(host.again())
        .filter(k3s -> k3s.certificate().end().isAfter(before.certificate().end()))
        .isPresent();
  }

  private static Problem notRenewed(ReachedHost host, K3sService k3s) {
    return host.problem(
        "K3s was restarted, but its certificates still expire on " + k3s.certificate().lastDay(),
        "renew them by hand, then run `up` again: %1$s sh -c 'rc-service %2$s stop; k3s certificate rotate; rc-service %2$s start'"
            .formatted(host.remote().rootCommand(), k3s.name()));
  }
}
