package io.github.etcdbootstrap.owner.up.stolen;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SeedFile;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AccessTest {
  /** The names of the files in the seed that give each kind of access. */
  private static final Map<Access, String> FILES =
      Map.of(
          Access.ETCD_CERTIFICATES,
          ".*-key\\.pem",
          Access.K3S_TOKENS,
          "k3s-token",
          Access.K3S_AUTHORITIES,
          "kubeconfig(\\.old)?",
          Access.ALERT_ADDRESS,
          "alert",
          Access.VOLUME_PASSWORDS,
          "volume-keys",
          Access.VOLUME_STORE,
          "volume-store",
          Access.REGISTRIES,
          "registries\\.yaml",
          Access.PI_SETTINGS,
          "pi-settings",
          Access.SNAPSHOTS,
          "snapshots",
          Access.K3S_SECRETS,
          "snapshots");

  /** Returns all names of files in a seed that only its owner may read. */
  static Stream<String> secrets() {
    return Stream.concat(
        Stream.of(SeedFile.values())
            // The record has only checksums, which open nothing.
            .filter(file -> file != SeedFile.RECORDED_FILES)
            .map(SeedFile::fileName)
            .filter(Seed::isSecret),
        Stream.of(CertificateFiles.keyOf(CertificateFiles.CLIENT), Seed.SNAPSHOTS));
  }

  /** A new secret that this list lacks would survive a lockout. */
  @ParameterizedTest
  @MethodSource("secrets")
  void listsEverySecretOfTheSeed(String file) {
    assertThat(FILES.values()).anyMatch(file::matches);
  }
}
