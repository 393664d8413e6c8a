package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.model.SystemNote;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The notes in the cluster about the system of each machine. */
public record MaintenanceRecords(Map<String, SystemNote> all) {
  /**
   * Asks a member.
   *
   * @throws io.github.etcdbootstrap.owner.up.ssh.NoAnswer if it gives no whole answer
   */
  public static MaintenanceRecords of(ReachedHost member) {
    return member.askEtcd(List.of("get", "--prefix", SystemNote.KEYS), MaintenanceRecords::parse);
  }

  /** Parses lines that are a key and its value in turn. */
  static Optional<MaintenanceRecords> parse(String text) {
    List<String> lines = text.lines().toList();
    Map<String, SystemNote> all = new LinkedHashMap<>();
    for (int i = 0; i < lines.size(); i += 2) {
      if (!lines.get(i).startsWith(SystemNote.KEYS) || i + 1 == lines.size()) {
        return Optional.empty();
      }
      String machine = lines.get(i).substring(SystemNote.KEYS.length());
      all.put(machine, SystemNote.read(machine, lines.get(i + 1)));
    }
    return Optional.of(new MaintenanceRecords(all));
  }

  public SystemNote about(String machine) {
    return all.getOrDefault(machine, SystemNote.of(machine));
  }

  /** Returns whether an interrupted run has left something to do. */
  public boolean areUnfinished() {
    return all.values().stream().anyMatch(SystemNote::isUnfinished);
  }

  /**
   * Saves what hosts report of their updates, for `status` and the alerts.
   *
   * @param member a healthy member, which takes the notes
   */
  public MaintenanceRecords withReports(List<ReachedHost> hosts, ReachedHost member) {
    MaintenanceRecords notes = this;
    for (ReachedHost host : hosts) {
      Optional<LocalDate> updated =
          host.report().lastUpdate().map(time -> LocalDate.ofInstant(time, ZoneOffset.UTC));
      SystemNote note = about(host.name());
      if (updated.isPresent() && !note.isUnfinished()) {
        boolean isOutdated = host.report().isOutdated();
        notes =
            notes.save(
                note.updatedOn(updated.get())
                    .with(isOutdated ? SystemNote.State.OUTDATED : SystemNote.State.CURRENT),
                member);
      }
    }
    return notes;
  }

  /** Saves a note in the cluster if it differs. */
  public MaintenanceRecords save(SystemNote note, ReachedHost member) {
    if (note.equals(all.get(note.machine()))) {
      return this;
    }
    member.requireSuccess(
        member.etcdctl("put", note.key(), note.value()),
        "the cluster could not record the state of " + note.machine(),
        "run the same command again");
    Map<String, SystemNote> changed = new LinkedHashMap<>(all);
    changed.put(note.machine(), note);
    return new MaintenanceRecords(changed);
  }
}
