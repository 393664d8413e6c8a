package io.github.etcdbootstrap.core.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Reads objects that Kubernetes' own code has encoded (runtime/serializer/protobuf there). */
class K3sNodeTest {
  private static byte[] stored(String name) throws IOException {
    String text = Files.readString(Path.of("src/test/resources/k3s", name));
    return Base64.getDecoder().decode(text.strip());
  }

  private static K3sNode started(String... arguments) {
    return new K3sNode("x", "", Optional.empty(), List.of(arguments), true);
  }

  @Test
  void readsANodeWhoseCardHasDied() throws IOException {
    K3sNode node = K3sNode.read(stored("node")).orElseThrow();

    assertThat(node.name()).isEqualTo("x-k3s-m-3");
    assertThat(node.address()).isEqualTo("192.168.7.13");
    assertThat(node.version()).hasToString("Optional[v1.33.1+k3s1]");
    assertThat(node.isServer()).isTrue();
    assertThat(node.isReady()).isFalse();
    assertThat(node.passwordKey())
        .isEqualTo("/registry/secrets/kube-system/x-k3s-m-3.node-password.k3s");
    assertThat(node.options())
        .containsExactly("--disable=traefik", "--secrets-encryption=true", "--node-label=a=b");
    assertThat(node.hiddenOptions()).isEmpty();
  }

  /** K3s splits `--x=y` into two words, and shows stars in place of secrets. */
  @Test
  void joinsEachOptionWithItsValue() {
    K3sNode node =
        started("server", "--kube-apiserver-arg", "--v=2", "--debug", "--agent-token", "********");
    assertThat(node.options()).containsExactly("--kube-apiserver-arg=--v=2", "--debug");
    assertThat(node.hiddenOptions()).as("other servers have the token of agents").isEmpty();
    assertThat(node.hasAgentToken()).isTrue();
    assertThat(started("server", "--agent-token-file", "/root/token").hasAgentToken()).isTrue();
    assertThat(started("server", "--vpn-auth", "********").hiddenOptions())
        .containsExactly("--vpn-auth");
    assertThat(started("agent", "--server", "https://x:6443").isServer()).isFalse();
  }

  @Test
  void readsAVolumeOfTheDefaultStorageClass() throws IOException {
    assertThat(LocalVolume.read(stored("volume")))
        .contains(
            new LocalVolume(
                "x-k3s-m-3",
                "home/photos",
                "/var/lib/rancher/k3s/storage/pvc-6f1f4b0e-1111-4222-8333-444455556666_home_photos",
                false));
    assertThat(LocalVolume.read(stored("node"))).isEmpty();
  }

  /** Anybody who can write into etcd can write anything there. */
  @Test
  void readsDamagedObjectsWithoutAFailure() throws IOException {
    byte[] node = stored("node");
    for (int end = 0; end < node.length; end++) {
      byte[] cut = Arrays.copyOf(node, end);
      K3sNode.read(cut).ifPresent(K3sNode::options);
      byte[] changed = node.clone();
      changed[end] = (byte) 0xff;
      K3sNode.read(changed).ifPresent(K3sNode::options);
    }
    assertThat(K3sNode.read("{}".getBytes(StandardCharsets.UTF_8))).isEmpty();
  }
}
