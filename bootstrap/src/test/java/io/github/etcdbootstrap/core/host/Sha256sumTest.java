package io.github.etcdbootstrap.core.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class Sha256sumTest {
  private static final Sha256 SUM = Sha256.of("program".getBytes(UTF_8));

  @TempDir Path top;

  @Test
  void usesTheMachinesOwnProgram() throws IOException {
    Path file = Files.writeString(top.resolve("etcd"), "program");
    assertThat(withProgram("echo " + "0".repeat(64) + "  \"$1\"").start(file).get())
        .isEqualTo(new Sha256("0".repeat(64)));
    // GNU's sha256sum prints a backslash before the checksum if the name needs quotes.
    Path odd = Files.writeString(top.resolve("a\\b\nc"), "program");
    assertThat(new Sha256sum().start(odd).get()).isEqualTo(SUM);
  }

  @Test
  void readsTheFileItselfIfTheProgramFails() throws IOException {
    Path file = Files.writeString(top.resolve("etcd"), "program");
    assertThat(new Sha256sum(new Commands(top + "/none")).start(file).get()).isEqualTo(SUM);
    assertThat(withProgram("exit 1").start(file).get()).isEqualTo(SUM);
    assertThatThrownBy(() -> new Sha256sum().start(top.resolve("absent")).get())
        .isInstanceOf(NoSuchFileException.class);
  }

  private Sha256sum withProgram(String script) throws IOException {
    Path program = Files.writeString(top.resolve("sha256sum"), "#!/bin/sh\n" + script + "\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return new Sha256sum(new Commands(top.toString()));
  }
}
