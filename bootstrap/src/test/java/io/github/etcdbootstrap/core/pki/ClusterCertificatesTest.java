package io.github.etcdbootstrap.core.pki;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.Certificates.Depth;
import io.github.etcdbootstrap.core.port.Certificates.Verdict;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Spelled;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterCertificatesTest {
  private static Verdict check(int days) {
    Verdict ofEtcd =
        new Verdict(
            List.of(),
            List.of(),
            List.of(),
            List.of(Remedy.of("client.pem expires")),
            TestAuthority.FROM);
    return new ClusterCertificates(
            (config, depth) -> ofEtcd,
            () ->
                K3sCertificate.read(
                    "k3s.crt",
                    EndingCertificate.at(TestAuthority.NOW.plus(Duration.ofDays(days))),
                    "restart it"),
            TestSeed.at(TestAuthority.NOW))
        .check(TestSeed.config(), Depth.UNCHANGED);
  }

  @Test
  void namesTheCertificateOfK3sBesideThoseOfEtcd() {
    assertThat(Spelled.texts(check(60).expiring())).containsExactly("client.pem expires");
    assertThat(Spelled.texts(check(59).expiring()))
        .containsExactly(
            "client.pem expires", "k3s.crt expires on 2027-01-21, in 59 days: restart it");
    assertThat(check(59).expired()).isEmpty();
  }

  /** K3s is down then, but etcd must not be. */
  @Test
  void anEndedCertificateOfK3sIsNoProblemOfEtcd() {
    Verdict verdict = check(-21);

    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.expired())
        .containsExactly("k3s.crt expired on 2026-11-02, so K3s refuses it: restart it");
    assertThat(Spelled.texts(verdict.expiring())).containsAll(verdict.expired());
  }
}
