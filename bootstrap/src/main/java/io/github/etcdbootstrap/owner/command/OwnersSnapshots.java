package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.conf.TemplateLint;
import io.github.etcdbootstrap.core.k3s.SavedTokens;
import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.model.DatabaseState;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.member.command.SnapshotCommand;
import io.github.etcdbootstrap.owner.files.ImportedDatabase;
import io.github.etcdbootstrap.owner.up.etcd.AllSnapshots;
import io.github.etcdbootstrap.owner.up.host.HostSnapshot;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.restore.RestoreChoice;
import io.github.etcdbootstrap.owner.up.restore.SnapshotReader;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import java.time.Instant;
import java.util.Optional;

/** The commands of `snapshot` on the owner's machine. */
public final class OwnersSnapshots implements SnapshotCommand.OverSsh {
  private static final int LONGEST_PATH = 1000;

  private final OwnersCluster cluster;
  private final UpSeed seed;
  private final Instant now;

  private OwnersSnapshots(OwnersCluster cluster) {
    this.cluster = cluster;
    this.now = cluster.clock().now();
    this.seed = cluster.seed();
  }

  /** Returns nothing on a member's host, which has its own snapshots. */
  public static Optional<SnapshotCommand.OverSsh> of(
      CommonOptions options, Host.Identity machine, Clock clock) {
    return OwnersCluster.of(options, machine, clock).map(cluster -> new OwnersSnapshots(cluster));
  }

  @Override
  public void save(Console console) {
    check(Optional.of(cluster.withMembers(this::save)), console);
  }

  private String save(HostSurvey members, Progress view) {
    // Without a quorum, a member would send data that may be outdated.
    ReachedHost healthy =
        cluster.requireAny(members).stream()
            .filter(host -> host.report().isHealthy())
            .findFirst()
            .orElseThrow(
                () ->
                    new HostFailure(
                        "no snapshot was saved: no member of etcd is healthy",
                        Remedies.STATUS.after("see why: ")));
    view.detail(healthy.destination(), "saving a snapshot on this machine");
    return seed.snapshots().create(HostSnapshot.MANUAL, healthy, now);
  }

  @Override
  public SnapshotCommand.Listing list() {
    return new AllSnapshotsListing(cluster.withMembers(this::all));
  }

  private AllSnapshots all(HostSurvey members, Progress view) {
    seed.snapshots().folder().unreadableFiles().ifPresent(view::warning);
    return AllSnapshots.of(seed, members, now);
  }

  /** Reads a snapshot as `cluster restore` would, from this machine or else from a Pi. */
  @Override
  public void check(Optional<String> file, Console console) {
    SnapshotReader.Read read = read(file);
    RestoreChoice.Source source = read.source();
    ImportedDatabase database = source.database().orElseThrow();
    DatabaseState state = database.state();
    String name = SafeText.text(source.from(), LONGEST_PATH);
    console.result(
        "%s %s: %s%s\n"
            .formatted(
                name,
                database.hasChecksum()
                    ? "is intact"
                    : "can be read, but has no checksum that proves it complete",
                MembersTable.size(state.size().file()),
                source.when().map(when -> ", from " + TimeFormat.date(when)).orElse("")));
    state.notes().forEach(note -> console.result("  " + note + "\n"));
    long quota = TemplateLint.quota(seed.folder().asSeed(), cluster.spec());
    Optional<Problem> obstacle = state.obstacle(name, cluster.spec().version(), quota);
    if (obstacle.isPresent()) {
      throw new HostFailure(obstacle.get());
    } else if (!read.encrypted().isEmpty()) {
      console.result("  " + SavedTokens.describe(name, read.encrypted(), read.tokens()) + "\n");
    }
  }

  private SnapshotReader.Read read(Optional<String> file) {
    SnapshotReader reader = new SnapshotReader(seed.snapshots(), now);
    Optional<SnapshotReader.Read> here = file.flatMap(reader::onThisMachine);
    if (here.isPresent()) {
      return here.get();
    }
    return cluster.withMembers(
        (members, view) -> {
          AllSnapshots all = all(members, view);
          new AllSnapshotsListing(all).warnings().forEach(view::warning);
          return reader.anywhere(file.orElseGet(() -> newest(all)), members.hosts());
        });
  }

  private String newest(AllSnapshots all) {
    if (all.newestFirst().isEmpty()) {
      throw new HostFailure(
          "no snapshot was found in %s or on a Pi".formatted(all.localFolder()),
          Remedy.owners("snapshot save").after("save one: "));
    }
    return all.newestFirst().get(0).snapshot().file();
  }
}
