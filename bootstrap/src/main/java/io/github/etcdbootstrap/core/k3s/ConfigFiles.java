package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.k3s.ServerSettings.Entry;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.text.GoYaml;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The options in a host's config.yaml and config.yaml.d (pkg/configfilearg in K3s). */
public final class ConfigFiles {
  private final Map<String, List<String>> values = new LinkedHashMap<>();
  private final List<Entry> entries = new ArrayList<>();

  /**
   * Reads those of these files that K3s reads, in its order. A key replaces an earlier one, unless
   * it ends with `+`.
   *
   * @throws io.github.etcdbootstrap.core.text.BadInput if K3s could not read one of them
   */
  public ConfigFiles(Map<HostPath, Content> files) {
    files.keySet().stream()
        .filter(file -> file.name().matches("(?i).*\\.ya?ml"))
        .sorted(Comparator.comparing(HostPath::value))
        .forEach(
            file ->
                GoYaml.read(file.value(), files.get(file).bytes())
                    .ifPresent(top -> top.entries().forEach(entry -> add(file, entry))));
  }

  /** Returns the files in the lines `PATH:BASE64` that sh/lib/k3s-config-files prints. */
  public static Map<HostPath, Content> decode(String lines) {
    Map<HostPath, Content> files = new HashMap<>();
    for (String line : lines.lines().toList()) {
      byte[] content = Base64.getDecoder().decode(line.replaceFirst("^.*:", ""));
      files.put(HostPath.of(line.replaceFirst(":[^:]*$", "")), Content.of(content));
    }
    return files;
  }

  private void add(HostPath file, GoYaml.Entry entry) {
    String key = entry.key().text();
    String name = key.replaceFirst("\\+$", "");
    // K3s skips a key that is no option, such as `--disable` or `<<`.
    if (!name.matches("\\w[\\w-]*")) {
      return;
    }
    List<String> list = values.computeIfAbsent(name, any -> new ArrayList<>());
    if (name.equals(key)) {
      list.clear();
    }
    entry.value().items().forEach(item -> list.add(item.printed()));
    String place = "%s:%d: `%s`".formatted(file, entry.key().line(), SafeText.text(key));
    entries.add(0, new Entry(ServerSettings.key(name), String.join(",", list), file, place));
  }

  /** Returns each place that sets something, beginning with those that count. */
  List<Entry> entries() {
    return entries;
  }

  /** Returns all options, each with its value, such as `--disable=traefik`. */
  public List<String> all() {
    return values.entrySet().stream()
        .flatMap(key -> key.getValue().stream().map(value -> "--" + key.getKey() + "=" + value))
        .toList();
  }

  /** Returns the value of an option for a K3s with these arguments, which override the files. */
  public Optional<String> value(String key, List<String> arguments) {
    return ServerOptions.value(ServerOptions.joined(arguments), key)
        .or(() -> ServerOptions.value(all(), key));
  }

  /**
   * Returns those of these options that the files do not contain. K3s lists both kinds for a node,
   * so a new card would otherwise get some twice.
   *
   * @param options each with its value, such as `--disable=traefik`
   */
  public List<String> missing(List<String> options) {
    List<K3sOption> own = K3sOption.parse(all());
    return options.stream()
        .filter(option -> !own.containsAll(K3sOption.parse(List.of(option))))
        .toList();
  }
}
