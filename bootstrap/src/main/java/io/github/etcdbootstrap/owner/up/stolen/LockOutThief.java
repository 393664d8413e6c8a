package io.github.etcdbootstrap.owner.up.stolen;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.seed.CaRotation.State;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job.LockoutJob;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.login.StolenKeys;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.StepRefused;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.volumes.VolumeBackupSetup;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes stolen ssh keys and a stolen member, and begins to replace all keys. This is the first
 * part of a {@link Lockout}. Without a theft, it takes ssh keys that were stolen earlier off hosts
 * that still let them in.
 *
 * @param reported the theft that the owner reports with this run
 * @param yes true if the owner is not asked
 */
public record LockOutThief(
    UpContext context, Optional<LockoutJob> reported, boolean yes, Clock clock)
    implements FleetStep {
  /**
   * The theft that the owner has reported.
   *
   * @param member the stolen member, if it was one
   * @param agent the stolen agent, if it was one
   * @param left the hosts that stay
   */
  private record Report(
      Optional<StolenMember> member, Optional<StolenAgent> agent, HostSurvey left) {}

  @Override
  public StepPlan plan(Fleet fleet) {
    Optional<Theft> running = Theft.read(context.seed().folder());
    if (running.isPresent()) {
      HostSurvey others =
          running
              .get()
              .member()
              .map(member -> new StolenMember(context, member).without(fleet.survey()))
              .orElse(fleet.survey());
      return StepPlan.changes(
          List.of("continue to lock out " + running.get().words()), fleet.with(others));
    } else if (reported.isEmpty()) {
      return StepPlan.ofHosts(stolenKeys()::plan, fleet);
    }
    HostSurvey survey = fleet.survey().settled(clock, context.view());
    Report report = read(survey);
    return refusal(report, survey, withAgents(List.of()))
        .map(StepPlan::refused)
        .orElseGet(
            () ->
                StepPlan.changes(
                    List.of(new LockoutPrompt(theft(report), report.left.hosts()).description()),
                    fleet.with(report.left)));
  }

  @Override
  public Fleet run(Fleet before) {
    UpSeed seed = context.seed();
    boolean isRunning = Lockout.isRunning(seed);
    if (!isRunning && reported.isEmpty()) {
      boolean isRemoved = stolenKeys().removeFrom(before.hosts());
      return isRemoved ? before : before.withExit(ExitCode.CHANGES_PENDING);
    }
    // The stolen member may have been the leader.
    Fleet fleet = before.with(before.survey().settled(clock, context.view()));
    if (!isRunning && !report(fleet.survey())) {
      throw new StepRefused();
    }
    Theft theft = Theft.read(seed.folder()).orElseThrow();
    Progress view = context.view();
    if (fleet.isFirstPass()) {
      view.say("locking out " + theft.words());
    }
    Optional<StolenMember> stolen = theft.member().map(member -> new StolenMember(context, member));
    HostSurvey others = stolen.map(member -> member.without(fleet.survey())).orElse(fleet.survey());
    if (!removeThief(stolen, others.hosts())) {
      // The cluster may need a repair before this can succeed. But while new keys are being handed
      // out, a repair would copy them to where the thief can read them.
      boolean mayRepair = isRunning && seed.maker().next().state().isEmpty();
      return StepRefused.unless(mayRepair, fleet.with(others).withExit(ExitCode.REFUSED));
    }
    if (Lockout.needsAuthority(seed)) {
      seed.maker().makeNext();
    }
    return fleet.with(others);
  }

  /** Removes stolen ssh keys and the stolen member. Returns false if that fails, and says why. */
  private boolean removeThief(Optional<StolenMember> stolen, List<ReachedHost> others) {
    StolenKeys keys = stolenKeys();
    try {
      // Without stolen ssh keys, nothing on the agents is in the way.
      return (keys.all().isEmpty() || keys.removeFrom(withAgents(others)))
          && stolen
              .filter(StolenMember::isInSeed)
              .map(member -> member.remove(others))
              .orElse(true);
    } catch (HostFailure e) {
      context.view().end();
      context.view().say(e.problem());
      return false;
    }
  }

  private StolenKeys stolenKeys() {
    return new StolenKeys(context.seed().folder(), context.view(), context.terminal());
  }

  /** Adds the agents that answer: a thief who can log in there could fetch the new keys of K3s. */
  private List<ReachedHost> withAgents(List<ReachedHost> members) {
    List<Destination> logins = List.copyOf(new AgentList(context.seed().folder()).all().values());
    HostSurvey agents = HostSurvey.of(context.ssh(), logins, context.terminal(), context.view());
    return Stream.concat(members.stream(), agents.hosts().stream()).toList();
  }

  /** Asks the owner, removes stolen ssh keys, and notes what the other old keys are. */
  private boolean report(HostSurvey survey) {
    Progress view = context.view();
    Report report = read(survey);
    List<ReachedHost> agents = withAgents(List.of());
    Optional<Refusal> refusal = refusal(report, survey, agents);
    view.end();
    if (refusal.isPresent()) {
      view.say(refusal.get());
      return false;
    }
    List<ReachedHost> members = report.left.hosts();
    Theft theft = theft(report);
    if (!new LockoutPrompt(theft, members).isConfirmed(view, yes, context.terminal())
        || theft.isSshDone()
            && !stolenKeys().ask(Stream.concat(members.stream(), agents.stream()).toList())) {
      return false;
    }
    List<String> tokens = K3sKeys.tokensOf(members);
    report.agent.ifPresent(StolenAgent::remove);
    VolumeBackupSetup.replacePasswords(context.seed().folder(), theft.node());
    theft.report(context.seed().folder(), tokens);
    view.resume(members);
    return true;
  }

  private Report read(HostSurvey survey) {
    Optional<String> typed = reported.flatMap(LockoutJob::stolen);
    Optional<StolenAgent> agent = typed.flatMap(name -> StolenAgent.of(context, name));
    Optional<StolenMember> member =
        typed.filter(name -> agent.isEmpty()).map(name -> StolenMember.of(context, name));
    return new Report(member, agent, member.map(m -> m.without(survey)).orElse(survey));
  }

  /**
   * Returns why nobody can be locked out now.
   *
   * @throws BadInput if there is a new authority that may be stolen too
   */
  private Optional<Refusal> refusal(Report report, HostSurvey survey, List<ReachedHost> agents) {
    Optional<Refusal> refusal =
        report
            .member
            .flatMap(member -> member.refusal(survey))
            .or(() -> report.agent.flatMap(host -> host.refusal(agents)));
    refuseNextAuthority(report.member.isPresent());
    return refusal;
  }

  private Theft theft(Report report) {
    List<ReachedHost> members =
        report.left.hosts().stream()
            .sorted(Comparator.comparing(host -> !host.report().isHealthy()))
            .toList();
    Optional<Member> member = report.member.map(StolenMember::member);
    K3sNodes nodes = members.stream().findFirst().map(K3sNodes::of).orElse(K3sNodes.NONE);
    Optional<String> node =
        report.agent.map(host -> host.nodeIn(nodes)).or(() -> member.map(m -> nodeOf(m, nodes)));
    String keys = members.stream().findFirst().map(K3sKeys::keysOf).orElse("");
    String authority =
        members.stream()
            .map(K3sKeys::authorityOf)
            .filter(sum -> !sum.isEmpty())
            .findFirst()
            .orElse("");
    return new Theft(!yes, member, node, keys, authority, false);
  }

  /** Returns the name by which K3s lists a member. */
  private static String nodeOf(Member member, K3sNodes nodes) {
    return nodes
        .nodeOn(member.name().value(), member.address().value())
        .orElse(member.name().value());
  }

  /**
   * Refuses to use certificates that were made before the theft of a laptop and have not been used
   * yet.
   */
  private void refuseNextAuthority(boolean isMember) {
    UpSeed seed = context.seed();
    if (!isMember && seed.maker().next().state().filter(State.WAITING::equals).isPresent()) {
      String next = seed.folder().nameOf("next");
      throw new BadInput(
          next + " has a new CA from before the theft, which may be stolen too",
          "delete that folder, and %s/next; then run this again"
              .formatted(seed.maker().authorityPlace()));
    }
  }
}
