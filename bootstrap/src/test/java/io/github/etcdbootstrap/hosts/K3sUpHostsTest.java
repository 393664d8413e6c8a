package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.K3sWrites;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** K3s writes while `up` upgrades etcd and replaces the CA on all hosts, including its own. */
@Tag("variants")
@Covers({"owner/up/certs/", "owner/up/etcd/"})
class K3sUpHostsTest {
  private static final int SERVER = 1;
  private static final int PENDING = 3;
  private static final String NEXT = "3.6.17";
  private static final String RESTART = "rc-service k3s restart";

  @Test
  void k3sContinuesToWriteDuringAnUpgradeAndWithANewCa() {
    try (Laptop laptop = Laptop.withHosts(getClass(), 3)) {
      SavedCluster.ETCD.putInto(laptop);
      laptop.knowing("3.5.36", NEXT);
      K3sWrites.install(laptop.hosts, SERVER, laptop.shared("k3s"), "/opt/ssh/k3s");
      laptop.hosts.exec(SERVER, "etcd-bootstrap", "k3s").expect(0);
      K3sWrites writes = K3sWrites.begin(TestCluster.of(laptop, 3), SERVER);

      writes.goOnWhile("etcd 3.5.2 → " + NEXT, () -> laptop.up("--etcd", NEXT).expect(0));

      laptop.run("certs", "rotate", "--seed", "seed").expect(0);
      writes.goOnWhile(
          "new CA, step 1 of 3",
          () ->
              assertThat(laptop.up().expect(PENDING).out())
                  .contains(Laptop.login(SERVER) + " " + RESTART));
      laptop.hosts.shell(SERVER, RESTART).expect(0);
      writes.awaitMore();
      writes.goOnWhile(
          "new CA, steps 2 and 3 of 3",
          () ->
              assertThat(laptop.up().expect(0).out())
                  .contains(Phrases.OLD_CA_IS_NO_LONGER_TRUSTED));
      writes.end().findAll();
    }
  }
}
