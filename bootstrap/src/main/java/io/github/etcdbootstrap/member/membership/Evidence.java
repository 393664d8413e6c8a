package io.github.etcdbootstrap.member.membership;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Founder;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.Facts.Data;
import io.github.etcdbootstrap.member.facts.Voters;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The questions that the rows of the table ask about this host, its member and the other members.
 * {@link #facts} holds the answers; nothing here decides what is done.
 */
public interface Evidence {
  Facts facts();

  NodeConfig config();

  static Evidence of(Facts facts, NodeConfig config) {
    return new PlainEvidence(facts, config);
  }

  /** The evidence alone, for callers that decide nothing. */
  record PlainEvidence(Facts facts, NodeConfig config) implements Evidence {}

  default Data data() {
    return facts().data();
  }

  default Facts.SeedFacts seed() {
    return facts().seed();
  }

  default Optional<Birth> birth() {
    return seed().birth();
  }

  /** Returns this host's member if it is one of the founders in the birth. */
  default Optional<Founder> founder() {
    return birth().flatMap(b -> b.founder(config().self().name()));
  }

  // The data on this host

  /** There is no data, or only that of an earlier birth. */
  default boolean hasNoData() {
    return data().kind() == Data.Kind.NONE || data().kind() == Data.Kind.EARLIER;
  }

  /** The data is intact and belongs to the cluster that the seed knows. */
  default boolean hasValidData() {
    return data().kind() == Data.Kind.VALID && birth().isPresent();
  }

  /** The data is intact, but the cluster does not list its member any more. */
  default boolean isRemoved() {
    return data().kind() == Data.Kind.VALID
        && facts().quorum().isPresent()
        && data().id().filter(id -> facts().quorum().get().member(id).isEmpty()).isPresent();
  }

  /** This host has no data with which its member could continue in the cluster. */
  default boolean hasNoUsableData() {
    return hasNoData()
        || data().kind() == Data.Kind.CORRUPT
        || data().kind() == Data.Kind.COPY
        || isRemoved();
  }

  // The marks: what was remembered about members

  /** Returns the marks on this card and those in the seed. */
  default Stream<Mark> marks() {
    return Stream.concat(facts().card().marks().stream(), seed().marks().stream());
  }

  private Stream<Mark> ownMarks() {
    return marks().filter(m -> m.name().equals(config().self().name().value()));
  }

  /**
   * Returns the marks that forbid a first start under this ID: all but those that this card made
   * before its own first start.
   */
  default Stream<Mark> marksAgainstStart(EtcdId id) {
    return marks()
        .filter(m -> m.isOf(id))
        .filter(
            m -> !m.isWrittenBy(facts().installId()) || m.state().compareTo(Mark.State.MET) > 0);
  }

  /** This member has left the cluster: each ID that it had under this birth is marked so. */
  default boolean hasLeft() {
    List<Mark> own = ownMarks().filter(this::belongsToBirth).toList();
    List<EtcdId> ids = own.stream().flatMap(m -> m.id().stream()).toList();
    return !ids.isEmpty()
        && ids.stream()
            .allMatch(id -> own.stream().anyMatch(m -> m.isOf(id) && m.state() == Mark.State.LEFT));
  }

  /** Returns the IDs that this member is known to have had under this birth. */
  default List<EtcdId> ownIds() {
    return Stream.concat(
            ownMarks().filter(this::belongsToBirth).flatMap(m -> m.id().stream()),
            data().id().stream())
        .distinct()
        .toList();
  }

  /** A mark names its birth by the token; a mark that cannot be read is matched by its ID. */
  private boolean belongsToBirth(Mark mark) {
    boolean hasIdOfData = mark.details().isEmpty() && data().id().filter(mark::isOf).isPresent();
    return birth().filter(b -> mark.belongsTo(b) || hasIdOfData).isPresent();
  }

  /** A member of this birth's cluster is known to have started. */
  default boolean hasRun(Birth birth) {
    return birth.observed()
        || marks()
            .anyMatch(m -> m.isOfToken(birth.token()) && m.state().compareTo(Mark.State.MET) > 0)
        || memberLists()
            .filter(l -> l.clusterId().equals(birth.clusterId()))
            .flatMap(l -> l.members().stream())
            .anyMatch(ListedMember::published);
  }

  // The cluster's list of members, as a quorum gives it

  private Stream<ListedMember> listedMembers() {
    return facts().quorum().stream().flatMap(list -> list.members().stream());
  }

  /**
   * Returns the entries of this host's member in the cluster's list. There is at most one, unless
   * somebody added the member again by hand.
   */
  default List<ListedMember> ownEntries() {
    return listedMembers().filter(this::isOwn).toList();
  }

  /**
   * Returns whether a listed member is this host's. Its name or an ID that it had shows that.
   * Before its first start a member has no name, so its URL alone is enough.
   */
  default boolean isOwn(ListedMember member) {
    return member.name().equals(config().self().name().value())
        || ownIds().contains(member.id())
        || founder().filter(self -> self.id().equals(member.id())).isPresent()
            && !birth().orElseThrow().observed()
        || isOwnByUrlAlone(member);
  }

  /**
   * The member has this host's URL and a name that the inventory does not know, as in a cluster
   * that was made by hand.
   */
  default boolean isOwnByUrlAlone(ListedMember member) {
    return hasOwnUrl(member)
        && config().others().stream().noneMatch(m -> m.name().value().equals(member.name()));
  }

  /** Returns another member that the cluster still lists at the address that is now this host's. */
  default Optional<ListedMember> otherMemberAtOwnUrl() {
    return listedMembers().filter(m -> hasOwnUrl(m) && !isOwn(m)).findFirst();
  }

  private boolean hasOwnUrl(ListedMember member) {
    String byAddress = "https://%s:2380".formatted(config().self().address().inUrl());
    return member.peerUrls().contains(config().endpoints().advertisePeer())
        || member.peerUrls().contains(byAddress);
  }

  /**
   * Returns the members in cluster.yml that are not founders. They joined a cluster that ran, and
   * may know what this host has lost.
   */
  default List<MemberName> joinedLater() {
    return config().others().stream()
        .map(Member::name)
        .filter(name -> birth().flatMap(b -> b.founder(name)).isEmpty())
        .toList();
  }

  // The page `/members` that each member shows to its peers

  /** Returns all members' pages. The own page counts: an etcd that lost its data may run here. */
  default Stream<PeerPage> pages() {
    return facts().peers().stream().flatMap(Facts.Peers::pages);
  }

  default Stream<PeerPage> otherPages() {
    return facts().peers().stream().flatMap(p -> p.others().stream());
  }

  static boolean isOfCluster(EtcdId cluster, PeerPage page) {
    return page.list().filter(l -> l.clusterId().equals(cluster)).isPresent();
  }

  /** Returns the other members that cannot be reached. */
  default List<Member> unreachable() {
    return otherPages().filter(page -> !page.readable()).map(PeerPage::peer).toList();
  }

  /**
   * Returns the unreachable members that accept connections. Their etcd runs, so no message may
   * offer to give them up.
   */
  default List<Member> slowOrStarting() {
    return otherPages()
        .filter(page -> page.answer() == PeerPage.Answer.UNREADABLE)
        .map(PeerPage::peer)
        .toList();
  }

  /** Returns the other members that run; if the seed knows a cluster, only those that run it. */
  default List<Member> running() {
    return otherPages().filter(this::isRunning).map(PeerPage::peer).toList();
  }

  default boolean isRunning(PeerPage page) {
    return page.answer() == PeerPage.Answer.FORMED
        && (birth().isEmpty() || isOfCluster(birth().get().clusterId(), page));
  }

  /**
   * A majority of the members shows its pages. On slow disks it may still fail to give its list in
   * time.
   */
  default boolean isMajorityRunning() {
    return birth().isPresent() && voters().quorum().isReachedBy(running().size());
  }

  /** Returns the list that a quorum gives, and the lists on the pages. */
  default Stream<MemberList> memberLists() {
    return Stream.concat(
        facts().peers().flatMap(Facts.Peers::list).stream(),
        pages().flatMap(p -> p.list().stream()));
  }

  /** Returns the voters of this cluster, as its members' own pages list them. */
  default Voters voters(EtcdId cluster) {
    return Voters.of(config(), pages().filter(page -> isOfCluster(cluster, page)));
  }

  /** Returns the voters of the cluster that the seed knows. */
  default Voters voters() {
    return voters(seed().cluster().orElse(EtcdId.NOBODY));
  }

  /** Returns a peer that runs a cluster which neither the seed nor its earlier births know. */
  default Optional<PeerPage> foreignPeer() {
    return pages()
        .filter(p -> p.list().filter(list -> !isKnown(list.clusterId())).isPresent())
        .findFirst();
  }

  private boolean isKnown(EtcdId cluster) {
    Optional<EtcdId> own = seed().cluster();
    return seed().isEarlier(cluster)
        || own.filter(cluster::equals).isPresent()
        || own.flatMap(id -> facts().peers().filter(p -> p.isGivenUp(cluster, id))).isPresent();
  }

  // The lines `seen: ` of a refusal

  default List<String> describeMarksAndPeers() {
    return Stream.concat(describeMarks().stream(), describePeers().stream()).toList();
  }

  /** Describes what each peer answered. The own page is left out if nothing answers there. */
  default List<String> describePeers() {
    return pages()
        .filter(p -> p.readable() || !p.peer().equals(config().self()))
        .map(Evidence::describe)
        .toList();
  }

  default List<String> describeMarks() {
    return ownMarks().map(Evidence::describe).distinct().toList();
  }

  /** A mark `found` is an empty file, so it is not damaged if it has no details. */
  private static String describe(Mark mark) {
    boolean unreadable = mark.details().isEmpty() && mark.state() != Mark.State.FOUND;
    return "the record "
        + mark.fileName()
        + (unreadable ? ", which cannot be read: it is damaged" : "");
  }

  private static String describe(PeerPage page) {
    String peer = page.peer().name() + " (" + page.peer().address() + ") ";
    return switch (page.answer()) {
      case SILENT -> peer + "does not answer: " + page.reason();
      case UNREADABLE -> peer + "answers, but not as expected: " + page.reason();
      case EMPTY -> peer + "is up, but has not formed a cluster";
      case FORMED -> peer + "is up, in cluster " + page.list().orElseThrow().clusterId();
    };
  }
}
