package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Yaml;
import io.github.etcdbootstrap.core.text.YamlReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The options in K3s' settings files on a host. K3s lists them for its node like arguments, so a
 * new card would get them twice if it has such files already.
 *
 * @param values the values of each key
 */
public record ConfiguredOptions(Map<String, List<String>> values) {
  /**
   * Reads the settings. A key in a later file replaces that in an earlier one, unless it ends with
   * `+`. A file that is no YAML has no options: K3s names the mistake when it starts.
   *
   * @param files the contents of the files, in the order in which K3s reads them
   */
  public static ConfiguredOptions read(List<String> files) {
    Map<String, List<String>> values = new LinkedHashMap<>();
    for (String text : files) {
      entries(text)
          .forEach(
              (key, value) -> {
                String name = key.replaceFirst("\\+$", "");
                if (name.equals(key)) {
                  values.remove(name);
                }
                values.computeIfAbsent(name, any -> new ArrayList<>()).addAll(texts(value));
              });
    }
    return new ConfiguredOptions(values);
  }

  private static Map<String, Yaml> entries(String text) {
    try {
      return text.isBlank() ? Map.of() : YamlReader.readMapping("K3s' settings", text).entries();
    } catch (BadInput e) {
      return Map.of();
    }
  }

  private static List<String> texts(Yaml value) {
    Stream<Yaml> items =
        value instanceof Yaml.Sequence list ? list.items().stream() : Stream.of(value);
    return items
        .filter(Yaml.Scalar.class::isInstance)
        .map(item -> ((Yaml.Scalar) item).text())
        .toList();
  }

  /** Returns all options, each with its value, such as `--disable=traefik`. */
  public List<String> all() {
    return values.entrySet().stream()
        .flatMap(key -> key.getValue().stream().map(value -> "--" + key.getKey() + "=" + value))
        .toList();
  }

  /**
   * Returns those of these options that the settings do not contain.
   *
   * @param options each with its value, such as `--disable=traefik`
   */
  public List<String> missing(List<String> options) {
    return options.stream().filter(option -> !contains(option.split("=", 2))).toList();
  }

  private boolean contains(String... option) {
    return values
        .getOrDefault(ServerSettings.key(option[0]), List.of())
        .contains(option.length > 1 ? option[1] : "true");
  }
}
