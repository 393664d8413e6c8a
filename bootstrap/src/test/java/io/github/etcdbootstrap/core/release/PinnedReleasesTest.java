package io.github.etcdbootstrap.core.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.model.SpecBuilder;
import io.github.etcdbootstrap.core.model.VersionNotes;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PinnedReleasesTest {
  private final PinnedReleases pinned = PinnedReleases.load();

  @Test
  void sourcesAreTriedNearestFirst() {
    URI seed = URI.create("file:///media/usb/etcd-v3.5.2-linux-arm64.tar.gz");

    Release release =
        pinned.of(
            spec("3.5.2", Map.of(), "https://mirror.example/etcd/", "file:///media/usb"),
            Architecture.ARM64,
            Optional.of(seed));

    assertThat(release.sum().hex()).hasSize(64);
    assertThat(release.sources())
        .extracting(URI::toString)
        .containsExactly(
            "file:///media/usb/etcd-v3.5.2-linux-arm64.tar.gz",
            "https://mirror.example/etcd/v3.5.2/etcd-v3.5.2-linux-arm64.tar.gz",
            "file:///media/usb/v3.5.2/etcd-v3.5.2-linux-arm64.tar.gz",
            "https://github.com/etcd-io/etcd/releases/download/v3.5.2/etcd-v3.5.2-linux-arm64.tar.gz",
            "https://storage.googleapis.com/etcd/v3.5.2/etcd-v3.5.2-linux-arm64.tar.gz");
  }

  @Test
  void anOwnersChecksumAppliesOnlyToItsArchitecture() {
    Sha256 own = new Sha256("0".repeat(64));
    ClusterSpec spec = spec("3.5.2", Map.of(Architecture.ARM64, own));

    assertThat(pinned.of(spec, Architecture.ARM64, Optional.empty()).sum()).isEqualTo(own);
    assertThat(pinned.of(spec, Architecture.AMD64, Optional.empty()).sum())
        .isEqualTo(pinned.pinned(EtcdVersion.DEFAULT, Architecture.AMD64).orElseThrow());
  }

  /** Other projects verify their download for amd64 with this checksum. */
  @Test
  void theDefaultReleaseHasTheChecksumThatOthersUse() {
    Release release = pinned.of(spec("3.5.2", Map.of()), Architecture.AMD64, Optional.empty());

    assertThat(release.sum().hex()).startsWith("256cad725542");
    assertThat(release.origin()).isEqualTo(Release.SumOrigin.PINNED);
  }

  @Test
  void oneChecksumIsInferredUnlessClusterYmlHasIt() {
    ClusterSpec own = spec("3.5.2", Map.of(Architecture.ARM64, new Sha256("0".repeat(64))));

    assertThat(pinned.inferred()).containsExactly("3.5.2,arm64");
    assertThat(pinned.of(spec("3.5.2", Map.of()), Architecture.ARM64, Optional.empty()).origin())
        .isEqualTo(Release.SumOrigin.INFERRED);
    assertThat(pinned.of(own, Architecture.ARM64, Optional.empty()).origin())
        .isEqualTo(Release.SumOrigin.CLUSTER_FILE);
  }

  @Test
  void theNewestReleaseIsASupportedOne() {
    EtcdVersion newest = pinned.recommended();

    assertThat(newest.series()).isEqualTo("3.6");
    assertThat(pinned.pinned(newest, Architecture.ARM64)).isPresent();
  }

  /** `up --etcd 3.6` installs the newest known release, so that must not have a known bug. */
  @ParameterizedTest
  @ValueSource(strings = {"3.5.0", "3.6.0"})
  void theNewestReleaseHasNoKnownBug(String series) {
    EtcdVersion newest = pinned.newestOf(EtcdVersion.parse(series));

    assertThat(VersionNotes.of(newest, 3, newest, Remedy.NONE)).isEqualTo(VersionNotes.NONE);
  }

  @Test
  void messagesSuggestTheNewestRelease() {
    assertThat(pinned.example("")).isEqualTo(pinned.recommended());
    assertThat(pinned.example("3.5")).isEqualTo(pinned.newestOf(EtcdVersion.DEFAULT));
  }

  /** Older programs, on sticks and baked cards, do not know later releases. */
  @Test
  void aReleaseUnknownToOlderProgramsComesWithItsChecksums() {
    assertThat(pinned.toWrite(new EtcdVersion(3, 5, 33))).isEmpty();
    assertThat(pinned.toWrite(new EtcdVersion(3, 6, 14))).isEmpty();
    String sum = "a".repeat(64);
    PinnedReleases later =
        PinnedReleases.parse(
            "version,arch,sha256\n3.5.34,arm64,%1$s\n3.5.34,amd64,%1$s\n".formatted(sum));
    assertThat(later.toWrite(new EtcdVersion(3, 5, 34)))
        .containsOnlyKeys(Architecture.values())
        .containsValue(new Sha256(sum));
  }

  @Test
  void anUnknownReleaseIsRefusedAtOnce() {
    assertThat(bad("3.5.999"))
        .hasMessageContaining("the checksum of etcd-v3.5.999-linux-arm64.tar.gz is not known")
        .hasMessageContaining("/download/v3.5.999/SHA256SUMS")
        .hasMessageContaining("as `etcd.sha256.arm64` into cluster.yml");
  }

  private BadInput bad(String version) {
    return catchThrowableOfType(
        BadInput.class,
        () -> pinned.of(spec(version, Map.of()), Architecture.ARM64, Optional.empty()));
  }

  private static ClusterSpec spec(
      String version, Map<Architecture, Sha256> sums, String... sources) {
    return SpecBuilder.of("x", List.of())
        .version(EtcdVersion.parse(version))
        .sources(List.of(sources).stream().map(URI::create).toList())
        .sums(sums)
        .build();
  }
}
