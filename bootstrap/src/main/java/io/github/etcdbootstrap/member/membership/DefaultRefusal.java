package io.github.etcdbootstrap.member.membership;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Founder;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.Facts.Data;
import io.github.etcdbootstrap.member.facts.Voters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Row 17: no other row fits. Each message says what is wrong, what was observed, what would be lost
 * by continuing, and what the owner can do.
 */
record DefaultRefusal(Facts facts, NodeConfig config) implements Evidence {
  private static final Remedy NOT_MOUNTED =
      Remedy.when("is the disk with the data not mounted? ", "Mount it, then run again");

  private static final Remedy RUN_WHERE_IT_IS_HEALTHY =
      Remedy.when(
          "if this is the right seed, ",
          "run %s on a healthy host of that data's cluster: it writes birth.yml into the seed, or says how; then run here again",
          Remedy.PROGRAM);

  private static final Remedy ALL_COPIED =
      Remedy.when(
          "only if ALL cards were copied while ALL members were off, and no original runs any more, ",
          "type on each host: %s",
          Remedy.program("apply --trust-copy"));

  private static final String NEVER_STARTED =
      "only if no member ever started: move birth.yml aside in every copy of the seed, and run"
          + " again";

  private static final String START_OTHERS =
      "start the other members, so that they form a quorum, then run again";

  private static final String IF_WITHOUT_TLS =
      "if it does not use TLS, see \"A cluster without TLS\" in docs/each-pi.md";

  Refusal refusal() {
    return seed()
        .unreadableBirth()
        .map(p -> Refusal.mayPass(p.cause(), p.remedy()))
        .or(() -> birth().map(this::withBirth))
        .orElseGet(this::withoutBirth);
  }

  private Refusal withBirth(Birth birth) {
    Data.Kind kind = data().kind();
    if (kind == Data.Kind.COPY) {
      return Refusal.mayPass(
              "the data here was copied from another disk (%s), and no quorum is reachable to replace it"
                  .formatted(data().otherDisk().orElse("")),
              describeMarksAndPeers(),
              NOT_MOUNTED,
              Remedy.of(
                  "start the other members; run %s on each that is not healthy, then here again: this one gets its data from them",
                  Remedy.PROGRAM),
              ALL_COPIED)
          .with(running().isEmpty() ? List.of() : DisasterRecovery.ofSurvivor(facts, config));
    } else if (kind == Data.Kind.UNKNOWN) {
      return Refusal.mayPass(
          "the data of the etcd that runs here is damaged: it does not say which member it belongs"
              + " to",
          describeMarksAndPeers(),
          Remedy.when(
              "if you may need that data, ",
              Remedy.here("save it first: ", "etcdctl snapshot save FILE")),
          Remedy.here("then stop etcd, so that its data can be checked: ", "rc-service etcd stop")
              .then("; ")
              .then(Remedies.APPLY));
    } else if (kind == Data.Kind.CORRUPT) {
      return lostQuorum(
          "the data of this member cannot be used (%s), and no quorum is reachable to replace it"
              .formatted(data().damage().orElse("")));
    } else if (founder().isPresent()) {
      Founder self = founder().get();
      return self.peerUrl().equals(config.endpoints().advertisePeer())
          ? withoutData(self)
          : renumbered(self);
    }
    String reason =
        config.self().name()
            + " is not in birth.yml, and no quorum is reachable to add it to the cluster";
    return hasRun(birth)
        ? lostQuorum(reason)
        : Refusal.mayPass(
            reason,
            describeMarksAndPeers(),
            Remedy.of(
                "run %s on the members of the cluster first, then here again", Remedy.PROGRAM));
  }

  private Refusal renumbered(Founder self) {
    String reason =
        "birth.yml has %s at %s, but cluster.yml says %s"
            .formatted(self.name(), self.peerUrl(), config.endpoints().advertisePeer());
    return hasRun(birth().orElseThrow())
        ? Refusal.mayPass(
            reason + ", and no quorum is reachable to change that",
            describeMarksAndPeers(),
            Remedy.of(
                "run %s on the other members, so that they form a quorum, then here again: it tells the cluster the new address",
                Remedy.PROGRAM),
            Remedy.of(
                "or put the old address and domain back into cluster.yml, and give this host that"
                    + " address"),
            Remedy.when("if all addresses have changed: ", DisasterRecovery.RENUMBERED))
        : Refusal.mayPass(
            reason,
            describeMarksAndPeers(),
            "if a member has ever started: start the others, so that they form a quorum, then run"
                + " again",
            NEVER_STARTED);
  }

