package io.github.etcdbootstrap.core.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A script's report in lines `KEY VALUE`, of which a key may have several. A key is the name of its
 * constant in lower case, with dashes. Other lines, and those without a value, are left out.
 */
public final class KeyLines<K extends Enum<K>> {
  private final Map<K, List<String>> values;

  public KeyLines(Class<K> keys, String text) {
    Map<String, List<String>> byWord = new HashMap<>();
    values = new EnumMap<>(keys);
    for (K key : keys.getEnumConstants()) {
      values.put(key, new ArrayList<>());
      byWord.put(word(key), values.get(key));
    }
    for (String line : text.split("\n")) {
      String[] words = line.split(" ", 2);
      if (words.length == 2 && !words[1].isEmpty() && byWord.containsKey(words[0])) {
        byWord.get(words[0]).add(words[1]);
      }
    }
  }

  private KeyLines(Map<K, List<String>> values) {
    this.values = values;
  }

  public KeyLines<K> without(K key) {
    Map<K, List<String>> rest = new EnumMap<>(values);
    rest.put(key, List.of());
    return new KeyLines<>(rest);
  }

  public static String word(Enum<?> key) {
    return key.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public List<String> all(K key) {
    return Collections.unmodifiableList(values.get(key));
  }

  public Optional<String> first(K key) {
    return values.get(key).stream().findFirst();
  }

  public boolean has(K key) {
    return !values.get(key).isEmpty();
  }

  /** Returns the first value if it is a number without a sign. */
  public Optional<Long> number(K key) {
    return first(key).filter(text -> text.matches("\\d{1,15}")).map(Long::valueOf);
  }
}
