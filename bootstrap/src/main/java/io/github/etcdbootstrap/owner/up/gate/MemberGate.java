package io.github.etcdbootstrap.owner.up.gate;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.owner.up.host.HostReport;
import io.github.etcdbootstrap.owner.up.host.ListedMembers;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Issues the permits without which `up` cannot stop, restart, switch off or erase a member. Ask
 * just before the action. The members come from etcd's own list, never from the hosts that were
 * typed or have answered. A member that is known to be down always gets a permit to stop. One that
 * cannot be asked may still vote, so another member has to show all other voters up.
 *
 * <p>The commands `apply`, `defrag` and `leave` on a host need no permit: they go through the
 * member's own `SafeRestart` and `QuorumCheck`. A lockout uses only these for etcd, and interrupts
 * K3s on purpose. So do the jobs in {@link Interruption}, and the removal of the whole cluster
 * ({@link #toEraseCluster}).
 */
public final class MemberGate {

  private MemberGate() {}

  /** The jobs that interrupt the cluster on purpose, each after its own question. */
  public enum Interruption {
    /** A restart in a cluster of one or two members. The other member must still be up. */
    SMALL_CLUSTER,
    /** A restore, which stops all members and needs no list from etcd. */
    RESTORE,
    /** The shutdown of all Pis, which must also work without a majority. */
    SHUTDOWN
  }

  /**
   * Permits a host to go down if etcd does not need it, by its own account.
   *
   * @throws HostFailure if etcd needs it, or if that cannot be found out
   */
  public static StopPermit toStop(ReachedHost host) {
    return toStop(host, List.of(), Set.of());
  }

  /**
   * Permits a host to go down if etcd does not need it, or for an interruption.
   *
   * @param others the members that are asked if its own etcd cannot be
   * @param announced the interruptions that the owner has been told of, and has agreed to
   * @throws HostFailure if etcd needs it, or if that cannot be found out
   */
  public static StopPermit toStop(
      ReachedHost host, List<ReachedHost> others, Set<Interruption> announced) {
    if (!announced.contains(Interruption.RESTORE) && !announced.contains(Interruption.SHUTDOWN)) {
      requireNotNeeded(host, others, announced.contains(Interruption.SMALL_CLUSTER));
    }
    return new StopPermit(host);
  }

  /**
   * Checks that no volumes are being copied or restored, for which any of these hosts may be a
   * store.
   *
   * @throws HostFailure if some are
   */
  public static void requireNoCopying(List<ReachedHost> hosts) {
    HostTasks.forEach(
        hosts,
        host -> {
          if (!host.ask("the state of its volumes", HostScript.UPDATE.call("copying")).isBlank()) {
            throw new HostFailure(
                host.problem(
                    "volumes of K3s are being copied or restored there",
                    "run the same command again when that has finished"));
          }
        });
  }

  /**
   * Returns the number of voters if etcd would pause without this host, and has only one or two.
   */
  public static Optional<Integer> smallCluster(ReachedHost host) {
    return GateAnswer.of(host).smallCluster();
  }

  /**
   * Refuses in a plan the restarts that these members would refuse themselves, because the Pi of
   * another voter is off. The run may bring any other voter back first.
   */
  public static void foreseeRestarts(List<ReachedHost> hosts, Fleet fleet) {
    if (hosts.isEmpty() || fleet.survey().missing().isEmpty()) {
      return;
    }
    GateAnswer answer = GateAnswer.of(hosts.get(0));
    if (answer.isUp() && !answer.down().isEmpty()) {
      String down = Enumeration.and(answer.down());
      throw StepFailure.refused(
          Refusal.stands(
              "etcd needs a restart on %s, but without %s the cluster could lose its quorum"
                  .formatted(ReachedHost.names(hosts), down),
              "switch on or repair %s, then run the same command again".formatted(down)));
    }
  }

  private static void requireNotNeeded(
      ReachedHost host, List<ReachedHost> others, boolean mayPause) {
    GateAnswer answer = GateAnswer.of(host);
    if (answer.knowsNothing()) {
      if (mayPause) {
        return;
      }
      answer = askOthers(host, others).orElse(answer);
    }
    if (!answer.isPermitted()) {
      throw new HostFailure(answer.problem(host));
    }
    if (answer.smallCluster().isPresent() && !mayPause) {
      throw new HostFailure(
          host.problem(
              "not taken down, because etcd has no quorum without it",
              "add Pis until there are three members"));
    }
  }

  /** Returns what the first member that is up says about a host. */
  private static Optional<GateAnswer> askOthers(ReachedHost host, List<ReachedHost> others) {
    for (ReachedHost other : others) {
      try {
        GateAnswer answer = GateAnswer.of(other);
        if (answer.isUp()) {
          return Optional.of(answer.about(host.name()));
        }
      } catch (HostFailure e) {
        // The next one may answer. If none does, the host stays on.
      }
    }
    return Optional.empty();
  }

  /**
   * Permits the erasure of a host that has left the cluster, or was never a member.
   *
   * @param others hosts that may be members
   * @throws HostFailure if they still list it, or if it has had an etcd and none of them can be
   *     asked
   */
  public static ErasePermit toErase(ReachedHost host, List<ReachedHost> others) {
    ListedMembers members = ListedMembers.of(others);
    if (members.has(host)) {
      throw new HostFailure(
          host.problem(
              "nothing was deleted there, because the cluster still lists it as a member",
              "run the same command again"));
    } else if (!members.areKnown() && hasEtcd(host.report())) {
      throw new HostFailure(
          host.problem(
              "nothing was deleted there, because no quorum can confirm that it" + " has left",
              "switch the others on, then run the same command again"));
    }
    return new ErasePermit(host, false);
  }

  private static boolean hasEtcd(HostReport report) {
    return report.hasData() || report.mayHaveRunEtcd() || !report.tokens().isEmpty();
  }

  /** Permits the erasure of all hosts; empty unless the owner has typed the cluster's name. */
  public static Optional<List<ErasePermit>> toEraseCluster(
      String cluster, String typedName, List<ReachedHost> hosts) {
    return typedName.equals(cluster)
        ? Optional.of(hosts.stream().map(host -> new ErasePermit(host, true)).toList())
        : Optional.empty();
  }
}
