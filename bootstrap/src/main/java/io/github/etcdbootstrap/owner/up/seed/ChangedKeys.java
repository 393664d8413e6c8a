package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Yaml;
import io.github.etcdbootstrap.core.text.YamlReader;
import io.github.etcdbootstrap.core.text.YamlWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Compares two versions of a YAML file. */
final class ChangedKeys {
  private ChangedKeys() {}

  /** Returns the keys whose values differ, such as `etcd.version`. */
  static List<String> between(Content before, Content after) {
    Map<String, String> old = values(before);
    Map<String, String> now = values(after);
    return Stream.concat(old.keySet().stream(), now.keySet().stream())
        .distinct()
        .filter(key -> !Objects.equals(old.get(key), now.get(key)))
        .toList();
  }

  /** Returns a line for each of those keys, with its value here and on the Pis. */
  static List<String> described(Content here, Content onPis) {
    return between(here, onPis).stream()
        .map(
            key ->
                "%s is %s here, and %s on the Pis"
                    .formatted(key, shown(here, key), shown(onPis, key)))
        .toList();
  }

  private static String shown(Content file, String key) {
    return SafeText.text(values(file).getOrDefault(key, "not set").replaceFirst("^[^:]*: ", ""));
  }

  private static Map<String, String> values(Content file) {
    Map<String, String> values = new LinkedHashMap<>();
    add("", YamlReader.readMapping(ClusterSpec.FILE, file.bytes()), values);
    return values;
  }

  private static void add(String prefix, Yaml.Mapping mapping, Map<String, String> values) {
    for (Map.Entry<String, Yaml> entry : mapping.entries().entrySet()) {
      if (entry.getValue() instanceof Yaml.Mapping inner) {
        add(prefix + entry.getKey() + ".", inner, values);
      } else {
        values.put(prefix + entry.getKey(), YamlWriter.inline(entry));
      }
    }
  }
}
