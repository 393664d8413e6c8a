package io.github.etcdbootstrap.member.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.port.DataHash;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.LocalMember.OwnHealth;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeEtcd;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how `verify` and `plan` compare the data of the members. */
class VerifyDataTest extends ReadOnlyCommandFixture {
  @Test
  void failsIfTheDataOfAMemberDiffers() {
    assertThat(json(verifyOfThree("--json")).getAsJsonObject("data").get("same").getAsBoolean())
        .isTrue();
    Ran same = verifyOfThree();
    assertThat(same.exit()).isZero();
    assertThat(same.out())
        .endsWith("\ndata: the same in x-k3s-m-1, x-k3s-m-2, x-k3s-m-3\n" + HOST_REPORT);

    hashes(1, 1, 2);
    Ran differs = verifyOfThree();
    assertThat(differs.exit()).isEqualTo(1);
    assertThat(differs.out()).contains("\ndata: x-k3s-m-3 differs from x-k3s-m-1, x-k3s-m-2\n");
    assertThat(differs.err())
        .contains("  seen: x-k3s-m-3: hash 00000002 (compacted to 7)\n")
        .contains("  do: on x-k3s-m-3: rc-service etcd stop\n");
    JsonObject data = json(verifyOfThree("--json")).getAsJsonObject("data");
    assertThat(data.get("same").getAsBoolean()).isFalse();
    assertThat(data.getAsJsonArray("commands")).hasSize(4);
    assertThat(verifyOfThree("--unattended").out())
        .contains("data: x-k3s-m-3 differs from x-k3s-m-1, x-k3s-m-2\n")
        .doesNotContain("data: data:");
  }

  @Test
  void aMemberThatDiffersFromTheMajorityIsNotHealthy() {
    verifyOfThree();
    hashes(2, 1, 1);

    assertThat(verifyOfThree().out())
        .contains("x-k3s-m-1 is not healthy: its data differs from that of the majority\n");
    assertThat(json(verifyOfThree("--json")).get("healthy").getAsBoolean()).isFalse();
  }

  @Test
  void aNewClusterNeedsNoComparison() {
    sessions.run("apply");
    assertThat(sessions.world.host.list(Layout.RUN)).contains("compared");
  }

  /** `up` runs `plan` on hosts whose etcd is healthy, and `apply` only if the plan has changes. */
  @Test
  void planComparesTheDataOnceAfterEachStart() {
    verifyOfThree();
    hashes(2, 1, 1);
    assertThat(sessions.run("plan").exit()).as("already compared since etcd's start").isZero();

    sessions.world.host.remove(Layout.RUN.child("compared"));
    assertThat(sessions.run("plan").out())
        .contains("(data: x-k3s-m-1 differs from x-k3s-m-2, x-k3s-m-3)");
    assertThat(sessions.world.host.list(Layout.RUN)).doesNotContain("compared");
  }

  @Test
  void succeedsIfTheDataCannotBeCompared() {
    verifyOfThree();
    sessions.world.cluster.hashes.clear();
    sessions.world.cluster.hashes.add(List.of(DataHash.none("x-k3s-m-2", "is a learner")));

    Ran ran = verifyOfThree();
    assertThat(ran.exit()).isZero();
    assertThat(ran.out()).contains("\ndata: not compared: x-k3s-m-2: is a learner\n");
    JsonObject data = json(verifyOfThree("--json")).getAsJsonObject("data");
    assertThat(data.get("same").isJsonNull()).isTrue();
  }

  private Ran verifyOfThree(String... options) {
    if (sessions.world.config.members().size() == 1) {
      FakeWorld world = new FakeWorld(ExampleCluster.config());
      new FakeEtcd().runsOn(world);
      sessions = new FakeSessions(world, root);
      sessions.run("apply");
      world.cluster.health = () -> new OwnHealth(true, true, "");
      hashes(1, 1, 1);
    }
    return sessions.run(
        Stream.concat(Stream.of("verify"), Stream.of(options)).toArray(String[]::new));
  }

  private void hashes(int... hashes) {
    sessions.world.cluster.hashes.clear();
    sessions.world.cluster.hashes.add(
        IntStream.rangeClosed(1, hashes.length)
            .mapToObj(
                i ->
                    DataHash.of(
                        "x-k3s-m-" + i, "3.5.2", new DataHash.Value(7, hashes[i - 1], false)))
            .toList());
  }
}
