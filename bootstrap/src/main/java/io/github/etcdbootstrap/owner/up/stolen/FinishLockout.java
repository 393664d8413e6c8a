package io.github.etcdbootstrap.owner.up.stolen;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Replaces the keys of K3s once etcd has another certificate authority, and proves that the old
 * keys are useless. This is the last part of a {@link Lockout}.
 *
 * @param setUpAgents gives K3s' new token to all agents, from these members, and returns an exit
 *     code
 */
public record FinishLockout(
    UpContext context, Clock clock, ToIntFunction<List<ReachedHost>> setUpAgents)
    implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return StepPlan.changes(
        Theft.read(context.seed().folder())
            .map(
                theft ->
                    "finish the lockout: replace K3s' keys, and prove that the old keys are refused")
            .stream()
            .toList(),
        fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    UpSeed seed = context.seed();
    Progress view = context.view();
    Optional<Theft> pending = Theft.read(seed.folder());
    if (pending.isEmpty()) {
      return fleet;
    }
    Theft theft = pending.get();
    List<ReachedHost> members = fleet.hosts();
    if (fleet.exit() != ExitCode.OK || members.isEmpty() || Lockout.needsAuthority(seed)) {
      return leaveUnfinished(fleet.withExit(ExitCode.CHANGES_PENDING));
    }
    if (!theft.isK3sDone() && !replaceKeysOfK3s(theft, members) || !areOldKeysRefused(members)) {
      return leaveUnfinished(fleet.withExit(ExitCode.FAILED));
    }
    view.end();
    int ended = setUpAgents.applyAsInt(members);
    new RemainingAccess(context, theft, members, clock.now()).tell();
    Theft.close(seed.folder());
    return fleet.withExit(ended);
  }

  /** Repairs the agents, which must not wait for the lockout, and says that it is not done. */
  private Fleet leaveUnfinished(Fleet fleet) {
    try {
      List<ReachedHost> members = fleet.usable();
      boolean mayJoin = !members.isEmpty() && !isReplacingKeysOfK3s(members.get(0));
      return mayJoin ? fleet.withExit(setUpAgents.applyAsInt(members)) : fleet;
    } finally {
      context.view().say(Lockout.notDone(context));
    }
  }

  /** Returns true while the servers may have different keys, so that no agent could join. */
  private boolean isReplacingKeysOfK3s(ReachedHost member) {
    Theft theft = Theft.read(context.seed().folder()).orElseThrow();
    return !theft.isK3sDone()
        && !theft.k3sKeys().equals(Theft.CHANGING_KEYS)
        && !theft.k3sKeys().equals(K3sKeys.keysOf(member));
  }

  private boolean replaceKeysOfK3s(Theft noted, List<ReachedHost> members) {
    UpSeed seed = context.seed();
    Theft theft =
        noted.k3sKeys().equals(Theft.CHANGING_KEYS)
            ? noted.withK3sKeys(K3sKeys.keysOf(members.get(0)), seed.folder())
            : noted;
    boolean isReplaced = new K3sKeys(seed, theft, context.view(), clock.now()).replace(members);
    if (isReplaced) {
      theft.withK3sDone(seed.folder());
    }
    return isReplaced;
  }

  private boolean areOldKeysRefused(List<ReachedHost> members) {
    UpSeed seed = context.seed();
    context.view().resume(members);
    return new OldKeys(Theft.folder(seed.folder()), seed.spec().orElseThrow(), context.view())
        .areRefused(members.get(0));
  }
}
