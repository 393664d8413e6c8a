package io.github.etcdbootstrap.member.membership;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Lineage;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.member.facts.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Detects two clusters that run at the same time: a majority of a cluster that was given up runs
 * again, beside the cluster that replaced it. K3s may then write to both. The seed, or the later
 * cluster itself, knows which one is the later.
 *
 * @param lineages what each running member knows of its cluster and of earlier ones
 */
public record TwoClusters(List<Lineage> lineages, Facts.SeedFacts seed, NodeConfig config) {
  /** `restore` raises the revisions of the new cluster by this number. */
  private static final long RAISED_BY = 1_000_000_000;

  static TwoClusters of(Facts facts, NodeConfig config) {
    List<Lineage> lineages = facts.peers().map(Facts.Peers::lineages).orElse(List.of());
    return new TwoClusters(lineages, facts.seed(), config);
  }

  /** Returns the refusal for callers that have only the members' answers. */
  public static Optional<Refusal> among(
      List<Lineage> lineages, Facts.SeedFacts seed, NodeConfig config) {
    TwoClusters clusters = new TwoClusters(lineages, seed, config);
    return clusters.revived().map(clusters::refusal);
  }

  /** Returns the birth of the cluster that replaced this one. */
  Optional<Birth> successor(EtcdId cluster) {
    return seed.birth()
        .filter(birth -> birth.observed() && seed.isEarlier(cluster))
        .or(
            () ->
                givenUp(cluster)
                    .map(Lineage.GivenUp::successor)
                    .filter(birth -> !seed.isEarlier(birth.clusterId()))
                    .filter(
                        birth -> lineages.stream().noneMatch(l -> l.replaces(birth.clusterId())))
                    .findFirst());
  }

  private Stream<Lineage.GivenUp> givenUp(EtcdId cluster) {
    return lineages.stream()
        .flatMap(lineage -> lineage.predecessors().stream())
        .filter(before -> before.cluster().equals(cluster));
  }

  /** Returns the cluster that was given up but has a running majority again. */
  Optional<EtcdId> revived() {
    return lineages.stream()
        .filter(Lineage::hasMajority)
        .map(Lineage::cluster)
        .filter(cluster -> successor(cluster).isPresent())
        .findFirst();
  }

  boolean hasMajority(EtcdId cluster) {
    return of(cluster).anyMatch(Lineage::hasMajority);
  }

  private Stream<Lineage> of(EtcdId cluster) {
    return lineages.stream().filter(lineage -> lineage.cluster().equals(cluster));
  }

  /** Returns the same message on each host of both clusters. */
  Refusal refusal(EtcdId old) {
    Birth later = successor(old).orElseThrow();
    List<String> running = names(lineage -> lineage.cluster().equals(old));
    List<String> itsOwn = names(lineage -> lineage.cluster().equals(later.clusterId()));
    List<String> seen =
        List.of(
            "the later cluster %s was started on %s at %s, and runs on %s"
                .formatted(
                    later.clusterId(),
                    later.by(),
                    TimeFormat.utc(later.when()),
                    itsOwn.isEmpty() ? "no host that answers" : String.join(", ", itsOwn)),
            "the earlier cluster %s runs on %s%s"
                .formatted(old, String.join(", ", running), writtenSince(old, later)),
            "a host that joins the later cluster keeps its earlier data in %s/aside"
                .formatted(config.dataDir()));
    List<Remedy> commands = new ArrayList<>();
    if (!hasMajority(later.clusterId())) {
      commands.add(lacksMajority(itsOwn, later));
    }
    running.forEach(name -> commands.add(Remedy.on(name, "apply --rejoin")));
    return Refusal.stands(
        "two clusters run at the same time: the abandoned one has regained its quorum",
        seen,
        commands);
  }

  private Remedy lacksMajority(List<String> itsOwn, Birth later) {
    if (itsOwn.isEmpty()) {
      return Remedy.of("switch on %s, and run %s there", later.by(), Remedy.PROGRAM);
    }
    return Remedy.when("only if they are gone for good, ", Remedy.on(itsOwn.get(0), "restore"))
        .after("the later cluster has no quorum: put the cards of its other members back in; ");
  }

  private List<String> names(Predicate<Lineage> which) {
    return lineages.stream().filter(which).map(l -> l.member().name().value()).toList();
  }

  /**
   * Returns how many changes only the earlier cluster has. Revisions count changes, and both
   * clusters have the same ones up to the restore.
   */
  private String writtenSince(EtcdId old, Birth later) {
    long now = of(old).mapToLong(Lineage::revision).max().orElse(0);
    Optional<Long> common =
        givenUp(old)
            .filter(before -> before.successor().clusterId().equals(later.clusterId()))
            .map(Lineage.GivenUp::revision)
            .findFirst();
    if (now == 0 || common.isEmpty()) {
      return "";
    }
    long changes = Math.floorMod(now - common.get() + RAISED_BY / 2, RAISED_BY) - RAISED_BY / 2;
    return changes <= 0
        ? ", and has no changes that the later one lacks"
        : ", with %s that the later one lacks"
            .formatted(changes == 1 ? "one change" : changes + " changes");
  }
}