  private Refusal withoutData(Founder self) {
    String risk = "if it started empty under that ID, the cluster could lose writes";
    if (ranBefore(self)) {
      return lostQuorum(
          "%s has run as member %s before, but its data is gone, and no quorum is reachable; %s"
              .formatted(self.name(), self.id(), risk));
    } else if (marksAgainstStart(self.id()).findAny().isPresent()) {
      return lostQuorum(
          "another card may have started %s as member %s, and no quorum is reachable to tell; "
                  .formatted(self.name(), self.id())
              + risk);
    } else if (!seed().shared()) {
      List<String> seen =
          Stream.concat(Stream.of(seed().whyNotShared()), describeMarksAndPeers().stream())
              .toList();
      return joinedLater().isEmpty()
          ? Refusal.mayPass(
              "the seed in %s is not shared, and a peer has started: %s may have run before, too"
                  .formatted(seed().place(), self.name()),
              seen,
              START_OTHERS)
          : Refusal.mayPass(
              "%s is in cluster.yml but not in birth.yml, so it joined a cluster that ran: %s may have"
                      .formatted(joinedLater().get(0), self.name())
                  + " run before, too",
              seen,
              START_OTHERS,
              NEVER_STARTED);
    }
    return peerWithout(self)
        .map(
            peer ->
                Refusal.mayPass(
                    "%s does not list %s any more, and no quorum is reachable to add it again"
                        .formatted(peer, self.name()),
                    describePeers(),
                    START_OTHERS + ": it joins as a new member"))
        .orElseGet(
            () ->
                Refusal.mayPass(
                    "%s cannot start for the first time, because a peer gives no usable answer"
                        .formatted(self.name()),
                    describePeers(),
                    Remedy.when(
                        "if a peer shares the seed from its own card, and its run is waiting: ",
                        Remedies.seedFromOwnCard(config.members().size())),
                    Remedy.of(
                        "otherwise check the certificates and logs of the peers named above, then run again")));
  }

  /**
   * Returns a peer whose list lacks this founder. Each list of the cluster has it from the start,
   * so it was removed.
   */
  private Optional<MemberName> peerWithout(Founder self) {
    EtcdId cluster = birth().orElseThrow().clusterId();
    return otherPages()
        .filter(p -> p.answer() == PeerPage.Answer.FORMED && Evidence.isOfCluster(cluster, p))
        .filter(p -> p.list().flatMap(l -> l.member(self.id())).isEmpty())
        .map(p -> p.peer().name())
        .findFirst();
  }

  private boolean ranBefore(Founder self) {
    return birth().orElseThrow().observed()
        || memberLists()
            .flatMap(l -> l.member(self.id()).stream())
            .anyMatch(ListedMember::published)
        || marksAgainstStart(self.id())
            .anyMatch(m -> m.details().isEmpty() || m.state().compareTo(Mark.State.MET) > 0);
  }

  private Refusal lostQuorum(String reason) {
    return new DisasterRecovery(facts, config).refusal(reason);
  }

  /** The seed has no birth, so it does not know the data or the etcd on this host. */
  private Refusal withoutBirth() {
    if (data().kind() == Data.Kind.COPY) {
      List<Remedy> commands = new ArrayList<>(List.of(NOT_MOUNTED, RUN_WHERE_IT_IS_HEALTHY));
      if (facts.quorumOfData().isEmpty()) {
        commands.add(ALL_COPIED);
      }
      commands.add(giveUp());
      return Refusal.mayPass(
          "the data in %s was copied from another disk (%s), and this seed knows no cluster"
              .formatted(config.dataDir(), data().otherDisk().orElse("")),
          describeMarksAndPeers(),
          commands);
    }
    return marks().anyMatch(this::isOfUnknownCluster) ? birthLost() : unknownData();
  }

  private boolean isOfUnknownCluster(Mark mark) {
    return mark.state() != Mark.State.FOUND && !seed().isEarlier(mark);
  }

  private Refusal birthLost() {
    Optional<Birth> kept = facts.keptBirth();
    String file = Layout.KEPT_SEED.child(Birth.FILE).value();
    List<Remedy> commands = new ArrayList<>();
    if (kept.isPresent()) {
      commands.add(
          Remedy.of(
              "if this is the right seed, restore that cluster's birth.yml and mark its members as started: "
                  + putBack(kept.get(), file)));
    } else {
      commands.add(
          Remedy.when(
              "if this is the right seed, ",
              "run %s on a host that ran in that cluster: it puts birth.yml back from its own copy, or says how",
              Remedy.PROGRAM));
    }
    commands.addAll(startOver(file, kept));
    return Refusal.mayPass(
        "the seed in %s does not know the cluster that this host belongs to"
            .formatted(seed().place()),
        describeMarksAndPeers(),
        commands);
  }

