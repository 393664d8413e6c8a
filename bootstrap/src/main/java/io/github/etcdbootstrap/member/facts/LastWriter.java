package io.github.etcdbootstrap.member.facts;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.World;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The newest etcd that has written the data, or may have. The card has a note of each version that
 * etcd-run started. Any other etcd, from a cluster made by hand or from another package, is known
 * only from its own answers and its log.
 *
 * @param evidence what shows this, in words
 * @param readableBy the first release of the oldest minor version that can still read the data, if
 *     etcd reports an earlier one than its own
 */
public record LastWriter(EtcdVersion version, String evidence, Optional<EtcdVersion> readableBy) {
  public LastWriter(EtcdVersion version, String evidence) {
    this(version, evidence, Optional.empty());
  }

  public LastWriter readableBy(Optional<EtcdVersion> earlier) {
    return new LastWriter(version, evidence, earlier);
  }

  /**
   * Finds the newest etcd that has written the data, or may have.
   *
   * @param wanted the version that the seed asks for
   * @param runs whether an etcd runs
   * @param startedByRunner whether etcd-run started it, and so has noted its version
   */
  static Optional<LastWriter> newest(
      World world,
      Map<HostPath, FileState> files,
      EtcdVersion wanted,
      boolean runs,
      boolean startedByRunner) {
    Optional<LastWriter> noted =
        by(
            files.get(Layout.DATA_VERSION).content().map(Content::text).flatMap(EtcdVersion::read),
            Layout.DATA_VERSION + " says so");
    // The installed version counts because etcd may write at any restart. A downgrade ignores it if
    // there is a note: etcd-run notes each version before it starts it, so an installed version
    // without a note has never run.
    Optional<LastWriter> installed =
        by(
                files.get(Layout.CURRENT).target().flatMap(EtcdVersion::read),
                Layout.CURRENT + " names it")
            .filter(there -> noted.isEmpty() || !wanted.isOfEarlierMinor(there.version()));
    Optional<LastWriter> running =
        runs && !startedByRunner
            ? by(world.cluster().ownVersion(), "the etcd that runs here says so")
            : Optional.empty();
    // The log tells about the previous start, so it is the last resort.
    Optional<LastWriter> logged =
        startedByRunner || running.isPresent() || noted.isPresent()
            ? Optional.empty()
            : by(EtcdLog.lastVersion(world.host()), "its log says so of its last start");
    return Stream.of(noted, installed, running, logged)
        .flatMap(Optional::stream)
        .max(Comparator.comparing(LastWriter::version))
        // Only a downgrade needs to know this, so etcd is asked only then.
        .map(
            newest ->
                wanted.isOfEarlierMinor(newest.version)
                    ? newest.readableBy(world.cluster().ownDataVersion())
                    : newest);
  }

  private static Optional<LastWriter> by(Optional<EtcdVersion> version, String evidence) {
    return version.map(known -> new LastWriter(known, evidence));
  }
}
