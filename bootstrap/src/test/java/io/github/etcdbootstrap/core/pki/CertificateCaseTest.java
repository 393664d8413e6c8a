package io.github.etcdbootstrap.core.pki;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.pki.CertificateCase.Etcd;
import io.github.etcdbootstrap.core.pki.CertificateCase.Result;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.text.Spelled;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares this program's results for certificates with those of etcd. */
class CertificateCaseTest {
  private static final String ADDRESS = "192.168.7.11";

  @ParameterizedTest
  @MethodSource("io.github.etcdbootstrap.core.pki.CertificateCase#all")
  void givesTheSameResultAsEtcd(CertificateCase example) {
    TestSeed seed = new TestSeed();
    seed.files.putAll(example.files().apply(ADDRESS));
    for (EtcdVersion version : List.of(CertificateCase.OLD, CertificateCase.NEWEST)) {
      Certificates.Verdict verdict =
          new CertificateCheck(seed, TestSeed.at(Instant.now()))
              .check(CertificateCase.host(ADDRESS, version), Certificates.Depth.FULL);
      String all = verdict.problems() + " " + Spelled.texts(verdict.warnings());
      assertThat(result(verdict)).as("%s: %s", version, all).isEqualTo(example.result(version));
      assertThat(all).contains(example.result(version) == Result.GOOD ? "" : example.message());
      boolean isAccepted = example.etcdResult(version) == Etcd.ACCEPTS;
      assertThat(
              isAccepted == (example.result(version) != Result.BAD)
                  || !example.difference().isEmpty())
          .as("the case explains why the result differs from that of etcd %s", version)
          .isTrue();
    }
  }

  private static Result result(Certificates.Verdict verdict) {
    if (!verdict.problems().isEmpty()) {
      return Result.BAD;
    }
    return Spelled.texts(verdict.warnings()).isEmpty() ? Result.GOOD : Result.WARNED;
  }
}
