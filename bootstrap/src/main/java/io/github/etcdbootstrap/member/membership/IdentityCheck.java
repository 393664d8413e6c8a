package io.github.etcdbootstrap.member.membership;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Install;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.Facts.Data;
import io.github.etcdbootstrap.member.quorum.QuorumCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rows 2 and 3: this card or its data belongs to another member, or to another cluster. */
record IdentityCheck(Facts facts, NodeConfig config) implements Evidence {
  /** Row 2: the card, the data or the name belongs to another member. */
  Optional<Refusal> anotherMember() {
    String self = config.self().name().value();
    Optional<String> installed =
        facts.card().install().map(Install::member).filter(m -> !m.equals(self));
    if (installed.isPresent() && isRenamed(installed.get())) {
      return Optional.of(
          Refusal.stands(
              "this Pi is the member %s, which cluster.yml now calls %s"
                  .formatted(installed.get(), self),
              Remedy.here(
                  "to rename it, type this and run again; its data comes back from the others: ",
                  forgetCard()),
              Remedy.of("or give it its old name again, on the Pi and in cluster.yml")));
    } else if (installed.isPresent()) {
      return refuse(
          "%s says this card belongs to %s, but by name and address this host is %s"
              .formatted(Layout.INSTALL, installed.get(), self),
          List.of(
              Remedy.of("give the host its old name and address, or put the right card in"),
              Remedy.when(
                  "only if you do not need this card's data: ", Remedy.shell(forgetCard()))));
    }
    Optional<ListedMember> listed = listedUnderAnotherName(self);
    if (listed.isPresent()) {
      return refuse(
          "the data here belongs to %s (ID %s), but this host is %s"
              .formatted(listed.get().name(), listed.get().id(), self),
          List.of(Remedy.of("put the right card in"), ifNotNeeded()));
    }
    return facts
        .peers()
        .flatMap(Facts.Peers::namesake)
        .map(page -> page.peer().address())
        .flatMap(
            other ->
                refuse(
                    "%s also runs on another host, at %s".formatted(self, other),
                    whichToSwitchOff(other)));
  }

  /**
   * Returns whether the cluster has this host's URL under a name that has left cluster.yml, and the
   * others could replace that member now.
   */
  private boolean isRenamed(String oldName) {
    if (facts.quorum().isEmpty() || seed().isKeptCopy()) {
      return false;
    }
    MemberList list = facts.quorum().get();
    return list.members().stream()
        .filter(member -> member.name().equals(oldName) && isOwnByUrlAlone(member))
        .map(member -> new QuorumCheck(list, facts.statuses().toList(), member.id()))
        .anyMatch(others -> others.refusal(QuorumCheck.Purpose.REPLACE).isEmpty());
  }

  private String forgetCard() {
    return "rc-service etcd stop; %s; rm %s"
        .formatted(new DisasterRecovery(facts, config).giveUpData(), Layout.INSTALL);
  }

  private List<Remedy> whichToSwitchOff(IpAddress other) {
    boolean copy = data().kind() == Data.Kind.COPY;
    return data().hasWal() && !copy
        ? List.of(Remedy.of("switch one of the two off for good"))
        : List.of(
            Remedy.of(
                "this card %s: leave the host at %s on, and switch this one off",
                copy ? "is a copy" : "has no data", other),
            Remedy.when(
                "or, if this host replaces it: ",
                "switch the other one off for good, then run again here"));
  }

  private Optional<ListedMember> listedUnderAnotherName(String self) {
    return data().id().stream()
        .flatMap(id -> memberLists().flatMap(l -> l.member(id).stream()))
        .filter(m -> !m.name().isEmpty() && !m.name().equals(self) && !isOwnByUrlAlone(m))
        .findFirst();
  }

  private static Optional<Refusal> refuse(String reason, List<Remedy> commands) {
    String risk = ": two cards of one member could make the cluster lose writes";
    return Optional.of(Refusal.stands(reason + risk, List.of(), commands));
  }

  /** Row 3: the data, the etcd that runs here, or a peer belongs to another cluster. */
  Optional<Decision> anotherCluster() {
    return givenUp()
        .or(this::besideGivenUp)
        .<Decision>map(Decision.Refuse::new)
        .or(this::successor)
        .or(() -> foreign().map(Decision.Refuse::new));
  }

  /**
   * Row 3 for the command `restore`, which is the remedy if the later of two clusters has no
   * majority.
   */
  Optional<Refusal> foreignData() {
    return givenUp().or(this::foreign);
  }

  private TwoClusters clusters() {
    return TwoClusters.of(facts, config);
  }

  /**
   * Refuses on a member of a cluster that was given up and runs again. Its data may be newer than
   * that of the later cluster. So while a majority runs with it, only the owner may have it moved
   * aside, and only once this member can join the later cluster.
   */
  private Optional<Refusal> givenUp() {
    return data()
        .cluster()
        .or(this::runningCluster)
        .filter(old -> clusters().hasMajority(old) && clusters().successor(old).isPresent())
        .filter(old -> !facts.options().rejoin() || !hasLaterMajority(old))
        .map(clusters()::refusal);
  }

  private boolean hasLaterMajority(EtcdId old) {
    return clusters().hasMajority(clusters().successor(old).orElseThrow().clusterId());
  }

