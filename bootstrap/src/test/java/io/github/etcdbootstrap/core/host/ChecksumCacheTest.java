package io.github.etcdbootstrap.core.host;

import static io.github.etcdbootstrap.core.host.TestRoot.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.Sha256;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class ChecksumCacheTest {
  private static final String NOTES = "/run/etcd-bootstrap/verified";

  @TempDir Path top;
  TestRoot host;

  @BeforeEach
  void make() {
    host = new TestRoot(top);
    host.folder("run");
    host.put("boot_id", "boot-1\n");
    host.put("lib/etcd", "program");
  }

  private Map<String, Sha256> sums(ChecksumCacheMode mode) {
    return cache(mode).of(path("/lib"), List.of("etcd", "none"));
  }

  private ChecksumCache cache(ChecksumCacheMode mode) {
    return new ChecksumCache(host.files, host.real("boot_id"), mode);
  }

  private static Sha256 sum(String text) {
    return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Changes a stored checksum, so that a test notices if the file is not read again. */
  private void changeStoredChecksum() {
    String notes = host.text(NOTES);
    host.put(NOTES, notes.replace(sum("program").hex(), sum("noted").hex()));
  }

  @Test
  void skipsMissingFiles() {
    assertThat(sums(ChecksumCacheMode.READ)).containsExactly(Map.entry("etcd", sum("program")));
    assertThat(host.real(NOTES)).doesNotExist();
  }

  @Test
  void storesTheChecksumsOfFilesThatWereJustWritten() {
    cache(ChecksumCacheMode.READ_AND_WRITE)
        .store(path("/lib"), Map.of("etcd", sum("written"), "gone", sum("x")));
    assertThat(sums(ChecksumCacheMode.READ)).containsExactly(Map.entry("etcd", sum("written")));
    assertThat(sums(ChecksumCacheMode.NONE)).containsEntry("etcd", sum("program"));
    host.put("lib/etcd", "another");
    assertThat(sums(ChecksumCacheMode.READ)).containsEntry("etcd", sum("another"));
  }

  @Test
  void usesTheChecksumsOfThisBoot() {
    sums(ChecksumCacheMode.READ_AND_WRITE);
    changeStoredChecksum();
    assertThat(sums(ChecksumCacheMode.READ)).containsEntry("etcd", sum("noted"));
    assertThat(sums(ChecksumCacheMode.NONE)).containsEntry("etcd", sum("program"));
  }

  @Test
  void readsFilesAgainAfterABootOrAChange() {
    sums(ChecksumCacheMode.READ_AND_WRITE);
    changeStoredChecksum();
    host.put("boot_id", "boot-2\n");
    assertThat(sums(ChecksumCacheMode.READ)).containsEntry("etcd", sum("program"));

    host.put("boot_id", "boot-1\n");
    host.put("lib/etcd", "changed");
    assertThat(sums(ChecksumCacheMode.READ_AND_WRITE)).containsEntry("etcd", sum("changed"));

    host.put(NOTES, "boot-1\nnonsense\n");
    assertThat(sums(ChecksumCacheMode.READ)).containsEntry("etcd", sum("changed"));
  }

  @Test
  void ignoresLinks() {
    host.link("lib/none", "etcd");
    assertThat(sums(ChecksumCacheMode.READ)).containsOnlyKeys("etcd");
  }

  /**
   * Simulates a bad block of a failing card: the memory at address 0 of this process cannot be read
   * either.
   */
  @Test
  void aFileThatTheDiskCannotReadCountsAsMissing() {
    Path process = Path.of("/proc/" + ProcessHandle.current().pid());
    assertThatThrownBy(() -> Files.newInputStream(process.resolve("mem")).read())
        .hasMessage("Input/output error");

    AtomicFiles files = new AtomicFiles(new HostRoot(process));
    ChecksumCache sums = new ChecksumCache(files, host.real("boot_id"), ChecksumCacheMode.NONE);
    assertThat(sums.of(path("/"), List.of("mem"))).isEmpty();
  }
}
