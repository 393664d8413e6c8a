package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Reads the settings in OpenRC's order: rc.conf, then the service's conf.d, then its script. */
@Needs(Needs.BUSYBOX)
class RespawnDelayTest {
  private static final Path SCRIPTS = Path.of("..", "openrc");

  @Test
  void ourDelayReplacesTheOneInRcConf() throws Exception {
    assertThat(shell("respawn_delay=2; . %1$s/etcd.confd; . %1$s/etcd.initd")).isEqualTo("5");
  }

  private static String shell(String settings) throws IOException {
    String script = settings.formatted(SCRIPTS.toAbsolutePath()) + "; echo $respawn_delay";
    Process process = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }
}
