package io.github.etcdbootstrap.member.plan;

import static io.github.etcdbootstrap.core.port.Cluster.PeerPage.Answer.EMPTY;
import static io.github.etcdbootstrap.core.port.Cluster.PeerPage.Answer.FORMED;
import static io.github.etcdbootstrap.core.port.Cluster.PeerPage.Answer.UNREADABLE;
import static io.github.etcdbootstrap.member.plan.ExampleCluster.BIRTH;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.aBareHost;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.anInstalledHost;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Mark.State;
import io.github.etcdbootstrap.core.port.HostServices.ServiceState.Status;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.member.facts.Facts.Data;
import java.util.List;
import java.util.stream.Stream;

/** Rows 10 and 16: each of these conditions prevents a first start. */
final class BlockedStories {
  private BlockedStories() {}

  static List<Story> all() {
    return Stream.of(founders(), births(), seeds()).flatMap(List::stream).toList();
  }

  private static List<Story> founders() {
    Mark othersIntended =
        ExampleCluster.mark(BIRTH, State.INTENDED, ExampleCluster.OTHER_INSTALL_ID);
    Mark othersStarted = ExampleCluster.mark(BIRTH, State.STARTED, ExampleCluster.OTHER_INSTALL_ID);
    return List.of(
        new Story(
            "row-17-founder-own-mark-started",
            "The data was deleted, but this card's mark says that the member has run.",
            anInstalledHost().mark(State.INTENDED).mark(State.STARTED)),
        new Story(
            "row-17-founder-image-older-than-cluster",
            "An old image of the only founder does not know the members that joined later.",
            anInstalledHost(ExampleCluster.config(ExampleCluster.spec(1), 1))
                .notShared("is on the same disk as /")
                .mark(State.INTENDED)
                .mark(State.STARTED)),
        new Story(
            "row-17-founder-data-deleted-respawned",
            "The data was deleted and etcd was killed. etcd-run refuses each start by the"
                + " supervisor.",
            anInstalledHost().mark(State.INTENDED).mark(State.STARTED).service(Status.STARTED)),
        new Story(
            "row-17-founder-new-card-member-ran",
            "The card is new, but the seed remembers that the member has run.",
            aBareHost().birth().seedMark(othersIntended).seedMark(othersStarted)),
        new Story(
            "row-17-founder-mark-of-another-card",
            "Another card of this member was about to start, and may have done so.",
            aBareHost().birth().seedMark(othersIntended)),
        new Story(
            "row-17-founder-copied-card",
            "The card's contents were copied to another disk, so its marks belong to another card.",
            anInstalledHost().mark(State.INTENDED).disk("SERIAL-2")),
        new Story(
            "row-17-founder-unreadable-mark",
            "A mark that cannot be read counts as the worst case.",
            anInstalledHost()
                .mark(State.INTENDED)
                .seedMark(ExampleCluster.unreadableMark(1, State.INTENDED))),
        new Story(
            "row-17-founder-peer-shows-that-it-ran",
            "There is no mark, but a peer remembers that this member has run.",
            aBareHost().birth().page(2, FORMED, 1, 2, 3)),
        new Story(
            "row-14-founder-quorum-shows-that-it-ran",
            "A quorum lists this member as one that has run, so it is replaced.",
            aBareHost().birth().page(2, FORMED, 2, 3).quorum(1, 2, 3)),
        new Story(
            "row-17-founder-own-page-shows-that-it-ran",
            "The log was deleted while etcd ran, but etcd's own page shows that the member has"
                + " run.",
            anInstalledHost()
                .mark(State.INTENDED)
                .service(Status.STARTED, 812)
                .page(1, FORMED, 1, 2, 3)),
        new Story(
            "row-15-founder-not-listed",
            "The cluster does not list this founder any more.",
            aBareHost()
                .birth()
                .page(2, MemberLists.WITHOUT_FIRST)
                .quorum(MemberLists.WITHOUT_FIRST)),
        new Story(
            "row-17-founder-not-listed-by-peer",
            "There is no quorum, and one peer does not list this founder.",
            aBareHost().birth().page(2, MemberLists.WITHOUT_FIRST).page(3, EMPTY)),
        new Story(
            "row-17-founder-unreadable-peer",
            "A peer that cannot be read may know that this member has run.",
            aBareHost().birth().page(2, EMPTY).page(3, UNREADABLE)),
        new Story(
            "row-17-data-lost-and-slow-peer",
            "The data is lost. One peer is off, and one accepts connections, so it is not lost.",
            anInstalledHost().mark(State.STARTED).page(2, UNREADABLE)),
        new Story(
            "row-17-founder-another-url",
            "The birth has another address for this founder, and no founder has ever started.",
            aBareHost().birth(movedBirth())),
        new Story(
            "row-17-founder-another-url-after-start",
            "The birth has another address for this founder, and the cluster has run.",
            aBareHost()
                .birth(movedBirth())
                .seedMark(ExampleCluster.mark(movedBirth(), State.STARTED, "another"))),
        new Story(
            "row-10-founder-seed-not-shared",
            "There is a birth, but the seed is not shared, so the founders meet first.",
            aBareHost().birth().notShared("is read-only")),
        new Story(
            "row-17-founder-others-joined-later",
            "One member founded the cluster, others joined later, and all are silent.",
            aBareHost()
                .birth(ExampleCluster.birth(ExampleCluster.spec(1), "0b1e55ed"))
                .notShared("is read-only")
                .silentPeers()));
  }

