package io.github.etcdbootstrap.member.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.ReadableKeys;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.member.k3s.VolumeStatus;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeHost;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Pi that has answered in any way is slow or starting, and nobody is to pull its plug. */
class SlowPisTest {
  private static final String SLOW = "x-k3s-m-2";
  private static final String HAS_LEADER = "etcd_server_has_leader 1";

  private final MadeUpCluster cluster = new MadeUpCluster(3, 0);

  private void assertIsCalledSlow() {
    Finding finding = cluster.overview().worst().orElseThrow();
    assertThat(finding.toString())
        .contains("slow or starting", "ask again in a minute", "etcd-bootstrap verify")
        .doesNotContain("off and on", "power", "new card", "spare-1", "volume", "is down");
  }

  @Test
  void etcdAnswersButSshDoesNot() {
    cluster.world.seed.files.put(Seed.REVISION, Content.of("number: 1"));
    cluster.readings.put(SLOW, PiReading.SILENT);

    assertIsCalledSlow();
  }

  @Test
  void sshAnswersButTheReportIsLate() {
    cluster.readings.put(SLOW, PiReading.PENDING);

    assertIsCalledSlow();
  }

  @Test
  void etcdRunsButDoesNotAnswerYet() {
    cluster.stopEtcd(2);
    cluster.answer(SLOW, "etcd-hangs yes");

    assertIsCalledSlow();
  }

  @Test
  void onlyAPortAnswers() {
    cluster.switchOff(2);
    cluster.members.set(
        1, cluster.members.get(1).with(MemberStatus.Contact.HOST_ONLY, List.of("timeout")));

    assertIsCalledSlow();
  }

  @Test
  void aReadTimesOut() {
    cluster.hasRecords = false;

    assertIsCalledSlow();
  }

  @Test
  void aReadThatTimesOutIsNoProblemOfVolumes() {
    ReadableKeys keys = mock(ReadableKeys.class);
    when(keys.values(LocalVolume.KEYS)).thenThrow(new HostFailure("no answer in time", "wait"));
    Session session = cluster.session();

    assertThatThrownBy(() -> VolumeStatus.read(keys, session.world(), session.config()))
        .isInstanceOf(HostFailure.class);
  }

  @Test
  void aLaptopSeesWhoseEtcdAcceptsConnections() {
    cluster.world.host.identity = new FakeHost("laptop", new IpAddress("192.168.7.1")).identity;
    List.of(2, 3).forEach(cluster::stopEtcd);
    for (MemberStatus status : cluster.members) {
      cluster.world.cluster.statuses.add(
          StatusBuilder.like(status).endpoint(status.member().clientUrls().get(0)).build());
    }
    cluster.world.cluster.page(
        2, PeerPage.Answer.EMPTY, new MemberList(ExampleCluster.FOREIGN_CLUSTER, List.of()));

    assertThat(MemberStates.read(cluster.session()).all().subList(1, 3))
        .extracting(MemberStatus::contact)
        .containsExactly(MemberStatus.Contact.HOST_ONLY, MemberStatus.Contact.NO_ANSWER);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theNetworkIsBlamedOnlyIfBothEndsHadALeaderWhenTheyReported(boolean hadLeader) {
    cluster.answer("x-k3s-m-1", HAS_LEADER);
    cluster.leaveOut("x-k3s-m-1", "peer 0C");
    cluster.answer(SLOW, hadLeader ? HAS_LEADER : "etcd_server_has_leader 0");

    assertThat(cluster.overview().verdict().contains("cannot reach each other"))
        .isEqualTo(hadLeader);
  }
}
