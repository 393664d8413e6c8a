package io.github.etcdbootstrap.hosts;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.Damage;
import io.github.etcdbootstrap.hosts.support.Repair;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Without the stick, the copy of the seed on the card is enough to repair everything except etcd's
 * programs.
 */
@Tag("variants")
@Covers("member/plan/")
class RepairWithoutSeedHostsTest extends Repair {
  @ParameterizedTest(name = "{0}")
  @MethodSource("io.github.etcdbootstrap.hosts.support.Damage#withoutSeed")
  void repairsDamage(Damage damage) {
    isRepaired(damage);
  }

  @Override
  public void beforeRun() {
    cluster.hosts.unplug(HOST);
  }

  @AfterEach
  void stickBack() {
    cluster.hosts.plug(HOST, cluster.seed.stick());
  }
}
