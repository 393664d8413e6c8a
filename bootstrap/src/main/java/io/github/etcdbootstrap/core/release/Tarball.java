package io.github.etcdbootstrap.core.release;

import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Staging;
import io.github.etcdbootstrap.core.text.NetworkErrors;
import io.github.etcdbootstrap.core.text.Remedy;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** A release's tarball, in the folder that its programs are unpacked to. */
record Tarball(Release release, Staging staging) {
  private static final int BUFFER = 1 << 16;
  private static final int HEAD = 64;
  private static final int LENGTH = 4;

  /**
   * Checks a tarball's checksum.
   *
   * @param bytes the size of the tarball
   * @throws IOException if it is not the expected one; the message says what it seems to be
   */
  static void verify(Staging staging, String name, Sha256 expected, long bytes) throws IOException {
    Sha256 sum = staging.checksum(name).get();
    if (sum.equals(expected)) {
      return;
    }
    try (InputStream in = staging.open(name)) {
      String head = new String(in.readNBytes(HEAD), StandardCharsets.ISO_8859_1);
      in.skipNBytes(Math.max(0, bytes - HEAD - LENGTH));
      if (head.stripLeading().startsWith("<")) {
        throw new IOException("returns a web page instead of the file");
      } else if (!endsWithItsLength(in.readNBytes(LENGTH))) {
        throw new IOException("ends too early, after " + bytes + " bytes");
      }
      throw new WrongChecksum(sum, expected);
    }
  }

  /**
   * Returns whether these bytes can be the end of a complete gzipped tar: gzip files end with the
   * length of their content, and a tar's length is a multiple of 512.
   */
  private static boolean endsWithItsLength(byte[] end) {
    return end.length == LENGTH && end[0] == 0 && end[1] % 2 == 0;
  }

  /** Unpacks the three programs next to the tarball and returns their checksums. */
  Map<String, Sha256> unpack() {
    Map<String, Supplier<Sha256>> begun = new LinkedHashMap<>();
    try (InputStream gzip = new GZIPInputStream(staging.open(release.tarball()), BUFFER);
        TarArchiveInputStream tar = new TarArchiveInputStream(gzip)) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        String name = entry.getName().replaceFirst("^(\\./)?" + release.name() + "/", "");
        if (Release.PROGRAMS.contains(name)) {
          write(name, tar);
          // The checksum is computed while the next program is unpacked.
          begun.put(name, staging.checksum(name));
        }
      }
      for (String program : Release.PROGRAMS) {
        if (!begun.containsKey(program)) {
          throw new IOException("lacks " + release.name() + "/" + program);
        }
      }
    } catch (IOException e) {
      throw new HostFailure(
          "%s has the expected checksum, but %s"
              .formatted(release.tarball(), NetworkErrors.describe(e)),
          Remedy.of(
              "write the right tarball's checksum into cluster.yml, as `etcd.sha256.%s`; see %s",
              release.architecture(), PublishedSums.address(release.version())),
          e);
    }
    staging.remove(release.tarball());
    Map<String, Sha256> sums = new LinkedHashMap<>();
    begun.forEach((program, sum) -> sums.put(program, sum.get()));
    return sums;
  }

  private void write(String program, InputStream content) throws IOException {
    byte[] head = content.readNBytes(Elf.HEAD);
    Elf.check(program, head, release.architecture());
    try (OutputStream out = new BufferedOutputStream(staging.append(program), BUFFER)) {
      out.write(head);
      content.transferTo(out);
    }
  }
}
