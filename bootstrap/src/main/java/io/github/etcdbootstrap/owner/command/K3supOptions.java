package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.InputProblems;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a login that was typed with the options of k3sup or ssh into the command to type. */
public final class K3supOptions {
  private static final Set<String> COMMANDS = Set.of("install", "join");
  private static final Set<String> HOST = Set.of("--ip", "--host");
  private static final Set<String> SERVER = Set.of("--server-ip", "--server-host");
  private static final Set<String> USER = Set.of("--user", "-l");
  private static final Set<String> PORT = Set.of("--ssh-port", "--port", "-p");

  /** Matches an option, with its value if that is in the same word. */
  static final Pattern OPTION = Pattern.compile("(?s)(-[a-zA-Z]|--[a-z-]+)=?(.*)");

  private static final Pattern LOGIN =
      Pattern.compile("[^-\\s]\\S*@\\S+|(\\S+=)?[\\d.]{7,}(:\\d+)?");

  private K3supOptions() {}

  /**
   * Returns the command that does what these arguments mean; empty if they have no such option.
   *
   * @param isUp whether the command is `up`; otherwise it must be one of k3sup's
   */
  public static Optional<BadInput> explain(List<String> arguments, boolean isUp) {
    boolean isK3sup = !arguments.isEmpty() && COMMANDS.contains(arguments.get(0));
    Optional<String> first =
        arguments.stream()
            .map(OPTION::matcher)
            .filter(Matcher::matches)
            .map(option -> option.group(1))
            .filter(
                name -> Stream.of(HOST, SERVER, USER, PORT).anyMatch(names -> names.contains(name)))
            .findFirst();
    if (first.isEmpty() || !isUp && !isK3sup) {
      return Optional.empty();
    }
    // k3sup joins an agent unless it is told otherwise.
    boolean isAgent = arguments.get(0).equals("join") && !arguments.contains("--server");
    String logins =
        logins(arguments).stream()
            .map(
                login -> (isAgent ? "--agent " : "") + Shell.quote(SafeText.text(login.toString())))
            .collect(Collectors.joining(" "));
    String command = "etcd-bootstrap up " + logins + (isK3sup && !isAgent ? " --k3s" : "");
    return Optional.of(
        new BadInput(
            first.get() + " is an option of k3sup or ssh; here a host is named as USER@ADDRESS",
            SshOptions.keyCommand(arguments).map(add -> add + " && ").orElse("") + command));
  }

  /** Returns the hosts among the arguments, with the user and the port of the options. */
  static List<Destination> hosts(List<String> arguments) {
    Optional<String> user = values(arguments, USER).findFirst();
    Optional<String> port = values(arguments, PORT).findFirst();
    List<String> jumps =
        values(arguments, Set.of("-J", "-o", "--server-ip", "--server-host", "--k3s-address"))
            .toList();
    return Stream.concat(
            values(arguments, HOST),
            arguments.stream()
                .filter(LOGIN.asMatchPredicate())
                .filter(word -> !jumps.contains(word)))
        .distinct()
        .flatMap(K3supOptions::destination)
        .map(
            to ->
                new Destination(
                    to.name(), to.user().or(() -> user), to.host(), to.port().or(() -> port)))
        .toList();
  }

  private static List<Destination> logins(List<String> arguments) {
    List<Destination> hosts = hosts(arguments);
    Optional<String> user = values(arguments, USER).findFirst().or(() -> Optional.of("root"));
    return hosts.isEmpty()
        ? List.of(
            new Destination(Optional.empty(), user, "ADDRESS", values(arguments, PORT).findFirst()))
        : hosts.stream()
            .map(to -> new Destination(to.name(), to.user().or(() -> user), to.host(), to.port()))
            .toList();
  }

  private static Stream<Destination> destination(String word) {
    return new InputProblems().collect(() -> Destination.of(word)).stream();
  }

  /** Returns the values of the options with these names. */
  static Stream<String> values(List<String> arguments, Set<String> names) {
    List<String> values = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      Matcher option = OPTION.matcher(arguments.get(i));
      if (option.matches() && names.contains(option.group(1))) {
        boolean isNext = option.group(2).isEmpty() && i + 1 < arguments.size();
        values.add(isNext ? arguments.get(i + 1) : option.group(2));
      }
    }
    return values.stream().filter(value -> !value.isEmpty());
  }
}
