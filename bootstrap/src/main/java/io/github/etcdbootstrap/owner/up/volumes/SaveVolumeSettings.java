package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.volumes.VolumeSettings.Copies;
import java.util.Optional;

/**
 * Saves where K3s' volumes are copied to from now on.
 *
 * @param wanted the owner's choice; none to leave it as it is
 */
public record SaveVolumeSettings(OwnersFolder seed, Optional<Copies> wanted) implements FleetStep {
  /**
   * Checks the owner's files before anything is changed. A wrong `volume-store` stops only a run
   * that would make it the only place.
   *
   * @throws BadInput if one of them is wrong, or missing
   */
  public void requireValidFiles() {
    VolumeSettings.in(seed);
    if (wanted.equals(Optional.of(Copies.ELSEWHERE)) && OwnStore.in(seed).isEmpty()) {
      throw new BadInput(
          "--volume-copies elsewhere: %s is missing".formatted(seed.nameOf(Seed.VOLUME_STORE)),
          "write restic's name of your own place there, " + StoreFile.EXAMPLE);
    }
  }

  @Override
  public Changes changes(Fleet fleet) {
    if (wanted.isEmpty() || VolumeSettings.in(seed).map(VolumeSettings::copies).equals(wanted)) {
      return Changes.NONE;
    }
    return Changes.here(
            "turn copies of K3s' volumes to `%s`".formatted(wanted.get()),
            () -> {
              seed.make(Folder.Access.ALL);
              VolumeSettings.save(seed, wanted.get());
            })
        .leadingToMore();
  }
}
