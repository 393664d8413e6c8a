package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.GoYaml;
import io.github.etcdbootstrap.core.text.NearestWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The keys and types of registries.yaml (pkg/registries in K3s' library wharfie). K3s drops any
 * other key without a word, and never becomes ready with a value of another type.
 */
final class RegistriesSchema {
  private final List<String> files = new ArrayList<>();

  /** The mistakes with which K3s starts. */
  private final List<BadInput> ignored = new ArrayList<>();

  private interface Type {
    void check(String key, GoYaml value);
  }

  private RegistriesSchema() {}

  /**
   * Checks a document, and returns the certificates and keys that it names.
   *
   * @throws BadInput if K3s would refuse it, or ignore a part
   */
  static List<String> check(GoYaml top) {
    RegistriesSchema schema = new RegistriesSchema();
    schema.document().check("", top);
    if (!schema.ignored.isEmpty()) {
      throw schema.ignored.get(0);
    }
    top.requireLast();
    return schema.files.stream().filter(file -> !file.isEmpty()).distinct().toList();
  }

  /** Checks only that K3s would not refuse a document. */
  static void requireReadable(GoYaml top) {
    new RegistriesSchema().document().check("", top);
  }

  private Type document() {
    Type text = this::text;
    Type file = (key, value) -> files.add(text(key, value));
    Type bool = RegistriesSchema::bool;
    Type rewrite = (key, value) -> entries(value).forEach(rule -> text(key, rule.value()));
    Type mirror = fields(Map.of("endpoint", this::endpoints, "rewrite", rewrite));
    Type auth =
        fields(Map.of("username", text, "password", text, "auth", text, "identity_token", text));
    Type tls =
        fields(
            Map.of(
                "ca_file",
                file,
                "cert_file",
                file,
                "key_file",
                file,
                "insecure_skip_verify",
                bool));
    Type config = fields(Map.of("auth", auth, "tls", tls));
    return fields(Map.of("mirrors", byRegistry(mirror), "configs", byRegistry(config)));
  }

  private Type fields(Map<String, Type> known) {
    return (parent, group) -> {
      for (GoYaml.Entry entry : entries(group)) {
        String key = entry.key().text();
        if (known.containsKey(key)) {
          known.get(key).check(key, entry.value());
        } else if (!parent.isEmpty()
            || NearestWord.typo(key, known.keySet()).isPresent()
            || !onlyDefinesAnchors(entry.value())) {
          // A key without a value may be the rest of a password with a comma.
          boolean isName = key.matches("[\\w.-]{1,40}") && !entry.value().isNull();
          ignored.add(
              entry
                  .key()
                  .bad(
                      "K3s ignores this key" + (isName ? ": `" + key + "`" : ""),
                      NearestWord.hint(key, known.keySet())
                          + "check its indentation; the keys here are "
                          + Enumeration.and(List.copyOf(new TreeSet<>(known.keySet())))));
        }
      }
    };
  }

  /** Returns whether a section of the owner's own holds values for aliases further down. */
  private static boolean onlyDefinesAnchors(GoYaml section) {
    return section.hasAnchor()
        || section.isMapping()
            && section.entries().stream().allMatch(entry -> entry.value().hasAnchor());
  }

  private Type byRegistry(Type settings) {
    return (section, registries) -> {
      for (GoYaml.Entry entry : entries(registries)) {
        if (!text(section, entry.key()).matches("\\*|[\\w.:\\[\\]-]+")) {
          ignored.add(
              entry
                  .key()
                  .bad(
                      "K3s matches no registry with this name below `%s`".formatted(section),
                      "write only its host and port, such as nas.home.lan:5000, or \"*\" for all"));
        }
        settings.check(section, entry.value());
      }
    };
  }

  /** Returns the keys of a group, with those that `<<` merges into it. */
  private static List<GoYaml.Entry> entries(GoYaml group) {
    return group.entries().stream()
        .flatMap(
            entry ->
                entry.key().text().equals("<<") && !entry.value().isNull()
                    ? entry.value().items().stream().flatMap(merged -> entries(merged).stream())
                    : Stream.of(entry))
        .toList();
  }

  private void endpoints(String key, GoYaml value) {
    if (!value.isList() && !value.isNull()) {
      throw value.bad(
          "`endpoint` is not a list", "write it like endpoint: [\"https://mirror.example.com\"]");
    }
    value.items().forEach(item -> text(key, item));
  }

  private String text(String key, GoYaml value) {
    if (value.isList() || value.isMapping() || value.isMarkupOnly()) {
      throw value.bad(
          "`%s` has a value that YAML does not read as text".formatted(key),
          "write one value, in single quotes");
    } else if (value.isPlain() && value.text().matches("[‘-‟].*[‘-‟]")) {
      ignored.add(
          value.bad(
              "`%s` has typographic quotes, which K3s takes for a part of the text".formatted(key),
              "replace them with plain quotes: \""));
    }
    return value.text();
  }

  private static void bool(String key, GoYaml value) {
    if (value.bool().isEmpty() && !value.isNull()) {
      throw value.bad(
          "`%s` is not a boolean, so K3s would never become ready".formatted(key),
          "write true or false, without quotes");
    }
  }
}
