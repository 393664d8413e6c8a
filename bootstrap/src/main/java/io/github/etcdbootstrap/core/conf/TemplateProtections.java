package io.github.etcdbootstrap.core.conf;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Setting;
import io.github.etcdbootstrap.core.model.VersionNotes;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SmallFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The protections of the built-in template that the owner's own template lacks, since it replaces
 * that one.
 */
public final class TemplateProtections {
  /**
   * One protection.
   *
   * @param key the setting that decides
   * @param weak a pattern for its values that do not protect, such as etcd's default
   * @param lines a pattern for the keys of the built-in template that belong to it
   */
  private record Protection(String purpose, String key, String weak, String lines) {}

  private static final List<Protection> ALL =
      List.of(
          new Protection(
              "timeouts that a slow card can meet",
              "election-timeout",
              "\\d{1,3}|1000",
              "heartbeat-interval|election-timeout"),
          new Protection(
              "a check for corrupt data at each start",
              "experimental-initial-corrupt-check",
              "false",
              ".*initial-corrupt-check"),
          new Protection(
              "a periodic check for corrupt data",
              "experimental-corrupt-check-time",
              "0",
              ".*corrupt-check-time"),
          new Protection(
              "compaction, so that the database does not fill up",
              "auto-compaction-retention",
              "0",
              "auto-compaction-.*"),
          new Protection(
              "a rotated log", "enable-log-rotation", "false", "log-outputs|.*log-rotation.*"),
          new Protection(
              "less memory for recent writes", "snapshot-count", "\\d{6,}", "snapshot-count"),
          new Protection("fewer old files on the card", "max-wals", "0", "max-wals|max-snapshots"),
          new Protection(
              "progress reports for K3s' watchers",
              "experimental-watch-progress-notify-interval",
              "0",
              ".*notify-interval"));

  private TemplateProtections() {}

  /**
   * Returns a note with the lines to add; empty if the seed has no template, or that lacks nothing.
   * A key under `tuning` is the owner's own choice.
   *
   * @param builtIn the text of the built-in template
   */
  public static Optional<String> missing(SmallFiles seed, ClusterSpec spec, Content builtIn) {
    Optional<TemplateLint> template = TemplateLint.of(seed, spec);
    if (template.isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> values =
        byOldNames(VersionNotes.withChecks(spec.version(), template.get().settings()));
    Map<String, String> tuned = byOldNames(spec.tuning());
    List<String> lines = new ArrayList<>();
    for (Protection protection : ALL) {
      String value = values.get(protection.key());
      boolean isWeak = value == null || value.matches(protection.weak());
      if (isWeak && !tuned.containsKey(protection.key())) {
        lines.add("# " + protection.purpose());
        builtIn
            .text()
            .lines()
            .filter(line -> line.matches("(?!#)(" + protection.lines() + "): .*"))
            .forEach(lines::add);
      }
    }
    if (lines.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "%s replaces the built-in template, and lacks these protections. Add the lines, in place of any with the same keys:\n%s"
            .formatted(seed.nameOf(Seed.TEMPLATE), String.join("\n", lines)));
  }

  private static Map<String, String> byOldNames(List<Setting> settings) {
    Map<String, String> values = new HashMap<>();
    settings.forEach(setting -> values.put(setting.key(), String.join(",", setting.values())));
    return ConfNames.withOldNames(values);
  }
}
