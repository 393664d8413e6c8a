package io.github.etcdbootstrap.hosts.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The positions of the records in a member's write-ahead log (see server/wal in etcd). Most of the
 * file is empty.
 *
 * @param path the path on the host
 */
public record LogFile(String path, List<Entry> entries) {
  private static final String FOLDER = "/var/lib/etcd/member/wal";

  /** A record including its length field. */
  public record Entry(long offset, long length) {
    public long middle() {
      return offset + length / 2;
    }
  }

  /** Reads the log of a host whose etcd is stopped. */
  public static LogFile of(TestCluster cluster, int host) {
    Path folder = cluster.hosts.disk(host).resolve(FOLDER.substring(1));
    Path file =
        TestFolder.list(folder).stream()
            .filter(f -> f.toString().endsWith(".wal"))
            .findFirst()
            .get();
    try {
      return new LogFile(FOLDER + "/" + file.getFileName(), entries(Files.readAllBytes(file)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a record far from the start and from the end. */
  public Entry middle() {
    return entries.get(entries.size() / 2);
  }

  private static List<Entry> entries(byte[] bytes) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    List<Entry> entries = new ArrayList<>();
    int at = 0;
    while (at + Long.BYTES <= bytes.length && buffer.getLong(at) != 0) {
      long field = buffer.getLong(at);
      long padding = field < 0 ? field >>> 56 & 7 : 0;
      long length = Long.BYTES + (field & 0xff_ffff_ffff_ffffL) + padding;
      entries.add(new Entry(at, length));
      at += (int) length;
    }
    return entries;
  }
}
