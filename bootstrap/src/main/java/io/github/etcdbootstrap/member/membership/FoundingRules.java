package io.github.etcdbootstrap.member.membership;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Founder;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.Facts.Data;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Rows 7 to 10 and 16: where this host's cluster comes from. A cluster that runs but is unknown to
 * the seed is taken over. A new cluster is founded only if no member can have started. Neither is
 * decided without the seed.
 */
record FoundingRules(Facts facts, NodeConfig config) implements Evidence {
  private static final String PLUG_IN =
      "plug in the stick with the seed, or mount it (for a share, switch its server on), then run again";

  /** Alpine has no rpcbind, and without it the kernel mounts NFS only with `nolock`. */
  static final String MOUNT_SHARE = "mount -t nfs -o nolock,soft SERVER:/etcd-seed /media/seed";

  static final String INTO_EVERY_COPY =
      "or save the lines below, up to `# end`, as birth.yml in every copy of the seed; then run again:";

  /** Row 7: a quorum lists the member of this data, and no record here is of another cluster. */
  boolean isOfTheOnlyCluster() {
    return facts
        .quorumOfData()
        .filter(list -> data().id().flatMap(list::member).isPresent())
        .map(MemberList::clusterId)
        .filter(
            id ->
                facts.keptBirth().map(b -> b.clusterId().equals(id)).orElseGet(() -> knowsOnly(id)))
        .isPresent();
  }

  /**
   * The only marks are `found`, those of earlier births, and those that an interrupted take-over
   * wrote.
   */
  private boolean knowsOnly(EtcdId cluster) {
    return marks()
        .filter(m -> m.state() != Mark.State.FOUND && !seed().isEarlier(m))
        .allMatch(
            m ->
                m.isWrittenBy(Mark.UNKNOWN_CARD)
                    && m.details().filter(d -> d.clusterId().equals(cluster)).isPresent());
  }

  /**
   * Row 7: takes a cluster over that was made by hand, or puts back a birth that the seed has lost.
   */
  Decision takeOver() {
    MemberList list = facts.quorumOfData().orElseThrow();
    String how =
        facts.keptBirth().isPresent()
            ? "restore the identity of cluster %s from the copy kept here"
            : "take over the cluster %s that runs here: record its identity";
    return facts
        .keptBirth()
        .or(() -> observed(list))
        .map(birth -> takeOver(birth, list, how.formatted(config.spec().cluster())))
        .orElseGet(() -> new Decision.Refuse(unnamedMember(list)));
  }

  /**
   * Returns the birth of a running cluster. It is the same on every host, since its token is made
   * from the cluster's ID: so each copy of the seed gets the same birth. Empty if a member has no
   * valid name.
   */
  private Optional<Birth> observed(MemberList list) {
    try {
      List<Founder> founders =
          list.members().stream()
              .map(m -> new Founder(new MemberName(m.name()), m.peerUrls().get(0), m.id()))
              .toList();
      String token = config.spec().cluster() + "-" + list.clusterId();
      String self = config.self().name().value();
      return Optional.of(
          Birth.observed(token, founders, list.clusterId(), facts.draws().when(), self));
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      return Optional.empty();
    }
  }

  private Decision takeOver(Birth birth, MemberList list, String how) {
    Mark.Details details =
        new Mark.Details(birth.token(), birth.clusterId(), Mark.UNKNOWN_CARD, facts.draws().when());
    // Founders that the list does not show as published get a mark too. They may have been removed,
    // or lost their data before they could publish themselves. Their own marks may be lost with the
    // seed, and none of them may start empty.
    Stream<Founder> unpublished =
        birth.founders().stream()
            .filter(f -> list.member(f.id()).filter(ListedMember::published).isEmpty());
    List<Mark> known =
        Stream.concat(
                list.members().stream()
                    .filter(ListedMember::published)
                    .map(m -> Mark.of(nameOf(m), m.id(), Mark.State.STARTED, details)),
                unpublished.map(
                    f -> Mark.of(f.name().value(), f.id(), Mark.State.STARTED, details)))
            .filter(m -> !facts.isRemembered(m))
            .toList();
    return new Decision.TakeOver(birth, known, how)
        .unless(ifReadOnly(birth, "the cluster that runs here"));
  }

