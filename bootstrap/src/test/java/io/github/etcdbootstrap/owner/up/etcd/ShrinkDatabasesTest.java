package io.github.etcdbootstrap.owner.up.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import org.junit.jupiter.api.Test;

class ShrinkDatabasesTest {
  private final ModelFleet fleet = ModelFleets.etcd(3);

  @Test
  void shrinksTheLeaderLastAndSkipsSmallDatabases() {
    fleet.pi(1).member().resize(91_000_000);
    fleet.pi(3).member().resize(81_000_000);
    fleet
        .pi(2)
        .report(
            "etcd_mvcc_db_total_size_in_bytes 3.1e+07",
            "etcd_mvcc_db_total_size_in_use_in_bytes 3e+07");

    ModelRun run = fleet.type("cluster defrag").expect(0);

    assertThat(run.pisOf("program defrag")).containsExactly(3, 1);
    run.says(
        Phrases.ITS_DATABASE_STAYS_AS_IT_IS + ": 31 MB, of which 30 MB is in use", "91 MB → 1");
  }

  @Test
  void reportsAHostThatRefuses() {
    fleet.pi(2).member().resize(91_000_000);
    fleet.pi(2).answer("program defrag", ExitCode.REFUSED, "");

    fleet
        .type("cluster defrag")
        .expect(ExitCode.REFUSED)
        .says("x-k3s-m-2: its database was not shrunk");
  }
}
