package io.github.etcdbootstrap.owner.bake;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Host;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ImageWarningsTest {
  private static Host.Mount rootWith(long mebibytes) {
    return new Host.Mount(HostPath.of("/"), "ext4", true, Set.of(), "", "", mebibytes << 20);
  }

  @Test
  void aRootThatIsTooSmallForTheFirstBootIsNamedWithTheNumbers() {
    assertThat(ImageWarnings.tooSmall(rootWith(111)).orElseThrow())
        .contains("free 111 MiB, needed 151 MiB", "do: grow it");
    assertThat(ImageWarnings.tooSmall(rootWith(151))).isEmpty();
  }
}
