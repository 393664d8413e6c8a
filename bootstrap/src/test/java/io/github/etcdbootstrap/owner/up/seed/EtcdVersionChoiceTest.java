package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EtcdVersionChoiceTest {
  @TempDir private Path folder;

  /** The program does not know this release, and cannot download its checksums here. */
  @Test
  void aTypedVersionKeepsTheChecksumThatTheInventoryHasForIt() {
    String sum = "ab".repeat(32);
    Content inventory =
        Content.of(
            "cluster: k3s\nmembers: {a: 10.0.0.1}\netcd: {version: 3.5.99, sha256: {arm64: \"%s\"}}\n"
                .formatted(sum));
    OwnersFolder files = OwnersFolder.at(folder.toString());
    files.add(ClusterSpec.FILE, inventory, Folder.Access.ALL);
    UpSeed seed = new UpSeed(files, null, "k3s", Optional.of(EtcdVersion.parse("3.5.99")));

    assertThat(seed.etcd().in(inventory, SeedChanges.NONE).text()).contains("3.5.99", sum);
  }
}
