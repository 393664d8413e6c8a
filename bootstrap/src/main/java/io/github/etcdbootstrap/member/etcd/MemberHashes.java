package io.github.etcdbootstrap.member.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.DataHash;
import io.github.etcdbootstrap.member.etcd.MemberCalls.Answer;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Compares the voters' data: each one's hash at the newest revision that all of them have, and
 * whether one has lost a later revision. The hashes alone do not show such a loss, because up to
 * that revision the data is the same.
 */
final class MemberHashes {
  /** The time limit for one hash, for which etcd reads the whole database. */
  static final Duration LONGEST = Duration.ofSeconds(60);

  private static final RangeRequest NOTHING =
      RangeRequest.newBuilder()
          .setKey(ByteString.copyFromUtf8(MemberCalls.NO_KEY))
          .setCountOnly(true)
          .build();

  private final List<Answer> answers;
  private final Optional<EtcdId> cluster;

  /**
   * @param answers the answers of all members
   */
  MemberHashes(NodeConfig config, List<Answer> answers) {
    this.answers = answers;
    this.cluster =
        answers.stream()
            .filter(a -> a.member().equals(config.self()))
            .flatMap(a -> a.status().stream())
            .map(s -> new EtcdId(s.getHeader().getClusterId()))
            .findFirst();
  }

  /** The newest revision that all of them have. */
  long revision() {
    return revisions().min().orElse(0);
  }

  private LongStream revisions() {
    return answers.stream()
        .filter(a -> whyUnfit(a).isEmpty())
        .mapToLong(a -> a.status().orElseThrow().getHeader().getRevision());
  }

  /** Returns whether a member lacks a revision that another one reported earlier. */
  boolean isBehind(HashKVResponse hash) {
    return hash.getHeader().getRevision() < revisions().max().orElse(0);
  }

  /**
   * Asks all voters at the same time. The read before the hash makes sure that each has caught up.
   */
  List<DataHash> by(GrpcChannels channels) {
    HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision()).build();
    return by(
        voter -> {
          Channel channel = channels.to(voter);
          Deadline deadline = Deadline.after(LONGEST.toMillis(), TimeUnit.MILLISECONDS);
          KVGrpc.newBlockingStub(channel).withDeadline(deadline).range(NOTHING);
          return MaintenanceGrpc.newBlockingStub(channel).withDeadline(deadline).hashKV(request);
        });
  }

  /**
   * @param hash returns a voter's hash; may fail like a gRPC call
   */
  List<DataHash> by(Function<Member, HashKVResponse> hash) {
    return ParallelRequests.map(
        answers,
        LONGEST.plusSeconds(1),
        answer -> hash(answer, hash),
        (answer, why) -> DataHash.none(name(answer), why));
  }

  private DataHash hash(Answer answer, Function<Member, HashKVResponse> ask) {
    Optional<String> unfit = whyUnfit(answer);
    if (unfit.isPresent()) {
      return DataHash.none(name(answer), unfit.get());
    }
    String version = answer.status().orElseThrow().getVersion();
    try {
      HashKVResponse hash = ask.apply(answer.member());
      return DataHash.of(
          name(answer),
          version,
          new DataHash.Value(hash.getCompactRevision(), hash.getHash(), isBehind(hash)));
    } catch (StatusRuntimeException e) {
      return switch (e.getStatus().getCode()) {
        case OUT_OF_RANGE -> DataHash.retryable(name(answer), version, MemberCalls.words(e));
        case DEADLINE_EXCEEDED ->
            DataHash.none(
                name(answer), "did not return a hash within %d s".formatted(LONGEST.toSeconds()));
        default -> DataHash.none(name(answer), MemberCalls.words(e));
      };
    }
  }

  /** Returns why this member cannot return a hash; empty if it can. Learners cannot. */
  private Optional<String> whyUnfit(Answer answer) {
    Optional<StatusResponse> status = answer.status();
    if (status.isEmpty()) {
      return Optional.of(answer.why());
    }
    EtcdId of = new EtcdId(status.get().getHeader().getClusterId());
    if (!cluster.equals(Optional.of(of))) {
      return Optional.of("belongs to another cluster, " + of);
    }
    return status.get().getIsLearner() ? Optional.of("is a learner") : Optional.empty();
  }

  private static String name(Answer answer) {
    return answer.member().name().value();
  }
}
