package io.github.etcdbootstrap.member.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.host.HostRoot;
import io.github.etcdbootstrap.core.host.InstalledEtcdctl;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.ChangeLock.LockAnswer;
import io.github.etcdbootstrap.core.port.Cluster.SnapshotSources;
import io.github.etcdbootstrap.core.port.Etcdctl;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Keys;
import io.github.etcdbootstrap.core.port.PermissionDenied;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Spelled;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The keys of this program, in a cluster of which two of three members run. */
@Needs({Needs.OWN_NETWORK, "openssl"})
@Tag(TestClasses.SLOW)
class RealClusterKeysTest extends TwoRunningMembers {
  /** A refused call is not a silent one, and the printed commands fix it. */
  @Test
  void thePrintedCommandsGiveAccessDespiteAuthentication() throws Exception {
    assertThat(cluster.accessProblem(cluster.ownMetrics())).isEmpty();
    shell("etcdctl user add root:pw; etcdctl user grant-role root root; etcdctl auth enable");

    assertThat(cluster.members()).as("etcd still lists its members").isPresent();
    assertThat(cluster.accessProblem(cluster.ownMetrics())).isPresent();
    assertThatThrownBy(() -> cluster.replacedUnattended(M1)).isInstanceOf(PermissionDenied.class);
    assertThatThrownBy(() -> cluster.lock(M1, "card-1"))
        .isInstanceOfSatisfying(
            PermissionDenied.class,
            refused -> {
              assertThat(refused).hasMessageContaining("no user \"own\"");
              shell(
                  Spelled.text(refused.problem().remedy())
                      .replace("--user root ", "--user root:pw "));
            });

    assertThat(cluster.accessProblem(cluster.ownMetrics())).isEmpty();
    assertThat(cluster.lock(M1, "card-1")).isEqualTo(LockAnswer.HELD);
    cluster.unlock();
  }

  @Test
  void etcdctlReadsTheSameKeysButOnlyWithTheSeedsCertificates() throws Exception {
    Path host = temp.resolve("host");
    etcd.install(host);
    InstalledEtcdctl installed = new InstalledEtcdctl(new HostRoot(host));
    Etcdctl etcdctl = installed.asClientOf(OwnersFolder.at(host + "/etc/etcd").asSeed());
    URI url = etcd.clientUrl(1);
    shell("etcdctl put /shown/a ''; printf '\\377\\n' | etcdctl put /shown/b");
    Map<String, byte[]> read = new TreeMap<>();

    RealEtcd.await(
        () -> {
          new EtcdctlReads(etcd.config(), etcdctl).keys(url, "/shown/").ifPresent(read::putAll);
          return !read.isEmpty();
        });

    assertThat(read.values())
        .hasSize(2)
        .containsExactlyElementsOf(cluster.display().keys(url).values("/shown/"));
    Etcdctl ofOther = installed.asClientOf(OwnersFolder.at(host + "/etc").asSeed());
    assertThat(ofOther.json(List.of(url.toString()), "get", "/shown/a")).isEmpty();
    try (JetcdCluster withEtcdctl = etcd.cluster(1, etcdctl)) {
      assertThat(withEtcdctl.display().statuses())
          .filteredOn(status -> status.version().isEmpty())
          .hasSize(1);
    }
  }

