package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.SeedComparison;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.NetworkErrors;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.Observer;
import io.github.etcdbootstrap.member.membership.DisasterRecovery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives {@link SeedComparison} what a run on a Pi sees of the cluster. It can only refuse. */
record SeedCheck(World world, NodeConfig config, Facts facts) {
  /** Returns the plan, or the refusal of a seed that does not fit the running cluster. */
  Plan judge(Plan plan) {
    // The owner does not edit the card's own copy, and it must always repair this host.
    if (plan.isEmpty()
        || world.seed().isOnCard() && plan.refusal().isEmpty()
        || facts.options().leave()) {
      return plan;
    }
    // The rules of membership take such an etcd for another cluster, or for one without a quorum.
    ClusterWithoutTls plain = new ClusterWithoutTls(facts, config);
    boolean isRefusedAsUnknown =
        plan.refusal().isPresent() && plan.row().filter(row -> row > 1).isPresent();
    if (isRefusedAsUnknown && plain.runsEverywhere()) {
      return plan.refusedInstead(plain.refusal());
    }
    Optional<Refusal> refusal =
        plan.refusal().isPresent() ? otherAuthority(plan) : mistypedAddress();
    return refusal.map(plan::refusedInstead).orElse(plan);
  }

  /**
   * Names a line for this very host with an address that it lacks, while its member is healthy at
   * another.
   */
  static Optional<Refusal> ofOwnAddress(World world, NodeConfig config) {
    Host.Identity host = world.host().identity();
    if (host.interfaceOf(config.self().address()).isPresent()
        || !world.cluster().ownHealth(config.endpoints().metrics()).healthy()) {
      return Optional.empty();
    }
    String conf = world.host().look(Layout.CONF).content().map(Content::text).orElse("");
    List<Member> running =
        host.addresses().stream()
            .map(Host.NetworkAddress::address)
            .filter(address -> conf.contains("//" + address.inUrl() + ":2380"))
            .map(address -> new Member(config.self().name(), address))
            .limit(1)
            .toList();
    return comparison(world, config)
        .ofAddresses(running, () -> SeedComparison.healthyAmong(world.cluster().statusesOfAll()));
  }

  private static SeedComparison comparison(World world, NodeConfig config) {
    return new SeedComparison(config.spec(), world.seed().place());
  }

  /** Only a cluster.yml that this card does not have yet is worth asking the members. */
  private Optional<Refusal> mistypedAddress() {
    Optional<Content> kept = facts.file(Layout.KEPT_SEED.child(ClusterSpec.FILE)).content();
    boolean isKnown = kept.equals(Optional.ofNullable(facts.seed().texts().get(ClusterSpec.FILE)));
    boolean hasSilentMember =
        facts
            .statuses()
            .anyMatch(status -> status.member().published() && status.version().isEmpty());
    boolean wasNobodyAsked = facts.peers().isEmpty();
    if (isKnown || config.others().isEmpty()) {
      return Optional.empty();
    }
    List<MemberStatus> statuses =
        wasNobodyAsked || hasSilentMember
            ? world.cluster().statusesOfAll()
            : facts.statuses().toList();
    List<Member> healthy = SeedComparison.healthyAmong(statuses);
    // This host has the address in its own line, so its member is really moving.
    List<Member> others =
        healthy.stream().filter(member -> !member.name().equals(config.self().name())).toList();
    return comparison(world, config).ofAddresses(others, () -> healthy);
  }

  /**
   * The rules of membership refuse such a seed too, but take it for a fault of the data or the
   * peers.
   */
  private Optional<Refusal> otherAuthority(Plan refused) {
    List<PeerPage> pages = facts.peers().stream().flatMap(Facts.Peers::pages).toList();
    List<Member> foreign =
        new ArrayList<>(
            pages.stream()
                .filter(page -> NetworkErrors.isOtherCa(page.reason()))
                .map(PeerPage::peer)
                .toList());
    if (hasDataOfOtherAuthority() && !foreign.contains(config.self())) {
      foreign.add(0, config.self());
    }
    boolean isTrustedByAny = pages.stream().anyMatch(PeerPage::readable);
    if (refused.row().isEmpty() || foreign.isEmpty() || isTrustedByAny) {
      return Optional.empty();
    }
    Refusal refusal = comparison(world, config).ofAuthority(foreign);
    List<Remedy> ways = new ArrayList<>(refusal.remedies());
    if (foreign.contains(config.self())) {
      ways.add(
          Remedy.here(
              "only to give up this Pi's data, type this here, then run again: ",
              "rc-service etcd stop; " + new DisasterRecovery(facts, config).giveUpData()));
    }
    return Optional.of(refusal.withRemedies(ways));
  }

  private boolean hasDataOfOtherAuthority() {
    return facts.data().hasWal()
        && Observer.isOfAnotherAuthority(world, config, facts.files(), facts.seed());
  }
}
