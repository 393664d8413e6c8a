package io.github.etcdbootstrap.owner.up.login;

import io.github.etcdbootstrap.core.model.LoginKey;
import io.github.etcdbootstrap.owner.up.host.Progress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Shows the owner all keys that can log in to the hosts, and asks which were stolen. */
record KeyPrompt(List<HostLogins> hosts) {
  private static final Pattern NUMBERS = Pattern.compile("\\d{1,4}(?:[\\s,]+\\d{1,4})*");

  /** Returns the stolen keys. */
  List<LoginKey> stolen(Progress view) {
    Map<String, LoginKey> different = new LinkedHashMap<>();
    hosts.stream()
        .flatMap(host -> host.keys().stream())
        .forEach(key -> different.putIfAbsent(key.key(), key));
    List<LoginKey> keys = List.copyOf(different.values());
    if (keys.isEmpty()) {
      return keys;
    }
    String question =
        "These ssh keys can log in to your Pis:\n"
            + table(keys)
            + "\nWhich of them were stolen? Type their numbers, or press Enter for none:";
    while (true) {
      String answer = view.ask(question).strip();
      Optional<List<LoginKey>> chosen = chosen(keys, answer);
      if (chosen.isPresent()) {
        return chosen.get();
      }
    }
  }

  private static Optional<List<LoginKey>> chosen(List<LoginKey> keys, String answer) {
    if (answer.isEmpty()) {
      return Optional.of(List.of());
    } else if (!NUMBERS.matcher(answer).matches()) {
      return Optional.empty();
    }
    List<Integer> numbers = Stream.of(answer.split("[\\s,]+")).map(Integer::valueOf).toList();
    return numbers.stream().allMatch(number -> number >= 1 && number <= keys.size())
        ? Optional.of(numbers.stream().distinct().map(number -> keys.get(number - 1)).toList())
        : Optional.empty();
  }

  private String table(List<LoginKey> keys) {
    List<String> own = hosts.stream().flatMap(host -> host.usual().stream()).distinct().toList();
    List<String> lines = new ArrayList<>();
    for (LoginKey key : keys) {
      boolean isUnique =
          keys.stream().filter(k -> k.toString().equals(key.toString())).count() == 1;
      lines.add(
          "  %d  %s%s, on %s%s"
              .formatted(
                  lines.size() + 1,
                  key,
                  isUnique ? "" : " (" + key.fingerprint() + ")",
                  places(key),
                  own.contains(key.fingerprint()) ? "; you are using it now" : ""));
    }
    return String.join("\n", lines);
  }

  private String places(LoginKey key) {
    List<String> names =
        hosts.stream().filter(host -> host.letsIn(key)).map(host -> host.host().name()).toList();
    return names.size() == hosts.size() && names.size() > 1 ? "all Pis" : String.join(", ", names);
  }
}
