package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.text.SafeText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns names of settings into lines for people. */
final class SettingsText {
  private static final int LONGEST_LINE = 1000;

  /** More paths than this in one folder, with one reason, are counted instead of named. */
  private static final int MOST_IN_FOLDER = 5;

  private static final Pattern PATH_WITH_REASON = Pattern.compile("(/[^:]*)/[^/:]*(: .*)");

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

  /** Shortens such lines for the screen. */
  static List<String> shortened(Collection<String> lines) {
    Map<List<String>, List<String>> groups = new LinkedHashMap<>();
    for (String line : lines) {
      Matcher path = PATH_WITH_REASON.matcher(line);
      List<String> key = path.matches() ? List.of(path.group(1), path.group(2)) : List.of(line);
      groups.computeIfAbsent(key, any -> new ArrayList<>()).add(line);
    }
    List<String> shown = new ArrayList<>();
    groups.forEach(
        (key, group) -> {
          if (group.size() <= MOST_IN_FOLDER || key.get(0).equals("/etc")) {
            shown.addAll(group);
          } else {
            shown.add("each of %d paths in %s%s".formatted(group.size(), key.get(0), key.get(1)));
          }
        });
    return shown;
  }
}
