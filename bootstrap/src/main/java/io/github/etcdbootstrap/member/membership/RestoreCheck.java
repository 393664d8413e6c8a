package io.github.etcdbootstrap.member.membership;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Renumbering;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.Facts;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether this host may restore the cluster from one copy of its data, for the command
 * `restore`.
 */
public record RestoreCheck(Facts facts, NodeConfig config) implements Evidence {

  /**
   * Returns why this host must not restore the cluster; empty if it may, once the owner has given
   * up the silent members.
   */
  public static Optional<Refusal> refusal(Facts facts, NodeConfig config) {
    return new RestoreCheck(facts, config).refusal();
  }

  /** Returns the other members that run, although they are not a majority. */
  public static List<Member> running(Facts facts, NodeConfig config) {
    return Evidence.of(facts, config).running();
  }

  /**
   * A restore has written its birth into the seed, so that any run can complete it. It is no longer
   * needed once other members have joined.
   */
  public static boolean isBegun(Facts facts, NodeConfig config) {
    Optional<EtcdId> restored = restoredHere(facts, config);
    boolean runsAlone =
        facts.health().healthy() && !hasOthers(facts.peers().flatMap(Facts.Peers::list));
    return restored.isPresent() && (facts.data().restoredCluster().equals(restored) || runsAlone);
  }

  /**
   * An etcd runs here with restored data, and has no leader yet. It is alone in its cluster, so it
   * may only just have been started, by a run that was interrupted.
   */
  public static boolean mayBeStarting(Facts facts, NodeConfig config) {
    Optional<EtcdId> restored = restoredHere(facts, config);
    return !facts.service().pids().isEmpty()
        && !facts.health().healthy()
        && !hasOthers(facts.peers().flatMap(peers -> peers.own().list()))
        && restored.isPresent()
        && facts.data().cluster().equals(restored);
  }

  private static boolean hasOthers(Optional<MemberList> list) {
    return list.filter(l -> l.members().size() > 1).isPresent();
  }

  private static Optional<EtcdId> restoredHere(Facts facts, NodeConfig config) {
    return facts
        .seed()
        .birth()
        .filter(Birth::observed)
        .filter(b -> b.by().equals(config.self().name().value()) && b.founders().size() == 1)
        .map(Birth::clusterId);
  }

  private Optional<Refusal> refusal() {
    IdentityCheck identity = new IdentityCheck(facts, config);
    return new DataLocation(facts, config)
        .problem()
        .or(identity::anotherMember)
        .or(new FoundingRules(facts, config)::seedIsNeeded)
        .or(this::unusableSeed)
        .or(this::oldClusterIsBack)
        .or(this::majorityAnswers)
        .or(identity::foreignData);
  }

  private Optional<Refusal> unusableSeed() {
    return seed().writable()
        ? seed()
            .unreadableBirth()
            .filter(problem -> seed().halfReplacedBirth().isEmpty())
            .map(Refusal::stands)
        : Optional.of(
            Refusal.stands(
                "the seed in %s is read-only, but the restored cluster's identity must be written there"
                    .formatted(seed().place()),
                "mount it writable, then run again"));
  }

  /**
   * A restore on this host was interrupted after it had given the cluster up, but before it wrote
   * the new birth. If that cluster has a quorum again, no run accepts it and no restore may replace
   * it.
   */
  private Optional<Refusal> oldClusterIsBack() {
    Optional<EtcdId> old = seed().halfReplacedBirth().map(Birth::clusterId);
    boolean wasInterruptedHere = old.isPresent() && data().restoredCluster().isPresent();
    if (!wasInterruptedHere || !hasQuorum(old.get()) || hasSuccessor(old.get())) {
      return Optional.empty();
    }
    return Optional.of(
        Refusal.stands(
            "the cluster has a quorum again, so the interrupted restore is not needed",
            describePeers(),
            Remedy.of(
                "in %s, delete the birth-*.yml that is the same as birth.yml; keep birth.yml",
                seed().place()),
            Remedy.of("then run %s on each host", Remedy.PROGRAM)));
  }

  private boolean hasQuorum(EtcdId cluster) {
    if (facts.health().healthy()) {
      return data().cluster().equals(Optional.of(cluster));
    }
    return facts.quorumOf(cluster).isPresent();
  }

  private boolean hasSuccessor(EtcdId cluster) {
    return facts.peers().stream()
        .flatMap(peers -> peers.lineages().stream())
        .anyMatch(lineage -> lineage.replaces(cluster));
  }

  /** A restore takes a stopped member for a lost one, unless the owner gives it up. */
  private List<String> otherNames() {
    return config.others().stream().map(member -> member.name().value()).toList();
  }

  private Optional<Refusal> majorityAnswers() {
    // If this member is healthy, its peers were not asked.
    if (facts.health().healthy() || facts.peers().flatMap(Facts.Peers::list).isPresent()) {
      return Optional.of(
          Refusal.stands(
              "the cluster has a quorum, so it needs no restore",
              describePeers(),
              Remedy.when("if one member is not healthy, ", "run %s there", Remedy.PROGRAM),
              Remedy.of("to go back to a snapshot, type on every host: rc-service etcd stop"),
              Remedy.of("then, on this one: %s", DisasterRecovery.restore(" FILE", otherNames())),
              Refusal.SEE_STATUS));
    }
    if (isMajorityRunning()
        && Renumbering.of(config, facts.identity(), pages().toList()).isPresent()) {
      return Optional.of(
          Refusal.stands(
              Renumbering.CAUSE,
              describePeers(),
              DisasterRecovery.RENUMBERED.after("to lose nothing, "),
              Remedy.of("or type on every other host: rc-service etcd stop; then run again")));
    }
    return isMajorityRunning()
        ? Optional.of(
            Refusal.mayPass(
                "a quorum of members is up, but does not answer in time: it may be busy",
                describePeers(),
                Remedy.of("run again"),
                Refusal.SEE_STATUS))
        : Optional.empty();
  }
}
