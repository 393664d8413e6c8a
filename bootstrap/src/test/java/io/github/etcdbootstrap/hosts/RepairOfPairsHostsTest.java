package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.Damage;
import io.github.etcdbootstrap.hosts.support.Repair;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One run also repairs two kinds of damage at once. */
@Tag("variants")
@Covers("member/plan/")
class RepairOfPairsHostsTest extends Repair {
  @ParameterizedTest(name = "{0}")
  @MethodSource("io.github.etcdbootstrap.hosts.support.Damage#pairs")
  void repairsBoth(Damage damage) {
    isRepaired(damage);
  }
}
