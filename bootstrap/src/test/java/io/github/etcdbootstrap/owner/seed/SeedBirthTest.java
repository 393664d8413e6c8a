package io.github.etcdbootstrap.owner.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests when the seed of a cluster gets a birth. */
class SeedBirthTest extends SeedMakerFixture {
  /** A cluster with certificates of the owner may be running already; only the hosts can tell. */
  @Test
  void createsTheBirthOnceAllHostsAreKnownToBeNew() throws IOException {
    make(TWO);
    Files.delete(seed.resolve("birth.yml"));
    ClusterSpec spec = make(List.of());
    assertThat(seed.resolve("birth.yml")).doesNotExist();
    maker(top.resolve("ca")).birth().createForNewHosts(spec);
    assertThat(seed.resolve("birth.yml")).exists();
  }

  @Test
  void createsABirthForTheOwnersClusterYml() throws IOException {
    putClusterYml();
    make(List.of());
    assertThat(seed.resolve("birth.yml")).content().contains("token: \"k3s-edge-");
    messages.clear();
    Map<String, Content> before = contents();
    make(List.of());
    assertThat(messages).isEmpty();
    assertThat(contents()).isEqualTo(before);
  }

  @Test
  void createsNoBirthForAClusterThatMayBeRunning() throws IOException {
    make(TWO);
    Files.delete(seed.resolve("birth.yml"));
    messages.clear();
    make(List.of());
    assertThat(seed.resolve("birth.yml")).doesNotExist();
    assertThat(messages)
        .singleElement()
        .asString()
        .startsWith(seed + "/birth.yml: not created, because this seed had certificates before");
  }

  @Test
  void createsNoBirthForAClusterWithMarks() throws IOException {
    putClusterYml();
    Files.writeString(Files.createDirectories(seed.resolve("members")).resolve("1"), "");
    make(List.of());
    assertThat(seed.resolve("birth.yml")).doesNotExist();
  }

  private void putClusterYml() throws IOException {
    Files.write(Files.createDirectories(seed).resolve("cluster.yml"), clusterYml(TWO).bytes());
  }
}
