package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.BadInput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

class AlertOptionsTest {
  @TempDir private Path folder;

  @Command
  private static final class Any {
    @Mixin private final AlertOptions alert = new AlertOptions();
  }

  private static Optional<Content> address(String... arguments) {
    Any any = new Any();
    new CommandLine(any).parseArgs(arguments);
    return any.alert.address();
  }

  @Test
  void readsTheAddressFromAFile() throws Exception {
    Path file = Files.writeString(folder.resolve("to"), "https://ntfy.sh/secret\r\n");
    assertThat(address("--alert-file", file.toString()))
        .contains(Content.of("https://ntfy.sh/secret\n"));
    assertThat(address()).isEmpty();

    Files.writeString(file, "ntfy.sh/secret");
    assertThatThrownBy(() -> address("--alert-file", file.toString()))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith("--alert-file " + file + " is a web address, but lacks https://")
        .hasMessageNotContaining("secret");

    Files.writeString(file, "https://discord.com/channels/1/secret");
    assertThatThrownBy(() -> address("--alert-file", file.toString()))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("is not an address at which Discord accepts messages")
        .hasMessageNotContaining("secret");
  }

  @Test
  void requiresAFileWithoutATerminal() {
    assertThatThrownBy(() -> address("--alert"))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("--alert-file FILE");
  }
}
