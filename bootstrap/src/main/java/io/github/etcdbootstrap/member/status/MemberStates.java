package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.message.SilentMembers;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.OwnersCommands;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The status that each member reports.
 *
 * @param forbidden why etcd refuses its clients, if it does
 * @param conflict what to do about two clusters, if there are two
 */
public record MemberStates(
    List<MemberStatus> all, Optional<Problem> forbidden, Optional<Refusal> conflict) {
  public static MemberStates read(Session session) {
    MemberStates answers = of(session.statuses());
    // A member does not report this problem itself, although no client can use it.
    Optional<Problem> forbidden =
        answers.hasMajority() ? session.accessProblem() : Optional.empty();
    List<MemberStatus> all =
        forbidden.isEmpty()
            ? answers.all
            : answers.all.stream().map(status -> status.withError("refuses client.pem")).toList();
    return new MemberStates(all, forbidden, session.twoClusters(all));
  }

  /** Returns the members' answers without further checks, which take seconds if one is silent. */
  static MemberStates of(List<MemberStatus> all) {
    return new MemberStates(all, Optional.empty(), Optional.empty());
  }

  private List<MemberStatus> voters() {
    return all.stream().filter(status -> !status.member().learner()).toList();
  }

  public boolean hasMajority() {
    return 2 * voters().stream().filter(MemberStatus::hasLeader).count() > voters().size();
  }

  /** Returns the members that were asked but do not answer. */
  List<String> silent() {
    return all.stream()
        .filter(status -> status.wasAsked() && status.version().isEmpty())
        .map(status -> status.member().label())
        .toList();
  }

  /** Returns whether a member does not answer, or is cut off from the others. */
  public boolean isDown(Member member) {
    return all.stream()
        .filter(status -> status.member().name().equals(member.name().value()))
        .anyMatch(status -> status.wasAsked() && !status.hasLeader());
  }

  /** Returns the URL of a member that belongs to a majority. */
  Optional<URI> endpoint() {
    return all.stream()
        .filter(status -> hasMajority() && status.hasLeader())
        .sorted(Comparator.comparing(status -> !status.isLeader()))
        .map(status -> URI.create(status.endpoint()))
        .findFirst();
  }

  /**
   * Returns what is wrong with the members.
   *
   * @param ifOff what to do before the repair, for these silent members
   */
  List<Finding> findings(OwnersCommands commands, Function<List<String>, String> ifOff) {
    List<Finding> findings = new ArrayList<>();
    conflict
        .or(() -> AlarmAdvice.refusal(all))
        .ifPresent(
            refusal ->
                findings.add(
                    new Finding(
                        Finding.Severity.OUTAGE,
                        refusal.reason(),
                        refusal.commands().size() == 1
                            ? refusal.commands().get(0)
                            : "follow the steps that this prints: etcd-bootstrap status"
                                + commands.seed())));
    forbidden.ifPresent(
        problem ->
            findings.add(new Finding(Finding.Severity.OUTAGE, problem.cause(), problem.remedy())));
    boolean isExplained = !findings.isEmpty();
    List<String> silent =
        voters().stream()
            .map(status -> status.member().label())
            .filter(silent()::contains)
            .toList();
    SilentMembers members = new SilentMembers(silent, voters().size());
    if (!silent.isEmpty()) {
      // A Pi without a majority may be the one that is cut off.  `status` reads its log for the
      // remedy.
      String remedy =
          commands.isOnPi() && !hasMajority() ? "" : ifOff.apply(silent) + commands.repair(silent);
      findings.add(
          members.hasMajority()
              ? new Finding(
                  Finding.Severity.FAILURE,
                  hasMajority() ? members.state() : members.silence(),
                  remedy)
              : new Finding(
                  Finding.Severity.OUTAGE, "etcd has no majority. " + members.state(), remedy));
    }
    if (!hasMajority() && members.hasMajority()) {
      findings.add(
          new Finding(
              Finding.Severity.OUTAGE,
              "etcd has no leader, so K3s cannot work now",
              "check the network between the Pis, then: " + commands.of("up")));
    } else if (hasMajority() && !isExplained) {
      all.stream()
          .filter(status -> !silent.contains(status.member().label()))
          .flatMap(status -> finding(status, commands).stream())
          .forEach(findings::add);
    }
    return findings;
  }

  private static Optional<Finding> finding(MemberStatus status, OwnersCommands commands) {
    String name = status.member().label();
    String repair = commands.repair(List.of(name));
    if (!status.healthy()) {
      String why = SafeText.text(String.join("; ", status.errors()), 300);
      return Optional.of(
          status.wasAsked()
              ? new Finding(
                  Finding.Severity.FAILURE, "%s is not healthy: %s".formatted(name, why), repair)
              : new Finding(Finding.Severity.UNKNOWN, name + " " + why, commands.of("up")));
    }
    return Optional.of(
            new Finding(Finding.Severity.WARNING, name + " has not finished joining", repair))
        .filter(any -> status.member().learner());
  }
}
