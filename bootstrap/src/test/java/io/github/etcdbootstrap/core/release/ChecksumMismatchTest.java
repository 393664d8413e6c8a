package io.github.etcdbootstrap.core.release;

import static io.github.etcdbootstrap.core.release.HostileServer.ok;
import static io.github.etcdbootstrap.core.release.HostileServer.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.model.Release.SumOrigin;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(60)
class ChecksumMismatchTest {
  private static final byte[] TARBALL = Tarballs.good();
  private static final Sha256 FOUND = Sha256.of(TARBALL);
  private static final Sha256 EXPECTED = new Sha256("a".repeat(64));
  private static final Sha256 OTHER = new Sha256("b".repeat(64));
  private static final String LIST =
      "https://github.com/etcd-io/etcd/releases/download/v3.5.2/SHA256SUMS";

  private final RecordedReport report = new RecordedReport();
  private final Map<Architecture, Sha256> passedOn = new HashMap<>();
  @AutoClose private HostileServer server;
  private FolderStaging staging;
  private ReleaseDownload download;
  private URI source;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    server = new HostileServer();
    staging = new FolderStaging(folder);
    source = server.on("/tarball", ok(TARBALL));
    HttpDownload http = new HttpDownload(new Proxies(Map.of()), DownloadLimits.STANDARD);
    download =
        new ReleaseDownload(report, http, List.of(server.at("/one"), server.at("/two")))
            .onPublishedSum(passedOn::put);
  }

  @Test
  void thePublishedChecksumReplacesAnInferredOne() throws IOException {
    publish(FOUND, FOUND);

    download.unpack(release(EXPECTED, SumOrigin.INFERRED), staging);

    assertThat(staging.files()).containsOnlyKeys(Release.PROGRAMS);
    assertThat(report.warnings).singleElement().asString().contains(FOUND.hex());
    assertThat(passedOn).isEqualTo(Map.of(Architecture.ARM64, FOUND));
  }

  @Test
  void anInferredChecksumThatMatchesNeedsNoInternet() {
    download.unpack(release(FOUND, SumOrigin.INFERRED), staging);
    download.lookUpSum(release(FOUND, SumOrigin.INFERRED), FOUND);

    assertThat(server.requests).hasSize(1);
    assertThat(report.warnings).isEmpty();
  }

  @Test
  void aTarballInTheSeedGetsItsChecksumOnlyIfThatIsPublished() {
    publish(FOUND, FOUND);

    download.lookUpSum(release(EXPECTED, SumOrigin.INFERRED), OTHER);
    assertThat(passedOn).isEmpty();
    download.lookUpSum(release(EXPECTED, SumOrigin.INFERRED), FOUND);
    assertThat(passedOn).containsValue(FOUND);
  }

  @ParameterizedTest
  @EnumSource(names = {"PINNED", "CLUSTER_FILE"})
  void noOtherChecksumIsReplaced(SumOrigin origin) throws IOException {
    publish(FOUND, FOUND);

    String remedy = Spelled.text(refusal(origin).remedy());

    assertThat(remedy).contains(LIST);
    assertThat(remedy.contains("`etcd.sha256.arm64`")).isEqualTo(origin == SumOrigin.CLUSTER_FILE);
  }

  @Test
  void aTarballThatMatchesNeitherIsRefused() throws IOException {
    publish(OTHER, OTHER);

    assertThat(Spelled.text(refusal(SumOrigin.INFERRED).remedy())).contains(LIST);
  }

  @Test
  void bothPlacesHaveToAgree() throws IOException {
    publish(FOUND, OTHER);

    Problem refusal = refusal(SumOrigin.INFERRED);

    assertThat(refusal.cause()).endsWith("differ");
    assertThat(Spelled.text(refusal.remedy())).startsWith("use another version");
  }

  @Test
  void onePlaceIsNotEnough() throws IOException {
    publish(FOUND, FOUND);
    server.on("/two/v3.5.2/SHA256SUMS", status("404 Not Found"));

    Problem refusal = refusal(SumOrigin.INFERRED);

    assertThat(refusal.cause()).contains("only inferred", "/two/v3.5.2/SHA256SUMS: answers 404");
    assertThat(Spelled.text(refusal.remedy())).contains(LIST, "`etcd.sha256.arm64` in cluster.yml");
  }

  private Problem refusal(SumOrigin origin) throws IOException {
    Problem problem =
        catchThrowableOfType(
                HostFailure.class, () -> download.unpack(release(EXPECTED, origin), staging))
            .problem();
    assertThat(staging.files()).isEmpty();
    assertThat(passedOn).isEmpty();
    assertThat(Spelled.text(problem.remedy())).doesNotContain(FOUND.hex());
    return problem;
  }

  private Release release(Sha256 sum, SumOrigin origin) {
    return new Release(EtcdVersion.DEFAULT, Architecture.ARM64, sum, origin, List.of(source));
  }

  private void publish(Sha256 atFirstPlace, Sha256 atSecondPlace) {
    server.on("/one/v3.5.2/SHA256SUMS", ok(list(atFirstPlace)));
    server.on("/two/v3.5.2/SHA256SUMS", ok(list(atSecondPlace)));
  }

  private static byte[] list(Sha256 arm64) {
    return "%s  etcd-v3.5.2-linux-amd64.tar.gz\n%s  etcd-v3.5.2-linux-arm64.tar.gz\n"
        .formatted("c".repeat(64), arm64)
        .getBytes(StandardCharsets.US_ASCII);
  }
}
