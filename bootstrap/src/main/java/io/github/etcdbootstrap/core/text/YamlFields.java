package io.github.etcdbootstrap.core.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Reads the fields of a mapping by type, and collects all problems so that they can be reported
 * together.
 *
 * @param source the file's name, for messages
 * @param prefix the names of the keys above this mapping, for messages
 */
public record YamlFields(
    String source, String prefix, Yaml.Mapping mapping, List<Problem> problems) {
  public YamlFields(String source, Yaml.Mapping mapping) {
    this(source, "", mapping, new ArrayList<>());
  }

  /** Reads the top level of a file. */
  public YamlFields(String source, String text) {
    this(source, YamlReader.readMapping(source, text));
  }

  /** Reports every other key as a problem, with a suggestion if it looks misspelt. */
  public YamlFields allowOnly(Set<String> known) {
    for (String key : mapping.entries().keySet()) {
      if (!known.contains(key)) {
        String hint = NearestWord.hint(key, known);
        problem(
            key,
            "is not a key of this file",
            (hint.isEmpty() ? "remove it; " : hint)
                + "known keys: "
                + String.join(", ", new TreeSet<>(known)));
      }
    }
    return this;
  }

  /** Returns a warning for every other key, in a file that is accepted with such keys. */
  public List<String> unknownKeys(Set<String> known) {
    return mapping.entries().keySet().stream()
        .filter(key -> !known.contains(key))
        .map(
            key ->
                place(mapping.lineOf(key), key)
                    + "is unknown and has no effect; "
                    + NearestWord.hint(key, known)
                    + "known keys: "
                    + String.join(", ", new TreeSet<>(known)))
        .toList();
  }

  /** Returns every other key with its value, as `key: value`, so that a rewritten file keeps it. */
  public List<String> otherEntries(Set<String> known) {
    return mapping.entries().entrySet().stream()
        .filter(entry -> !known.contains(entry.getKey()))
        .map(YamlWriter::inline)
        .toList();
  }

  public Optional<Yaml> node(String key) {
    return Optional.ofNullable(mapping.entries().get(key));
  }

  /** Returns a string. A number, a boolean or an empty value is a problem. */
  public Optional<String> string(String key) {
    return scalar(key, Yaml.Kind.STRING, "put it in quotes if it is meant as text");
  }

  public Optional<Boolean> bool(String key) {
    return scalar(key, Yaml.Kind.BOOLEAN, "write true or false").map(YamlFields::parseBoolean);
  }

  /** Returns a scalar of any kind, as it is written. */
  public Optional<String> rawText(String key) {
    return node(key)
        .filter(Yaml.Scalar.class::isInstance)
        .map(node -> ((Yaml.Scalar) node).text())
        .filter(text -> !text.isEmpty());
  }

  /** Returns the value, as {@code type} parses it. It is a problem if {@code type} rejects it. */
  public <T> Optional<T> value(
      String key, Function<String, Optional<T>> type, String expected, String remedy) {
    Optional<T> value = rawText(key).flatMap(type);
    if (value.isEmpty() && node(key).isPresent()) {
      problem(key, "is " + valueText(node(key).get()) + ", expected " + expected, remedy);
    }
    return value;
  }

  /** Returns the strings in a list, as {@code type} parses them. */
  public <T> List<T> values(
      String key, Function<String, Optional<T>> type, String expected, String remedy) {
    List<T> values = new ArrayList<>();
    Yaml node = mapping.entries().get(key);
    if (node instanceof Yaml.Sequence sequence) {
      for (Yaml item : sequence.items()) {
        Optional<T> value = item.text(Yaml.Kind.STRING).flatMap(type);
        value.ifPresent(values::add);
        if (value.isEmpty()) {
          String what = "has " + valueText(item) + ", expected " + expected;
          problems.add(new Problem(place(item.line(), key) + what, remedy));
        }
      }
    } else if (node != null) {
      problem(key, "is " + describe(node) + ", expected a list", "write [\"…\", \"…\"]");
    }
    return values;
  }

  /** Returns a node's text for messages; if it is not a string, says what it is instead. */
  public static String valueText(Yaml node) {
    return node.isEmpty()
        ? "empty"
        : node.text(Yaml.Kind.STRING).map(SafeText::uri).orElseGet(() -> describe(node));
  }

  /**
   * Returns the fields below {@code key}, which may be none. Their problems are collected here too.
   */
  public YamlFields fields(String key) {
    Yaml node = node(key).orElse(new Yaml.Mapping(mapping.line(), Map.of()));
    if (node instanceof Yaml.Mapping inner) {
      return new YamlFields(source, prefix + key + ".", inner, problems);
    }
    problem(
        key,
        "is " + describe(node) + ", expected keys of its own",
        "write them below it, indented, each with a colon and a space: `key: value`");
    return new YamlFields(source, new Yaml.Mapping(node.line(), Map.of()));
  }

  /** Returns whether the key has a value. It is a problem if it has none. */
  public boolean required(String key, String remedy) {
    Optional<Yaml> node = node(key);
    boolean missing = node.filter(value -> !value.isEmpty()).isEmpty();
    if (missing) {
      problem(key, node.isEmpty() ? "is missing" : "has no value", remedy);
    }
    return !missing;
  }

  public void problem(String key, String what, String remedy) {
    problems.add(new Problem(place(mapping.lineOf(key), key) + what, remedy));
  }

  /** Returns the start of a message about a key: the file, the line and the key. */
  public String place(int line, String key) {
    return source + ":" + line + ": `" + prefix + SafeText.text(key) + "` ";
  }

  /**
   * Throws if there are any problems.
   *
   * @throws BadInput with all of them
   */
  public void throwIfBad() {
    BadInput.throwIfAny(problems);
  }

  public static String describe(Yaml node) {
    if (node instanceof Yaml.Scalar scalar) {
      return node.isEmpty()
          ? "empty"
          : scalar.kind().words() + " (" + SafeText.text(scalar.text()) + ")";
    }
    return node instanceof Yaml.Sequence ? "a list" : "a group of keys";
  }

  /** Returns whether the text is one of YAML 1.1's words for true. */
  public static boolean parseBoolean(String text) {
    return Set.of("true", "yes", "on").contains(text.toLowerCase(Locale.ROOT));
  }

  private Optional<String> scalar(String key, Yaml.Kind kind, String remedy) {
    Optional<String> text =
        node(key).flatMap(node -> node.text(kind)).filter(said -> !said.isEmpty());
    if (text.isEmpty() && node(key).isPresent()) {
      problem(key, "is " + describe(node(key).get()) + ", expected " + kind.words(), remedy);
    }
    return text;
  }
}
