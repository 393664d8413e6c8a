package io.github.etcdbootstrap.member.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.DataHash;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A finding of different data stays until that member was compared, replaced or removed. */
class LastVerifyTest {
  private static final String FINDING = "data: x-k3s-m-3 differs from x-k3s-m-1, x-k3s-m-2";

  @ParameterizedTest
  @CsvSource({"a--, true", "aa-, true", "aab, true", "aaa, false", "a-a, false", "aa, false"})
  void aRepairKeepsItUnlessThatMemberNowAgrees(String hashes, boolean stays) {
    FakeWorld world = new FakeWorld(ExampleCluster.config());
    world.host.makeFolder(Layout.STATE, Ownership.root(0755));
    LastVerify.save(
        world.host, List.of(LastVerify.Entry.untilNextVerify(FINDING)), line -> false, false);
    world.cluster.hashes.add(
        IntStream.range(0, hashes.length())
            .mapToObj(i -> hash("x-k3s-m-" + (i + 1), hashes.charAt(i)))
            .toList());

    LastVerify.afterRepair(world.world(), world.config, false);

    assertThat(world.host.look(Layout.STATE.child("last-verify")).content())
        .contains(Content.of(stays ? FINDING + "\n" : ""));
  }

  private static DataHash hash(String member, char value) {
    return value == '-'
        ? DataHash.none(member, "no answer")
        : DataHash.of(member, "3.5.2", new DataHash.Value(1, value, false));
  }
}
