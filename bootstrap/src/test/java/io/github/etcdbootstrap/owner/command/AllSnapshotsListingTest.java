package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.owner.up.etcd.AllSnapshots;
import io.github.etcdbootstrap.owner.up.etcd.AllSnapshots.StoredSnapshot;
import io.github.etcdbootstrap.owner.up.host.HostSnapshot;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.List;
import org.junit.jupiter.api.Test;

class AllSnapshotsListingTest {

  private static final StoredSnapshot NEWEST =
      new StoredSnapshot(
          new HostSnapshot("scheduled-20270131T210000Z", "812", "k3s-b", 20_000_000, true),
          false,
          List.of("x-k3s-m-1", "here"));

  /** A snapshot of an earlier cluster, from a host whose clock was ahead. */
  private static final StoredSnapshot OF_ANOTHER =
      new StoredSnapshot(
          new HostSnapshot("saved-20360131T210000Z", "9", "k3s-a", 1000, false),
          true,
          List.of("x-k3s-m-2"));

  private static final HostSurvey.Missing OFF =
      new HostSurvey.Missing(Destination.of("root@192.168.7.13"), new Problem("is off", "look"));

  private static AllSnapshotsListing of(StoredSnapshot... kept) {
    return new AllSnapshotsListing(new AllSnapshots(List.of(kept), "/seed", List.of(OFF)));
  }

  @Test
  void listsAllSnapshotsInOneTable() {
    assertThat(of(NEWEST, OF_ANOTHER).text())
        .isEqualTo(
            """
            +-------------------------------+------------------+--------+-------+---------------------------------------+
            | FILE                          | TAKEN            | SIZE   | TOKEN | WHERE                                 |
            +-------------------------------+------------------+--------+-------+---------------------------------------+
            | scheduled-20270131T210000Z.db | %s | 20 MB  | yes   | x-k3s-m-1, here                       |
            | saved-20360131T210000Z.db     | %s | 1.0 kB |       | x-k3s-m-2 (before a restore or reset) |
            +-------------------------------+------------------+--------+-------+---------------------------------------+
            Folders: /seed here, /var/lib/etcd-bootstrap/snapshots on a Pi
            """
                .formatted(
                    TimeFormat.date(NEWEST.snapshot().taken()),
                    TimeFormat.date(OF_ANOTHER.snapshot().taken())));
    assertThat(of().text()).startsWith("no snapshot was found, but not all hosts could be asked\n");
  }

  @Test
  void listsAllSnapshotsAsJson() {
    assertThat(of(NEWEST).json())
        .isEqualTo(
            JsonParser.parseString(
                """
                {"snapshots": [{"file": "scheduled-20270131T210000Z.db",
                  "taken": "2027-01-31T21:00:00Z", "bytes": 20000000, "k3sToken": true,
                  "revision": 812, "givenUp": false, "where": ["x-k3s-m-1", "here"]}],
                 "missing": ["root@192.168.7.13"]}
                """));
  }
}
