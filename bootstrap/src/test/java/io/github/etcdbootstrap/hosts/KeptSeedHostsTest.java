package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * The stick is missing. The program uses the copy of the seed on the card, and says so each time.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("cards")
@Covers({"core/seed/", "member/change/KeptCopy"})
class KeptSeedHostsTest {
  private static final int HOST = 1;
  private static final int REFUSED = 4;
  private static final String COPY = "/var/lib/etcd-bootstrap/seed";

  @AutoClose private final TestCluster cluster = TestCluster.formed(getClass(), 3, TestSeed.FIRST);

  @BeforeEach
  void stickGone() {
    cluster.hosts.unplug(HOST);
  }

  @AfterEach
  void stickBack() {
    cluster.hosts.plug(HOST, cluster.seed.stick());
  }

  @Test
  void onlyRootCanReadTheCopy() {
    String list = "cd " + COPY + "; stat -c '%a %u:%g %F' . *; ls -A";
    String listed = cluster.hosts.shell(HOST, list).expect(0).out();

    assertThat(listed)
        .startsWith("700 0:0 directory\n")
        .contains("\nbirth.yml\n", "\nclient-key.pem\n", "\ncluster.yml\n")
        .doesNotContain("x-k3s-m-2", "etcd-v3");
    assertThat(listed.lines().skip(1).filter(line -> line.contains(" ")))
        .hasSizeGreaterThan(8)
        .containsOnly("600 0:0 regular file");
  }

  @Test
  void readOnlyCommandsUseTheCopy() {
    DiskSnapshot disk = cluster.diskWithoutData(HOST);

    Result apply = cluster.run(HOST).expect(0);
    assertThat(apply.out())
        .isEqualTo(
            Phrases.NOTHING_TO_CHANGE
                + ": x-k3s-m-1 "
                + Phrases.IS_A_HEALTHY_MEMBER
                + " of x-k3s\n");
    assertThat(apply.err()).isEmpty();
    Result plan = cluster.run(HOST, "plan", "--json").expect(0);
    assertThat(plan.out()).contains("\"changes\": []");
    assertThat(plan.err()).contains("warning: etcd 3.5.2 " + Phrases.CAN_LOSE_DATA);

    Result status = cluster.run(HOST, "status").expect(0);
    assertThat(status.out()).contains("| x-k3s-m-1 |", "| x-k3s-m-2 |", "| x-k3s-m-3 |");
    assertThat(status.err()).isEmpty();
    Result verify = cluster.run(HOST, "verify", "--seed", "/media/usb").expect(0);
    assertThat(verify.out()).contains("x-k3s-m-1 " + Phrases.IS_A_HEALTHY_MEMBER + " of x-k3s\n");
    assertThat(verify.err())
        .startsWith("warning: --seed /media/usb: there is no ")
        .contains("; " + Phrases.COPY_KEPT_ON_THIS_CARD + ", " + COPY)
        .contains("\nnote: etcd 3.6.15 ")
        .hasLineCount(2);

    assertThat(cluster.diskWithoutData(HOST).changesSince(disk)).isEmpty();
  }

  @Test
  void repairsUseTheCopy() {
    String damage =
        "echo name: x >/etc/etcd/conf.yml; : >/etc/etcd/client.pem; rm -f /etc/etcd/ca.pem"
            + " /etc/init.d/etcd";
    cluster.hosts.shell(HOST, damage).expect(0);

    Result repaired = cluster.run(HOST).expect(0);

    assertThat(repaired.err()).doesNotContain(Phrases.NO_SEED_FOUND);
    assertThat(repaired.out())
        .contains("replace /etc/etcd/conf.yml", "write /etc/etcd/ca.pem")
        .contains("replace /etc/etcd/client.pem", "write /etc/init.d/etcd")
        .doesNotContain(COPY);
    assertThat(cluster.etcdctl(HOST, "member list").expect(0).out()).hasLineCount(3);
    String log = runLog();
    assertThat(log).contains("Z replace /etc/etcd/conf.yml");
    assertThat(cluster.run(HOST).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
    assertThat(runLog()).isEqualTo(log);
  }

  private String runLog() {
    return cluster.hosts.shell(HOST, "cat /var/log/etcd-bootstrap.log").expect(0).out();
  }

  /** A new stick has the owner's files, but no records of the members. */
  @Test
  void copiesTheRecordsToANewStick() {
    String birth = cluster.seed.text("birth.yml");
    cluster.seed.forget();
    cluster.hosts.plug(HOST, cluster.seed.stick());

    cluster.run(HOST).expect(0);

    assertThat(cluster.seed.text("birth.yml")).isEqualTo(birth);
    assertThat(TestFolder.list(cluster.seed.file("members"))).isNotEmpty();
    cluster.hosts.unplug(HOST);
  }

  @Test
  void allHostsRecoverFromAPowerCut() {
    cluster.etcdctl(1, "put before cut").expect(0);

    cluster.hosts.powerCut(cluster.all());
    cluster.hosts.boot(cluster.all());

    cluster.awaitHealthy(cluster.all());
    assertThat(cluster.readFrom(HOST, "before")).isEqualTo("cut");
  }

  /** Changes of the membership require the real seed. */
  @Test
  void doesNotReplaceAMemberWithOnlyTheCopy() {
    String lost = "rc-service etcd stop; mv /var/lib/etcd/member /root/lost";
    cluster.hosts.shell(HOST, lost).expect(0);
    DiskSnapshot disk = cluster.disk(HOST);

    Result refused = cluster.run(HOST).expect(REFUSED);

    assertThat(refused.err())
        .contains(
            "refused: "
                + Phrases.THERE_IS_NO_DATA_IN
                + " /var/lib/etcd, "
                + Phrases.THE_COPY_OF_THE_SEED)
        .contains("\n  seen: " + Phrases.NO_SEED_FOUND)
        .endsWith("  do: " + Phrases.PLUG_IN_STICK_WITH_SEED + "\n");
    assertThat(cluster.disk(HOST).changesSince(disk)).isEmpty();
    assertThat(cluster.signsOfEtcd(HOST)).isEmpty();
    assertThat(runLog()).contains("Z refused: there is no data in /var/lib/etcd");
    cluster.hosts.shell(HOST, "mv /root/lost /var/lib/etcd/member").expect(0);
    assertWorksWithTheStickAgain();
  }

  private void assertWorksWithTheStickAgain() {
    stickBack();
    cluster.run(HOST).expect(0);
    cluster.awaitHealthy(1, 2, 3);
    Result again = cluster.run(HOST).expect(0);
    assertThat(again.out()).startsWith(Phrases.NOTHING_TO_CHANGE);
    assertThat(again.err()).isEmpty();
    stickGone();
  }
}
