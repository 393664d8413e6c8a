package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.NearestWord;
import io.github.etcdbootstrap.core.text.SavedText;
import io.github.etcdbootstrap.core.text.Yaml;
import io.github.etcdbootstrap.core.text.YamlReader;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The seed's settings for K3s' image registries, which may contain passwords. On a node they follow
 * a line with their checksum. So the file itself shows whether this program has written it, also
 * after it has come back on a new card.
 */
public record Registries(Content settings) {
  public static final HostPath FILE = ServerSettings.CONFIG.parent().child(Seed.REGISTRIES);

  private static final String HEADER = "# Written by etcd-bootstrap up from the seed. Checksum: ";

  /** The sections that K3s reads, with the keys of a registry (pkg/registries in its wharfie). */
  private static final Map<String, Set<String>> SECTIONS =
      Map.of(
          "mirrors", Set.of("endpoint", "rewrite"),
          "configs", Set.of("auth", "tls"),
          "auths", Set.of("username", "password", "auth", "identity_token"));

  /**
   * Reads the file in a seed, if there is one.
   *
   * @throws BadInput if K3s would not start with it, or ignore a part. No message quotes a value
   */
  public static Optional<Registries> in(SmallFiles seed) {
    return seed.read(Seed.REGISTRIES).map(file -> read(seed.nameOf(Seed.REGISTRIES), file));
  }

  private static Registries read(String source, Content file) {
    String text = SavedText.secret(source, file.bytes());
    if (text.indexOf(SavedText.UNDECODABLE) >= 0) {
      throw new BadInput(source + " " + SavedText.NOT_UTF_8, SavedText.SAVE_AS_UTF_8);
    }
    // The owner may have copied the file from a node.
    String settings = text.replaceFirst("^" + Pattern.quote(HEADER) + ".*\n", "").stripTrailing();
    if (!settings.lines().allMatch(line -> line.matches("\\s*(#.*)?|---"))) {
      Yaml top = parse(source, text);
      for (Map.Entry<String, Yaml> section : entries(source, top, SECTIONS.keySet()).entrySet()) {
        for (Yaml registry : entries(source, section.getValue()).values()) {
          entries(source, registry, SECTIONS.get(section.getKey()))
              .forEach((key, value) -> checkValue(source, section.getKey() + "." + key, value));
        }
      }
    }
    return new Registries(Content.of(settings + "\n"));
  }

  /** The parser's own message could contain a password. */
  private static Yaml parse(String source, String text) {
    try {
      return YamlReader.read(source, text);
    } catch (BadInput e) {
      String cause = e.problems().get(0).cause();
      String line = cause.replaceFirst("(?s)^" + Pattern.quote(source) + "(:\\d+)?.*", "$1");
      throw new BadInput(
          source + line + " is not plain YAML",
          "indent with spaces, put passwords and \"*\" into quotes, and repeat no key; use no anchors");
    }
  }

  private static void checkValue(String source, String key, Yaml value) {
    if (key.equals("mirrors.endpoint") && value instanceof Yaml.Scalar && !value.isEmpty()) {
      throw new BadInput(
          "%s:%d: `endpoint` is not a list".formatted(source, value.line()),
          "write it like endpoint: [\"https://mirror.example.com\"]");
    } else if (key.matches("mirrors.rewrite|configs.*")) {
      entries(source, value);
    }
  }

  private static Map<String, Yaml> entries(String source, Yaml node, Set<String> known) {
    Map<String, Yaml> entries = entries(source, node);
    entries.forEach(
        (key, value) -> {
          if (!known.contains(key)) {
            throw new BadInput(
                "%s:%d: K3s ignores this key".formatted(source, value.line()),
                NearestWord.hint(key, known)
                    + "check its indentation; the keys here are "
                    + Enumeration.and(known.stream().sorted().toList()));
          }
        });
    return entries;
  }

  private static Map<String, Yaml> entries(String source, Yaml node) {
    if (node instanceof Yaml.Mapping mapping) {
      return mapping.entries();
    } else if (node.text(Yaml.Kind.EMPTY).isPresent()) {
      return Map.of();
    }
    throw new BadInput(
        "%s:%d: expected `key: value` lines".formatted(source, node.line()),
        "write it as on https://docs.k3s.io/installation/private-registry");
  }

  /** Returns the file for a node. */
  public NodeFile file() {
    String text = HEADER + settings.sum() + "\n" + settings.text();
    return new NodeFile(FILE, Content.of(text), Ownership.root(0600));
  }

  /** Returns whether this program has written a node's file, and nobody has edited it since. */
  public static boolean isFromSeed(String onNode) {
    String[] parts = onNode.split("\n", 2);
    String settings = parts.length > 1 ? parts[1].stripTrailing() : "";
    return parts[0].equals(HEADER + Content.of(settings + "\n").sum());
  }

  /** Returns whether a node's file has these settings, no matter who wrote it. */
  public boolean areIn(String onNode) {
    String own = onNode.replaceFirst("^" + Pattern.quote(HEADER) + ".*\n?", "");
    return own.strip().equals(settings.text().strip());
  }

  @Override
  public String toString() {
    return Seed.REGISTRIES;
  }
}
