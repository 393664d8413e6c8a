package io.github.etcdbootstrap.member.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdUpgrade;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.VersionNotes;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus.Contact;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeEtcd;
import io.github.etcdbootstrap.member.plan.FakeSeed;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import io.github.etcdbootstrap.member.plan.Golden;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the output that the documentation shows with that of the program: three Pis start one
 * after the other with the same stick.
 */
class DocumentedRunsTest {
  @TempDir Path root;

  private final FakeSeed stick = new FakeSeed();
  private final FakeEtcd etcd = new FakeEtcd();

  @Test
  void theDocumentedOutputIsTheRealOne() {
    List<FakeSessions> pis = List.of(pi(1), pi(2), pi(3));

    Ran first = pis.get(0).run();
    pis.get(1).world.cluster.statuses.addAll(up(2));
    Ran second = pis.get(1).run();
    pis.get(2).world.cluster.statuses.addAll(up(3));
    Ran third = pis.get(2).run();

    assertThat(List.of(first.exit(), second.exit(), third.exit())).containsOnly(0);
    assertThat(second.out().lines()).allMatch(line -> line.length() <= 80);
    Golden.check("cli/first-run.txt", first.out());
    Golden.check("cli/second-run.txt", second.out());
    Golden.check("cli/third-run.txt", third.out());
  }

  private FakeSessions pi(int number) {
    FakeWorld world = new FakeWorld(ExampleCluster.config(ExampleCluster.spec(), number), stick);
    etcd.runsOn(world);
    world.source = Optional.of(URI.create("file:///media/usb/seed/etcd-v3.5.2-linux-arm64.tar.gz"));
    FakeSessions sessions = new FakeSessions(world, root);
    EtcdUpgrade upgrade = EtcdUpgrade.from(EtcdVersion.DEFAULT, PinnedReleases.load()::newestOf);
    sessions.versionNotes =
        VersionNotes.of(
            EtcdVersion.DEFAULT,
            3,
            upgrade.goal(),
            Remedy.of(upgrade.firstEdit() + " in cluster.yml" + upgrade.rest()));
    return sessions;
  }

  /** Returns the statuses that the last of these members sees. */
  private List<MemberStatus> up(int members) {
    Birth birth = Birth.read(Birth.FILE, stick.files.get(Birth.FILE));
    MemberList list = ExampleCluster.list(birth, List.of(1, 2, 3));
    return list.members().stream()
        .map(
            member ->
                list.members().indexOf(member) < members
                    ? status(list, member, member.equals(list.members().get(0)))
                    : notStarted(list, member))
        .toList();
  }

  private static MemberStatus notStarted(MemberList list, ListedMember member) {
    ListedMember own =
        new ListedMember(member.id(), member.name(), member.peerUrls(), List.of(), false);
    String endpoint = member.clientUrls().get(0);
    return StatusBuilder.of(list.clusterId(), own)
        .endpoint(endpoint)
        .silent(Contact.NO_ANSWER, "no answer")
        .build();
  }

  private static MemberStatus status(MemberList list, ListedMember member, boolean leader) {
    String endpoint = member.clientUrls().get(0);
    return StatusBuilder.of(list.clusterId(), member)
        .endpoint(endpoint)
        .contact(leader ? Contact.LEADER : Contact.FOLLOWER)
        .database(20_480, 20_480)
        .raft(2, 9, 9)
        .build();
  }
}
