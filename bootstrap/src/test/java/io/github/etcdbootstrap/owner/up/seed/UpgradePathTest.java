package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.seed.NewClusterFile;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.TestContext;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.HostFilesTest;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

  private final FakeRemote host = new FakeRemote(1);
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
    host.look.add("data /var/lib/etcd/data/member/wal/0.wal");
    HostSurvey survey = new HostSurvey(List.of(host.reached()), List.of());

    UpgradePath path = seed().etcd().path(survey.hosts(), SeedChanges.NONE);

    assertThat(path.description()).startsWith("etcd 3.5.2 → ").endsWith(" → 3.6.17");
  }

  @Test
  void copiesTheReleaseOfEachStep() throws IOException {
    UpSeed seed = seed();
    for (String version : List.of("3.5.36", "3.6.17")) {
      String tarball = "etcd-v%s-linux-arm64.tar.gz".formatted(version);
      Files.writeString(top.resolve("seed").resolve(tarball), version);
      ClusterSpec spec =
          ClusterFile.read(
              "cluster.yml",
              Content.of(
                  "{cluster: k3s, members: {x-k3s-m-1: 192.168.7.11}, etcd: {version: %s}}"
                      .formatted(version)));

      HostFiles files =
          TestContext.of(seed, null, null, HostFilesTest.PROGRAM, new RecordedProgress(), false)
              .files(host.reached(), spec);

      assertThat(files.tarballs()).singleElement().asString().endsWith(tarball);
    }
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
