package io.github.etcdbootstrap.cli;

import io.github.etcdbootstrap.core.conf.ConfKey;
import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sCommandLine;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.NearestWord;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Corrects an option that a command does not have.
 *
 * @param index the place of the option among the words of the line
 */
record UnknownOption(CommandSpec command, TypedLine line, int index) {
  private static final String PLAN = "--plan";
  private static final String EXTRA_ARGS = "--k3s-extra-args";

  /** What other programs call the options of this one. */
  private static final Map<String, Set<String>> SYNONYMS =
      Map.ofEntries(
          synonyms(PLAN, "--dry-run --dryrun --dry -n --check --diff --noop --simulate --what-if"),
          synonyms("--yes", "-y --assume-yes --auto-approve --no-confirm --noconfirm"),
          synonyms("--verbose", "-v -vv -vvv --debug --wide"),
          synonyms("--watch", "-w -f --follow"),
          synonyms("--wait", "--timeout"),
          synonyms("--json", "-j -ojson -o=json --output=json --format=json"),
          synonyms("--color never", "--no-color --no-colour"),
          synonyms("--seed", "--dir --folder --directory -C"),
          synonyms("--cluster", "--name --cluster-name"),
          synonyms("--agent", "--worker"),
          synonyms("--etcd", "--etcd-version"),
          synonyms("--k3s-channel", "--channel"),
          synonyms("--k3s-address", "--vip"),
          synonyms("--to", "--device --drive --disk --target"));

  /** Options of K3s whose names are too general to take them for that. */
  private static final Set<String> NOT_MEANT_FOR_K3S = Set.of("--config", "--log");

  /** Options that other programs put before what is a plain argument here. */
  private static final Set<String> BEFORE_ARGUMENT =
      Set.of("--host", "--node", "--name", "--member", "--volume", "--file");

  private static final Set<String> METRICS =
      Set.of("--metrics", "--listen-metrics-urls", "--etcd-expose-metrics");

  private static final Set<String> ALL = Set.of("--all", "-a", "-A", "--all-namespaces");

  private static Map.Entry<String, Set<String>> synonyms(String option, String others) {
    return Map.entry(option, Set.of(others.split(" ")));
  }

  private String word() {
    return line.words().get(index);
  }

  private String name() {
    return TypedLine.nameOf(word());
  }

  private String cause() {
    return "%s has no option %s".formatted(Correction.nameOf(command), SafeText.text(name()));
  }

  /**
   * @throws BadInput if the remedy is not one command of this program
   */
  Correction correction() {
    if (METRICS.contains(name())) {
      throw new BadInput(name() + " is not needed: etcd always serves metrics", ConfKey.METRICS);
    }
    return beforeItsCommand()
        .or(this::withoutCommand)
        .or(this::synonym)
        .or(this::dryRun)
        .or(this::ofK3s)
        .or(this::forArgument)
        .or(this::misspelt)
        .orElseGet(() -> Correction.toHelp(cause(), command));
  }

  private Optional<Correction> beforeItsCommand() {
    List<String> words = line.words();
    return IntStream.range(index + 1, words.size())
        .filter(i -> command.subcommands().containsKey(words.get(i)))
        .mapToObj(
            i -> {
              List<String> moved = new ArrayList<>(words.subList(i, words.size()));
              moved.addAll(words.subList(index, i));
              return new Correction(
                  SafeText.text(name()) + " comes before its command",
                  line.replace(index, words.size(), moved));
            })
        .findFirst();
  }

  /** Finds the command for a line that has only options. */
  private Optional<Correction> withoutCommand() {
    if (command.parent() != null) {
      if (!command.subcommands().isEmpty()) {
        throw UnknownCommand.withoutCommand(command);
      }
      return Optional.empty();
    } else if (line.words().equals(List.of("-v"))) {
      return Optional.of(replacedBy(List.of("--version")));
    }
    String usual = Program.isOnHost() ? "apply" : "up";
    if (isOfK3s(index)) {
      return new UnknownOption(subcommand("up"), line.replace(0, 0, List.of("up")), index + 1)
          .ofK3s();
    } else if (isDryRun()) {
      return Optional.of(new Correction(cause(), line.replace(0, 0, List.of(usual))));
    }
    return Stream.of(usual, "status")
        .filter(other -> subcommand(other).findOption(name()) != null)
        .findFirst()
        .filter(any -> !Main.NEVER_SUGGESTED.contains(name()))
        .map(other -> new Correction(cause(), line.replace(0, 0, List.of(other))));
  }

  private Optional<Correction> synonym() {
    // `-o json` is `-o=json` in two words.
    String pair = String.join("=", line.words().subList(index, Math.min(index + 2, size())));
    for (Map.Entry<String, Set<String>> entry : SYNONYMS.entrySet()) {
      List<String> meant = List.of(entry.getKey().split(" "));
      OptionSpec option = command.findOption(meant.get(0));
      if (option == null) {
        continue;
      } else if (entry.getValue().contains(name()) || entry.getValue().contains(word())) {
        return Optional.of(meant.size() == 1 ? renamedTo(option) : replacedBy(meant));
      } else if (entry.getValue().contains(pair)) {
        return Optional.of(new Correction(cause(), line.replace(index, index + 2, meant)));
      }
    }
    return Optional.empty();
  }

