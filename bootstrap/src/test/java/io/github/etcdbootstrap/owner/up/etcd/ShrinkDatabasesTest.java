package io.github.etcdbootstrap.owner.up.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShrinkDatabasesTest {
  private static final String FILE = "etcd_mvcc_db_total_size_in_bytes ";
  private static final String IN_USE = "etcd_mvcc_db_total_size_in_use_in_bytes ";

  private final List<String> done = new ArrayList<>();
  private final RecordedProgress progress = new RecordedProgress();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, done);

  private List<HostResult> run() {
    return new ShrinkDatabases(true, progress).shrink(FakeRemote.reached(hosts));
  }

  @Test
  void shrinksTheLeaderLastAndSkipsSmallDatabases() {
    hosts
        .get(0)
        .look
        .addAll(List.of("etcd_server_is_leader 1", FILE + "9.1e+07", IN_USE + "3e+07"));
    hosts.get(1).look.addAll(List.of(FILE + "3.1e+07", IN_USE + "3e+07"));
    hosts.get(2).look.addAll(List.of(FILE + "91000000", IN_USE + "30000000"));
    for (FakeRemote host : hosts) {
      host.onDefrag =
          () -> host.look.replaceAll(line -> line.startsWith(FILE) ? FILE + "30000000" : line);
    }

    assertThat(run()).hasSize(2).allMatch(HostResult::succeeded);

    assertThat(done).containsExactly("x-k3s-m-3 defrag", "x-k3s-m-1 defrag");
    assertThat(progress.said)
        .containsExactly(
            "x-k3s-m-2: "
                + Phrases.ITS_DATABASE_STAYS_AS_IT_IS
                + ": 31 MB, of which 30 MB is in use",
            "x-k3s-m-3: 91 MB → 30 MB",
            "x-k3s-m-1: 91 MB → 30 MB");
  }

  @Test
  void reportsAHostThatRefuses() {
    hosts.get(1).look.addAll(List.of(FILE + "9.1e+07", IN_USE + "3e+07"));
    hosts.get(1).exits.put("defrag", 4);
    assertThat(run()).extracting(HostResult::exit).containsExactly(4);
    assertThat(progress.said).contains("x-k3s-m-2: its database was not shrunk");
  }
}
