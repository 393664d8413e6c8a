package io.github.etcdbootstrap.member.status;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.time.Instant;
import java.util.List;

/** Builds objects as Kubernetes stores them in etcd. */
public final class KubernetesObjects {
  private KubernetesObjects() {}

  /** Returns an agent's node with these conditions true, such as `Ready`. */
  public static byte[] node(String name, String address, boolean isCordoned, String... conditions) {
    ByteString status =
        field(5, text(1, "InternalIP"), text(2, address))
            .concat(field(4, text(1, "PIDPressure"), text(2, "False")));
    for (String type : conditions) {
      status = status.concat(field(4, text(1, type), text(2, "True")));
    }
    return stored(
        field(1, text(1, name)), field(2, number(4, isCordoned ? 1 : 0)), field(3, status));
  }

  /** Returns a deployment that counts as `Available` even without pods, as CoreDNS does. */
  public static byte[] deployment(String name, int wanted, int available, Instant changed) {
    ByteString managed =
        field(17, field(4, number(1, changed.getEpochSecond())), text(8, "status"));
    return stored(
        field(1, text(1, name), managed),
        field(2, number(1, wanted), field(2, field(1, text(1, "k8s-app"), text(2, "kube-dns")))),
        field(3, number(4, available), field(6, text(1, "Available"), text(2, "True"))));
  }

  private static byte[] stored(ByteString... fields) {
    return ByteString.copyFromUtf8("k8s\0").concat(field(2, fields)).toByteArray();
  }

  private static ByteString text(int number, String text) {
    return field(number, ByteString.copyFromUtf8(text));
  }

  private static ByteString number(int number, long value) {
    return encode(number, UnknownFieldSet.Field.newBuilder().addVarint(value));
  }

  private static ByteString field(int number, ByteString... parts) {
    return encode(
        number,
        UnknownFieldSet.Field.newBuilder().addLengthDelimited(ByteString.copyFrom(List.of(parts))));
  }

  private static ByteString encode(int number, UnknownFieldSet.Field.Builder field) {
    return UnknownFieldSet.newBuilder().addField(number, field.build()).build().toByteString();
  }
}
