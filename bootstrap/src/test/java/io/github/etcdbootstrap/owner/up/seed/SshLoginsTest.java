package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SshLoginsTest {
  @TempDir private Path folder;
  private SshLogins ways;

  @BeforeEach
  void make() {
    ways = new SshLogins(OwnersFolder.at(folder.toString()));
  }

  private static ClusterSpec spec(String firstAddress) {
    String text = "cluster: edge\nmembers: {x-k3s-m-1: %s, x-k3s-m-2: 192.168.7.12}\n";
    return ClusterFile.read("cluster.yml", Content.of(text.formatted(firstAddress)));
  }

  private void reached(int host, String by) {
    ReachedHost reached = ModelFleets.bare().pi(host).reached();
    ways.save(
        spec("192.168.7.11"),
        List.of(new ReachedHost(Destination.of(by), reached.remote(), reached.report())));
  }

  private List<String> toAll(ClusterSpec spec) {
    return spec.members().stream().map(member -> ways.destinationOf(member).toString()).toList();
  }

  @Test
  void usesTheLastLoginOfAMember() {
    assertThat(toAll(spec("192.168.7.11")))
        .containsExactly("root@192.168.7.11", "root@192.168.7.12");
    reached(1, "x-k3s-m-1=ssh://pi@192.168.7.11:2222");
    reached(2, "pi2");
    assertThat(toAll(spec("192.168.7.11"))).containsExactly("ssh://pi@192.168.7.11:2222", "pi2");
    assertThat(toAll(spec("192.168.7.21")))
        .as("after a change of the address")
        .containsExactly("ssh://pi@192.168.7.21:2222", "pi2");
    assertThat(toAll(spec("fd00::11")).get(0)).isEqualTo("ssh://pi@[fd00::11]:2222");
    reached(2, "root@192.168.7.12");
    assertThat(toAll(spec("192.168.7.11")).get(1)).isEqualTo("root@192.168.7.12");
    reached(1, "root@192.168.7.11");
    assertThat(folder).as("nothing is stored for default logins").isEmptyDirectory();
  }

  @Test
  void keepsAndNamesAnEntryOfNoMember() throws IOException {
    Files.writeString(folder.resolve(SshLogins.FILE), "x-k3s-m2: pi@192.168.7.12\n");

    reached(1, "pi1");

    assertThat(folder.resolve(SshLogins.FILE))
        .content()
        .contains("x-k3s-m2: \"pi@192.168.7.12\"", "x-k3s-m-1: \"pi1\"");
    assertThat(ways.warnings(spec("192.168.7.11")))
        .singleElement()
        .asString()
        .contains("`x-k3s-m2` is unknown", "did you mean `x-k3s-m-2`?");
  }

  @Test
  void ignoresAnInvalidFile() throws IOException {
    Files.writeString(folder.resolve(SshLogins.FILE), "x-k3s-m-1: -oProxyCommand\nx-k3s-m-2: [");
    reached(1, "pi1");

    assertThat(folder.resolve(SshLogins.FILE)).content().endsWith("[");
    assertThat(ways.warnings(spec("192.168.7.11")))
        .singleElement()
        .asString()
        .contains("not valid YAML");
    assertThat(toAll(spec("192.168.7.11")))
        .containsExactly("root@192.168.7.11", "root@192.168.7.12");
  }
}
