package io.github.etcdbootstrap.member.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Step;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.change.FileChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole runs on hosts in memory: look, plan, change, look again. */
class WholeRunTest {
  /** Ends the run's process just before a change. */
  private static final class Interruption extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private final FakeSeed stick = new FakeSeed();
  private final FakeEtcd etcd = new FakeEtcd();
  private final List<FakeWorld> hosts = new ArrayList<>();

  @Test
  void theFirstRunMakesAllChangesAndTheSecondNone() {
    FakeWorld host = bareHosts(1).get(0);
    String planned = Spelled.text(host.planning().get().text());

    Convergence.Result outcome = run(host);

    assertThat(Spelled.text(Plan.of(host.report.applied, List.of()).text())).isEqualTo(planned);
    assertThat(outcome.changes()).isEqualTo(host.report.applied.size());
    TreeMap<HostPath, FileState> finished = new TreeMap<>(host.host.files);
    assertThat(run(host).changes()).isZero();
    assertThat(host.host.files).isEqualTo(finished);
  }

  /**
   * The run is killed before each change in turn, first alone and then together with a power cut.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anInterruptedRunIsFinishedByTheNextOne(boolean powerCut) {
    int changes = new WholeRunTest().changesOfABareHost();
    for (int cut = 0; cut < changes; cut++) {
      WholeRunTest again = new WholeRunTest();
      FakeWorld host = again.bareHosts(1).get(0);
      List<Change> applied = new ArrayList<>(again.runUntil(host, cut));
      if (powerCut) {
        again.boot(host);
      }
      run(host);
      assertThat(host.cluster.health.get().healthy())
          .as("interrupted before change %d", cut)
          .isTrue();
      assertThat(again.etcd.begun).hasSize(1);
      applied.addAll(host.report.applied);
      assertThat(applied)
          .as("downloads of the release")
          .filteredOn(FileChange.InstallRelease.class::isInstance)
          .hasSize(1);
      assertThat(run(host).changes()).isZero();
    }
  }

  /** Parent folders and files that etcd-run wrote are included. */
  @Test
  void ownersAndModesAreRepaired() {
    FakeWorld host = bareHosts(1).get(0);
    run(host);
    TreeMap<HostPath, FileState> finished = new TreeMap<>(host.host.files);
    HostPath release = Layout.release(host.config.release().version());
    HostPath mark = Layout.MARKS.child(host.host.list(Layout.MARKS).get(0));
    List<HostPath> damaged =
        List.of(Layout.RELEASES, release, release.child(Layout.SUMS), Layout.RUNNER.parent(), mark);
    damaged.forEach(path -> host.host.setOwnership(path, new Ownership("etcd", "etcd", 0)));

    assertThat(run(host).changes()).isEqualTo(damaged.size());
    assertThat(host.host.files).isEqualTo(finished);
  }

  @Test
  void aMistypedAddressOfAnotherMemberChangesNothing() {
    bareHosts(3).forEach(WholeRunTest::run);
    List<Member> lines = new ArrayList<>(ExampleCluster.spec(3).members());
    lines.set(1, new Member(lines.get(1).name(), new IpAddress("192.168.7.21")));
    stick.files.put(ClusterSpec.FILE, Content.of("with a typo"));
    FakeWorld host = hosts.get(0);
    host.config = ExampleCluster.config(ExampleCluster.spec(3).with(lines), 1);
    ListedMember second = ExampleCluster.list(ExampleCluster.BIRTH, List.of(2)).members().get(1);
    host.cluster.statuses.add(
        StatusBuilder.of(ExampleCluster.BIRTH.clusterId(), second)
            .endpoint("https://192.168.7.12:2379")
            .build());

    assertThat(Spelled.text(host.planning().get().text()))
        .contains("cluster.yml says 192.168.7.21, but");
    assertRefusedUntouched(host);
  }

  private int changesOfABareHost() {
    return run(bareHosts(1).get(0)).changes();
  }

  /** No damage to the data of a member that ran may lead to a new first start. */
  @Test
  void aMemberWhoseDataWasDeletedDoesNotStartEmpty() {
    bareHosts(3);
    hosts.forEach(WholeRunTest::run);
    FakeWorld lost = hosts.get(0);
    lost.host
        .files
        .keySet()
        .removeIf(p -> p.isUnder(ExampleCluster.DATA) && !p.equals(ExampleCluster.DATA));
    lost.host.pids = List.of();
    boot(lost);

    assertThat(lost.host.pids).isEmpty();
    assertRefusedUntouched(lost);

    hosts.get(1).host.stop("etcd");
    hosts.get(2).host.stop("etcd");
    assertRefusedUntouched(lost);
  }

  /**
   * Follows the commands of row 17: move the birth aside, and run again on each host. One host is
   * off meanwhile.
   */
  @Test
  void aHostThatWasOffJoinsTheClusterThatWasStartedOver() {
    bareHosts(3);
    hosts.forEach(WholeRunTest::run);
    hosts.forEach(h -> h.host.stop("etcd"));
    stick.files.put("birth-20261124T100000Z.yml", stick.files.remove(Birth.FILE));
    hosts.subList(0, 2).forEach(WholeRunTest::run);
    hosts.get(0).clock.sleep(Duration.ofHours(1));
    run(hosts.get(2));

    assertThat(hosts).allSatisfy(h -> assertThat(h.cluster.health.get().healthy()).isTrue());
    assertThat(etcd.begun).doesNotHaveDuplicates().hasSize(6);
    assertThat(hosts)
        .allSatisfy(h -> assertThat(h.host.list(ExampleCluster.DATA.child("aside"))).hasSize(1));
  }

  private void assertRefusedUntouched(FakeWorld host) {
    TreeMap<HostPath, FileState> before = new TreeMap<>(host.host.files);
    TreeMap<String, ?> seed = new TreeMap<>(stick.files);

    assertThat(run(host).last().refusal()).isPresent();
    assertThat(host.host.files).isEqualTo(before);
    assertThat(stick.files).isEqualTo(seed);
  }

  private List<FakeWorld> bareHosts(int count) {
    for (int number = 1; number <= count; number++) {
      FakeWorld host =
          new FakeWorld(ExampleCluster.config(ExampleCluster.spec(count), number), stick);
      hosts.add(host);
      etcd.runsOn(host);
    }
    return hosts;
  }

  private static Convergence.Result run(FakeWorld host) {
    return new Convergence(host.world(), host.planning()).run();
  }

  private List<Change> runUntil(FakeWorld host, int change) {
    FakeReport dying =
        new FakeReport() {
          @Override
          public void applying(Step next) {
            if (applied.size() == change) {
              throw new Interruption();
            }
            super.applying(next);
          }
        };
    try {
      new Convergence(host.world(dying), host.planning()).run();
    } catch (Interruption e) {
      assertThat(dying.applied).hasSize(change);
    }
    return dying.applied;
  }

  /** Gives a host its power back. OpenRC starts the services of the runlevel. */
  private void boot(FakeWorld host) {
    host.host.powerCut();
    if (host.host.service("etcd").runlevels().contains("default")) {
      host.host.start("etcd");
    }
  }
}
