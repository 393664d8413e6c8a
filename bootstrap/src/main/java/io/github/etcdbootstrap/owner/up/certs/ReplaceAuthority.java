package io.github.etcdbootstrap.owner.up.certs;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.seed.CaRotation.State;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job.LockoutJob;
import io.github.etcdbootstrap.owner.up.host.ListedMembers;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.k3s.K3sTrust;
import io.github.etcdbootstrap.owner.up.restore.RestoreDecision;
import io.github.etcdbootstrap.owner.up.seed.TrustUpdate;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.stolen.Lockout;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Moves a cluster to another certificate authority, in one pass of `up` for each state of its seed.
 * A state begins only when every member uses the certificates of the one before.
 *
 * @param restore while it is wanted, the authority stays as it is
 * @param yes whether K3s may be restarted without a question
 */
public record ReplaceAuthority(UpContext context, RestoreDecision restore, boolean yes)
    implements FleetStep {
  private static final String ALSO_STOLEN =
      "If somebody has the old keys, they may also have the token and kubeconfig of K3s, which give"
          + " full access to it. To replace these too: ";

  /** A member that joins in these states has only a certificate of the old authority. */
  private static final Set<State> BOTH = EnumSet.of(State.TRUSTED, State.IN_USE);

  @Override
  public Changes changes(Fleet fleet) {
    return state()
        .map(
            state ->
                Changes.of(List.of(state.nextStep()), now -> leave(state, now)).leadingToMore())
        .orElse(Changes.NONE);
  }

  private UpSeed seed() {
    return context.seed();
  }

  private Optional<State> state() {
    return seed().maker().next().state();
  }

  /**
   * Goes on to the next state if all members are ready for it. The first pass may fix what is
   * missing; after that, it stops the change.
   */
  private Changes leave(State found, Fleet fleet) {
    if (restore.isWanted(fleet.hosts())) {
      return anotherPass(fleet);
    } else if (BOTH.contains(found)) {
      seed().maker().makeNext();
    }
    // The certificates of a new member set the seed back by a step.
    State state = state().orElseThrow();
    List<Problem> missing = membershipProblems(seed().spec().orElseThrow(), fleet.survey());
    List<TrustUpdate> members =
        missing.isEmpty()
            ? HostTasks.map(fleet.hosts(), host -> TrustUpdate.of(host, fleet.isFirstPass()))
            : List.of();
    members.forEach(host -> host.problem(seed()).ifPresent(missing::add));
    if (!missing.isEmpty()) {
      return fleet.isFirstPass()
          ? anotherPass(fleet)
          : Changes.NONE.thenRun(() -> missing.forEach(context.view()::say));
    }
    return state == State.TRUSTED
        ? trust().before(now -> advance(state, now), members)
        : advance(state, fleet);
  }

  private Changes advance(State state, Fleet fleet) {
    seed().maker().next().advance();
    context.view().say(state.nextStep());
    if (Lockout.needsAuthority(seed())) {
      context.view().say("the new CA is older than the lockout, so it is replaced as well");
      return Changes.found(fleet.withNext(Optional.of(State.WAITING.nextStep())));
    }
    if (state == State.ONLY_TRUSTED
        && !Lockout.isRunning(seed())
        && Stream.of(Seed.K3S_TOKEN, Seed.KUBECONFIG)
            .anyMatch(file -> seed().folder().read(file).isPresent())) {
      context.view().say(LockoutJob.KEYS_ONLY.asRemedy().after(ALSO_STOLEN));
    }
    return anotherPass(fleet);
  }

  private Changes anotherPass(Fleet fleet) {
    return Changes.found(fleet.withNext(fleet.next().or(() -> state().map(State::nextStep))));
  }

  /** An owner who locks out a thief has agreed to all restarts of K3s. */
  private K3sTrust trust() {
    boolean isLockout = Lockout.isRunning(seed());
    return new K3sTrust(context, yes || isLockout, isLockout);
  }

  /** A member that misses a step would trust no other member when it is back. */
  private List<Problem> membershipProblems(ClusterSpec spec, HostSurvey survey) {
    List<Problem> problems = new ArrayList<>();
    survey.missing().forEach(missing -> problems.add(missing.problem()));
    Optional<ListedMembers> members = survey.hosts().stream().findFirst().map(ReachedHost::members);
    if (members.isPresent() && !members.get().areKnown()) {
      problems.add(
          new Problem(
              "etcd does not list its members, so its CA stays as it is",
              Remedy.of("check that a quorum of members is on, then run: %s", Remedies.UP)));
    }
    members.stream()
        .flatMap(listed -> listed.all().stream())
        .filter(m -> spec.members().stream().noneMatch(m::hasNameOrAddressOf))
        .forEach(listed -> problems.add(unknown(listed)));
    return problems;
  }

  private Problem unknown(ListedMember member) {
    return new Problem(
        "the cluster has a member that is not in %s: %s, %s"
            .formatted(seed().inventoryFile(), member.name(), String.join(", ", member.peerUrls())),
        "add it there, or remove it from the cluster. On any host: etcdctl member remove "
            + member.id());
  }
}
