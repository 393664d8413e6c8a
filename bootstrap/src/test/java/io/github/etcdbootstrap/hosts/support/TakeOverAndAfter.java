package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * After it was taken over, the cluster is repaired like any other, and its hosts have the files of
 * a new installation.
 */
public abstract class TakeOverAndAfter extends TakeOver {
  private static final int REFUSED = 4;

  /**
   * Matches files that belong to the card, the birth or the owner, and so differ from a new
   * installation.
   */
  private static final Pattern OWN =
      Pattern.compile(
          "/(var/lib/etcd-bootstrap/(install\\.yml|voter|marks/.*-.*\\..*|replaced(/.*)?|seed/birth\\.yml)|etc/(profile|passwd-?|shadow-?|group-?)|usr/bin(/etcd.*)?):"
              + " .*");

  public TakeOverAndAfter(String programs, String kind, List<String> replaced) {
    super(programs, kind, replaced);
  }

  @Test
  @Order(1)
  void refusesWithoutAQuorum() {
    cluster.hosts.powerCut(2, 3);
    DiskSnapshot disk = cluster.diskWithoutData(1);
    DiskSnapshot seed = DiskSnapshot.of(cluster.seed.stick());

    Result run = cluster.run(1, TestCluster.IMPATIENT).expect(REFUSED);

    assertThat(run.err()).contains("refused: ", "x-k3s-m-2", "x-k3s-m-3");
    assertThat(cluster.diskWithoutData(1).changesSince(disk)).isEmpty();
    assertThat(DiskSnapshot.of(cluster.seed.stick()).changesSince(seed)).isEmpty();
    cluster.hosts.boot(2, 3);
    cluster.awaitHealthy(cluster.all());
  }

  @Test
  @Order(3)
  void secondRunsChangeNothing() {
    for (int host : cluster.all()) {
      Map<Integer, String> pids = cluster.etcdPids();
      DiskSnapshot disk = cluster.diskWithoutData(host);

      Result again = cluster.run(host).expect(0);

      assertThat(again.out()).startsWith(Phrases.NOTHING_TO_CHANGE);
      assertThat(cluster.etcdPids()).isEqualTo(pids);
      assertThat(cluster.diskWithoutData(host).changesSince(disk)).isEmpty();
    }
  }

  /** The stick was lost, and the new one has no birth. */
  @Test
  @Order(4)
  void restoresTheRecordsInTheSeed() {
    String birth = cluster.seed.text("birth.yml");
    cluster.seed.forget();

    cluster.run(2).expect(0);

    assertThat(cluster.seed.text("birth.yml")).isEqualTo(birth);
    isRememberedInTheSeed();
    secondRunsChangeNothing();
  }

  @Test
  @Order(5)
  void replacesAMemberOnANewCard() {
    try (WriteLoad load = WriteLoad.begin(cluster)) {
      cluster.hosts.newCard(2);
      cluster.teachNames(2);
      Result run = cluster.run(2).expect(0);
      System.out.printf("%s: new card repaired in %.1f s%n", name(), run.seconds());
      System.out.println(name() + " onto a new card: " + load.endAndFindAll());
    }
    Agreement.isReachedIn(cluster);
    assertThat(ListedMember.idsByName(cluster, 1))
        .containsOnlyKeys(ids.keySet())
        .doesNotContainValue(ids.get(TestHosts.name(2)))
        .containsEntry(TestHosts.name(1), ids.get(TestHosts.name(1)));
    cluster.awaitVoters(2, TestCluster.CURRENT);
    assertThat(cluster.readFrom(2, "made")).isEqualTo("by-hand");
  }

  @Test
  @Order(6)
  void hasTheFilesOfANewInstallation() {
    cluster.startFromBare();
    for (int host : cluster.all()) {
      cluster.teachNames(host);
    }
    cluster.form();
    cluster.runAtOnce(cluster.all()).forEach(result -> result.expect(0));
    for (int host : cluster.all()) {
      assertThat(takenOver.get(host).changesSince(cluster.contents(host)))
          .allMatch(line -> OWN.matcher(line).matches());
    }
  }
}
