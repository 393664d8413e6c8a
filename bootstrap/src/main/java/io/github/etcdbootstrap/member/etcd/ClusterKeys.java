package io.github.etcdbootstrap.member.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KVGrpc.KVBlockingStub;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Lineage;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** The notes that a cluster keeps about itself, as keys in its database. They need a quorum. */
record ClusterKeys(VoterFinder voters) {
  /**
   * The prefix of the keys for clusters that were given up. The cluster's ID follows, and the value
   * is the birth that replaced it. So a host with an old seed can learn which of two clusters is
   * the later one.
   */
  private static final String GIVEN_UP = "/etcd-bootstrap/given-up/";

  private static final int CALL_SECONDS = 8;

  Optional<String> value(String name) {
    RangeRequest get = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(name)).build();
    return ask(name, keys -> keys.range(get)).getKvsList().stream()
        .map(found -> found.getValue().toStringUtf8())
        .findFirst();
  }

  void set(String name, String value) {
    PutRequest put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(name))
            .setValue(ByteString.copyFromUtf8(value))
            .build();
    ask(name, keys -> keys.put(put));
  }

  void clear(String name) {
    DeleteRangeRequest delete =
        DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(name)).build();
    ask(name, keys -> keys.deleteRange(delete));
  }

  private <T> T ask(String name, Function<KVBlockingStub, T> call) {
    try {
      return voters.ask(
          Deadline.after(CALL_SECONDS, TimeUnit.SECONDS),
          channel -> call.apply(KVGrpc.newBlockingStub(channel)));
    } catch (StatusRuntimeException e) {
      voters.requirePermission(e);
      throw new HostFailure(
          "the cluster's key " + name + ": " + e.getStatus().getDescription(),
          MemberCalls.isAlarm(e)
              ? Remedy.of(
                  "do what `%s` prints for this alarm, then run again", Remedy.program("status"))
              : Remedy.of(
                  "run again when a quorum of members is healthy: see `%s`",
                  Remedy.program("status")),
          e);
    }
  }

  void setGivenUp(List<EtcdId> clusters, Birth successor) {
    String text = successor.toContent().text();
    clusters.forEach(cluster -> set(GIVEN_UP + cluster, text));
  }

  /**
   * The cluster's history as this member has it, even without a leader; empty if it does not
   * answer.
   */
  static Optional<Lineage> lineage(GrpcChannels channels, Member member) {
    return channels.tryAsk(member, channel -> lineage(channel, member));
  }

  private static Lineage lineage(Channel channel, Member member) {
    StatusResponse status =
        MaintenanceGrpc.newBlockingStub(channel).status(StatusRequest.getDefaultInstance());
    RangeRequest all = MemberKeys.under(GIVEN_UP).setSerializable(true).build();
    RangeResponse keys = KVGrpc.newBlockingStub(channel).range(all);
    return new Lineage(
        member,
        new EtcdId(status.getHeader().getClusterId()),
        status.getLeader() != 0,
        keys.getHeader().getRevision(),
        keys.getKvsList().stream().flatMap(ClusterKeys::givenUp).toList());
  }

  /**
   * Reads the note about a cluster that was given up; nothing if somebody else has written the key.
   */
  private static Stream<Lineage.GivenUp> givenUp(KeyValue key) {
    try {
      String name = key.getKey().toStringUtf8();
      return Stream.of(
          new Lineage.GivenUp(
              EtcdId.parse(name.substring(GIVEN_UP.length())),
              Birth.read(name, Content.of(key.getValue().toByteArray())),
              key.getCreateRevision() - 1));
    } catch (BadInput | IllegalArgumentException e) {
      return Stream.empty();
    }
  }
}
