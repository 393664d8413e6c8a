package io.github.etcdbootstrap.core.release;

import static io.github.etcdbootstrap.core.release.HostileServer.ok;
import static io.github.etcdbootstrap.core.release.HostileServer.redirect;
import static io.github.etcdbootstrap.core.release.HostileServer.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script that checks the table of checksums, against a server on loopback. */
@Timeout(60)
@Needs({"bash", "curl"})
class CompareSumsScriptTest {
  private static final Path SCRIPT = Path.of("..", "test-fixtures", "etcd", "compare-sums");
  private static final String AMD64 = "a".repeat(64);
  private static final String ARM64 = "b".repeat(64);
  private static final String SECOND = "/two/v3.5.2/SHA256SUMS";

  @TempDir private Path folder;
  @AutoClose private HostileServer server;

  @BeforeEach
  void publish() throws IOException {
    server = new HostileServer();
    server.on("/one/v3.5.2/SHA256SUMS", redirect("/asset"));
    server.on("/asset", ok(list(AMD64, ARM64)));
    server.on(SECOND, ok(list(AMD64, ARM64)));
  }

  @Test
  void confirmsARightTable() throws Exception {
    assertThat(compare(0, AMD64, ARM64))
        .contains("2 of 2 checksums are confirmed", "note: 3.5.2 arm64 is confirmed");
  }

  @Test
  void findsSwappedLines() throws Exception {
    assertThat(compare(1, ARM64, AMD64))
        .contains("error: 3.5.2 amd64: the table has " + ARM64, "0 of 2");
  }

  @Test
  void failsIfOnePlaceDiffersOrFails() throws Exception {
    server.on(SECOND, ok(list(AMD64, "c".repeat(64))));
    assertThat(compare(1, AMD64, ARM64)).contains(SECOND + " has ccc", "1 of 2");

    server.on(SECOND, status("403 Forbidden"));
    assertThat(compare(1, AMD64, ARM64)).contains(SECOND + " cannot be read");
  }

  @Test
  void needsOnePlaceThatListsTheTarball() throws Exception {
    server.on(SECOND, status("404 Not Found"));
    assertThat(compare(0, AMD64, ARM64)).contains("warning: 3.5.2 arm64: ");

    server.on("/asset", ok("<html>".getBytes(StandardCharsets.US_ASCII)));
    assertThat(compare(1, AMD64, ARM64)).contains("error: 3.5.2 arm64: no place lists it");
  }

  @Test
  void asksThePlacesOfTheProgram() throws IOException {
    assertThat(Files.readString(SCRIPT))
        .contains(PinnedReleases.PLACES.stream().map(Object::toString).toList());
  }

  private String compare(int exit, String amd64, String arm64) throws Exception {
    String lines = "version,arch,sha256\n3.5.2,amd64,%s\n3.5.2,arm64,%s,inferred\n";
    Path table = Files.writeString(folder.resolve("table.csv"), lines.formatted(amd64, arm64));
    ProcessBuilder script =
        new ProcessBuilder("" + SCRIPT, "" + table, "" + server.at("/one"), "" + server.at("/two"));
    script.environment().put("no_proxy", "*");
    Process process = script.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(exit);
    return output;
  }

  private static byte[] list(String amd64, String arm64) {
    return "%s  etcd-v3.5.2-linux-amd64.tar.gz\n%s *etcd-v3.5.2-linux-arm64.tar.gz\n"
        .formatted(amd64, arm64)
        .getBytes(StandardCharsets.US_ASCII);
  }
}
