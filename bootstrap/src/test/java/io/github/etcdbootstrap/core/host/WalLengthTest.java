package io.github.etcdbootstrap.core.host;

import static io.github.etcdbootstrap.core.host.TestRoot.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * etcd cannot tell a record with a wrong length from one that a power cut has torn, and starts
 * without the records behind it. This program can tell them apart.
 */
@Needs(Needs.LINUX)
class WalLengthTest {
  private static final String FOLDER = "/var/lib/etcd/member/wal";
  private static final int SECTOR = 512;
  private static final int ROOM = 3 * SECTOR;
  private static final String WRONG = ": a record whose length is wrong";

  @TempDir Path top;
  private TestRoot host;

  @BeforeEach
  void make() {
    host = new TestRoot(top);
  }

  /** Returns a log of two files, the second of which has records of all sizes. */
  private static Map<String, byte[]> log(Random random, int entries) {
    WalWriter log = new WalWriter(0xabcdef, 0x123456).entry().committed().segment().committed();
    for (int i = 0; i < entries; i++) {
      byte[] data = new byte[random.nextInt(random.nextBoolean() ? 60 : 1500)];
      random.nextBytes(data);
      log.entry(data).committed();
    }
    return log.files(ROOM);
  }

  private Optional<String> damage(Map<String, byte[]> files) throws IOException {
    WalWriter.write(files, host.folder(FOLDER));
    return new WalFolder(host.root, host.looks).read(path(FOLDER)).orElseThrow().damage();
  }

  private static String last(Map<String, byte[]> files) {
    return List.copyOf(files.keySet()).get(files.size() - 1);
  }

  /** Returns the positions of a file's records, and that of the next one at the end. */
  private static List<Integer> records(byte[] bytes) {
    List<Integer> records = new ArrayList<>(List.of(0));
    int at = 0;
    while (length(bytes, at) != 0) {
      at += 8 + (int) ((length(bytes, at) & 0xff_ffffL) + 7) / 8 * 8;
      records.add(at);
    }
    return records;
  }

  private static long length(byte[] bytes, int at) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong(at);
  }

  /**
   * Splits a length field the way etcd does: the length of the record, and of the padding behind
   * it.
   */
  private static List<Long> read(long length) {
    return List.of(length << 8 >>> 8, length < 0 ? length >>> 56 & 7 : 0);
  }

  @Test
  void aWrongBitInALengthIsDamage() throws IOException {
    for (int seed = 0; seed < 1; seed++) {
      Map<String, byte[]> files = log(new Random(seed), 6);
      byte[] bytes = files.get(last(files));
      List<Integer> records = records(bytes);
      for (int record = 0; record < records.size() - 1; record++) {
        int at = records.get(record);
        for (int bit = 0; bit < Long.SIZE; bit++) {
          byte[] flipped = bytes.clone();
          flipped[at + bit / 8] ^= (byte) (1 << bit % 8);
          files.put(last(files), flipped);
          List<Long> before = read(length(bytes, at));
          List<Long> after = read(length(flipped, at));
          boolean isLast = record == records.size() - 2;
          boolean harmless = after.equals(before) || isLast && after.get(0).equals(before.get(0));
          Optional<String> damage = damage(files);
          assertThat(damage.isEmpty())
              .as("seed %s, byte %s, bit %s: %s", seed, at, bit, damage)
              .isEqualTo(harmless);
        }
      }
    }
  }

  /**
   * After a power cut, the disk has everything up to the last flush, and any of the later sectors.
   */
  @Test
  void aPowerCutCausesNoDamage() throws IOException {
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      Map<String, byte[]> files = log(random, 12);
      byte[] bytes = files.get(last(files));
      List<Integer> records = records(bytes);
      int flushed = records.get(3 + random.nextInt(records.size() - 3));
      int kept = random.nextInt(4);
      for (int sector = flushed / SECTOR * SECTOR; sector < bytes.length; sector += SECTOR) {
        if (random.nextInt(4) >= kept) {
          int from = Math.max(sector, flushed);
          Arrays.fill(bytes, from, Math.min(sector + SECTOR, bytes.length), (byte) 0);
        }
      }
      assertThat(damage(files)).as("seed %s", seed).isEmpty();
    }
  }

  @Test
  void aTruncatedFileIsNotDamaged() throws IOException {
    Map<String, byte[]> files = log(new Random(1), 3);
    byte[] bytes = files.get(last(files));
    for (int end = records(bytes).get(3); end < bytes.length; end++) {
      files.put(last(files), Arrays.copyOf(bytes, end));
      assertThat(damage(files)).as("%s bytes", end).isEmpty();
    }
  }

  /**
   * A length of zero marks the end, unless more data follows in the same sector. If the length is
   * the last field of its sector, a power cut may have kept just that sector from the disk.
   */
  @Test
  void aLengthOfZeroBeforeTheEndIsDamage() throws IOException {
    Set<Boolean> lastOfSector = new HashSet<>();
    for (int size = 0; size < 2 * SECTOR; size++) {
      WalWriter log = new WalWriter(0xabcdef, 0x123456).entry(new byte[size / 2]);
      Map<String, byte[]> files = log.entry(new byte[14 + size % 2]).entry().files(ROOM);
      byte[] bytes = files.get(last(files));
      int at = records(bytes).get(4);
      if (length(bytes, at) == 32) {
        bytes[at] = 0;
        boolean isLast = at % SECTOR == SECTOR - 8;
        lastOfSector.add(isLast);
        String expected = isLast ? "none" : FOLDER + "/" + last(files) + ", byte " + at + WRONG;
        assertThat(damage(files).orElse("none")).isEqualTo(expected);
      }
    }
    assertThat(lastOfSector).containsExactlyInAnyOrder(true, false);
  }
}
