package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.seed.OwnersFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ReportCommandTest {
  @TempDir private Path seed;

  @ParameterizedTest
  @CsvSource({
    "pi1, root@10.0.0.1",
    "PI1, root@10.0.0.1",
    "pi2, me@10.0.0.2",
    "10.0.0.2, me@10.0.0.2",
    "you@10.0.0.2, you@10.0.0.2",
    "alias, alias"
  })
  void looksUpAPiInTheSeed(String typed, String login) throws IOException {
    Files.writeString(seed.resolve("cluster.yml"), "{cluster: a, members: {pi1: 10.0.0.1}}");
    Files.writeString(seed.resolve("agents.yml"), "pi2: me@10.0.0.2");

    assertThat(loginOf(typed)).isEqualTo(login);
  }

  @Test
  void aDamagedSeedLeavesTheNameToSsh() throws IOException {
    Files.writeString(seed.resolve("cluster.yml"), "{");

    assertThat(loginOf("pi1")).isEqualTo("pi1");
  }

  private String loginOf(String typed) {
    ReportCommand command = CommandLine.populateCommand(new ReportCommand(() -> ""), typed);
    return command.typed(OwnersFolder.at(seed.toString())).get(0).login();
  }
}
