package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.volumes.VolumeSettings.Copies;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * What the owner has typed about copies of K3s' volumes.
 *
 * @param copies where they are made from now on; empty to leave that as it is
 * @param restored the volume that goes back to an earlier day
 */
public record VolumeRequest(Optional<Copies> copies, Optional<Restored> restored) {
  /**
   * A volume to restore.
   *
   * @param claim its namespace and claim, such as `home/photos`
   * @param day the day of the copy by this machine's clock; empty for the newest copy
   */
  public record Restored(String claim, Optional<LocalDate> day) {}

  /**
   * Checks the owner's files before anything is changed. A wrong `volume-store` stops only a run
   * that would make it the only place.
   *
   * @throws BadInput if one of them is wrong, or missing
   */
  public VolumeRequest checked(Folder seed) {
    VolumeSettings.in(seed);
    if (copies.filter(Copies.ELSEWHERE::equals).isPresent() && OwnStore.in(seed).isEmpty()) {
      throw new BadInput(
          "--volume-copies elsewhere: %s is missing".formatted(seed.nameOf(Seed.VOLUME_STORE)),
          "write restic's name of your own place there, " + StoreFile.EXAMPLE);
    }
    return this;
  }

  /** Describes what {@link #save} would change. */
  public List<String> plan(Folder seed) {
    return copies
        .filter(wanted -> !VolumeSettings.in(seed).map(VolumeSettings::copies).equals(copies))
        .map("turn copies of K3s' volumes to `%s`"::formatted)
        .stream()
        .toList();
  }

  /** Saves what was typed in the seed. */
  public void save(Folder seed) {
    copies.ifPresent(
        wanted -> {
          seed.make(Folder.Access.ALL);
          VolumeSettings.save(seed, wanted);
        });
  }
}
