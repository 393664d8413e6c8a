package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.hosts.support.AlpineRoot;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The stick brings new certificates to members whose own have expired. */
@Tag("restarts")
@Covers("member/facts/PeerFault")
class ExpiredHostsTest {
  private final Path ca = TestFolder.temporary("ca");

  @AutoClose
  private final TestCluster cluster =
      TestCluster.ofBareHosts(getClass(), 3, "--no-domain", "--ca-dir", ca.toString());

  @Test
  void eachRunNamesThePisThatStillNeedThem() {
    cluster.form();
    cluster.onEach("rc-service etcd stop", cluster.all());
    for (int host : cluster.all()) {
      expire(host, TestHosts.name(host) + ".pem");
      expire(host, "server.pem");
    }
    cluster.onEach("rc-service etcd start", cluster.all());

    assertThat(cluster.run(1).expect(1).advice())
        .singleElement()
        .asString()
        .contains(" on x-k3s-m-2, x-k3s-m-3", "renewed");
    assertThat(cluster.run(2).expect(0).advice())
        .singleElement()
        .asString()
        .contains(" on x-k3s-m-3", "renewed");
    cluster.run(3).expect(0);
    cluster.awaitHealthy(cluster.all());
  }

  private void expire(int host, String file) {
    String reissue =
        "openssl x509 -x509toreq -copy_extensions copy -in %s -key %s"
            + " | openssl x509 -req -copy_extensions copy -CA %3$s/ca.pem -CAkey %3$s/ca-key.pem -days -1";
    String pem =
        AlpineRoot.shell(
            reissue.formatted(
                cluster.seed.file(file), cluster.seed.file(CertificateFiles.keyOf(file)), ca));
    cluster.hosts.shell(host, "echo '%s' >/etc/etcd/%s".formatted(pem, file)).expect(0);
  }
}
