package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Voter;
import io.github.etcdbootstrap.core.seed.MemberIdentity;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job.RestoreJob;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.UnfinishedCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The members that do not answer at a restore. Any of them may have the newest data, and only the
 * owner knows whether it is gone or merely unplugged.
 *
 * @param all the members that were not reached, with or without a line in cluster.yml
 * @param gone the members that the owner has named with `--lost`
 * @param reasons why they were not reached, where that is known
 * @param locked why the members that are on cannot be used, such as a changed host key
 */
record UnreachedMembers(
    OldVoters voters,
    List<Voter> all,
    List<Voter> gone,
    Map<Voter, String> reasons,
    Map<Voter, Problem> locked) {
  /**
   * Finds the silent members. A member that answers is never gone, whatever was typed.
   *
   * @param typed the values of `--lost`: names, addresses or logins
   * @throws BadInput if one of them is not a member
   */
  static UnreachedMembers of(
      ClusterSpec spec, OldVoters voters, HostSurvey survey, List<String> typed) {
    List<Voter> silent = new ArrayList<>(voters.all());
    silent.removeAll(membersOn(spec, survey.hosts()));
    List<Voter> known = Stream.concat(voters.all().stream(), voters.former().stream()).toList();
    List<Voter> gone = typed.stream().map(name -> find(spec, known, name)).toList();
    Map<Voter, String> reasons = new HashMap<>();
    voters
        .unlisted()
        .forEach(
            voter ->
                reasons.put(
                    voter, "it is not in cluster.yml, but deleting a line removes no member"));
    Map<Voter, Problem> locked = new HashMap<>();
    for (HostSurvey.Missing host : survey.missing()) {
      for (Member member : spec.members().stream().filter(host.destination()::leadsTo).toList()) {
        reasons.putIfAbsent(Voter.of(member), host.problem().cause());
        if (host.isAlive()) {
          locked.put(Voter.of(member), host.problem());
        }
      }
    }
    return new UnreachedMembers(voters, silent, gone, reasons, locked);
  }

  static List<Voter> membersOn(ClusterSpec spec, List<ReachedHost> hosts) {
    return hosts.stream()
        .flatMap(host -> MemberIdentity.likeliest(spec, host.identity()).stream())
        .map(Voter::of)
        .toList();
  }

  private static Voter find(ClusterSpec spec, List<Voter> known, String typed) {
    return known.stream()
        .filter(voter -> voter.isCalled(typed))
        .findFirst()
        .orElseThrow(
            () ->
                new BadInput(
                    "--lost %s: this is not a member of %s"
                        .formatted(SafeText.text(typed), spec.cluster()),
                    "pass one member with each --lost. Members: "
                        + String.join(", ", Voter.names(known))));
  }

  /** Returns the silent members that may come back. */
  List<Voter> expected() {
    return all.stream().filter(member -> !gone.contains(member)).toList();
  }

  /** Returns the names of the silent members that may come back. */
  String expectedNames() {
    return String.join(", ", Voter.names(expected()));
  }

  /** Returns a line for each silent member. */
  List<Remedy> lines() {
    return all.stream().map(this::line).toList();
  }

  private Remedy line(Voter member) {
    if (gone.contains(member)) {
      return Remedy.of("%s is gone, so its data is not used.", member.name());
    } else if (locked.containsKey(member)) {
      return Remedy.of(
          "%s is on, but cannot be used yet, and may have newer data%s\n%s",
          member.name(), reason(member), MessageText.toDo(locked.get(member).remedy()));
    }
    return Remedy.of(
        "%s does not answer, and may have newer data%s", member.name(), reason(member));
  }

  private String reason(Voter member) {
    return reasons.containsKey(member) ? " (%s)".formatted(reasons.get(member)) : "";
  }

  /** Refuses a restore for which only the silent members can have any data. */
  Refusal withoutOtherData(String snapshots, UnfinishedCommand next) {
    return Refusal.stands(
        "only %s can have the data: the other cards are new, and there is no snapshot in %s"
            .formatted(expectedNames(), snapshots),
        Remedy.of(switchOn()),
        next.withoutQuestion(RestoreJob.of("FILE")).after("or name a snapshot: "));
  }

  /** Returns the advice that loses no data. */
  String switchOn() {
    if (locked.keySet().containsAll(expected())) {
      return "fix the login to %s as shown above, then run the same command again"
          .formatted(expectedNames());
    }
    return "switch on and connect %s, then run the same command again".formatted(expectedNames());
  }

  /**
   * Returns the advice to restore without all silent members.
   *
   * @param file the backup; none for the newest data
   */
  Remedy declareGone(Optional<String> file, UnfinishedCommand next) {
    RestoreJob job = new RestoreJob(file, Voter.names(all));
    return Remedy.when(
        "or, only if %s %s gone for good: "
            .formatted(expectedNames(), expected().size() == 1 ? "is" : "are"),
        "%s",
        next.withoutQuestion(job));
  }
}
