package io.github.etcdbootstrap.hosts.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Changes single bytes in a file on a host. */
public record Bytes(TestCluster cluster, int host, String file) {

  /** Flips one bit of the byte at this position. */
  public void flip(long at) {
    String line =
        """
        set -e
        byte=$(od -An -tu1 -j %2$d -N 1 %1$s | tr -d ' ')
        printf "\\\\$(printf %%03o $((byte ^ 64)))" | dd of=%1$s bs=1 seek=%2$d conv=notrunc
        """;
    cluster.hosts.shell(host, line.formatted(file, at)).expect(0);
  }

  /** Adds one to the 8-byte big-endian number at this position. */
  public void increment(long at) {
    String line =
        """
        set -e
        number=$((0x$(od -An -tx1 -j %2$d -N 8 %1$s | tr -d ' \\n') + 1))
        printf "$(printf %%016x $number | sed 's/../\\\\x&/g')" |
            dd of=%1$s bs=1 seek=%2$d conv=notrunc
        """;
    cluster.hosts.shell(host, line.formatted(file, at)).expect(0);
  }

  /** Returns the positions of a text in the file. */
  public List<Long> find(String text) {
    Path path = cluster.hosts.disk(host).resolve(file.substring(1));
    try {
      String bytes = new String(Files.readAllBytes(path), StandardCharsets.ISO_8859_1);
      List<Long> places = new ArrayList<>();
      for (int at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + 1)) {
        places.add((long) at);
      }
      return places;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
