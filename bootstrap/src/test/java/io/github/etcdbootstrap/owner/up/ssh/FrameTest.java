package io.github.etcdbootstrap.owner.up.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.Content;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class FrameTest {
  @Test
  void aCallIgnoresTheUmaskOfTheLoginAndKeepsSecretsPrivate(@TempDir Path folder)
      throws IOException {
    Path open = folder.resolve("open/file");
    Path secret = folder.resolve("secret");

    run("077", HostScript.SAVE_FILE.call(Content.of("").sum().hex(), "644", open.toString()));
    run("000", HostScript.FILE.call("write", secret.toString()));

    assertThat(Files.getPosixFilePermissions(open.getParent()))
        .isEqualTo(PosixFilePermissions.fromString("rwxr-xr-x"));
    assertThat(Files.getPosixFilePermissions(secret))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  private static void run(String umask, HostCall call) {
    String line = "umask %s; %s".formatted(umask, Frame.line(call).replace("sync -f", "true"));
    assertThat(new Commands(Commands.PATH).run(Duration.ofMinutes(1), "sh", "-c", line).exit())
        .isZero();
  }
}
