package io.github.etcdbootstrap.owner.up.model;

import com.google.gson.JsonPrimitive;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/** The objects of Kubernetes, and the protobuf in which etcd has them. */
public final class ModelObjects {
  /** Kubernetes calls a node ready for this long after its last sign of life. */
  private static final Duration GRACE = Duration.ofSeconds(50);

  /** Kubelet's message while it lacks only a network plugin. */
  public static final String NO_PLUGIN =
      "container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized";

  private ModelObjects() {}

  /**
   * @param heard the time at which it last renewed its lease
   */
  public record Node(
      String name,
      String address,
      String version,
      List<String> arguments,
      String volumeReport,
      Instant heard,
      boolean isCordoned,
      boolean lacksPlugin) {
    public boolean isServer() {
      return arguments.get(0).equals("server");
    }

    boolean looksReady(Instant now) {
      return heard.plus(GRACE).isAfter(now);
    }

    Node cordoned(boolean is) {
      return new Node(name, address, version, arguments, volumeReport, heard, is, lacksPlugin);
    }
  }

  /** A volume that Kubernetes keeps after its claim was deleted. */
  public record Released(LocalVolume volume) {}

  public static String base64(Object object, Instant now) {
    String encoded;
    if (object instanceof Node node) {
      encoded = encode(node, now);
    } else if (object instanceof Released released) {
      encoded = encode(released.volume) + field(3, field(1, "Released"));
    } else {
      encoded = encode((LocalVolume) object);
    }
    return Base64.getEncoder()
        .encodeToString(("k8s\0" + field(2, encoded)).getBytes(StandardCharsets.ISO_8859_1));
  }

  private static String encode(Node node, Instant now) {
    String arguments =
        node.arguments.stream()
            .map(word -> new JsonPrimitive(word).toString())
            .collect(Collectors.joining(",", "[", "]"));
    return field(
            1,
            field(1, node.name),
            pair(12, "k3s.io/node-args", arguments),
            node.volumeReport.isEmpty()
                ? ""
                : pair(12, "etcd-bootstrap/volumes", node.volumeReport))
        + field(
            3,
            readiness(node, now),
            pair(5, "InternalIP", node.address),
            field(7, field(7, node.version)));
  }

  private static String readiness(Node node, Instant now) {
    if (node.looksReady(now) && node.lacksPlugin) {
      return field(4, field(1, "Ready"), field(2, "False"), field(6, NO_PLUGIN));
    }
    return pair(4, "Ready", node.looksReady(now) ? "True" : "Unknown");
  }

  private static String encode(LocalVolume volume) {
    String[] claim = volume.claim().split("/");
    String affinity = field(1, field(1, "kubernetes.io/hostname"), field(3, volume.node()));
    return field(
            1,
            pair(
                12,
                "pv.kubernetes.io/provisioned-by",
                volume.isByHand() ? "" : "rancher.io/local-path"))
        + field(
            2,
            field(2, field(20, field(1, volume.folder()))),
            field(4, field(2, claim[0]), field(3, claim[1])),
            field(9, field(1, field(1, affinity))));
  }

  private static String pair(int number, String key, String value) {
    return field(number, field(1, key), field(2, value));
  }

  /** Encodes a field with a length, each byte as one character. */
  private static String field(int number, String... parts) {
    String value = String.join("", parts);
    return varint(number << 3 | 2) + varint(value.length()) + value;
  }

  private static String varint(int value) {
    return value < 0x80
        ? String.valueOf((char) value)
        : (char) (value & 0x7f | 0x80) + varint(value >> 7);
  }
}
