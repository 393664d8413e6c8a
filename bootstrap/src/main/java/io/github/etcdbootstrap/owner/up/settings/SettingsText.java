package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.message.Table;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Terminal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns names of settings into lines for people. */
final class SettingsText {
  private static final int LONGEST_LINE = 1000;

  /** More paths than this in one folder, with one reason, are counted instead of named. */
  private static final int MOST_IN_FOLDER = 5;

  /** The most lines in a list of the restore, so that all of them fit on a screen. */
  private static final int MOST_LINES = 8;

  private static final int WIDTH = Terminal.USUAL.columns();

  /** Matches the folder of one program or purpose at the start of a path. */
  private static final Pattern OWN_FOLDER =
      Pattern.compile(
          "(.*/k3s/(server|agent)|/usr/local/(etc|lib|share)|/(home|media|mnt|usr|var)/[^/]+|/(etc|opt|root|srv))?/[^/]+(?=/)");

  /**
   * @param reason is empty, or starts with a colon
   */
  private record Line(String name, String reason) {
    static Line of(String text) {
      String name = text.split("(?<!:): ", 2)[0];
      return new Line(name, text.substring(name.length()));
    }

    /** Returns what the lines have in common that may be counted together with this one. */
    Line group() {
      Matcher folder = OWN_FOLDER.matcher(name);
      if (name.endsWith(" in " + HostsLines.FILE)) {
        return new Line(HostsLines.FILE, reason);
      }
      boolean isInFolder = !name.contains(" in /") && name.startsWith("/") && folder.lookingAt();
      return isInFolder && !folder.group().equals("/etc") ? new Line(folder.group(), reason) : this;
    }
  }

  private SettingsText() {}

  /** A repository may have a login in its URL. */
  static String safe(String line) {
    return SafeText.text(line.replaceAll("://[^/\\s]*@", "://…@"), LONGEST_LINE);
  }

  /** Returns a line for each name with its reason. Paths come last, since they may be many. */
  static List<String> lines(Map<String, String> reasons) {
    return reasons.entrySet().stream()
        .map(entry -> safe(entry.getKey() + ": " + entry.getValue()))
        .sorted(Comparator.comparing(line -> line.startsWith("/")))
        .toList();
  }

  /** Shortens such lines, or names without a reason, to one line for a folder with many paths. */
  static List<String> shortened(Collection<String> lines) {
    List<String> shown = new ArrayList<>();
    grouped(lines, Line::group)
        .forEach(
            (group, names) -> {
              if (names.size() <= MOST_IN_FOLDER) {
                names.forEach(name -> shown.add(name + group.reason()));
              } else {
                shown.add(
                    (group.reason().isEmpty() ? "" : "each of ")
                        + counted(group.name(), names)
                        + group.reason());
              }
            });
    return shown;
  }

  private static String counted(String place, List<String> names) {
    if (place.equals(HostsLines.FILE)) {
      return names.size() + " lines in " + place;
    }
    String folder =
        Stream.iterate(names.get(0), FileTree::parent)
            .filter(
                above ->
                    above.isEmpty()
                        || names.stream().allMatch(name -> FileTree.isWithin(name, above)))
            .findFirst()
            .orElseThrow();
    return names.size() + " paths in " + folder;
  }

  /** Shortens lines further if they are still many: names with the same reason share a line. */
  static List<String> fitted(Collection<String> lines) {
    List<String> shortened = shortened(lines);
    if (shortened.size() <= MOST_LINES) {
      return shortened;
    }
    List<String> shown = new ArrayList<>();
    grouped(shortened, Line::reason)
        .forEach(
            (reason, names) -> {
              List<String> rows =
                  Table.filled("", names, WIDTH).stream().map(String::strip).toList();
              if (reason.isEmpty()) {
                shown.addAll(rows);
              } else {
                shown.add(
                    rows.get(0)
                        + (rows.size() > 1 ? "; … (%d in all)".formatted(names.size()) : "")
                        + reason);
              }
            });
    return shown.size() <= MOST_LINES
        ? shown
        : Stream.concat(shown.stream().limit(MOST_LINES - 1), Stream.of("and more")).toList();
  }

  private static <K> Map<K, List<String>> grouped(Collection<String> lines, Function<Line, K> key) {
    Map<K, List<String>> names = new LinkedHashMap<>();
    for (String text : lines) {
      Line line = Line.of(text);
      names.computeIfAbsent(key.apply(line), any -> new ArrayList<>()).add(line.name());
    }
    return names;
  }

  /** Returns names as one line. */
  static String joined(Collection<String> names) {
    return safe(String.join(", ", shortened(names)));
  }
}
