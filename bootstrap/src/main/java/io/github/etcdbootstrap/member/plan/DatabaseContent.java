package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.k3s.SavedTokens;
import io.github.etcdbootstrap.core.model.DatabaseState;
import io.github.etcdbootstrap.core.model.FileNameTime;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The content of a database or snapshot, as cron's snapshot script reads it.
 *
 * @param words its revision, number of keys and size, for people
 * @param encrypted the names of the keys that are encrypted with K3s' token
 * @param proved whether a checksum proves that it is complete; a member's own database has none
 * @param state version, alarms and other things that a cluster restored from it would start with
 * @param when the time of K3s' last write, otherwise the time in the file's name. The time of the
 *     file itself is only that of copying it
 */
public record DatabaseContent(
    String words,
    boolean ofK3s,
    List<String> encrypted,
    boolean proved,
    DatabaseState state,
    Optional<Instant> when) {
  /**
   * Reads a snapshot and checks its checksum, or reads a copy of a member's database.
   *
   * @throws HostFailure if it is damaged, or neither of the two
   */
  public static DatabaseContent ofSnapshot(Host host, HostPath file) {
    return read(host, "check", file);
  }

  /**
   * @param command the command for the script: `check`, or `database` for the database of this
   *     host's member, which must not be running
   * @throws HostFailure if it is damaged
   */
  static DatabaseContent read(Host host, String command, HostPath file) {
    DatabaseState state = host.databaseState(file);
    List<String> output = host.runScript(Layout.SNAPSHOT_SCRIPT, command, file.value());
    // Hash, revision, keys and size.
    String[] status = output.get(0).split(", ");
    return new DatabaseContent(
        "revision %s, %s keys, %s".formatted(status[1], status[2], status[3]),
        output.contains("k3s"),
        output.stream().filter(line -> line.startsWith(SavedTokens.ENCRYPTED)).toList(),
        !output.contains("unproved"),
        state,
        host.lastK3sWrite(file).or(() -> FileNameTime.of(file.name())));
  }
}
