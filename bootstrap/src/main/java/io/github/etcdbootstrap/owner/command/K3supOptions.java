package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Turns a line with the options of k3sup or ssh into one for `up`, if all of it is understood. */
public final class K3supOptions {
  private static final String EXTRA_ARGS = "--k3s-extra-args";

  /** The options that name a login. The seed knows the server that k3sup has to be told. */
  private static final Set<String> LOGIN =
      Stream.of(
              ForeignLine.HOST,
              ForeignLine.USER,
              ForeignLine.PORT,
              Set.of("--server-ip", "--server-host", "--server-user", "--server-ssh-port"))
          .flatMap(Set::stream)
          .collect(Collectors.toSet());

  /** The switches of k3sup for what `up` does anyway. */
  private static final Set<String> IMPLIED = Set.of("--cluster", "--server", "--sudo");

  private K3supOptions() {}

  /**
   * Returns the command that does what this line means; empty if it has no option for a login.
   *
   * @param isUp whether the command is `up`; otherwise it must be one of k3sup's
   * @param spelling writes the words of a command as they are typed
   * @throws BadInput if `up` cannot do all of it
   */
  public static Optional<BadInput> explain(
      ForeignLine line, boolean isUp, CommandSpec up, Function<List<String>, Remedy> spelling) {
    boolean isK3sup = line.words().stream().limit(1).anyMatch(Set.of("install", "join")::contains);
    return line.options().stream()
        .map(option -> option.get(0))
        .filter(name -> LOGIN.contains(name) && (isUp || isK3sup))
        .findFirst()
        .map(
            name ->
                new BadInput(
                    name + " is an option of k3sup or ssh; here a host is named as USER@ADDRESS",
                    spelling
                        .apply(command(line, up))
                        .after(SshOptions.keyCommand(line).map(add -> add + " && ").orElse(""))));
  }

  private static List<String> command(ForeignLine line, CommandSpec up) {
    String typed = line.words().get(0);
    // k3sup joins an agent unless it is told otherwise.
    boolean isAgent =
        typed.equals("join")
            && line.options().stream().noneMatch(option -> isOn(option, "--server"));
    List<String> words = new ArrayList<>(List.of("up"));
    for (Destination host :
        line.hosts().isEmpty() ? List.of(Destination.of("ADDRESS")) : line.hosts()) {
      words.addAll(isAgent ? List.of("--agent", line.login(host)) : List.of(line.login(host)));
    }
    boolean hasK3s = !typed.equals("up") && !isAgent;
    List<String> forK3s = new ArrayList<>();
    for (List<String> option : line.options()) {
      String name = option.get(0);
      boolean isOfK3s = name.matches("--k3s.*|--tls-san|--no-extras");
      hasK3s |= isOfK3s;
      if (isAgent && isOfK3s) {
        throw notUnderstood("`up` would apply %s to the servers, not to this agent", name);
      } else if (name.equals(EXTRA_ARGS)) {
        option.stream().skip(1).forEach(forK3s::add);
      } else if (name.equals("--tls-san")) {
        option.stream().map(Shell::quote).forEach(forK3s::add);
      } else if (isOn(option, "--no-extras")) {
        forK3s.add("--disable servicelb --disable traefik");
      } else if (LOGIN.contains(name)
          || SshOptions.KEY.contains(name)
          || isOn(option, "--k3s")
          || IMPLIED.contains(name) && isOn(option, name)) {
        continue;
      } else if (up.findOption(name) != null && !up.findOption(name).hidden()) {
        words.addAll(option);
      } else {
        throw notUnderstood(
            "this line is for k3sup or ssh, and `up` has nothing like its %s", name);
      }
    }
    String arguments = String.join(" ", forK3s);
    // This refuses now what the suggested command would refuse.
    InstallLine.of(
        line.values(Set.of("--k3s-version", "--k3s-channel")).findFirst(), "stable", arguments);
    words.addAll(hasK3s ? List.of("--k3s") : List.of());
    words.addAll(arguments.isBlank() ? List.of() : List.of(EXTRA_ARGS, arguments));
    return words;
  }

  private static boolean isOn(List<String> option, String name) {
    return option.equals(List.of(name)) || option.equals(List.of(name, "true"));
  }

  private static BadInput notUnderstood(String cause, String option) {
    return new BadInput(
        cause.formatted(SafeText.text(option)),
        Remedy.program("up --help").after("leave it out, or see "));
  }
}
