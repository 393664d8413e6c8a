package io.github.etcdbootstrap.member.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KVGrpc.KVBlockingStub;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Keys;
import io.github.etcdbootstrap.core.text.Remedy;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The database's keys, read and written through one member at one of its URLs. */
record MemberKeys(GrpcChannels channels, URI url) implements Keys {
  @Override
  public List<String> names(String prefix) {
    RangeRequest all = under(prefix).setKeysOnly(true).build();
    return ask(keys -> keys.range(all)).getKvsList().stream()
        .map(key -> key.getKey().toStringUtf8())
        .toList();
  }

  @Override
  public Optional<String> value(String name) {
    RangeRequest get = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(name)).build();
    return ask(keys -> keys.range(get)).getKvsList().stream()
        .map(key -> key.getValue().toStringUtf8())
        .findFirst();
  }

  @Override
  public List<byte[]> values(String prefix) {
    return List.copyOf(all(prefix).values());
  }

  /** Returns the keys with a prefix, sorted by name. */
  Map<String, byte[]> all(String prefix) {
    RangeRequest all = under(prefix).build();
    Map<String, byte[]> found = new TreeMap<>();
    ask(keys -> keys.range(all))
        .getKvsList()
        .forEach(key -> found.put(key.getKey().toStringUtf8(), key.getValue().toByteArray()));
    return found;
  }

  @Override
  public boolean compareAndSet(String name, Optional<String> was, String value) {
    ByteString key = ByteString.copyFromUtf8(name);
    Compare.Builder unchanged =
        Compare.newBuilder().setKey(key).setResult(Compare.CompareResult.EQUAL);
    was.ifPresentOrElse(
        old ->
            unchanged.setTarget(Compare.CompareTarget.VALUE).setValue(ByteString.copyFromUtf8(old)),
        () -> unchanged.setTarget(Compare.CompareTarget.VERSION).setVersion(0));
    PutRequest put =
        PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFromUtf8(value)).build();
    TxnRequest request =
        TxnRequest.newBuilder()
            .addCompare(unchanged)
            .addSuccess(RequestOp.newBuilder().setRequestPut(put))
            .build();
    return ask(keys -> keys.txn(request)).getSucceeded();
  }

  @Override
  public Summary summary(String prefix) {
    RangeRequest newest =
        under(prefix)
            .setSortTarget(RangeRequest.SortTarget.MOD)
            .setSortOrder(RangeRequest.SortOrder.DESCEND)
            .setLimit(1)
            .setKeysOnly(true)
            .build();
    RangeResponse found = ask(keys -> keys.range(newest));
    return found.getKvsList().stream()
        .findFirst()
        .map(k -> new Summary(found.getCount(), k.getKey().toStringUtf8(), k.getModRevision()))
        .orElse(new Summary(0, "", 0));
  }

  @Override
  public boolean removeUnchanged(List<String> prefixes, long revision) {
    TxnRequest.Builder request = TxnRequest.newBuilder();
    for (String prefix : prefixes) {
      ByteString key = ByteString.copyFromUtf8(prefix);
      ByteString end = end(prefix);
      request.addCompare(
          Compare.newBuilder()
              .setKey(key)
              .setRangeEnd(end)
              .setTarget(Compare.CompareTarget.MOD)
              .setResult(Compare.CompareResult.LESS)
              .setModRevision(revision + 1));
      DeleteRangeRequest.Builder delete =
          DeleteRangeRequest.newBuilder().setKey(key).setRangeEnd(end);
      request.addSuccess(RequestOp.newBuilder().setRequestDeleteRange(delete));
    }
    return ask(keys -> keys.txn(request.build())).getSucceeded();
  }

  /** A request for all keys that start with the prefix. */
  static RangeRequest.Builder under(String prefix) {
    return RangeRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(prefix))
        .setRangeEnd(end(prefix));
  }

  /** The first key after all those that start with the prefix. */
  private static ByteString end(String prefix) {
    int last = prefix.length() - 1;
    return ByteString.copyFromUtf8(prefix.substring(0, last) + (char) (prefix.charAt(last) + 1));
  }

  private <T> T ask(Function<KVBlockingStub, T> call) {
    try {
      return channels.askAt(url, channel -> call.apply(KVGrpc.newBlockingStub(channel)));
    } catch (StatusRuntimeException e) {
      channels.requirePermission(e);
      throw new HostFailure(
          "a request to etcd at " + url + " failed: " + MemberCalls.words(e),
          Remedy.of("run `%s` on this host", Remedy.program("verify")),
          e);
    }
  }
}
