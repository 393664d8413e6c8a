package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.EtcdMemberList;
import io.github.etcdbootstrap.hosts.support.RefusedRun;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.UnknownCluster;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two of three members are healthy, but a run on the third must refuse to continue. */
@Covers({"member/facts/", "member/membership/"})
class LossRefusedHostsTest extends RefusedRun {
  private static final String INSTALL = "/var/lib/etcd-bootstrap/install.yml";
  private static final String CONF = "/etc/etcd/conf.yml";
  private static final String STICK = "/media/usb/";

  /** The owner has put a copy of another member's card into this Pi. */
  @Tag("refusals")
  @Test
  void refusesTheCardOfAnotherMember() {
    byHand(HOST, STOP + "cp -a " + INSTALL + " /root/own.yml");
    byHand(2, "cp " + INSTALL + " " + STICK + "install.yml");
    byHand(HOST, "cat " + STICK + "install.yml >" + INSTALL + "; rm " + STICK + "install.yml");
    isRefused(List.of("x-k3s-m-2", INSTALL));
    byHand(HOST, "mv /root/own.yml " + INSTALL);
    startsAgain();
  }

  /** The owner has restored a snapshot on this host only, which creates a second cluster. */
  @Test
  @Tag("variants")
  void refusesASnapshotThatWasRestoredOnOneHost() {
    String id = membersAsSeenBesides(HOST).idsByName().get(TestHosts.name(HOST));
    String save = "ETCDCTL_ENDPOINTS=https://192.168.7.12:2379 etcdctl snapshot save /root/s.db\n";
    byHand(
        HOST,
        ". /etc/profile.d/etcd.sh\n"
            + save
            + STOP
            + ("mv " + DATA + "/member /root/broken\n")
            + "etcdutl snapshot restore /root/s.db --data-dir /root/restored\n"
            + ("mv /root/restored/member " + DATA + "/; chown -R etcd:etcd " + DATA + "\n")
            + START);
    cluster.awaitHealthy(HOST);
    // Waits until etcd writes no more after its start, so that any later change comes from the run.
    byHand(
        HOST,
        "until [ $(($(date +%s) - $(stat -c %Y "
            + DATA
            + "/member/snap/db))) -gt 3 ]; do sleep 1; done\n");

    Result run = isRefused(List.of("the etcd that runs here belongs to a different cluster"));

    cluster.run(HOST, "verify").expect(REFUSED);
    byHand(HOST, wayOut(run));
    cluster.run(HOST).expect(0);
    assertThat(membersAsSeenBesides(HOST).idsByName().values()).hasSize(3).doesNotContain(id);
    isWhole(HOST);
  }

  private static String wayOut(Result run) {
    String before = "if you do not need this data: ";
    return run.advice().stream()
        .filter(line -> line.startsWith(before))
        .map(line -> line.substring(before.length()) + "\n")
        .findFirst()
        .orElseThrow();
  }

  @Test
  @Tag("variants")
  void refusesTheDataOfAnotherMember() {
    byHand(2, STOP + "cp -a " + DATA + "/member " + STICK + "member\n" + START);
    cluster.awaitHealthy(2);
    loseData();
    byHand(HOST, "cp -a " + STICK + "member " + DATA + "/; rm -r " + STICK + "member");
    isRefused(List.of("x-k3s-m-2", "mv " + DATA + "/member"));
    restoreData();
  }

  @Test
  @Tag("variants")
  void refusesTheCertificateOfAnotherMember() throws IOException {
    swapCertificates();
    DiskSnapshot disk = cluster.diskWithoutData(HOST);

    Result run = cluster.run(HOST, TestCluster.IMPATIENT);

    assertThat(run.exit()).isIn(WRONG_INPUT, REFUSED);
    assertThat(run.err()).contains("x-k3s-m-1.pem");
    assertThat(cluster.diskWithoutData(HOST).changesSince(disk)).isEmpty();
    swapCertificates();
    isWhole(HOST);
  }

  @Test
  @Tag("variants")
  void refusesTheNameOfAnotherMember() {
    byHand(HOST, "hostname x-k3s-m-2");
    DiskSnapshot disk = cluster.disk(HOST);

    Result run = cluster.run(HOST).expect(WRONG_INPUT);

    assertThat(run.err())
        .contains(Phrases.ITS_NAME_SAYS + " x-k3s-m-2, " + Phrases.ITS_ADDRESS_SAYS + " x-k3s-m-1");
    assertThat(cluster.disk(HOST).changesSince(disk)).isEmpty();
    byHand(HOST, "hostname x-k3s-m-1");
    isWhole(HOST);
  }

