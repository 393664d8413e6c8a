package io.github.etcdbootstrap.core.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpServer;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Spelled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleaseDownloadTest {
  private static final byte[] GOOD = Tarballs.good();
  private static final Map<String, String> PROGRAMS =
      Map.of("etcd", "I am etcd", "etcdctl", "I am etcdctl", "etcdutl", "I am etcdutl");

  @TempDir Path temp;
  private FolderStaging staging;
  private HttpServer server;
  private final RecordedReport report = new RecordedReport();

  @BeforeEach
  void start() throws IOException {
    staging = new FolderStaging(Files.createDirectory(temp.resolve("staging")));
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void onlyTheThreeProgramsAreUnpacked() throws IOException {
    URI source = file("a.tar.gz", GOOD);

    Map<String, Sha256> sums = download().unpack(Tarballs.release(GOOD, source), staging);

    assertThat(staging.files()).isEqualTo(PROGRAMS);
    assertThat(sums)
        .containsExactly(
            Map.entry("etcd", sum("I am etcd")),
            Map.entry("etcdctl", sum("I am etcdctl")),
            Map.entry("etcdutl", sum("I am etcdutl")));
    assertThat(report.arrived).isEqualTo(GOOD.length);
    assertThat(report.sizes).containsExactly(OptionalLong.of(GOOD.length));
    assertThat(report.failures).isEmpty();
  }

  @Test
  void fetchKeepsTheTarballOfTheFirstGoodSource() throws IOException {
    byte[] other = Arrays.copyOf(GOOD, GOOD.length + 1);
    URI bad = serve("/bad", 200, other);
    URI good = serve("/good", 200, GOOD);

    download().fetch(Tarballs.release(GOOD, bad, good), staging, "do this");

    Path kept = staging.folder().resolve("etcd-v3.5.2-linux-arm64.tar.gz");
    assertThat(Files.readAllBytes(kept)).isEqualTo(GOOD);
    assertThat(report.failures).hasSize(1);
    staging.clear();
    HostFailure failure =
        catchThrowableOfType(
            HostFailure.class,
            () -> download().fetch(Tarballs.release(GOOD, bad), staging, "do this"));
    assertThat(Spelled.text(failure.problem().remedy())).isEqualTo("do this");
    assertThat(kept).doesNotExist();
  }

  @Test
  void redirectsAreFollowed() throws IOException {
    URI source = redirect("/a", redirect("/b", serve("/c", 200, GOOD).toString()).toString());

    download().unpack(Tarballs.release(GOOD, source), staging);

    assertThat(staging.files()).isEqualTo(PROGRAMS);
  }

  @Test
  void afterAWrongChecksumTheNextSourceIsTried() throws IOException {
    byte[] other = new Tarballs().folder().programs().file(Tarballs.FOLDER + "x", "y").done();
    URI bad = serve("/bad", 200, other);
    URI good = serve("/good", 200, GOOD);

    download().unpack(Tarballs.release(GOOD, bad, good), staging);

    assertThat(staging.files()).isEqualTo(PROGRAMS);
    assertThat(report.failures)
        .containsExactly(
            bad
                + ": "
                + Phrases.ITS_CHECKSUM_IS
                + " "
                + Sha256.of(other)
                + ", expected "
                + Sha256.of(GOOD));
  }

  @Test
  void theChecksumIncludesBytesAfterTheArchive() throws IOException {
    byte[] longer = Arrays.copyOf(GOOD, GOOD.length + 100_000);

    assertThat(failure(GOOD, file("a", longer)))
        .contains(Phrases.ITS_CHECKSUM_IS + " " + Sha256.of(longer));
  }

  @Test
  void everySourceAndItsFailureIsNamed() throws IOException {
    URI gone = serve("/gone", 404, new byte[0]);
    URI absent = temp.resolve("absent.tar.gz").toUri();
    URI loop = redirect("/loop", "/loop");
    URI refused = URI.create("http://127.0.0.1:1/x");
    URI nowhere = URI.create("ftp://example/x");

    HostFailure failure =
        catchThrowableOfType(
            HostFailure.class,
            () ->
                download()
                    .unpack(Tarballs.release(GOOD, gone, absent, loop, refused, nowhere), staging));

    assertThat(failure.problem().cause())
        .startsWith("cannot get an intact copy of etcd-v3.5.2-linux-arm64: ")
        .contains(gone + ": answers 404 Not Found; ")
        .contains(absent + ": cannot be read: ")
        .contains(loop + ": redirects more than 10 times; ")
        .contains(refused + ": no connection: Connection refused (3 attempts); ")
        .endsWith(nowhere + ": is not a file:///, http:// or https:// address: ftp://example/x");
    assertThat(report.failures).isEmpty();
    assertThat(staging.files()).isEmpty();
  }

  /** The checksum is checked first, whatever is wrong with the tarball. */
  @Test
  void onlyAVerifiedTarballIsUnpacked() throws IOException {
    byte[] flipped = GOOD.clone();
    flipped[GOOD.length / 2] ^= 1;
    byte[] page = "<!DOCTYPE html><html>log in".getBytes(StandardCharsets.UTF_8);
    assertRefused(new Tarballs().programs().done(), "its SHA-256 is ");
    assertRefused(flipped, "its SHA-256 is ");
    assertRefused(Arrays.copyOf(GOOD, GOOD.length - 20), "ends too early, after");
    assertRefused(new byte[0], "ends too early, after 0 bytes");
    assertRefused(page, "returns a web page instead of the file");
  }

  private void assertRefused(byte[] tarball, String why) throws IOException {
    assertThat(failure(GOOD, serve("/" + Sha256.of(tarball), 200, tarball))).contains(why);
    assertThat(staging.written()).containsExactly("etcd-v3.5.2-linux-arm64.tar.gz");
    assertThat(staging.files()).isEmpty();
  }

  @Test
  void anUnusableTarballWithTheRightChecksumIsReported() throws IOException {
    byte[] elf = new byte[Elf.HEAD];
    System.arraycopy(new byte[] {0x7f, 'E', 'L', 'F'}, 0, elf, 0, 4);
    elf[18] = 62;
    assertUnusable(
        new Tarballs().bytes(Tarballs.FOLDER + "etcd", elf).done(), "holds etcd for amd64");
    assertUnusable(
        new Tarballs().file(Tarballs.FOLDER + "etcd", "x").done(),
        "lacks " + Tarballs.FOLDER + "etcdctl");
    assertUnusable(Arrays.copyOf(GOOD, GOOD.length - 20), "Unexpected end of ZLIB input stream");
  }

  private void assertUnusable(byte[] tarball, String why) throws IOException {
    staging.clear();
    assertThat(failure(tarball, file("a.tar.gz", tarball)))
        .isEqualTo("etcd-v3.5.2-linux-arm64.tar.gz has the expected checksum, but " + why);
    assertThat(report.failures).isEmpty();
  }

  @Test
  void aWriteErrorIsNotBlamedOnTheSource() throws IOException {
    URI source = file("a.tar.gz", GOOD);
    Files.delete(staging.folder());

    assertThatThrownBy(() -> download().unpack(Tarballs.release(GOOD, source, source), staging))
        .hasRootCauseInstanceOf(NoSuchFileException.class);
    assertThat(report.failures).isEmpty();
  }

  private String failure(byte[] wanted, URI source) {
    return catchThrowableOfType(
            HostFailure.class, () -> download().unpack(Tarballs.release(wanted, source), staging))
        .problem()
        .cause();
  }

  private ReleaseDownload download() {
    return new ReleaseDownload(report, Map.of(), HostileDownloads.PATIENT);
  }

  private URI file(String name, byte[] content) throws IOException {
    return Files.write(temp.resolve(name), content).toUri();
  }

  private URI serve(String path, int code, byte[] content) {
    server.createContext(
        path,
        exchange -> {
          exchange.sendResponseHeaders(code, content.length == 0 ? -1 : content.length);
          exchange.getResponseBody().write(content);
          exchange.close();
        });
    return at(path);
  }

  private URI redirect(String path, String location) {
    server.createContext(
        path,
        exchange -> {
          exchange.getResponseHeaders().add("Location", location);
          exchange.sendResponseHeaders(302, -1);
          exchange.close();
        });
    return at(path);
  }

  private URI at(String path) {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
  }

  private static Sha256 sum(String text) {
    return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
  }
}
