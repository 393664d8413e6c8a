package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A line for `up` with options of k3sup or ssh, split into options and plain words.
 *
 * @param options each has its name, and then its value if it has one
 */
public record ForeignLine(List<List<String>> options, List<String> words) {
  static final Set<String> HOST = Set.of("--ip", "--host");
  static final Set<String> USER = Set.of("--user", "-l");
  static final Set<String> PORT = Set.of("--ssh-port", "--port", "-p");

  /** Matches an option, with its value if that is in the same word. */
  private static final Pattern OPTION = Pattern.compile("(?s)(-[a-zA-Z]|--[a-z0-9-]+)=?(.*)");

  /** Splits a line. The word after an unknown option counts as its value, never as a host. */
  public static ForeignLine of(List<String> arguments, CommandSpec up) {
    List<List<String>> options = new ArrayList<>();
    List<String> words = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      Matcher option = OPTION.matcher(arguments.get(i));
      if (!option.matches()) {
        words.add(arguments.get(i));
      } else if (!option.group(2).isEmpty()) {
        options.add(List.of(option.group(1), option.group(2)));
      } else if (i + 1 < arguments.size() && isValue(arguments.get(i + 1), option.group(1), up)) {
        options.add(List.of(option.group(1), arguments.get(++i)));
      } else {
        options.add(List.of(option.group(1)));
      }
    }
    return new ForeignLine(options, words);
  }

  private static boolean isValue(String word, String option, CommandSpec up) {
    boolean isFlag = up.findOption(option) != null && up.findOption(option).arity().max() == 0;
    return option.equals("--k3s-extra-args") || !isFlag && !word.startsWith("-");
  }

  /** Returns the values of the options with these names. */
  Stream<String> values(Set<String> names) {
    return options.stream()
        .filter(option -> names.contains(option.get(0)))
        .flatMap(option -> option.stream().skip(1));
  }

  /** Returns the hosts. The first word is the command. */
  List<Destination> hosts() {
    return Stream.concat(values(HOST), words.stream().skip(1))
        .distinct()
        .map(Destination::of)
        .toList();
  }

  /** Adds the user and the port of the options to a host. */
  String login(Destination to) {
    Optional<String> user = to.user().or(values(USER)::findFirst).or(() -> Optional.of("root"));
    return new Destination(to.name(), user, to.host(), to.port().or(values(PORT)::findFirst))
        .toString();
  }
}