  /** In a cluster that was made by hand, this host's member may have another name. */
  private String nameOf(ListedMember member) {
    boolean self = data().id().filter(member.id()::equals).isPresent();
    return self ? config.self().name().value() : member.name();
  }

  /** Row 3, if the seed knows only the cluster that was given up. */
  Decision successor(Birth later) {
    return new Decision.LearnLaterBirth(later)
        .unless(seedIsNeeded().or(() -> ifReadOnly(later, "the later cluster that runs")));
  }

  private static Refusal unnamedMember(MemberList list) {
    return Refusal.mayPass(
        "a member of the cluster that runs here has no valid name; it may never have started",
        list.members().stream().map(m -> "%s \"%s\"".formatted(m.id(), m.name())).toList(),
        Remedy.here(
            "start that member, or remove it with your own etcdctl: ", "etcdctl member remove ID"),
        Remedy.of("then run again"));
  }

  /**
   * @param what names the cluster that the seed does not know
   */
  private Optional<Refusal> ifReadOnly(Birth birth, String what) {
    return seed().writable()
        ? Optional.empty()
        : Optional.of(
            Refusal.stands(
                    "the seed in %s does not know %s, and is read-only"
                        .formatted(seed().place(), what),
                    describePeers(),
                    "mount the seed writable for this one run",
                    INTO_EVERY_COPY)
                .with(birth.toContent().text().lines().map(Remedy::of).toList()));
  }

  /**
   * Row 8: all rows below would start a new member or change the list of members. The copy of the
   * seed on the card may be too old to decide that.
   */
  Optional<Refusal> seedIsNeeded() {
    String dir = config.dataDir().value();
    if (seed().isKeptCopy() && data().kind() == Data.Kind.CORRUPT) {
      return Optional.of(
          Refusal.stands(
              "the data in %s is damaged, and replacing it needs the seed".formatted(dir),
              data().damage().stream().toList(),
              PLUG_IN));
    }
    String unsure =
        data().kind() == Data.Kind.VALID
            ? "the cluster's list of members must be changed"
            : "the data in " + dir + " may not be this member's";
    String what = data().hasWal() ? unsure : "there is no data in " + dir;
    return seed()
        .standsInFor()
        .map(
            missing ->
                Refusal.stands(
                    what
                        + ", and the copy of the seed on this card may be too old to decide what to"
                        + " do",
                    Stream.concat(Stream.of(missing), describeMarksAndPeers().stream()).toList(),
                    PLUG_IN));
  }

  /**
   * Row 9: the owner may say that all cards were copied while all members were off. The data must
   * be undamaged, and no quorum may answer, since a quorum shows that the members are not off. The
   * seed's knowledge of the cluster is checked once the members run again.
   */
  boolean mayTrustCopy() {
    return data().kind() == Data.Kind.COPY
        && data().damage().isEmpty()
        && facts.quorum().isEmpty()
        && facts.quorumOfData().isEmpty()
        && seed().unreadableBirth().isEmpty();
  }

  /** Row 10: this host is a founder, and it is certain that its member never started. */
  boolean neverStarted() {
    return founder().filter(this::mayFound).isPresent();
  }

  Decision start() {
    return startFounder(birth().orElseThrow(), false);
  }

  private Decision startFounder(Birth birth, boolean createBirth) {
    Founder self = birth.founder(config.self().name()).orElseThrow();
    return new Decision.StartFounder(
        birth, self, createBirth, !seed().shared(), !isNew(birth, self));
  }

