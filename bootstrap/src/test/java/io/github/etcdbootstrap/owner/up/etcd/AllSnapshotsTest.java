package io.github.etcdbootstrap.owner.up.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostSnapshot;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AllSnapshotsTest {
  private static final Instant NOW = Instant.parse("2027-02-01T00:00:00Z");
  private static final String BIRTH = "token: \"%s\"\n";

  @TempDir private Path seed;

  @Test
  void listsTheSnapshotsOfAllMachinesNewestFirst() throws IOException {
    ModelPi one = ModelFleets.bare().pi(1);
    one.report("snapshot scheduled-20270131T040000Z.db 2000 no 7 k3s-b");
    one.report("snapshot scheduled-20360131T040000Z.db 1000 yes 9 k3s-a");
    one.report("snapshot no-time.db 1000 yes 9 k3s-a");
    ModelPi two = ModelFleets.bare().pi(2);
    two.report("snapshot snapshot-20270131T080000Z.db 3000 yes 8 k3s-b");
    two.report("snapshot saved-20270131T090000Z.db 3000 yes  ");
    Files.writeString(seed.resolve("birth.yml"), BIRTH.formatted("k3s-b"));
    Path here = Files.createDirectory(seed.resolve("snapshots"));
    String copied = "scheduled-20270131T040000Z";
    Files.writeString(here.resolve(copied + ".db"), "x".repeat(2000));
    Files.writeString(here.resolve(copied + ".revision"), "7\n");
    Files.writeString(here.resolve(copied + ".birth.yml"), BIRTH.formatted("k3s-b"));
    Files.writeString(here.resolve(copied + ".k3s-token"), "found elsewhere\n");

    Destination off = Destination.of("root@192.168.7.13");
    HostSurvey survey =
        new HostSurvey(
            List.of(one.reached(), two.reached()),
            List.of(new HostSurvey.Missing(off, new Problem("is off", "check that it is on"))));
    UpSeed own = new UpSeed(OwnersFolder.at(seed.toString()), null, "", Optional.empty());
    AllSnapshots all = AllSnapshots.of(own, survey, NOW);

    assertThat(all.missing()).extracting(HostSurvey.Missing::destination).containsExactly(off);
    assertThat(all.localFolder()).isEqualTo(here.toString());
    assertThat(all.newestFirst())
        .extracting(
            kept ->
                "%s %d %s %s %s"
                    .formatted(
                        kept.snapshot().stem(),
                        kept.snapshot().bytes(),
                        kept.snapshot().hasToken(),
                        kept.givenUp(),
                        kept.places()))
        .containsExactly(
            "snapshot-20270131T080000Z 3000 true false [x-k3s-m-2]",
            "scheduled-20270131T040000Z 2000 true false [x-k3s-m-1, here]",
            "saved-20270131T090000Z 3000 true false [x-k3s-m-2]",
            "scheduled-20360131T040000Z 1000 true true [x-k3s-m-1]");
  }

  @Test
  void oneWithoutARevisionIsListedByItsTime() {
    List<HostSnapshot> newestFirst =
        List.of(
            new HostSnapshot("scheduled-20261231T141700Z", "90", "k3s-1", 1, false),
            new HostSnapshot("snapshot-20261231T141000Z", "", "k3s-1", 1, false),
            new HostSnapshot("scheduled-20261231T140600Z", "50", "k3s-1", 1, false));

    assertThat(HostSnapshot.newestFirst(newestFirst, "k3s-1", NOW)).isEqualTo(newestFirst);
  }
}
