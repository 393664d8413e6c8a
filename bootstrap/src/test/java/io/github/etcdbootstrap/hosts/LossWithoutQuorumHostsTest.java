package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.RefusedRun;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import io.github.etcdbootstrap.hosts.support.UnknownCluster;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member has lost its data, and there is no quorum that could replace it. */
@Tag("refusals")
@Order(1)
@Covers({"member/facts/", "member/membership/"})
class LossWithoutQuorumHostsTest extends RefusedRun {
  private static final List<String> OTHERS = List.of("x-k3s-m-2", "x-k3s-m-3");

  @Test
  @Tag("variants")
  void refusesWhileBothOthersAreUnreachable() {
    loseData();
    cluster.hosts.cableOut(2, 3);
    isRefused(OTHERS);
    cluster.hosts.cableIn(2, 3);
    restoreData();
  }

  @Test
  void refusesANewCardWhileBothOthersAreUnreachable() {
    cluster.hosts.cableOut(2, 3);
    cluster.hosts.newCard(HOST);
    isRefused(OTHERS);
    cluster.hosts.cableIn(2, 3);
    cluster.awaitHealthy(2, 3);
    cluster.run(HOST).expect(0);
    isWhole(HOST);
  }

  @Test
  void refusesWhileOneMemberAnswers() {
    loseData();
    cluster.hosts.cableOut(3);
    isRefused(List.of("x-k3s-m-3"));
    cluster.hosts.cableIn(3);
    restoreData();
  }

  @Test
  @Tag("variants")
  void refusesWhileAPeerHangs() {
    loseData();
    byHand(2, STOP + hangingPeer("", ":2380 "));
    cluster.hosts.powerCut(3);
    isRefused(List.of("x-k3s-m-2 (192.168.7.12) answers, but not as expected: no answer in time"));
    byHand(2, "killall nc sleep\n" + START);
    cluster.hosts.boot(3);
    restoreData();
  }

  /** The peer has a certificate of another CA, so its cluster is unknown. */
  @Test
  @Tag("variants")
  void refusesWhileAPeerHasAnotherCa() {
    try (TestSeed stranger = TestSeed.onStick().make()) {
      Path foreign = cluster.seed.file("foreign");
      copy(stranger, foreign, "ca.pem", "x-k3s-m-2.pem", "x-k3s-m-2-key.pem");
      assertRefusesWithPeer(
          "/media/usb/foreign", "x-k3s-m-2 (192.168.7.12) answers, but not as expected: TLS: ");
      TestFolder.remove(foreign);
    }
  }

  @Test
  @Tag("variants")
  void refusesWhileAPeerRunsAnotherCluster() {
    assertRefusesWithPeer(
        "/media/usb", "x-k3s-m-2 " + Phrases.RUNS_DIFFERENT_CLUSTER_THAN_THIS_SEED);
  }

  /** Replaces a peer by an etcd that was started by hand with the certificates in a folder. */
  private void assertRefusesWithPeer(String certificates, String said) {
    loseData();
    // The order matters, because without a quorum etcd takes up to a minute to stop.
    byHand(2, STOP + UnknownCluster.startOn(2, certificates));
    cluster.hosts.powerCut(3);
    Wait.until(
        "the stranger's etcd listens",
        java.time.Duration.ofMinutes(2),
        () -> cluster.hosts.shell(2, "netstat -ltn | grep ':2380 '").exit() == 0);
    isRefused(List.of(said));
    byHand(2, UnknownCluster.STOP + START);
    cluster.hosts.boot(3);
    restoreData();
  }

  private static void copy(TestSeed from, Path to, String... names) {
    try {
      Files.createDirectories(to);
      for (String name : names) {
        Files.copy(from.file(name), to.resolve(name));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
