package io.github.etcdbootstrap.owner.command;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.message.Table;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.member.command.SnapshotCommand;
import io.github.etcdbootstrap.owner.up.etcd.AllSnapshots;
import io.github.etcdbootstrap.owner.up.etcd.AllSnapshots.StoredSnapshot;
import io.github.etcdbootstrap.owner.up.host.HostSnapshot;
import java.util.List;

/** The snapshots of all hosts and of this machine, as `snapshot list` shows them to the owner. */
public record AllSnapshotsListing(AllSnapshots all) implements SnapshotCommand.Listing {
  private static final List<String> HEAD = List.of("FILE", "TAKEN", "SIZE", "TOKEN", "WHERE");

  public String text() {
    String places = "Folders: %s here, %s on a Pi\n".formatted(all.localFolder(), Layout.SNAPSHOTS);
    if (!isKnown()) {
      return "no snapshot was found, but not all hosts could be asked\n" + places;
    }
    return all.newestFirst().isEmpty()
        ? "there is no snapshot\n" + places
        : Table.of(HEAD, all.newestFirst().stream().map(this::row).toList()) + places;
  }

  private List<String> row(StoredSnapshot kept) {
    HostSnapshot snapshot = kept.snapshot();
    return List.of(
        snapshot.file(),
        TimeFormat.date(snapshot.taken()),
        MembersTable.size(snapshot.bytes()),
        snapshot.hasToken() ? "yes" : "",
        String.join(", ", kept.places()) + (kept.givenUp() ? " (before a restore or reset)" : ""));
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
  public List<Remedy> warnings() {
    return all.missing().stream().map(host -> host.problem().inOneLine()).toList();
  }
}
