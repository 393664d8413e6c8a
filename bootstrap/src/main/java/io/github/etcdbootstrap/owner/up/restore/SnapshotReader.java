package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.seed.TemporaryFolder;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads a snapshot as a restore would, and keeps no copy. A snapshot that is damaged or missing is
 * a {@link HostFailure}, since that is the result of a check and no wrong input.
 */
public record SnapshotReader(SeedSnapshots here, SuggestedCommand next, Instant now) {
  /** Reads a file, or a snapshot in the seed; empty if this machine has none of that name. */
  public Optional<RestoreChoice.Source> onThisMachine(String file) {
    return read(choice -> choice.onThisMachine(file));
  }

  /** Reads a snapshot from this machine, or else from one of these hosts. */
  public RestoreChoice.Source anywhere(String file, List<ReachedHost> hosts) {
    return read(choice -> choice.of(Optional.of(file), hosts));
  }

  private <T> T read(Function<RestoreChoice, T> reading) {
    try (TemporaryFolder work = new TemporaryFolder()) {
      return reading.apply(new RestoreChoice(here, work.folder(), next, now));
    } catch (BadInput e) {
      throw new HostFailure(e.problems().get(0));
    }
  }
}
