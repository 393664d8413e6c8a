package io.github.etcdbootstrap.member.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FoundingRulesTest {
  @Test
  void theReadmeAndTheMessageMountAShareInTheSameWay() throws IOException {
    assertThat(Files.readAllLines(Path.of("..", "docs", "each-pi.md")))
        .contains("    " + FoundingRules.MOUNT_SHARE);
  }
}