  private void shell(String lines) {
    try {
      assertThat(etcd.shell(1, lines)).as(lines).isZero();
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void votersOfAnotherClusterAreNotAsked() {
    EtcdId elsewhere = new EtcdId(7);
    try (VoterFinder voters =
        new VoterFinder(
            etcd.config(),
            new GrpcChannels(etcd.identity(), etcd.config()),
            Optional.of(elsewhere))) {
      assertThatThrownBy(() -> voters.first(Deadline.after(60, TimeUnit.SECONDS)))
          .isInstanceOf(StatusRuntimeException.class)
          .hasMessageContaining("m2: belongs to another cluster, ")
          .hasMessageContaining("m3: Connection refused");
    }
  }

  /** A member may answer although it is cut off from the others. */
  @Test
  void aSilentMemberIsNotAskedFirstTheNextTime() {
    try (VoterFinder voters = voters()) {
      assertThat(asked(voters, 1)).containsExactly(2, 1);
      assertThat(asked(voters, 1)).containsExactly(1);
      assertThat(asked(voters, 0)).containsExactly(1, 2);
      assertThat(asked(voters, 2)).containsExactly(2);
    }
  }

  /**
   * Returns the members in the order in which they are asked.
   *
   * @param answers the only member that answers; 0 if none does
   */
  private List<Integer> asked(VoterFinder voters, int answers) {
    List<Integer> asked = new ArrayList<>();
    Function<Channel, Boolean> call =
        channel -> {
          long id = status(channel).getHeader().getMemberId();
          asked.add(id == etcd.birth().founders().get(0).id().value() ? 1 : 2);
          if (!asked.contains(answers)) {
            throw Status.UNAVAILABLE.asRuntimeException();
          }
          return true;
        };
    try {
      voters.ask(Deadline.after(60, TimeUnit.SECONDS), call);
    } catch (StatusRuntimeException e) {
      assertThat(answers).as(e.getMessage()).isZero();
    }
    return asked;
  }

  private static StatusResponse status(Channel channel) {
    return MaintenanceGrpc.newBlockingStub(channel).status(StatusRequest.getDefaultInstance());
  }

  @Test
  void aFlushWritesWithoutChangingAKey() {
    Member second = etcd.member(2);
    long before = revision();

    assertThat(cluster.flush(List.of(etcd.member(1), second))).isTrue();
    assertThat(cluster.flush(List.of())).isTrue();
    assertThat(cluster.flush(List.of(second, etcd.member(3)))).isFalse();
    try (GrpcChannels channels = new GrpcChannels(etcd.identity(), etcd.config())) {
      MemberCalls calls = new MemberCalls(etcd.config(), channels);
      assertThat(calls.flush(List.of(second), Optional.of(new EtcdId(7)))).isFalse();
    }
    assertThat(revision()).isEqualTo(before);
  }

  private long revision() {
    RangeRequest get = RangeRequest.newBuilder().setKey(ClusterLock.KEY).build();
    return ask(channel -> KVGrpc.newBlockingStub(channel).range(get)).getHeader().getRevision();
  }

  @Test
  void anAutomaticReplacementIsRemembered() {
    assertThat(cluster.replacedUnattended(M1)).isEmpty();
    cluster.rememberReplaced(M1, Optional.of(new EtcdId(7)));
    cluster.rememberReplaced(M1, Optional.of(new EtcdId(7)));
    assertThat(other.replacedUnattended(M1)).contains(new EtcdId(7));
    assertThat(other.replacedUnattended(M2)).isEmpty();
    other.rememberReplaced(M1, Optional.empty());
    other.rememberReplaced(M1, Optional.empty());
    assertThat(cluster.replacedUnattended(M1)).isEmpty();
  }

  @Test
  void withoutAClusterNothingIsRemembered() {
    try (VoterFinder voters =
        new VoterFinder(
            etcd.config(),
            new GrpcChannels(etcd.identity(), etcd.config()),
            Optional.of(new EtcdId(7)))) {
      assertThatThrownBy(() -> new ClusterKeys(voters).set(JetcdCluster.REPLACED + M1, "7"))
          .isInstanceOf(HostFailure.class)
          .hasMessageContaining("/etcd-bootstrap/replaced-unattended/m1: m2: belongs to another");
    }
  }

  @Test
  void keysAreReadAndSetAtOneUrl() {
    Keys keys = cluster.keys(etcd.clientUrl(2));

    assertThat(keys.compareAndSet("/k/a", Optional.of("x"), "1")).as("a missing key").isFalse();
    assertThat(keys.compareAndSet("/k/a", Optional.empty(), "1")).isTrue();
    assertThat(keys.compareAndSet("/k/a", Optional.empty(), "2")).as("an existing key").isFalse();
    assertThat(keys.compareAndSet("/k/a", Optional.of("x"), "2")).as("another value").isFalse();
    assertThat(keys.value("/k/a")).contains("1");
    assertThat(keys.compareAndSet("/k/a", Optional.of("1"), "2")).isTrue();
    assertThat(other.keys(etcd.clientUrl(1)).value("/k/a")).contains("2");
    assertThat(keys.value("/k/")).isEmpty();
    assertThat(keys.compareAndSet("/k0", Optional.empty(), "")).isTrue();
    assertThat(keys.names("/k/")).containsExactly("/k/a");
    assertThatThrownBy(() -> cluster.keys(etcd.clientUrl(3)).names("/k/"))
        .isInstanceOf(HostFailure.class)
        .hasMessageStartingWith(
            "a request to etcd at " + etcd.clientUrl(3) + " failed: Connection");
  }

  /** A key that was deleted between the two looks was not set. */
  @Test
  void treesAreRemovedOnlyIfUnchanged() {
    Keys keys = cluster.keys(etcd.clientUrl(1));
    keys.compareAndSet("/t/a", Optional.empty(), "1");
    keys.compareAndSet("/t/b", Optional.empty(), "1");
    keys.compareAndSet("/t0", Optional.empty(), "1");
    Keys.Summary before = keys.summary("/t/");
    assertThat(before).isEqualTo(new Keys.Summary(2, "/t/b", before.revision()));
    assertThat(keys.summary("/nothing/")).isEqualTo(new Keys.Summary(0, "", 0));

    keys.compareAndSet("/t/a", Optional.of("1"), "2");
    assertThat(keys.removeUnchanged(List.of("/nothing/", "/t/"), before.revision())).isFalse();
    assertThat(keys.names("/t/")).hasSize(2);

    long now = keys.summary("/t/").revision();
    keys.compareAndSet("/t0", Optional.of("1"), "2");
    assertThat(keys.removeUnchanged(List.of("/nothing/", "/t/"), now)).isTrue();
    assertThat(keys.names("/t")).containsExactly("/t0");
  }

  @Test
  void thisHostsMemberIsTheLastSnapshotSource() {
    assertThat(cluster.snapshotSources().urls())
        .containsExactly(etcd.clientUrl(2), etcd.clientUrl(1));
    assertThat(other.snapshotSources().urls())
        .containsExactly(etcd.clientUrl(1), etcd.clientUrl(2));
    assertThat(cluster.snapshotSources().unavailable())
        .singleElement()
        .asString()
        .startsWith("m3: ");
  }

  @Test
  void membersOfAnotherClusterAreNoSnapshotSource() {
    try (GrpcChannels channels = new GrpcChannels(etcd.identity(), etcd.config())) {
      Optional<EtcdId> another = Optional.of(new EtcdId(7));
      List<MemberCalls.Answer> answers =
          new MemberCalls(etcd.config(), channels).answers(etcd.config().members(), List.of());
      SnapshotSources sources =
          new MemberAnswers(etcd.config(), answers, another).snapshotSources();

      assertThat(sources.urls()).isEmpty();
      assertThat(String.join("; ", sources.unavailable()))
          .matches("m1: belongs to another cluster, [0-9a-f]+; m2: .*; m3: .*");
    }
  }

  private void put(String key, byte[] value) {
    PutRequest put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setValue(ByteString.copyFrom(value))
            .build();
    ask(channel -> KVGrpc.newBlockingStub(channel).put(put));
  }
}
