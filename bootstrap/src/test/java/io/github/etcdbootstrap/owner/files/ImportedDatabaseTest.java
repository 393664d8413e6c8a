package io.github.etcdbootstrap.owner.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.text.BadInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportedDatabaseTest {
  private static final String NAME = "scheduled-20261221T160000Z";
  private static final Instant WHEN = Instant.parse("2026-12-21T16:00:00Z");

  @TempDir private Path folder;

  private interface Packing {
    OutputStream of(OutputStream out) throws IOException;
  }

  private static byte[] packed(byte[] bytes, Packing packing) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (OutputStream packed = packing.of(out)) {
      packed.write(bytes);
    }
    return out.toByteArray();
  }

  /** Packs a snapshot the way K3s does: it is the only file in the archive. */
  private static byte[] zip(byte[] bytes) throws IOException {
    return zip(Map.of("etcd-snapshot-x-k3s-m-1-1797868800", bytes));
  }

  private static byte[] zip(Map<String, byte[]> files) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(out)) {
      for (String name : new TreeSet<>(files.keySet())) {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(files.get(name));
      }
    }
    return out.toByteArray();
  }

  private static byte[] tar(Map<String, byte[]> files) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(out)) {
      for (String name : new TreeSet<>(files.keySet())) {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(files.get(name).length);
        tar.putArchiveEntry(entry);
        tar.write(files.get(name));
        tar.closeArchiveEntry();
      }
    }
    return out.toByteArray();
  }

  private ImportedDatabase read(String name, byte[] content) throws IOException {
    Files.write(folder.resolve(name), content);
    return ImportedDatabase.copy(
        folder.resolve(name).toString(), folder.resolve("copy").toString());
  }

  private void assertCopied(byte[] content) throws IOException {
    assertThat(folder.resolve("copy")).hasBinaryContent(content);
    Files.delete(folder.resolve("copy"));
  }

  @Test
  void readsPlainAndCompressedSnapshots() throws IOException {
    ImportedDatabase plain = read(NAME + ".db", TestDatabase.snapshot());
    assertThat(plain.hasChecksum()).isTrue();
    assertThat(plain.date()).contains(WHEN);
    assertThat(Files.getPosixFilePermissions(folder.resolve("copy")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertCopied(TestDatabase.snapshot());

    assertThat(read(NAME + ".db.gz", packed(TestDatabase.snapshot(), GZIPOutputStream::new)).date())
        .contains(WHEN);
    assertCopied(TestDatabase.snapshot());
    assertThat(read("etcd-snapshot-x-k3s-m-1-1797868800.zip", zip(TestDatabase.snapshot())).date())
        .contains(WHEN);
    assertCopied(TestDatabase.snapshot());
  }

  /** An archive of a whole folder also contains other files. */
  @Test
  void takesTheOnlyDatabaseInAnArchive() throws IOException {
    byte[] notes = packed("notes".getBytes(StandardCharsets.UTF_8), GZIPOutputStream::new);
    byte[] saved = packed(TestDatabase.snapshot(), GZIPOutputStream::new);
    Map<String, byte[]> folder =
        Map.of("a/notes.gz", notes, "a/" + NAME + ".db.gz", saved, "z/birth.yml", new byte[0]);
    for (byte[] archive :
        List.of(zip(folder), tar(folder), packed(tar(folder), GZIPOutputStream::new))) {
      assertThat(read("backup-of-monday", archive).date()).contains(WHEN);
      assertCopied(TestDatabase.snapshot());
    }
  }

  @Test
  void refusesAnArchiveWithSeveralDatabases() throws IOException {
    Map<String, byte[]> two = Map.of("1.db", TestDatabase.snapshot(), "2", TestDatabase.member());
    refuses("two.zip", zip(two), "contains 2 etcd databases: 1.db, 2");
    refuses("two.tgz", packed(tar(two), GZIPOutputStream::new), "etcd databases: 1.db, 2");
  }

  @Test
  void readsTheDatabaseInAMembersFolder() throws IOException {
    Path aside = Files.createDirectories(folder.resolve("aside/member-20261221T160000Z/snap"));
    Files.write(aside.resolve("db"), TestDatabase.member());
    ImportedDatabase read =
        ImportedDatabase.copy(aside.getParent().toString(), folder.resolve("copy").toString());
    assertThat(read.hasChecksum()).isFalse();
    assertThat(read.date()).contains(WHEN);
    assertCopied(TestDatabase.member());
  }

  @Test
  void namesWhatIsWrongWithAFile() throws IOException {
    byte[] flipped = TestDatabase.snapshot();
    flipped[2 * TestDatabase.PAGE]++;
    refuses("flipped.db", flipped, "is damaged or incomplete");
    refuses(
        "cut.db",
        Arrays.copyOf(TestDatabase.snapshot(), 3 * TestDatabase.PAGE),
        "is damaged or incomplete");
    byte[] gzip = packed(TestDatabase.snapshot(), GZIPOutputStream::new);
    refuses("cut.gz", Arrays.copyOf(gzip, gzip.length - 9), "is damaged or incomplete");
    refuses("empty.db", new byte[0], "is empty");
    refuses(
        "state.db", "SQLite format 3\0 and so on".getBytes(StandardCharsets.US_ASCII), "SQLite");
    refuses("x.xz", HexFormat.of().parseHex("fd377a585a000004"), "is compressed by xz");
    byte[] tar = tar(Map.of("1.db", TestDatabase.snapshot()));
    refuses("cut.tar", Arrays.copyOf(tar, 6000), "is damaged or incomplete");
    byte[] locked = zip(TestDatabase.snapshot());
    locked[6] |= 1;
    refuses("locked.zip", locked, "is encrypted");
    refuses("notes.zip", zip("notes".getBytes(StandardCharsets.UTF_8)), "no etcd database");
    refuses("notes", "notes".getBytes(StandardCharsets.UTF_8), "is not an etcd database");
    byte[] layers = TestDatabase.snapshot();
    for (int i = 0; i < 9; i++) {
      layers = packed(layers, GZIPOutputStream::new);
    }
    refuses("layers.gz", layers, "is compressed by gzip");
    assertThatThrownBy(() -> ImportedDatabase.copy("nowhere.db", "copy"))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("no such file");
  }

  private void refuses(String name, byte[] content, String why) throws IOException {
    assertThatThrownBy(() -> read(name, content))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(name)
        .hasMessageContaining(why);
    try (Stream<Path> files = Files.list(folder)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .noneMatch(f -> f.contains("copy"));
    }
  }
}
