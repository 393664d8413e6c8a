package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Refuses a line of `up` on which an option would have no effect, or would undo another one. */
final class OptionRules {
  /** The removal of the whole cluster ends before all other steps, so only these options fit. */
  private static final Set<String> OF_CLUSTER_REMOVAL =
      Set.of(
          "--remove", "--plan", "--wait", "--yes", "--ca-dir", "--passphrase", "--passphrase-file");

  /** The options that name a host which has to stay in the cluster. */
  private static final List<String> OF_ONE_HOST =
      List.of("--agent", "--spare", "--reboot", "--replace");

  /** Pairs of options that contradict each other. */
  private static final List<List<String>> CONFLICTS =
      List.of(
          List.of("--remove", "--restore"),
          List.of("--remove", "--stolen"),
          List.of("--update", "--reboot"),
          List.of("--update", "--replace"),
          List.of("--reboot", "--replace"),
          List.of("--alert", "--alert-file"),
          List.of("--k3s-version", "--k3s-channel"));

  private OptionRules() {}

  /**
   * @param hosts the hosts on the line
   * @throws BadInput naming the first option that does not fit
   */
  static void check(ParseResult typed, List<String> hosts) {
    List<String> names =
        typed.matchedOptions().stream()
            .filter(option -> !option.inherited())
            .map(OptionSpec::longestName)
            .toList();
    for (List<String> pair : CONFLICTS) {
      if (names.containsAll(pair)) {
        throw new BadInput(
            "%s cannot be combined with %s".formatted(pair.get(0), pair.get(1)),
            "leave one of the two out");
      }
    }
    if (names.contains("--gone") && !names.contains("--restore")) {
      throw new BadInput(
          "--gone applies only to `cluster restore`", "use that command, or leave --gone out");
    } else if (names.contains("--from") && !names.contains("--restore-volume")) {
      throw new BadInput(
          "--from applies only to `volume restore`", "use that command, or leave --from out");
    } else if (names.contains("--remove") && hosts.size() > 1) {
      throw new BadInput(
          "--remove removes one host at a time, or all if none is named", "name one host");
    } else if (names.contains("--remove") && hosts.isEmpty()) {
      checkClusterRemoval(names);
    } else if (names.contains("--remove")) {
      checkHostRemoval(typed, Destination.of(hosts.get(0)));
    }
  }

  private static void checkHostRemoval(ParseResult typed, Destination removed) {
    for (OptionSpec option : typed.matchedOptions()) {
      if (OF_ONE_HOST.contains(option.longestName())
          && option.originalStringValues().stream()
              .filter(value -> !value.isBlank())
              .anyMatch(value -> Destination.of(value).host().equalsIgnoreCase(removed.host()))) {
        throw new BadInput(
            "--remove cannot be combined with %s for the same host".formatted(option.longestName()),
            "leave one of the two out");
      }
    }
  }

  private static void checkClusterRemoval(List<String> names) {
    for (String name : names) {
      if (!OF_CLUSTER_REMOVAL.contains(name)) {
        throw new BadInput(
            "--remove without a host removes the whole cluster, and cannot be combined with "
                + name,
            "to remove one host or agent, name it: --remove HOST; otherwise leave one of the two out");
      }
    }
  }
}