  /** A second Pi got the same name, while the first one still runs at another address. */
  @Tag("refusals")
  @Test
  void refusesTwoHostsWithTheSameName() {
    String first = "192.168.7.99";
    cluster.hosts.newCard(HOST);
    byHand(HOST, "echo " + first + " x-k3s-m-1.edge.huatai.me >>/etc/hosts");
    byHand(
        2,
        "ip addr add %1$s/24 dev eth0\n".formatted(first)
            + hangingPeer("-s " + first, first + ":2380 "));
    isRefused(List.of("two cards of one member", "also runs on another host, at " + first));
    byHand(2, "killall nc sleep; ip addr del " + first + "/24 dev eth0");
    byHand(HOST, "sed -i '/" + first + "/d' /etc/hosts");
    cluster.run(HOST).expect(0);
    isWhole(HOST);
  }

  private void swapCertificates() throws IOException {
    for (String end : List.of(".pem", "-key.pem")) {
      var one = cluster.seed.file("x-k3s-m-1" + end);
      var two = cluster.seed.file("x-k3s-m-2" + end);
      var kept = cluster.seed.file("kept");
      Files.move(one, kept);
      Files.move(two, one);
      Files.move(kept, two, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  @Test
  void refusesToStartWithoutTheDiskOfTheData() {
    loseData();
    byHand(
        HOST,
        "cp -a /etc/fstab /root/fstab; echo '/dev/sda1 "
            + DATA
            + " ext4 defaults 0 2' >>/etc/fstab");
    isRefused(List.of(DATA, "mount"));
    byHand(HOST, "cat /root/fstab >/etc/fstab; rm /root/fstab");
    restoreData();
  }

  @Tag("refusals")
  @Test
  void refusesTheDataOfAnUnknownCluster() {
    loseData();
    byHand(HOST, UnknownCluster.startOn(HOST, STICK));
    Wait.until(
        "the etcd of the unknown cluster is ready",
        Duration.ofMinutes(2),
        () -> cluster.hosts.shell(HOST, UnknownCluster.IS_READY).exit() == 0);
    byHand(HOST, UnknownCluster.STOP + "mv " + UnknownCluster.DATA + "/member " + DATA + "/member");
    isRefused(List.of("birth.yml: cluster ", DATA + ": cluster ", "mv " + DATA + "/member"));
    byHand(HOST, "rm -r " + UnknownCluster.DATA);
    restoreData();
  }

  @Test
  @Tag("variants")
  void refusesWhileThereIsAnUnknownLearner() {
    String id = addGhost();
    loseData();
    EtcdMemberList before = membersAsSeenBesides(HOST);
    isRefused(List.of(id, "etcdctl member remove " + id));
    assertThat(membersAsSeenBesides(HOST).idsByName()).isEqualTo(before.idsByName());
    cluster.etcdctl(2, "member remove " + id).expect(0);
    restoreData();
  }

  /**
   * Adds a learner that never starts, and returns its ID. etcd accepts it only after all members
   * have been connected for 5 s.
   */
  private String addGhost() {
    String url = "https://192.168.7.99:2380";
    AtomicReference<String> list = new AtomicReference<>();
    Wait.until(
        "a learner is added",
        Duration.ofMinutes(1),
        () -> {
          cluster.etcdctl(2, "member add ghost --learner --peer-urls=" + url);
          list.set(cluster.etcdctl(2, "member list").out());
          return list.get().contains(url);
        });
    return list.get().replaceAll("(?s)(?:.*\\n)?([0-9a-f]+)[^\\n]*" + url + ".*", "$1");
  }

  /** The small disk's image is in memory: the kernel writes to it whenever it likes. */
  @Tag("refusals")
  @Test
  void refusesWithoutSpaceForTheData() {
    loseData();
    String loops =
        "mknod /dev/loop-control c 10 237; i=0\n"
            + "while [ $i -lt 64 ]; do mknod /dev/loop$i b 7 $i; i=$((i + 1)); done\n";
    String small =
        "truncate -s 64M /run/small; busybox mke2fs -F /run/small; mount -o loop /run/small ";
    byHand(HOST, loops + small + DATA + "; chown etcd:etcd " + DATA + "; chmod 700 " + DATA);
    isRefused(List.of(DATA, "MiB"));
    byHand(HOST, "umount " + DATA + "; rm /run/small");
    restoreData();
  }

  @Test
  @Tag("variants")
  void refusesWhileAnotherFolderHasTheData() {
    String elsewhere = "/var/lib/elsewhere";
    byHand(HOST, STOP + "cp -a " + CONF + " /root/conf.yml; mv " + DATA + " " + elsewhere);
    byHand(HOST, "sed -i 's|^data-dir: .*|data-dir: " + elsewhere + "|' " + CONF);
    isRefused(List.of(elsewhere));
    byHand(HOST, "mv " + elsewhere + " " + DATA + "; mv /root/conf.yml " + CONF);
    startsAgain();
  }
}
