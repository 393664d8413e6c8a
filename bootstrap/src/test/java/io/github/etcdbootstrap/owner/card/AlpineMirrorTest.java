package io.github.etcdbootstrap.owner.card;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.text.Spelled;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Needs(Needs.LINUX)
class AlpineMirrorTest implements Report {
  private static final Optional<String> NEWEST = Optional.empty();

  @TempDir private Path top;
  @AutoClose private TestMirror mirror;
  private final List<String> warnings = new ArrayList<>();
  private long shown;

  @Override
  public void warning(String what) {
    warnings.add(what);
  }

  @Override
  public Download downloading(URI source, OptionalLong bytes) {
    return arrived -> shown = arrived;
  }

  @BeforeEach
  void start() throws Exception {
    mirror = new TestMirror(top.resolve("mirror"));
  }

  private AlpineMirror from(String url) {
    return new AlpineMirror(Optional.of(url), Map.of("XDG_CACHE_HOME", top + "/cache"), this);
  }

  private String release(Optional<String> wanted) {
    return from(mirror.url()).newest(wanted).release();
  }

  private Path cached(Path tarball) {
    return top.resolve("cache/etcd-bootstrap/alpine").resolve(tarball.getFileName());
  }

  @Test
  void downloadsOnceAndAgainIfTheCopyIsDamaged() throws IOException {
    Path tarball = mirror.publish("latest-stable", "3.23.2");
    assertThat(release(NEWEST)).isEqualTo("v3.23");
    assertThat(shown).isEqualTo(Files.size(tarball));
    release(NEWEST);
    assertThat(mirror.requests).filteredOn(path -> path.endsWith(".gz")).hasSize(1);

    Files.writeString(cached(tarball), "damaged");
    release(NEWEST);
    assertThat(cached(tarball)).hasSameBinaryContentAs(tarball);
    assertThat(warnings).isEmpty();
  }

  @Test
  void keepsNothingWithAnotherChecksum() throws IOException {
    Path tarball = mirror.publish("latest-stable", "3.23.2");
    TestTarball.write(tarball, TestTarball.files("3.23.3"));
    assertThatThrownBy(() -> release(NEWEST))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("aarch64.tar.gz: " + Phrases.ITS_CHECKSUM_IS + " ");
    assertThat(cached(tarball).getParent()).isEmptyDirectory();
  }

  @Test
  void usesTheNewestIntactCopyOfTheReleaseWithoutNetwork() throws IOException {
    Path last = top;
    for (String version : List.of("3.22.9", "3.22.10", "3.22.11")) {
      last = mirror.publish("v3.22", version);
      release(Optional.of("3.22"));
    }
    mirror.publish("latest-stable", "3.23.0");
    release(NEWEST);
    Files.writeString(cached(last), "damaged");
    mirror.close();

    assertThat(release(Optional.of("3.22"))).isEqualTo("v3.22");
    assertThat(warnings).singleElement().asString().contains("no connection", "3.22.10-aarch64");
    assertThat(release(NEWEST)).isEqualTo("v3.23");
    assertThatThrownBy(() -> release(Optional.of("3.21")))
        .isInstanceOfSatisfying(
            HostFailure.class,
            e ->
                assertThat(Spelled.text(e.problem().remedy()))
                    .contains("alpine-rpi-3.21.…", "--alpine FILE"));
  }

  @Test
  void acceptsTheChecksumOnlyOverHttps() throws IOException {
    mirror.publish("latest-stable", "3.23.2");
    for (String url :
        List.of("http://127.0.0.1/alpine", "file:///mirror", "https://", "https://a b", "")) {
      assertThatThrownBy(() -> from(url)).as(url).hasMessageContaining("is not an https URL");
    }
    mirror.redirectTo(mirror.url().replace("https", "http"));
    assertThatThrownBy(() -> release(NEWEST)).hasMessageContaining("redirects from https to http");
    mirror.distrust();
    assertThatThrownBy(() -> release(NEWEST)).hasMessageContaining("latest-releases.yaml: TLS: ");
  }

  @Test
  void refusesAnIndexWithoutTheRelease() throws IOException {
    Path index = mirror.publish("v3.22", "3.23.2").resolveSibling("latest-releases.yaml");
    assertThatThrownBy(() -> release(Optional.of("3.22"))).hasMessageContaining("does not list");
    for (String text :
        List.of("", "<html>a: b: c", "- {file: alpine-rpi-3.22.1-aarch64.tar.gz, sha256: 12}")) {
      Files.writeString(index, text);
      assertThatThrownBy(() -> release(Optional.of("3.22")))
          .isInstanceOf(HostFailure.class)
          .hasMessageContaining("is not a list of Alpine's files");
    }
  }
}
