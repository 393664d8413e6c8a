package io.github.etcdbootstrap.owner.up.host;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeReport;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedTarballsTest {
  @Test
  void aTarballWithAnotherChecksumIsRefused(@TempDir Path folder) {
    OwnersFolder seed = OwnersFolder.at(folder.toString());
    seed.replace("etcd.tar.gz", Content.of("half a download"), Folder.Access.ALL);
    SeedTarballs tarballs = new SeedTarballs(seed, new FakeReport());

    assertThatThrownBy(
            () -> tarballs.require("etcd.tar.gz", ExampleCluster.spec(3), Architecture.AMD64))
        .hasMessageContaining("does not have the checksum");
  }
}
