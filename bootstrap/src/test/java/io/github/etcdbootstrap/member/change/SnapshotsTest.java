package io.github.etcdbootstrap.member.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.matches;
import static org.mockito.ArgumentMatchers.startsWith;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SnapshotsTest {
  private final Report report = mock();
  private final FakeWorld world = new FakeWorld(ExampleCluster.config());

  @Test
  void onlyOldSnapshotsAreDeletedAndThreeAreKept() {
    for (int day = 1; day <= 5; day++) {
      take(day, 20);
    }
    world.host.write(
        new NodeFile(Layout.SNAPSHOTS.child("my-own.db"), Content.of("x"), Ownership.root(0600)));
    take(6, 20);

    assertThat(world.host.list(Layout.SNAPSHOTS))
        .containsExactly("my-own.db", "snapshot-4.db", "snapshot-5.db", "snapshot-6.db");
    verify(report, never()).warning(any(String.class));
  }

  /** The other members have the data. */
  @Test
  void withoutSpaceTheRunContinuesWithAMessage() {
    assertThat(take(1, 8L << 30)).isEqualTo(ChangeResult.DONE);

    verify(report).warning(startsWith("no snapshot was saved: 8192 MiB"));
    assertThat(world.host.look(Layout.SNAPSHOTS).is(FileState.Kind.ABSENT)).isTrue();
  }

  @Test
  void afterAnInterruptedSnapshotTheNextMemberIsAsked() {
    world.host.breakingOff.add("192.168.7.12");

    take(1, 20);

    assertThat(world.host.look(Layout.SNAPSHOTS.child("snapshot-1.db")).content())
        .map(Content::text)
        .contains("of https://192.168.7.13:2379");
    verify(report, never()).warning(any(String.class));
  }

  @Test
  void anInterruptedSnapshotIsDeletedAndReplacesNone() {
    for (int day = 1; day <= 3; day++) {
      take(day, 20);
    }
    world.host.breakingOff.addAll(List.of("192.168.7.12", "192.168.7.13"));

    assertThat(take(4, 20)).isEqualTo(ChangeResult.DONE);
    verify(report)
        .warning(
            matches(
                "^no snapshot was saved: x-k3s-m-1: silent; writing .*192.168.7.12:2379: "
                    + "connection reset; .*192.168.7.13:2379: connection reset"));
    assertThat(world.host.list(Layout.SNAPSHOTS))
        .containsExactly("snapshot-1.db", "snapshot-2.db", "snapshot-3.db");
  }

  /** If the clock is behind, the new snapshot has the oldest name. */
  @Test
  void theNewSnapshotIsKeptEvenIfItHasTheOldestName() {
    for (int day : List.of(2, 3, 4, 1)) {
      take(day, 20);
    }

    assertThat(world.host.list(Layout.SNAPSHOTS))
        .containsExactly("snapshot-1.db", "snapshot-3.db", "snapshot-4.db");
  }

  @Test
  void snapshotsWithFutureDatesAreDeletedFirst() {
    for (int day : List.of(7, 8, 9, 1, 2, 3)) {
      take(day, 20);
    }

    assertThat(world.host.list(Layout.SNAPSHOTS))
        .containsExactly("snapshot-1.db", "snapshot-2.db", "snapshot-3.db");
  }

  private ChangeResult take(int day, long bytes) {
    HostPath file = Layout.SNAPSHOTS.child("snapshot-" + day + ".db");
    return new FileChange.TakeSnapshot(file, bytes, Optional.empty()).apply(world.world(report));
  }
}