  private boolean isDryRun() {
    return name().equals(PLAN) || SYNONYMS.get(PLAN).contains(name());
  }

  /** Answers the wish for a dry run of a command without `--plan`. */
  private Optional<Correction> dryRun() {
    if (!isDryRun()) {
      return Optional.empty();
    } else if (command.name().equals("apply")) {
      return Optional.of(new Correction(cause(), line.with(List.of("plan"))));
    } else if (Correction.isReadOnly(command)) {
      return Optional.of(
          new Correction(
              cause(), "it changes nothing: ", line.replace(index, index + 1, List.of())));
    }
    return Optional.of(Correction.toHelp(Correction.nameOf(command) + " has no dry run", command));
  }

  private boolean isOfK3s(int at) {
    String name = TypedLine.nameOf(line.words().get(at));
    return name.startsWith("--")
        && command.findOption(name) == null
        && !NOT_MEANT_FOR_K3S.contains(name)
        && SYNONYMS.values().stream().noneMatch(others -> others.contains(name))
        && K3sCommandLine.wordsOfOption(line.words().subList(at, size())) > 0;
  }

  /** Moves all options of K3s into the one option that passes them on. */
  private Optional<Correction> ofK3s() {
    if (!Set.of("up", "k3s", "apply").contains(command.name()) || !isOfK3s(index)) {
      return Optional.empty();
    }
    List<String> words = line.words();
    List<String> ours = new ArrayList<>();
    List<String> theirs = new ArrayList<>();
    for (int at = 0, count; at < size(); at += count) {
      count = 1;
      if (isOfK3s(at)) {
        count = K3sCommandLine.wordsOfOption(words.subList(at, size()));
        theirs.addAll(words.subList(at, at + count));
      } else if (words.get(at).equals(EXTRA_ARGS) && at + 1 < size()) {
        count = 2;
        theirs.addAll(Shell.split(words.get(at + 1)));
      } else if (command.name().equals("up") && at > 0 && !words.get(at).equals("--k3s")) {
        ours.add(words.get(at));
      }
    }
    String arguments = theirs.stream().map(Shell::quote).collect(Collectors.joining(" "));
    requireAccepted(arguments);
    ours.add(0, "up");
    ours.addAll(List.of("--k3s", EXTRA_ARGS, arguments));
    return Optional.of(new Correction(name() + " is an option of K3s", line.with(ours)));
  }

  /** Says now what the suggested command would refuse. */
  private static void requireAccepted(String arguments) {
    try {
      InstallLine.of(Optional.empty(), "stable", arguments);
    } catch (BadInput e) {
      throw new BadInput(
          e.problems().stream()
              .map(it -> new Problem(it.cause().replace(EXTRA_ARGS, "K3s' option"), it.remedy()))
              .toList());
    }
  }

  private Optional<Correction> forArgument() {
    if (command.positionalParameters().isEmpty()) {
      return Optional.empty();
    } else if (BEFORE_ARGUMENT.contains(name()) && (word().contains("=") || index + 1 < size())) {
      return Optional.of(replacedBy(Stream.of(word().split("=", 2)).skip(1).toList()));
    } else if (!ALL.contains(name())) {
      return Optional.empty();
    } else if (command.name().equals("shutdown")) {
      return Optional.of(
          new Correction(
              cause(),
              "to switch off all Pis: ",
              line.replace(index, index + 1, List.of()).replace(0, 1, List.of("cluster"))));
    }
    return Optional.of(replacedBy(List.of()))
        .filter(any -> Set.of("reboot", "update", "list", "copy").contains(command.name()));
  }

  private Optional<Correction> misspelt() {
    List<String> known =
        command.options().stream()
            .filter(option -> !option.hidden())
            .map(option -> option.longestName().substring(2))
            .toList();
    return NearestWord.nearest(name().replaceFirst("^-+", ""), known)
        .map("--"::concat)
        .filter(meant -> !Main.NEVER_SUGGESTED.contains(meant))
        .map(meant -> renamedTo(command.findOption(meant)));
  }

  /** A value in the same word stays, unless the other option takes none. */
  private Correction renamedTo(OptionSpec option) {
    String value = option.arity().max() == 0 ? "" : word().substring(name().length());
    return replacedBy(List.of(option.longestName() + value));
  }

  private Correction replacedBy(List<String> others) {
    return new Correction(cause(), line.replace(index, index + 1, others));
  }

  private CommandSpec subcommand(String name) {
    return command.subcommands().get(name).getCommandSpec();
  }

  private int size() {
    return line.words().size();
  }
}
