package io.github.etcdbootstrap.member.membership;

import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.Facts.Data;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The table of membership. It decides whether this host's member starts, joins, is replaced or
 * leaves: the first row that fits decides, by what is observed now and never by what a run did
 * before.
 *
 * <p>The danger that it prevents is amnesia. A member that comes back under its old ID with an
 * empty or older log can outvote writes that were acknowledged, and etcd does not prevent that.
 *
 * <p>docs/membership.md has the same rows, and names the method that decides and words each.
 */
public record MembershipTable(Facts facts, NodeConfig config) implements Evidence {
  /** The number of the row that takes over a cluster. */
  public static final int TAKE_OVER = 7;

  /**
   * @param situation when the row fits, in short
   * @param action what is done then
   * @param rule gives a decision if the row fits
   */
  record Row(int number, String situation, String action, Supplier<Optional<Decision>> rule) {
    Row(int number, String situation, String action) {
      this(number, situation, action, Optional::empty);
    }

    Row decidedBy(Supplier<Optional<Decision>> decision) {
      return new Row(number, situation, action, decision);
    }

    Row when(BooleanSupplier fits, Supplier<Decision> decision) {
      return decidedBy(() -> fits.getAsBoolean() ? Optional.of(decision.get()) : Optional.empty());
    }

    Row refusedBy(Supplier<Optional<Refusal>> refusal) {
      return decidedBy(() -> refusal.get().map(Decision.Refuse::new));
    }
  }

  /** The decision for this host, and the number of the row that made it. */
  public record Verdict(int row, Decision decision) {}

  public static Verdict decide(Facts facts, NodeConfig config) {
    return new MembershipTable(facts, config)
        .rows().stream()
            .flatMap(row -> row.rule().get().map(d -> new Verdict(row.number(), d)).stream())
            .findFirst()
            .orElseThrow();
  }

  List<Row> rows() {
    RunOptions options = facts.options();
    DataLocation location = new DataLocation(facts, config);
    IdentityCheck identity = new IdentityCheck(facts, config);
    OwnMember own = new OwnMember(facts, config);
    FoundingRules founding = new FoundingRules(facts, config);
    DefaultRefusal otherwise = new DefaultRefusal(facts, config);
    return List.of(
        new Row(1, "the data folder cannot be used", "refuse").refusedBy(location::problem),
        new Row(2, "the card, the data or the name belongs to another member", "refuse")
            .refusedBy(identity::anotherMember),
        new Row(3, "the data or a peer belongs to another cluster", "refuse")
            .decidedBy(identity::anotherCluster),
        new Row(4, "this member has left the cluster", "stay out")
            .when(() -> hasLeft() && !options.rejoin(), own::stayOut),
        new Row(5, "a learner with valid data", "start it, and promote it once it has caught up")
            .when(() -> hasValidData() && isLearner(), own::promote),
        new Row(6, "a voter with valid data", "start it, and tell the others its new address")
            .when(() -> hasValidData() && !isRemoved() || own.restored().isPresent(), own::goOn),
        new Row(TAKE_OVER, "valid data, but the seed knows no cluster", "take the cluster over")
            .when(
                () ->
                    data().kind() == Data.Kind.VALID
                        && seed().hasNoBirth()
                        && !seed().isKeptCopy()
                        && founding.isOfTheOnlyCluster(),
                founding::takeOver),
        new Row(8, "no seed except the copy kept on the card", "refuse")
            .refusedBy(founding::seedIsNeeded),
        new Row(9, "a copied card, and the option `--trust-copy`", "continue with its data")
            .when(() -> options.trustCopy() && founding.mayTrustCopy(), Decision.TrustCopy::new),
        new Row(10, "a founder that never started", "first start")
            .when(() -> hasNoData() && founding.neverStarted(), founding::start),
        new Row(11, "removed, with valid data, and the run is unattended", "refuse")
            .when(() -> isRemoved() && options.unattended(), own::stayRemoved),
        new Row(12, "another member is listed at this address", "refuse")
            .refusedBy(() -> hasNoUsableData() ? own.addressTaken() : Optional.empty()),
        new Row(13, "added to the cluster, but not started yet", "first start, from the peers")
            .when(
                () -> (hasNoData() || isRemoved()) && own.intended().isPresent(), own::startAdded),
        new Row(14, "listed, but its data is lost", "replace")
            .when(() -> hasNoUsableData() && !ownEntries().isEmpty(), own::replace),
        new Row(15, "not listed", "join")
            .when(() -> hasNoUsableData() && facts.quorum().isPresent(), own::join),
        new Row(16, "no trace of any cluster", "create the birth, then row 10")
            .when(() -> hasNoData() && founding.isFirstCluster(), founding::createBirth),
        new Row(17, "anything else", "refuse, by case")
            .refusedBy(() -> Optional.of(otherwise.refusal())));
  }

  private boolean isLearner() {
    return facts.listed().filter(ListedMember::learner).isPresent();
  }
}
