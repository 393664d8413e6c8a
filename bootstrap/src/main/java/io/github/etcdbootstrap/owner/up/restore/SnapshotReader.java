package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.k3s.SavedTokens;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.files.ImportedDatabase;
import io.github.etcdbootstrap.owner.seed.TemporaryFolder;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads a snapshot as a restore would, and keeps no copy. A snapshot that is damaged or missing is
 * a {@link HostFailure}, since that is the result of a check and no wrong input.
 */
public record SnapshotReader(SeedSnapshots here, Instant now) {
  /**
   * A snapshot that can be read.
   *
   * @param encrypted the names of its keys that are encrypted with K3s' token
   * @param tokens the tokens beside it and in the seed, by their places
   */
  public record Read(
      RestoreChoice.Source source, Set<String> encrypted, Map<String, String> tokens) {}

  /** Reads a file, or a snapshot in the seed; empty if this machine has none of that name. */
  public Optional<Read> onThisMachine(String file) {
    return read(choice -> choice.onThisMachine(file));
  }

  /** Reads a snapshot from this machine, or else from one of these hosts. */
  public Read anywhere(String file, List<ReachedHost> hosts) {
    return read(choice -> Optional.of(choice.of(Optional.of(file), hosts))).orElseThrow();
  }

  private Read withTokens(RestoreChoice.Source source, Seed work) {
    Set<String> encrypted = ImportedDatabase.encryptedKeys(work.nameOf(PendingRestore.DATABASE));
    Map<String, String> tokens = new LinkedHashMap<>();
    for (String name : SavedTokens.among(work.list(""))) {
      SavedTokens.read(work, name, encrypted)
          .ifPresent(text -> tokens.put(name + " beside it", text));
    }
    tokens.putAll(SavedTokens.in(here.seed().asSeed(), encrypted));
    return new Read(source, encrypted, tokens);
  }

  private Optional<Read> read(Function<RestoreChoice, Optional<RestoreChoice.Source>> reading) {
    try (TemporaryFolder work = new TemporaryFolder()) {
      return reading
          .apply(new RestoreChoice(here, work.folder(), now))
          .map(source -> withTokens(source, work.folder().asSeed()));
    } catch (BadInput e) {
      throw new HostFailure(e.problems().get(0));
    }
  }
}
