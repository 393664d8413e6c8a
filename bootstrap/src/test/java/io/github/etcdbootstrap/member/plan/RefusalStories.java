package io.github.etcdbootstrap.member.plan;

import static io.github.etcdbootstrap.core.port.Cluster.PeerPage.Answer.FORMED;
import static io.github.etcdbootstrap.member.plan.ExampleCluster.BIRTH;
import static io.github.etcdbootstrap.member.plan.ExampleCluster.EARLIER_BIRTH;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.aBareHost;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.aHealthyMember;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.anInstalledHost;

import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Mark.State;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.HostServices.ServiceState.Status;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.member.facts.Facts.Data;
import java.util.List;

/** Rows 1 to 5, 11 and 17: situations in which nothing is changed. */
final class RefusalStories {
  private static final EtcdId JOINED = new EtcdId(0x90c10e43ed9f5a1bL);

  private static final Cluster.OwnHealth NO_LEADER =
      new Cluster.OwnHealth(true, false, "it has no leader");

  private static final Cluster.OwnHealth NO_METRICS =
      new Cluster.OwnHealth(false, false, "nothing answers on its metrics page");

  private RefusalStories() {}

  static List<Story> all() {
    Mark othersStarted = ExampleCluster.mark(BIRTH, State.STARTED, ExampleCluster.OTHER_INSTALL_ID);
    return List.of(
        new Story(
            "row-01-not-mounted",
            "The disk for the data is not mounted.",
            anInstalledHost().missingMount("/var/lib/etcd")),
        new Story(
            "row-01-not-mounted-older-data-below",
            "The disk for the data is not mounted. The folder below has older data, from"
                + " before the move to that disk.",
            anInstalledHost().data(Data.Kind.VALID).missingMount("/var/lib/etcd")),
        new Story(
            "row-01-not-mounted-and-runs",
            "The disk for the data is not mounted, and etcd runs with the older data in the"
                + " folder below.",
            aHealthyMember().missingMount("/var/lib/etcd")),
        new Story(
            "row-01-in-memory",
            "Alpine runs from RAM, so /var/lib is in memory.",
            aBareHost().mountType("tmpfs")),
        new Story(
            "row-01-on-another-disk",
            "The card remembers that the data was created on another disk. This disk has"
                + " older data that was moved aside.",
            anInstalledHost()
                .movedAside("member-20260101T080000Z")
                .mark(State.INTENDED)
                .mark(State.STARTED)
                .otherDisk("SERIAL-DATA")),
        new Story(
            "row-01-manual-etcd-in-data-folder",
            "Somebody has started an etcd by hand in the data folder.",
            anInstalledHost().data(Data.Kind.VALID).otherProcess("etcd", 4711)),
        new Story(
            "row-01-manual-etcd-answers",
            "An etcd that was started by hand answers on this host. Its data is in an"
                + " unknown place.",
            aBareHost().birth().page(1, FORMED, 1, 2, 3)),
        new Story(
            "row-01-data-elsewhere",
            "The installed conf.yml is the owner's, and puts the data into another folder.",
            aBareHost()
                .file(Layout.CONF, "name: x-k3s-m-1\ndata-dir: /data/etcd\n")
                .otherFolder("/data/etcd", false, Layout.CONF + " names it")),
        new Story(
            "row-01-log-elsewhere",
            "The cluster was made by hand, and another host has taken it over. The healthy"
                + " voter here has its log on a separate disk.",
            aBareHost()
                .birth()
                .seedMark(othersStarted)
                .hasMemberFolder()
                .otherFolder("/mnt/wal", true, "etcd (PID 812), which runs here, has it open")
                .service(Status.STARTED, 812)
                .health(NO_METRICS)
                .page(1, FORMED, 1, 2, 3)
                .page(2, FORMED, 1, 2, 3)
                .quorum(1, 2, 3)),
        new Story(
            "row-02-another-members-card",
            "The card of member 2 is in the host of member 1.",
            anInstalledHost().install("x-k3s-m-2")),
        new Story(
            "row-02-another-members-data",
            "The cluster lists the ID of the data as another member's.",
            anInstalledHost()
                .data(Data.Kind.VALID)
                .dataId(ExampleCluster.list(BIRTH, List.of()).members().get(1).id())
                .page(3, FORMED, 2, 3)),
        new Story(
            "row-02-two-cards",
            "Another host answers with this member's name.",
            aBareHost().birth().seedMark(othersStarted).namesake("192.168.7.99")),
        new Story(
            "row-02-copied-card",
            "This card is a copy, and the original runs at its own address.",
            anInstalledHost().data(Data.Kind.COPY).mark(State.STARTED).namesake("192.168.7.99")),
        new Story(
            "row-02-two-cards-after-a-new-address",
            "A new card has the new address from cluster.yml, while the old Pi still runs at"
                + " the old one.",
            aBareHost().birth().page(2, FORMED, 1, 2, 3).quorum(1, 2, 3).namesake("192.168.7.111")),
        new Story(
            "row-03-foreign-data",
            "The data belongs to a cluster that this seed does not know.",
            anInstalledHost().data(Data.Kind.FOREIGN)),
        new Story(
            "row-03-seed-older-than-start-over",
            "The member is healthy, but the seed is an old copy with a birth that was given up.",
            startedOverSince()),
        new Story(
            "row-03-foreign-data-and-peer",
            "Here and on a peer there is data of an unknown cluster, while the seed's cluster"
                + " runs.",
            anInstalledHost()
                .data(Data.Kind.FOREIGN)
                .page(2, FORMED, 2, 3)
                .page(3, MemberLists.FOREIGN)
                .quorum(2, 3)),
        new Story(
            "row-03-restored-on-one-host-only",
            "A snapshot was restored on this host only. Its etcd is healthy, next to the"
                + " other members.",
            aHealthyMember()
                .data(Data.Kind.FOREIGN)
                .dataCluster(ExampleCluster.FOREIGN_CLUSTER)
                .page(1, restoredAlone())
                .page(2, FORMED, 1, 2, 3)
                .page(3, FORMED, 1, 2, 3)
                .quorum(1, 2, 3)),
        new Story(
            "row-03-restored-by-hand",
            "All three members were restored by hand, as a cluster with other IDs.",
            aHealthyMember()
                .data(Data.Kind.FOREIGN)
                .dataCluster(ExampleCluster.FOREIGN_CLUSTER)
                .page(1, MemberLists.FOREIGN)
                .page(2, MemberLists.FOREIGN)
                .page(3, MemberLists.FOREIGN)),
        new Story(
            "row-03-another-package",
            "Alpine's etcd package was installed. Its etcd runs as a cluster of its own, at"
                + " localhost.",
            aBareHost()
                .birth()
                .data(Data.Kind.FOREIGN)
                .dataCluster(ExampleCluster.FOREIGN_CLUSTER)
                .service(Status.STARTED, 812)),
        new Story(
            "row-17-another-package",
            "Alpine's etcd package was installed, and its etcd runs. The seed has no birth yet.",
            aBareHost()
                .data(Data.Kind.VALID)
                .dataCluster(ExampleCluster.FOREIGN_CLUSTER)
                .dataId(JOINED)
                .service(Status.STARTED, 812)),
        new Story(
            "row-03-foreign-peer",
            "A peer runs another cluster, and no quorum of this one answers.",
            aBareHost().birth().page(2, MemberLists.FOREIGN)),
        new Story(
            "row-03-service-runs-another-cluster",
            "The service's etcd runs another cluster, with its data in an unknown place.",
            anInstalledHost()
                .service(Status.STARTED, 812)
                .page(2, FORMED, 2, 3)
                .quorum(2, 3)
                .page(1, MemberLists.FOREIGN)),
        new Story(
            "row-04-left",
            "This member has left the cluster.",
            anInstalledHost().mark(State.INTENDED).mark(State.STARTED).mark(State.LEFT)),
        new Story(
            "row-04-left-and-still-runs",
            "This member has left the cluster, but its etcd still runs.",
            aHealthyMember().mark(State.LEFT)),
        new Story(
            "row-04-left-unreadable",
            "There is data, and a mark `left` that cannot be read.",
            aHealthyMember()
                .withoutLeader()
                .silentPeers()
                .cardMark(ExampleCluster.unreadableMark(1, State.LEFT))),
        new Story(
            "row-05-learner",
            "The member is a learner.",
            aJoinedHost().quorum(MemberLists.learner(replaced(), 1))),
        new Story(
            "row-06-learner-has-become-a-voter",
            "The member was promoted, but a power cut prevented the note about it.",
            aJoinedHost().quorum(replaced())),
        new Story(
            "row-06-noted-as-a-voter",
            "The card notes that this member votes, so no peer has to be asked.",
            aJoinedHost().voter(JOINED).withoutPeers()),
        new Story(
            "row-05-learner-by-list",
            "The member is down, and the cluster lists it as a learner.",
            aHealthyMember()
                .service(Status.STOPPED)
                .health(Cluster.OwnHealth.SILENT)
                .page(2, FORMED, 2, 3)
                .quorum(MemberLists.learner(MemberLists.ALL, 1))),
        new Story(
            "row-15-not-listed",
            "The data is intact, but the cluster has removed this member.",
            aHealthyMember()
                .withoutLeader()
                .page(2, MemberLists.WITHOUT_FIRST)
                .quorum(MemberLists.WITHOUT_FIRST)),
        new Story(
            "row-17-copied-card",
            "The card is a copy, including its data.",
            anInstalledHost()
                .mark(State.STARTED)
                .data(Data.Kind.COPY)
                .otherDisk("SERIAL-OLD")
                .disk("SERIAL-1")),
        new Story(
            "row-17-copied-card-others-off",
            "The card is a copy on a new disk, and all other members are off.",
            anInstalledHost()
                .mark(State.STARTED)
                .data(Data.Kind.COPY)
                .otherDisk("SERIAL-1")
                .disk("SERIAL-2")),
        new Story(
            "row-17-manual-cluster-runs",
            "A cluster that was made by hand runs here.",
            aBareHost()
                .data(Data.Kind.UNKNOWN)
                .service(Status.STARTED, 812)
                .healthy()
                .page(2, MemberLists.FOREIGN)
                .page(3, MemberLists.FOREIGN)),
        new Story(
            "row-17-birth-lost",
            "The member runs, but its birth is missing in the seed.",
            aHealthyMember().withoutBirth().data(Data.Kind.UNKNOWN).silentPeers()),
        new Story(
            "row-17-birth-unreadable-while-member-runs",
            "The member runs, but the birth in the seed cannot be read.",
            aHealthyMember()
                .withoutBirth()
                .unreadableBirth()
                .data(Data.Kind.UNKNOWN)
                .silentPeers()));
  }

  /** Member 1 has replaced a founder, and reports itself healthy. */
  private static FactsBuilder aJoinedHost() {
    return aHealthyMember()
        .joinedAs(JOINED)
        .data(Data.Kind.VALID)
        .dataId(JOINED)
        .page(2, FORMED, 1, 2, 3);
  }

  /** The cluster after member 1 was replaced. */
  private static Cluster.MemberList replaced() {
    return MemberLists.replaced(MemberLists.ALL, 1, JOINED);
  }

  /** A cluster of this host alone that the seed has never known. */
  private static Cluster.MemberList restoredAlone() {
    return new Cluster.MemberList(
        ExampleCluster.FOREIGN_CLUSTER, MemberLists.ALL.members().subList(0, 1));
  }

  private static FactsBuilder startedOverSince() {
    FactsBuilder host = aHealthyMember();
    return host.birth(EARLIER_BIRTH)
        .data(Data.Kind.FOREIGN)
        .dataCluster(BIRTH.clusterId())
        .page(1, MemberLists.ALL);
  }
}
