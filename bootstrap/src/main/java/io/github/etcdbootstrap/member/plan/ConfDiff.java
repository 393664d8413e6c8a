package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.conf.ConfNames;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Yaml;
import io.github.etcdbootstrap.core.text.YamlReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the differences between two configurations of etcd: `heartbeat-interval 100 → 500`. */
final class ConfDiff {
  private static final int SHOWN = 4;

  /**
   * A line that was added to this program's template after its first release. It saves K3s some
   * work but is not worth a restart: an etcd that was started without it reads it at its next
   * start.
   */
  private static final Pattern CAN_WAIT =
      Pattern.compile("(experimental-)?watch-progress-notify-interval: 5000000000");

  private ConfDiff() {}

  static String between(String old, String wanted) {
    return differences(old, wanted, any -> true, any -> false)
        .map(differences -> differences.isEmpty() ? ": its comments" : ": " + differences)
        .orElse(": it was not readable");
  }

  /**
   * Returns what would change for a running etcd, which was started with {@code old}; empty if
   * nothing.
   */
  static String missingIn(String old, String wanted) {
    // Only the file for the first start has these, and etcd ignores them once it has data.
    Predicate<String> counts = key -> !key.startsWith("initial-cluster");
    return differences(old, wanted, counts, line -> CAN_WAIT.matcher(line).matches())
        .orElse("what it was started with is not readable");
  }

  /**
   * @param canWait whether a wanted line may be missing from the old configuration
   */
  private static Optional<String> differences(
      String old, String wanted, Predicate<String> counts, Predicate<String> canWait) {
    try {
      Map<String, String> before = flat(old, counts);
      Map<String, String> after = flat(wanted, counts);
      after.entrySet().stream()
          .filter(line -> canWait.test(line.getKey() + ": " + line.getValue()))
          .forEach(line -> before.putIfAbsent(line.getKey(), line.getValue()));
      return Optional.of(shortened(differences(before, after)));
    } catch (BadInput e) {
      return Optional.empty();
    }
  }

  private static List<String> differences(Map<String, String> before, Map<String, String> after) {
    boolean renamed = ConfNames.areRenamed(before, after);
    Map<String, String> oldValues = renamed ? ConfNames.withOldNames(before) : before;
    Map<String, String> newValues = renamed ? ConfNames.withOldNames(after) : after;
    Stream<String> values =
        Stream.concat(oldValues.keySet().stream(), newValues.keySet().stream())
            .distinct()
            .sorted()
            .filter(key -> !Objects.equals(oldValues.get(key), newValues.get(key)))
            .map(
                key ->
                    SafeText.text(key)
                        + " "
                        + shown(oldValues.get(key))
                        + " → "
                        + shown(newValues.get(key)));
    return Stream.concat(renamed ? Stream.of("settings under other names") : Stream.of(), values)
        .toList();
  }

  private static String shortened(List<String> differences) {
    int more = differences.size() - SHOWN;
    return String.join(", ", differences.subList(0, Math.min(SHOWN, differences.size())))
        + (more > 0 ? " and " + more + " more" : "");
  }

  private static String shown(String value) {
    return value == null ? "none" : value.isEmpty() ? "empty" : SafeText.text(value);
  }

  static Map<String, String> flat(String text, Predicate<String> counts) {
    Map<String, String> flat = new LinkedHashMap<>();
    collect("", YamlReader.readMapping("conf.yml", text), flat);
    flat.keySet().removeIf(counts.negate());
    return flat;
  }

  private static void collect(String prefix, Yaml.Mapping mapping, Map<String, String> flat) {
    for (Map.Entry<String, Yaml> entry : mapping.entries().entrySet()) {
      String key = prefix + entry.getKey();
      if (entry.getValue() instanceof Yaml.Mapping inner) {
        collect(key + ".", inner, flat);
      } else {
        flat.put(key, value(entry.getValue()));
      }
    }
  }

  private static String value(Yaml node) {
    if (node instanceof Yaml.Sequence sequence) {
      return sequence.items().stream().map(ConfDiff::value).collect(Collectors.joining(","));
    }
    return ((Yaml.Scalar) node).text();
  }
}
