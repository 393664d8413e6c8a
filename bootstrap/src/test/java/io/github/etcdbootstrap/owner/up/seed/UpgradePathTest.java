package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.seed.NewClusterFile;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradePathTest {
  private static final List<EtcdVersion> KNOWN = versions("3.5.33 3.6.14");

  private final ModelPi host = ModelFleets.bare().pi(1);
  @TempDir private Path top;

  @ParameterizedTest
  @CsvSource({
    "3.5.2 3.5.2 3.5.2, 3.5.33, ''",
    "3.5.2 3.5.2 3.5.2, 3.6.17, 3.5.33 3.6.17",
    "3.5.2 3.5.2 3.5.2, 3.7.4, 3.5.33 3.6.14 3.7.4",
    "3.5.2 3.5.33 3.5.33, 3.6.17, 3.5.33 3.6.17",
    "3.5.2 3.5.36 3.5.36, 3.6.17, 3.5.36 3.6.17",
    "3.5.36 3.5.36 3.5.36, 3.6.17, 3.6.17",
    "3.6.17 3.5.36 3.5.36, 3.6.17, 3.6.17",
    "3.6.17 3.5.36 3.5.36, 3.7.4, 3.6.17 3.7.4",
    "3.6.17 3.6.17 3.6.17, 3.7.4, 3.7.4",
    "3.6.2 3.6.2 3.6.2, 3.7.4, 3.6.14 3.7.4",
    "3.7.4 3.6.17 3.6.17, 3.7.4, 3.7.4",
    "3.6.17 3.6.17 3.5.36, 3.5.36, 3.5.36",
    "3.6.17 3.6.17 3.6.17, 3.5.2, 3.5.33 3.5.2",
    "3.7.4 3.7.4 3.7.4, 3.5.36, 3.6.14 3.5.36",
    "'', 3.6.17, ''",
  })
  void changesOneMinorVersionAtATime(String running, String wanted, String steps) {
    UpgradePath path =
        new UpgradePath(versions(running), EtcdVersion.parse(wanted), UpgradePathTest::newest);

    assertThat(path.steps()).isEqualTo(versions(steps));
  }

  /** After a power cut, for example, no host learns of another version until all are healthy. */
  @Test
  void assumesTheVersionInTheSeedIfNoEtcdAnswers() {
    host.report("data /var/lib/etcd/data/member/wal/0.wal");
    HostSurvey survey = new HostSurvey(List.of(host.reached()), List.of());

    UpgradePath path = seed().etcd().path(survey.hosts(), SeedChanges.NONE);

    assertThat(path.description()).startsWith("etcd 3.5.2 → ").endsWith(" → 3.6.17");
  }

  @Test
  void copiesTheReleaseOfEachStep() throws IOException {
    ModelFleet fleet = ModelFleets.etcd(1);
    List<String> versions = new ArrayList<>();
    Path inventory = fleet.home.resolve("seed/cluster.yml");
    // The checksum would otherwise be looked up.
    Files.writeString(
        inventory,
        Files.readString(inventory)
            .replace("3.5.33", "3.7.4\n  sha256: {arm64: %s}".formatted("a".repeat(64))));
    fleet.pi(1).afterCall("program apply", () -> versions.add(fleet.pi(1).member().version()));

    fleet.type("up --yes").expect(0);

    assertThat(versions).anyMatch(version -> version.startsWith("3.6.")).endsWith("3.7.4");
  }

  private UpSeed seed() {
    OwnersFolder folder = OwnersFolder.at(top.resolve("seed").toString());
    OwnersFolder keys = OwnersFolder.at(top.resolve("seed-ca").toString());
    SeedMaker maker = SeedMaker.quiet(folder, keys, new SystemClock());
    List<Map.Entry<String, String>> member = List.of(Map.entry("x-k3s-m-1", "192.168.7.11"));
    maker.make(Optional.of(NewClusterFile.of("k3s", member, Optional.empty(), Optional.empty())));
    return new UpSeed(folder, maker, "k3s", Optional.of(new EtcdVersion(3, 6, 17)));
  }

  private static EtcdVersion newest(EtcdVersion like) {
    return KNOWN.stream().filter(like::isOfSameMinor).findFirst().orElse(like);
  }

  private static List<EtcdVersion> versions(String text) {
    return Arrays.stream(text.split(" "))
        .filter(word -> !word.isEmpty())
        .map(EtcdVersion::parse)
        .collect(Collectors.toList());
  }
}
