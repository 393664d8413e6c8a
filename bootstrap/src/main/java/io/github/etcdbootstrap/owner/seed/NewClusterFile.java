package io.github.etcdbootstrap.owner.seed;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.text.YamlString;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a first `cluster.yml` from the options of the command line. */
public final class NewClusterFile {
  /** Names and IPv4 addresses that need no quotes in YAML. */
  private static final Pattern PLAIN =
      Pattern.compile(
          "(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z][A-Za-z0-9.-]*"
              + "|(\\d{1,3}\\.){3}\\d{1,3}");

  private NewClusterFile() {}

  /**
   * Returns the file, with the values exactly as they were given: {@link ClusterFile} will read and
   * check them.
   *
   * @param members addresses by name, in this order
   */
  public static Content of(
      String cluster,
      List<Map.Entry<String, String>> members,
      Optional<String> domain,
      Optional<String> service) {
    String hosts =
        members.stream()
            .map(m -> "  %s: %s\n".formatted(quoted(m.getKey()), quoted(m.getValue())))
            .collect(Collectors.joining());
    return Content.of(
        "# The settings of all hosts; etcd-bootstrap reads this file on each of them.\n"
            + ("cluster: " + quoted(cluster) + "\nmembers:\n" + hosts)
            + domain.map(d -> "domain: " + quoted(d) + "\n").orElse("")
            + service.map(s -> "service: " + quoted(s) + "\n").orElse(""));
  }

  private static String quoted(String value) {
    return PLAIN.matcher(value).matches() ? value : YamlString.of(value);
  }
}