  private static List<Story> births() {
    Mark unknown =
        ExampleCluster.mark(
            ExampleCluster.UNKNOWN_BIRTH, State.STARTED, ExampleCluster.OTHER_INSTALL_ID);
    return List.of(
        new Story(
            "row-16-birth-unattended",
            "The last cluster was given up, maybe to be restored. An unattended run does not"
                + " start another one.",
            aBareHost()
                .withoutBirth()
                .earlierBirth()
                .silentPeers()
                .options(new RunOptions(false, false, false, true))),
        new Story(
            "row-17-no-birth-but-peer-has-a-cluster",
            "There is no birth, and a peer belongs to an unknown cluster.",
            aBareHost().page(2, MemberLists.FOREIGN)),
        new Story(
            "row-17-peer-in-unknown-cluster-after-start-over",
            "The cluster was started over, and a peer belongs to a cluster that this seed"
                + " never knew.",
            anInstalledHost()
                .withoutBirth()
                .earlierBirth()
                .earlierMark(State.STARTED)
                .data(Data.Kind.EARLIER)
                .page(2, MemberLists.FOREIGN)),
        new Story(
            "row-17-no-birth-but-peer-waits",
            "There is no birth, but a peer's etcd already waits for other members.",
            aBareHost().page(2, EMPTY)),
        new Story(
            "row-17-no-birth-and-unreadable-peer",
            "There is no birth, and a peer cannot be read.",
            aBareHost().page(2, UNREADABLE)),
        new Story(
            "row-17-no-birth-but-mark-in-seed",
            "The seed has no birth, but a mark of a member that has run.",
            aBareHost().seedMark(unknown)),
        new Story(
            "row-17-no-birth-but-mark-on-card",
            "The seed has no birth, but this card has run in a cluster.",
            anInstalledHost().mark(State.STARTED).withoutBirth()),
        new Story(
            "row-17-no-birth-but-marks-of-two-clusters",
            "The seed has no birth, and the card has marks of two clusters, as after a"
                + " `restore`. Its copy of the birth explains one of them.",
            anInstalledHost().mark(State.STARTED).earlierMark(State.STARTED).withoutBirth()),
        new Story(
            "row-17-no-birth-but-mark-from-another-seed",
            "A first start never happened. No card has its birth, and the seed is a different one.",
            aBareHost().withoutBirth().cardMark(State.INTENDED)),
        new Story(
            "row-17-no-birth-and-unreadable-mark",
            "There is no birth, and a mark that cannot be read may belong to any cluster.",
            aBareHost().seedMark(ExampleCluster.unreadableMark(1, State.INTENDED))),
        new Story(
            "row-17-data-found-once-and-gone",
            "etcd-run once found data here, but it is gone.",
            aBareHost().cardMark(ExampleCluster.foundMark())),
        new Story(
            "row-17-birth-unusable",
            "There is a birth, but it cannot be used.",
            aBareHost().unreadableBirth()),
        new Story(
            "row-17-data-of-unknown-origin",
            "There is data of unknown origin.",
            aBareHost().data(Data.Kind.UNKNOWN)));
  }

  private static List<Story> seeds() {
    return List.of(
        new Story(
            "row-16-seed-read-only",
            "The only seed is read-only. The birth is printed, to be copied into every seed.",
            aBareHost().notShared("is read-only")),
        new Story(
            "row-16-seed-on-the-same-disk",
            "The seed was copied to the card.",
            aBareHost().notShared("is on the same disk as /")),
        new Story(
            "row-16-seed-in-memory",
            "The seed is in memory.",
            aBareHost().notShared("is in memory (tmpfs)")));
  }

  private static Birth movedBirth() {
    List<Birth.Named> founders =
        BIRTH.founders().stream()
            .map(f -> new Birth.Named(f.name(), f.peerUrl().replace("192.168.7.1", "192.168.9.1")))
            .toList();
    return Birth.of(
        ExampleCluster.NAME + "-0b1e55ed", founders, "2026-11-20T08:00:00Z", "x-k3s-m-2");
  }
}
