package io.github.etcdbootstrap.member.plan;

import static io.github.etcdbootstrap.core.port.Cluster.PeerPage.Answer.FORMED;
import static io.github.etcdbootstrap.member.plan.ExampleCluster.BIRTH;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.aBareHost;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.aHealthyMember;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.member.change.MarkWriter;
import io.github.etcdbootstrap.member.facts.Facts.Data;
import java.util.List;

/** Row 6, if cluster.yml names another minor version of etcd than the one that wrote the data. */
final class VersionStories {
  private static final String LATE = "3.5.33";
  private static final String NEXT = "3.6.14";

  private VersionStories() {}

  static List<Story> all() {
    return List.of(
        new Story(
            "minor-first-of-three",
            "All members run a late 3.5, and cluster.yml names 3.6. A snapshot is taken"
                + " before the other program is installed.",
            from(LATE, NEXT).version(LATE, 1, 2, 3)),
        new Story(
            "minor-second-of-three",
            "The upgrade to 3.6 has started: another member already runs it.",
            from(LATE, NEXT).version(LATE, 1, 2).version(NEXT, 3)),
        new Story(
            "minor-interrupted-before-the-restart",
            "The new version is installed, but the old one still runs. Any run can continue.",
            from(NEXT, NEXT).version(LATE, 1, 2, 3).options(RunOptions.UNATTENDED)),
        new Story(
            "minor-unattended",
            "cluster.yml names the next minor version, but the run is unattended.",
            from(LATE, NEXT).version(LATE, 1, 2, 3).options(RunOptions.UNATTENDED)),
        new Story(
            "minor-one-member-off",
            "cluster.yml names the next minor version, but another member is off.",
            from(LATE, NEXT).version(LATE, 1, 2).dead(3)),
        new Story(
            "minor-no-quorum",
            "cluster.yml names the next minor version, but no other member answers.",
            from(LATE, NEXT).health(Cluster.OwnHealth.SILENT).silentPeers().withoutQuorum()),
        new Story(
            "minor-learner",
            "cluster.yml names the next minor version, but another member is a learner.",
            from(LATE, NEXT)
                .quorum(MemberLists.learner(MemberLists.ALL, 3))
                .version(LATE, 1, 2, 3)),
        new Story(
            "minor-alarm",
            "cluster.yml names the next minor version, but there is an alarm.",
            from(LATE, NEXT).version(LATE, 1, 2, 3).alarm("memberID:1234 alarm:NOSPACE ")),
        new Story(
            "minor-upgrade-from-unsafe-version",
            "Two members run a 3.5 from which an upgrade to 3.6 is not safe.",
            from(LATE, NEXT).version(LATE, 1).version("3.5.2", 2, 3)),
        new Story(
            "minor-version-before-3-5",
            "An etcd 3.4 was set up by hand.",
            from("3.4.16", NEXT).version("3.4.16", 1, 2, 3)),
        new Story(
            "minor-version-skipped",
            "cluster.yml leaves out a minor version.",
            from(LATE, "3.7.4").version(LATE, 1, 2, 3)),
        new Story(
            "minor-downgrade-while-mixed",
            "cluster.yml names the old minor version again, which another member still runs.",
            from(NEXT, LATE).version(NEXT, 1, 2).version(LATE, 3)),
        new Story(
            "minor-downgrade-all-run-the-new-version",
            "cluster.yml names the old minor version again, but all members run the new one.",
            from(NEXT, LATE).version(NEXT, 1, 2, 3)),
        new Story(
            "minor-downgrade-data-readable",
            "cluster.yml names the old minor version again, and etcd has made its data"
                + " readable for it.",
            from(NEXT, LATE).version(NEXT, 1, 2, 3).readableBy("3.5.0")),
        new Story(
            "minor-downgrade-from-snapshot",
            "cluster.yml names the old minor version again, and a snapshot from before the"
                + " upgrade replaces the data.",
            from(NEXT, LATE)
                .earlierBirth()
                .data(Data.Kind.EARLIER)
                .restoredCluster(BIRTH.clusterId())
                .health(Cluster.OwnHealth.SILENT)
                .silentPeers()
                .withoutQuorum()),
        new Story(
            "minor-downgrade-to-unsafe-version",
            "cluster.yml names an old 3.5 to which no way back is safe.",
            from(NEXT, "3.5.16").version(NEXT, 1, 2).version(LATE, 3)),
        new Story(
            "minor-new-card-others-run-newer",
            "A new card has a cluster.yml with an older minor version than all other members run.",
            joining(LATE).version(NEXT, 2, 3)),
        new Story(
            "minor-new-card-others-not-ready",
            "A new card has a cluster.yml with the next minor version, but the other members"
                + " are not ready for it.",
            joining(NEXT).version("3.5.2", 2, 3)));
  }

  /** A healthy member whose data one version has written, while cluster.yml names another one. */
  private static FactsBuilder from(String writer, String wanted) {
    return aHealthyMember(wanting(wanted))
        .file(Layout.CURRENT, FileState.link("v" + writer, Ownership.root(0777)))
        .file(Layout.DATA_VERSION, FileState.file(Content.of(writer + "\n"), MarkWriter.OWNERSHIP))
        .runningOtherProgram()
        .writer(writer)
        .page(2, FORMED, 1, 2, 3)
        .page(3, FORMED, 1, 2, 3)
        .quorum(1, 2, 3);
  }

  /** A new card in the host of a member that ran. */
  private static FactsBuilder joining(String wanted) {
    return aBareHost(wanting(wanted))
        .birth()
        .page(2, FORMED, 1, 2, 3)
        .page(3, FORMED, 1, 2, 3)
        .quorum(1, 2, 3);
  }

  private static NodeConfig wanting(String version) {
    NodeConfig config = ExampleCluster.config(ExampleCluster.withVersion(version), 1);
    Release release = config.release();
    return new NodeConfig(
        config.spec(),
        config.self(),
        config.endpoints(),
        new Release(
            config.spec().version(), release.architecture(), release.sum(), release.sources()),
        config.certificates(),
        config.settings(),
        config.root());
  }
}
