package io.github.etcdbootstrap.core.host;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.storage.BoltPage;
import io.github.etcdbootstrap.core.storage.BoltPage.Entry;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates small databases in etcd's format. */
public final class TestDatabase {
  public static final int PAGE = 4096;
  private static final int PAGES = 4;
  private static final long ROOT = 3;
  private static final int IS_BUCKET = 1;

  private TestDatabase() {}

  /** Returns an empty database in bbolt's format, which etcd uses. */
  public static byte[] member() {
    return member(Map.of());
  }

  /**
   * @param buckets the name of each bucket, and its entries as `KEY=VALUE` in hexadecimal
   */
  static byte[] member(Map<String, List<String>> buckets) {
    ByteBuffer file = ByteBuffer.allocate(PAGES * PAGE).order(ByteOrder.LITTLE_ENDIAN);
    for (int page = 0; page < 2; page++) {
      int at = page * PAGE + 16;
      file.putInt(at, 0xED0CDAED).putInt(at + 4, 2).putInt(at + 8, PAGE);
      file.putLong(at + 16, ROOT).putLong(at + 40, PAGES).putLong(at + 48, page);
      long sum = 0xcbf29ce484222325L;
      for (int i = at; i < at + 56; i++) {
        sum = (sum ^ Byte.toUnsignedLong(file.get(i))) * 0x100000001b3L;
      }
      file.putLong(at + 56, sum);
    }
    file.put((int) ROOT * PAGE, leaf(buckets.entrySet().stream().map(TestDatabase::bucket)));
    return file.array();
  }

  private static Entry bucket(Map.Entry<String, List<String>> bucket) {
    byte[] leaf = leaf(bucket.getValue().stream().map(TestDatabase::entry));
    ByteBuffer value = ByteBuffer.allocate(16 + leaf.length).put(16, leaf);
    return new Entry(IS_BUCKET, bucket.getKey().getBytes(StandardCharsets.UTF_8), value.array());
  }

  private static Entry entry(String text) {
    int middle = text.indexOf('=');
    HexFormat hex = HexFormat.of();
    return new Entry(
        0, hex.parseHex(text.substring(0, middle)), hex.parseHex(text.substring(middle + 1)));
  }

  private static byte[] leaf(Stream<Entry> entries) {
    BoltPage page = BoltPage.EMPTY;
    for (Entry entry : entries.toList()) {
      page = page.with(entry);
    }
    return page.toBytes();
  }

  public static byte[] snapshot() {
    return snapshot(member());
  }

  /**
   * @param version the version of the cluster that wrote the snapshot
   */
  public static byte[] snapshotOf(String version) {
    HexFormat hex = HexFormat.of();
    String entry =
        hex.formatHex("clusterVersion".getBytes(StandardCharsets.UTF_8))
            + "="
            + hex.formatHex(version.getBytes(StandardCharsets.UTF_8));
    return snapshot(member(Map.of("cluster", List.of(entry))));
  }

  /** Returns a snapshot whose only change has set this key. */
  public static byte[] snapshotWith(String key, byte[] value) {
    byte[] change =
        KeyValue.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setValue(ByteString.copyFrom(value))
            .build()
            .toByteArray();
    String revision = "0000000000000002" + "5f" + "0000000000000000";
    return snapshot(
        member(Map.of("key", List.of(revision + "=" + HexFormat.of().formatHex(change)))));
  }

  /** Appends a checksum to a member's database, as etcd does for a snapshot. */
  public static byte[] snapshot(byte[] data) {
    byte[] sum = HexFormat.of().parseHex(Sha256.of(data).hex());
    byte[] whole = Arrays.copyOf(data, data.length + sum.length);
    System.arraycopy(sum, 0, whole, data.length, sum.length);
    return whole;
  }
}