  /**
   * Returns whether `up` has created the birth since it connected to this host. Nobody can have
   * joined that cluster yet, and only this card can have run as this founder: its marks would show
   * that.
   */
  private boolean isNew(Birth birth, Founder self) {
    return facts.options().newBirth().filter(birth.token()::equals).isPresent()
        && marks().noneMatch(m -> m.isOf(self.id()));
  }

  /**
   * Returns whether this founder may start without data. The members of an observed birth have run,
   * so none of them may.
   */
  private boolean mayFound(Founder self) {
    return self.peerUrl().equals(config.endpoints().advertisePeer())
        && !birth().orElseThrow().observed()
        && marksAgainstStart(self.id()).findAny().isEmpty()
        && readableLists().allMatch(l -> listsUnpublished(l, self.id()))
        && (seed().shared()
            ? noPeerIsUnreadable()
            : hasMet(self) || nobodyHasStarted() && joinedLater().isEmpty());
  }

  private boolean noPeerIsUnreadable() {
    return facts.quorum().isPresent()
        || otherPages().noneMatch(p -> p.answer() == PeerPage.Answer.UNREADABLE);
  }

  /**
   * The founders have already proved to each other that none of them had started. Only this card's
   * marks get here.
   */
  private boolean hasMet(Founder self) {
    return marks().anyMatch(m -> m.isOf(self.id()) && m.state() == Mark.State.MET);
  }

  /** No founder shows a list of members, as each does once it has started. */
  private boolean nobodyHasStarted() {
    return readableLists().findAny().isEmpty();
  }

  /**
   * The founder is listed, and has not published itself. Each list of its cluster has it from the
   * start, unless it was removed.
   */
  private static boolean listsUnpublished(MemberList list, EtcdId id) {
    return list.member(id).filter(m -> !m.published()).isPresent();
  }

  private Stream<MemberList> readableLists() {
    EtcdId birth = birth().orElseThrow().clusterId();
    return memberLists().filter(l -> l.clusterId().equals(birth) && !l.members().isEmpty());
  }

  /** Row 16: the seed, the marks and the peers know no cluster except those that were given up. */
  boolean isFirstCluster() {
    return seed().hasNoBirth()
        && marks().allMatch(m -> seed().isEarlier(m) || m.state() == Mark.State.FOUND)
        && !facts.card().hasOnlyFoundMarks()
        && pages().allMatch(this::runsNoCurrentCluster);
  }

  Decision createBirth() {
    Facts.SeedFacts seed = seed();
    if (facts.options().unattended() && !seed.earlierBirths().isEmpty()) {
      // The owner, who gave the last cluster up, may be about to restore it on another host.
      return new Decision.Refuse(
          Refusal.stands(
              "the seed in %s knows only clusters that were given up, and an unattended run does not"
                      .formatted(seed.place())
                  + " start a new one",
              Remedy.of(
                  "to start over, run %s yourself, without --unattended, on one host",
                  Remedy.PROGRAM)));
    }
    Facts.Draws draws = facts.draws();
    String self = config.self().name().value();
    Birth birth = Birth.of(config.spec(), draws.tokenSuffix(), draws.when(), self);
    return seed.shared() ? startFounder(birth, true) : new Decision.Refuse(putIntoEveryCopy(birth));
  }

  private boolean runsNoCurrentCluster(PeerPage page) {
    return page.answer() == PeerPage.Answer.SILENT
        || page.list().filter(l -> seed().isEarlier(l.clusterId())).isPresent();
  }

  private Refusal putIntoEveryCopy(Birth birth) {
    return Refusal.mayPass(
            "the seed in %s is not shared, so each host could start a cluster of its own"
                .formatted(seed().place()),
            List.of(seed().whyNotShared()),
            Remedy.here(
                "use one seed for all hosts: a USB stick that you carry from one to the next, or an NFS"
                    + " share, exported with no_root_squash: ",
                MOUNT_SHARE),
            Remedy.of(INTO_EVERY_COPY))
        .with(birth.toContent().text().lines().map(Remedy::of).toList());
  }
}
