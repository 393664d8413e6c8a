package io.github.etcdbootstrap.core.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.owner.up.model.ModelObjects;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class LocalVolumeTest {
  @Test
  void aReleasedVolumeLosesItsClaimOnlyToAnotherVolume() {
    byte[] released =
        stored(new ModelObjects.Released(new LocalVolume("a", "home/photos", "/s/1", false)));
    byte[] successor = stored(new LocalVolume("b", "home/photos", "/s/2", false));

    assertThat(LocalVolume.readAmong(List.of(released), released).map(LocalVolume::claim))
        .contains("home/photos");
    assertThat(
            LocalVolume.readAmong(List.of(released, successor), released).map(LocalVolume::claim))
        .contains("");
  }

  private static byte[] stored(Object volume) {
    return Base64.getDecoder().decode(ModelObjects.base64(volume, Instant.EPOCH));
  }
}
