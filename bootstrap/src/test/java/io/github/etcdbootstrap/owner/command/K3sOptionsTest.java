package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.text.BadInput;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class K3sOptionsTest {
  @Test
  void agentsAreInstalledFromTheSameFolderAsServers() {
    K3sOptions options =
        CommandLine.populateCommand(new K3sOptions(), "--k3s-airgap", "files-of-k3s");

    assertThat(options.request(false, true).files()).isPresent();
    assertThat(options.request(false, true).isWanted()).isFalse();
    assertThatThrownBy(() -> options.request(false, false))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("requires --k3s");
  }
}
