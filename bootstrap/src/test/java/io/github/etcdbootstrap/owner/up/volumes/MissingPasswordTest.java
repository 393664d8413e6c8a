package io.github.etcdbootstrap.owner.up.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A new card comes back on a machine that lacks the password of its copies. */
class MissingPasswordTest {
  private final ModelFleet fleet = ModelFleets.complete();

  @Test
  void upFailsUntilThePasswordIsBackAndDrawsNoOther() throws IOException {
    fleet.type("host replace-card x-k3s-m-3 --yes").expect(0);
    fleet.pi(3).newCard();
    Path password = fleet.home.resolve("seed/volume-keys/x-k3s-m-3");
    Path elsewhere = Files.move(password, fleet.home.resolve("elsewhere"));

    fleet
        .type("up")
        .expect(ExitCode.FAILED)
        .says("no store can be read: the password of the copies is missing");
    assertThat(password).doesNotExist();

    Files.move(elsewhere, password);
    fleet.type("up").expect(0);
    assertThat(fleet.pi(3).read(ModelFleets.PHOTOS + "/data")).isEqualTo("tree");
  }
}
