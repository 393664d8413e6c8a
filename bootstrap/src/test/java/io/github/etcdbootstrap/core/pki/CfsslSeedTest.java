package io.github.etcdbootstrap.core.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Certificates.Depth;
import io.github.etcdbootstrap.core.port.Certificates.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A seed that the owner made with cfssl. */
@Needs({"cfssl", "openssl"})
class CfsslSeedTest {
  @TempDir Path folder;

  @Test
  void isAcceptedUnchanged() throws IOException, InterruptedException {
    TestSeed seed = cfsslSeed();
    assertThat(seed.files.get("client-key.pem").text()).startsWith("-----BEGIN EC PRIVATE KEY");
    Verdict verdict =
        new CertificateCheck(seed, TestSeed.at(Instant.now())).check(TestSeed.config(), Depth.FULL);
    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.warnings()).isEmpty();
    assertThat(verdict.validFrom()).isBefore(Instant.now());
  }

  @Test
  void hasAServerCertificateForTheServiceAndAddressesButNoHostName()
      throws IOException, InterruptedException {
    Content server = cfsslSeed().files.get("server.pem");
    assertThat(new PemFile("server certificate", server).covers("etcd.edge.huatai.me")).isTrue();
    assertThat(new PemFile("server certificate", server).covers("192.168.7.13")).isTrue();
    assertThat(new PemFile("server certificate", server).covers("x-k3s-m-1.edge.huatai.me"))
        .isFalse();
  }

  private TestSeed cfsslSeed() throws IOException, InterruptedException {
    Path script = Path.of("../test-fixtures/seeds/cfssl-seed");
    boolean installed =
        Stream.of(System.getenv("PATH").split(":"))
            .anyMatch(p -> Files.exists(Path.of(p, "cfssljson")));
    assumeTrue(installed && Files.exists(script), "cfssl is installed by test-fixtures/packages");
    Path made = folder.resolve("seed");
    Process process =
        new ProcessBuilder(script.toString(), made.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    assertThat(process.waitFor()).as(Files.readString(folder.resolve("log"))).isZero();
    TestSeed seed = new TestSeed();
    try (Stream<Path> files = Files.list(made)) {
      for (Path file : files.toList()) {
        seed.files.put(file.getFileName().toString(), Content.of(Files.readAllBytes(file)));
      }
    }
    return seed;
  }
}