  private List<Remedy> startOver(String file, Optional<Birth> kept) {
    if (facts.peers().flatMap(Facts.Peers::list).isPresent()) {
      return List.of(
          Remedy.when(
              "if it is not, ",
              "run with the right one: %s",
              Remedy.program("apply --seed FOLDER")));
    }
    String place = Shell.quote(seed().place());
    String stamp = facts.draws().stamp();
    String forget = "cp %s %s/birth-%s.yml".formatted(file, place, stamp);
    String marks = forgetMarks(place + "/" + Seed.MARKS, stamp, kept);
    List<Remedy> ways = new ArrayList<>();
    ways.add(
        Remedy.of(
            "or, to give up that cluster's data and start over, on every host: rc-service etcd stop"));
    if (kept.isEmpty()) {
      ways.add(Remedy.of("then, on one that has this file: " + forget));
      ways.add(Remedy.when("or, if none has it: ", Remedy.shell(marks)));
    } else {
      ways.add(Remedy.of("then: " + (marks.isEmpty() ? forget : forget + "; " + marks)));
    }
    ways.add(Remedy.of("then run again on each"));
    return ways;
  }

  /**
   * Returns the commands that remove the marks of unknown clusters. Marks of the birth that is kept
   * on this card stay. Each host names the marks on its own card.
   */
  private String forgetMarks(String folder, String stamp, Optional<Birth> kept) {
    Predicate<Mark> isLeft = m -> isOfUnknownCluster(m) && kept.filter(m::belongsTo).isEmpty();
    List<String> ways = new ArrayList<>();
    if (seed().marks().stream().anyMatch(isLeft)) {
      ways.add("mv %s %s-%s".formatted(folder, folder, stamp));
    }
    List<Mark> own = facts.card().marks().stream().filter(isLeft).toList();
    if (!own.isEmpty()) {
      ways.add("rm" + paths(Layout.MARKS.value(), own.stream().map(Mark::fileName)));
    }
    return String.join("; ", ways);
  }

  private static String paths(String folder, Stream<String> names) {
    return names.map(name -> " " + folder + "/" + name).collect(Collectors.joining());
  }

  /**
   * Returns the command that puts the birth back. It creates an empty mark for each founder first:
   * an empty mark means that the member has run, so that none starts empty.
   */
  private String putBack(Birth birth, String file) {
    String place = Shell.quote(seed().place());
    String members = place + "/" + Seed.MARKS;
    Stream<String> marks =
        birth.founders().stream()
            .map(f -> Mark.fileName(f.name().value(), f.id(), Mark.State.STARTED));
    return "mkdir -p %s && touch%s && cp %s %s/"
        .formatted(members, paths(members, marks), file, place);
  }

  private Remedy giveUp() {
    return Remedy.when(
        "if you do not need it: ",
        Remedy.shell("rc-service etcd stop; " + new DisasterRecovery(facts, config).giveUpData()));
  }

  private Refusal unknownData() {
    if (data().kind() == Data.Kind.CORRUPT) {
      return Refusal.mayPass(
          "%s holds data that etcd cannot open: %s"
              .formatted(config.dataDir(), data().damage().orElse("its log cannot be read")),
          describePeers(),
          giveUp());
    } else if (data().hasWal() && data().kind() != Data.Kind.EARLIER) {
      return ofUnknownCluster();
    } else if (facts.card().hasOnlyFoundMarks()) {
      return Refusal.mayPass(
          "this card once held etcd data that this program did not create; it is not there now",
          describeMarks(),
          Remedy.when("is a disk not mounted? ", "Mount it, then run again"),
          Remedy.when(
              "if you do not need that data any more: ",
              Remedy.shell("rm %s/*.found".formatted(Layout.MARKS))));
    }
    return Refusal.mayPass(
        "a peer answers, so no new cluster is started, but this seed knows no cluster to join",
        describePeers(),
        Remedy.of(
            "does a cluster run there? Run %s on one of its members first: it writes that cluster's birth.yml into its seed%s",
            Remedy.PROGRAM,
            seed().shared() ? "" : "; then copy that birth.yml into this seed, too"),
        Remedy.of("check the certificates and logs of the peers named above, then run again"));
  }

  private Refusal ofUnknownCluster() {

    List<PeerPage> up = pages().filter(p -> p.answer() == PeerPage.Answer.FORMED).toList();
    if (Voters.of(config, up.stream()).quorum().isReachedBy(up.size())) {
      // The peers' pages are read with this host's own certificate, but the list with client.pem.
      return Refusal.mayPass(
          "a cluster runs here, but its member list cannot be read with this seed's client.pem",
          describePeers(),
          Remedy.when(
              "if this cluster does not accept client.pem, ",
              "put a certificate that it accepts into the seed, with its key, then run again"),
          Remedy.of(IF_WITHOUT_TLS),
          Remedy.of("otherwise the cluster may be busy: run again; %s", Refusal.SEE_STATUS));
    }
    return Refusal.mayPass(
        (facts.service().pids().isEmpty()
                ? config.dataDir() + " holds etcd data"
                : "an etcd runs here")
            + ", but no quorum is reachable, so its cluster is unknown",
        describePeers(),
        Remedy.of(
            "a cluster that was made by hand must be healthy before it is taken over: start etcd on"
                + " each of its members: rc-service etcd start"),
        Remedy.of("then run again"),
        Remedy.of(IF_WITHOUT_TLS),
        giveUp());
  }
}
