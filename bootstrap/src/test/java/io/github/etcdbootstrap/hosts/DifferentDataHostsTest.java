package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Bytes;
import io.github.etcdbootstrap.hosts.support.Firewall;
import io.github.etcdbootstrap.hosts.support.Loss;
import io.github.etcdbootstrap.hosts.support.Result;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The data was damaged while etcd was off, and etcd starts without noticing. */
@Tag("losses")
@Covers({
  "core/storage/",
  "member/facts/",
  "member/membership/",
  "member/plan/ConsistencyCheck",
  "member/plan/DataComparison"
})
class DifferentDataHostsTest extends Loss {
  private static final int NOT_AS_IT_SHOULD_BE = 1;
  private static final int CHANGES_PENDING = 3;
  private static final String CANARY = "canary-in-the-database";
  private static final String DATABASE = DATA + "/member/snap/db";
  private static final int ODD = 3;

  DifferentDataHostsTest() {
    super(FIRST, 3);
  }

  @Test
  @Tag("variants")
  void replacesAMemberWithADamagedValue() {
    cluster.etcdctl(1, "put canary " + CANARY).expect(0);
    assertThat(cluster.run(1, "verify").expect(0).out())
        .contains("data: the same in x-k3s-m-1, x-k3s-m-2, x-k3s-m-3\n");

    isReplaced("value in the database flipped", ODD, this::flipValueWhileOff);

    assertThat(cluster.readFrom(ODD, "canary")).isEqualTo(CANARY);
  }

  /** The length of the value is damaged, so etcd reads past its end and crashes at each start. */
  @Test
  @Tag("variants")
  void replacesAMemberWithADamagedLength() {
    cluster.etcdctl(1, "put canary " + CANARY).expect(0);

    isReplaced("frame of a value in the database flipped", 2, () -> flipWhileOff(2, -1));

    assertThat(cluster.readFrom(2, "canary")).isEqualTo(CANARY);
  }

  /**
   * A power cut can leave a member of etcd 3.5.2 with an index that is one entry ahead of its data:
   * it never applies that entry. Until the next write its hash is still that of the others.
   */
  @Test
  void replacesAMemberThatHasSkippedAWrite() {
    String applied = "consistent_index";
    follow(ODD);
    byHand(ODD, STOP);
    Bytes database = new Bytes(cluster, ODD, DATABASE);
    database.find(applied).forEach(at -> database.increment(at + applied.length()));
    cluster.etcdctl(1, "put unapplied " + CANARY).expect(0);
    byHand(ODD, START);
    cluster.awaitHealthy(cluster.all());
    assertThat(cluster.readFrom(ODD, "unapplied")).isEmpty();
    assertDiffers();
    assertOutlastsAVerifyThatComparesNothing();
    cluster.run(ODD, "plan").expect(CHANGES_PENDING);
    cluster.run(ODD).expect(0);

    assertThat(cluster.readFrom(ODD, "unapplied")).isEqualTo(CANARY);
    isWhole(ODD);
    assertThat(cluster.run(ODD, "status").out()).doesNotContain(Phrases.DIFFERS_FROM);
  }

  private void assertOutlastsAVerifyThatComparesNothing() {
    new Firewall(cluster.hosts)
        .withoutClientPortsOfOthers(
            ODD, () -> cluster.run(ODD, "verify").expect(NOT_AS_IT_SHOULD_BE));
    assertThat(cluster.run(ODD, "status").out()).contains(Phrases.DIFFERS_FROM);
  }

  private void flipWhileOff(int host, int from) {
    byHand(host, STOP);
    Bytes database = new Bytes(cluster, host, DATABASE);
    database.find(CANARY).forEach(at -> database.flip(at + from));
    byHand(host, START);
  }

  private void flipValueWhileOff() {
    flipWhileOff(ODD, 0);
    cluster.awaitHealthy(cluster.all());
    assertThat(cluster.readFrom(ODD, "canary")).isNotEqualTo(CANARY).hasSize(CANARY.length());
    assertDiffers();
  }

  private void assertDiffers() {
    for (int host : cluster.all()) {
      Result verify = cluster.run(host, "verify").expect(NOT_AS_IT_SHOULD_BE);
      assertThat(verify.out())
          .contains("data: x-k3s-m-3 " + Phrases.DIFFERS_FROM + " x-k3s-m-1, x-k3s-m-2\n");
      assertThat(verify.err()).contains("  do: on x-k3s-m-3: ");
    }
  }
}
