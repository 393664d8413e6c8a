package io.github.etcdbootstrap.owner.command;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.command.MessageStream;
import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.MemberIdentity;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Table;
import io.github.etcdbootstrap.member.command.SnapshotCommand;
import io.github.etcdbootstrap.member.facts.SnapshotAge;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.up.etcd.AllSnapshots;
import io.github.etcdbootstrap.owner.up.etcd.AllSnapshots.StoredSnapshot;
import io.github.etcdbootstrap.owner.up.host.HostSnapshot;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Ssh;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The snapshots of all hosts and of this machine, as `snapshot list` shows them to the owner. */
public record AllSnapshotsListing(AllSnapshots all, Instant now)
    implements SnapshotCommand.Listing {
  private static final List<String> HEAD = List.of("FILE", "AGE", "SIZE", "TOKEN", "WHERE");

  /**
   * Reads the snapshots over ssh. The result is empty on a member's host, which lists its own.
   *
   * @throws BadInput if there is no seed, and this user cannot see the snapshots of a host either
   */
  public static Optional<SnapshotCommand.Listing> of(OwnersFolder folder, Host.Identity machine) {
    SystemClock clock = new SystemClock();
    UpSeed seed = new UpSeed(folder, SeedMaker.quiet(folder, folder, clock), "", Optional.empty());
    Optional<ClusterSpec> inventory = seed.spec();
    if (inventory.isEmpty() && !machine.root()) {
      throw new BadInput(
          "there is no seed in %s, and only root sees the snapshots of a host"
              .formatted(seed.place()),
          "on your own machine, name the seed: --seed FOLDER; on a host, run this as root");
    }
    if (inventory.isEmpty() || MemberIdentity.likeliest(inventory.get(), machine).isPresent()) {
      return Optional.empty();
    }
    UpView view = new UpView(new MessageStream(System.err), System.console() != null);
    try (Ssh ssh = Ssh.create(System.getenv())) {
      return Optional.of(
          new AllSnapshotsListing(
              AllSnapshots.of(seed, inventory.get(), ssh, view.isTerminal(), view, clock.now()),
              clock.now()));
    } finally {
      view.clear();
    }
  }

  public String text() {
    String places = "here is %s, on a host %s\n".formatted(all.localFolder(), Layout.SNAPSHOTS);
    if (!isKnown()) {
      return "no snapshot was found, but not all hosts could be asked; " + places;
    }
    return all.newestFirst().isEmpty()
        ? "there is no snapshot; " + places
        : Table.of(HEAD, all.newestFirst().stream().map(this::row).toList()) + places;
  }

  private List<String> row(StoredSnapshot kept) {
    HostSnapshot snapshot = kept.snapshot();
    return List.of(
        snapshot.file(),
        snapshot.taken().isAfter(now) ? "" : SnapshotAge.age(snapshot.taken(), now),
        MembersTable.size(snapshot.bytes()),
        snapshot.hasToken() ? "yes" : "",
        String.join(", ", kept.places()) + (kept.givenUp() ? " (given-up cluster)" : ""));
  }

  @Override
  public boolean isKnown() {
    return !all.newestFirst().isEmpty() || all.missing().isEmpty();
  }

  public JsonObject json() {
    return Json.object(
        "snapshots", all.newestFirst().stream().map(AllSnapshotsListing::json).toList(),
        "missing", all.missing().stream().map(host -> host.destination().login()).toList());
  }

  private static JsonObject json(StoredSnapshot kept) {
    String revision = kept.snapshot().revision();
    return Json.object(
        "file", kept.snapshot().file(),
        "taken", kept.snapshot().taken().toString(),
        "bytes", kept.snapshot().bytes(),
        "k3sToken", kept.snapshot().hasToken(),
        "revision", revision.isEmpty() ? null : Long.valueOf(revision),
        "givenUp", kept.givenUp(),
        "where", kept.places());
  }

  @Override
  public List<String> warnings() {
    return all.missing().stream()
        .map(host -> host.problem().cause() + "; " + host.problem().remedy())
        .toList();
  }
}