  /**
   * Refuses on a member of the later cluster, once the cluster remembers that the earlier one was
   * given up.
   */
  private Optional<Refusal> besideGivenUp() {
    Optional<EtcdId> own =
        runningCluster().filter(id -> !clusters().hasMajority(id) || facts.isNotedAsVoter(config));
    return clusters()
        .revived()
        .filter(old -> clusters().successor(old).map(Birth::clusterId).equals(own))
        .map(clusters()::refusal);
  }

  /** Returns the cluster of the etcd that runs here; empty if that etcd has only just started. */
  private Optional<EtcdId> runningCluster() {
    return facts
        .peers()
        .map(Facts.Peers::own)
        .filter(own -> own.answer() == PeerPage.Answer.FORMED)
        .flatMap(PeerPage::list)
        .map(MemberList::clusterId);
  }

  /** The seed is older than the cluster that runs now, and gets the birth of that one. */
  private Optional<Decision> successor() {
    return birth()
        .flatMap(known -> clusters().successor(known.clusterId()))
        .map(new FoundingRules(facts, config)::successor);
  }

  private Optional<Refusal> foreign() {
    boolean ownData = data().kind() == Data.Kind.FOREIGN;
    Optional<PeerPage> peer = foreignPeer();
    boolean here = peer.filter(p -> p.peer().equals(config.self())).isPresent();
    boolean foreign = ownData || here || peer.isPresent() && facts.quorum().isEmpty();
    return birth().filter(known -> foreign).map(known -> foreign(known, ownData, here, peer));
  }

  private Refusal foreign(Birth known, boolean ownData, boolean here, Optional<PeerPage> peer) {
    List<String> seen = new ArrayList<>();
    seen.add("birth.yml: cluster " + known.clusterId());
    peer.ifPresent(
        p -> seen.add(p.peer().name() + " runs cluster " + p.list().orElseThrow().clusterId()));
    Optional<EtcdId> datas = data().cluster().filter(id -> ownData);
    datas.ifPresent(id -> seen.add(config.dataDir() + ": cluster " + id));
    seen.addAll(describePeers());
    // Data that was restored on one host alone makes a cluster of one, which is its own majority.
    boolean whole = facts.quorum().isEmpty() && datas.filter(this::isOfMajority).isPresent();
    String who = ownData ? ownData(whole) : peer.orElseThrow().peer().name() + " runs a different";
    List<Remedy> commands =
        seed().isKeptCopy()
            ? List.of(
                Remedy.of(
                    "the copy of the seed on this card may be older than that cluster: plug in the"
                        + " stick with the seed, then run again"))
            : outOfForeign(whole, ownData, here);
    boolean othersMayTellMore = !ownData || facts.quorum().isEmpty();
    return new Refusal(who + " cluster than this seed's", seen, commands, othersMayTellMore);
  }

  private String ownData(boolean whole) {
    if (whole) {
      return "this host and the others run a different";
    }
    return facts.service().pids().isEmpty()
        ? "this host holds data of a different"
        : "the etcd that runs here belongs to a different";
  }

  /**
   * @param whole a majority of the members runs that cluster
   * @param here an etcd of it runs on this host
   */
  private List<Remedy> outOfForeign(boolean whole, boolean ownData, boolean here) {
    List<Remedy> commands = new ArrayList<>();
    if (ownData && facts.keptBirth().filter(this::isOfItsCluster).isPresent()) {
      commands.add(
          Remedy.when(
              "if this is a new stick for these hosts, or an old copy of their seed, ",
              "put the right birth.yml back, which is kept on this card: rm %s && %s",
              Shell.quote(seed().place() + "/" + Birth.FILE),
              Remedies.APPLY));
    }
    commands.add(
        Remedy.when(
            "is this the right seed for these hosts? ", "If not, run again with the right one"));
    String takeOn =
        DisasterRecovery.IN_EACH_SEED + new DisasterRecovery(facts, config).putBirthAside();
    Remedy then =
        Remedy.of(
            "then run %s on each of its members, which takes that cluster over", Remedy.PROGRAM);
    if (whole) {
      commands.add(Remedy.of("if you restored or rebuilt the cluster by hand, " + takeOn));
      commands.add(then);
      return commands;
    } else if (ownData) {
      commands.add(ifNotNeeded());
    } else if (here) {
      commands.add(
          Remedy.when(
                  "if it is, and you do not need the etcd here: ",
                  Remedy.shell("rc-service etcd stop"))
              .then("; ")
              .then(Remedies.APPLY));
    } else {
      commands.add(
          Remedy.of(
              "otherwise run %s on the Pi with that other cluster, which says what to do",
              Remedy.PROGRAM));
    }
    return commands;
  }

  private boolean isOfMajority(EtcdId cluster) {
    return pages().filter(page -> Evidence.isOfCluster(cluster, page)).count()
        >= voters(cluster).quorum().majority();
  }

  private boolean isOfItsCluster(Birth kept) {
    return data().cluster().filter(kept.clusterId()::equals).isPresent();
  }

  private Remedy ifNotNeeded() {
    String aside = new DisasterRecovery(facts, config).giveUpData();
    return Remedy.when(
            "if you do not need this data: ", Remedy.shell("rc-service etcd stop; " + aside))
        .then(" && ")
        .then(Remedies.APPLY);
  }
}
