package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.ListedMember;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The seed has lost the records of a running cluster, but the hosts have copies of them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers({"member/change/KeptCopy", "member/change/MarkWriter", "member/facts/SeedObserver"})
class PutBackHostsTest {
  private static final int REFUSED = 4;

  @AutoClose private final TestCluster cluster = TestCluster.formed(getClass(), 3, TestSeed.FIRST);
  private String birth;
  private Map<String, String> ids;

  @BeforeAll
  void formed() {
    birth = cluster.seed.text("birth.yml");
    ids = ListedMember.idsByName(cluster, 1);
  }

  @AfterEach
  void assertRestored() {
    cluster.hosts.bootThoseThatAreOff(cluster.all());
    cluster.awaitHealthy(cluster.all());
    Map<Integer, String> pids = cluster.etcdPids();

    cluster.run(1).expect(0);

    assertThat(cluster.seed.text("birth.yml")).isEqualTo(birth);
    ids.forEach(
        (name, id) ->
            assertThat(cluster.seed.file("members/%s-%s.started".formatted(name, id))).exists());
    for (int host : cluster.all()) {
      cluster.run(host).expect(0);
      assertThat(cluster.run(host).expect(0).out()).startsWith(Phrases.NOTHING_TO_CHANGE);
    }
    assertThat(cluster.etcdPids()).isEqualTo(pids);
  }

  @Tag("cards")
  @Test
  void restoresTheRecordsWithAQuorum() {
    cluster.seed.forget();
    Result plan = cluster.run(1, "plan");
    assertThat(plan.out()).contains(Phrases.IDENTITY_OF_CLUSTER + " x-k3s", "/media/usb");
    assertThat(cluster.seed.file("birth.yml")).doesNotExist();
  }

  @Test
  @Tag("variants")
  void restoresTheRecordsWithOneHostOff() {
    cluster.seed.forget();
    cluster.hosts.powerCut(3);

    cluster.run(1).expect(0);

    assertThat(cluster.seed.text("birth.yml")).isEqualTo(birth);
  }

  /** The owner may want to start over. */
  @Tag("cards")
  @Test
  void refusesToRestoreTheRecordsWithoutAQuorum() {
    cluster.seed.forget();
    cluster.hosts.powerCut(2, 3);
    String pid = cluster.etcdPid(1);
    DiskSnapshot disk = cluster.diskWithoutData(1);
    DiskSnapshot seed = DiskSnapshot.of(cluster.seed.stick());

    Result run = cluster.run(1).expect(REFUSED);

    assertThat(run.err())
        .contains("refused: the seed in /media/usb " + Phrases.DOES_NOT_KNOW)
        .contains("cp /var/lib/etcd-bootstrap/seed/birth.yml /media/usb/\n")
        .contains("cp /var/lib/etcd-bootstrap/seed/birth.yml /media/usb/birth-");
    assertThat(cluster.etcdPid(1)).isEqualTo(pid);
    assertThat(cluster.diskWithoutData(1).changesSince(disk)).isEmpty();
    assertThat(DiskSnapshot.of(cluster.seed.stick()).changesSince(seed)).isEmpty();
  }

  /**
   * The owner copies the file with the printed command. After that, a member on a new card is still
   * known to have run.
   */
  @Test
  @Tag("variants")
  void thePrintedCommandRestoresTheBirth() {
    cluster.seed.forget();
    cluster.hosts.powerCut(2, 3);
    cluster.hosts.shell(1, command(cluster.run(1).expect(REFUSED))).expect(0);
    assertThat(cluster.seed.text("birth.yml")).isEqualTo(birth);
    cluster.hosts.newCard(1);

    Result run = cluster.run(1).expect(REFUSED);

    assertThat(run.err())
        .contains("x-k3s-m-1 " + Phrases.HAS_RUN_AS_MEMBER + " " + ids.get("x-k3s-m-1"));
    assertThat(cluster.signsOfEtcd(1)).isEmpty();
    cluster.hosts.boot(2, 3);
    cluster.awaitHealthy(2, 3);
    cluster.run(1).expect(0);
  }

  /** Returns the printed command that copies birth.yml back. */
  private static String command(Result refusal) {
    String line =
        refusal
            .err()
            .lines()
            .filter(l -> l.contains(Phrases.RESTORE_THAT_CLUSTER + " birth.yml"))
            .findFirst()
            .orElseThrow();
    return line.substring(line.lastIndexOf(": ") + 2);
  }

  /** A new card has no copy of the records, although the cluster answers. */
  @Test
  @Tag("variants")
  void aNewCardDoesNotRestoreTheRecords() {
    cluster.seed.forget();
    DiskSnapshot seed = DiskSnapshot.of(cluster.seed.stick());
    String lose =
        "rc-service etcd stop; mv /var/lib/etcd-bootstrap /root/card;"
            + " mv /var/lib/etcd/member /root/member";
    cluster.hosts.shell(2, lose).expect(0);

    Result run = cluster.run(2).expect(REFUSED);

    assertThat(run.err()).contains("birth.yml", "x-k3s-m-1");
    assertThat(DiskSnapshot.of(cluster.seed.stick()).changesSince(seed)).isEmpty();
    String find =
        "rm -rf /var/lib/etcd-bootstrap; mv /root/card /var/lib/etcd-bootstrap;"
            + " mv /root/member /var/lib/etcd/member; rc-service etcd start";
    cluster.hosts.shell(2, find).expect(0);
  }
}
