package io.github.etcdbootstrap.cli;

import io.github.etcdbootstrap.cli.CommandSynonyms.Meaning;
import io.github.etcdbootstrap.core.conf.ConfKey;
import io.github.etcdbootstrap.core.port.AlertState;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.NearestWord;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Terminal;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Corrects the words at the start of a line, which name its command. */
record UnknownCommand(CommandSpec program, TypedLine line) {
  /** The words that ask for kubectl, as in `get pods`. */
  private static final Set<String> OF_KUBECTL =
      Set.of("kubectl", "kubeconfig", "get-kubeconfig", "pod", "pods", "exec");

  private static final Set<String> TO_TRY = Set.of("test", "try", "send");

  private static final Remedy UPGRADE =
      Remedy.of(
          "on your own machine, `%s` updates Alpine, `%s` upgrades K3s, and `%s` upgrades etcd",
          Remedy.owners("host update"),
          Remedy.owners("up --k3s --k3s-channel stable"),
          Remedy.owners("up --etcd VERSION"));

  private static final Remedy UNINSTALL =
      Remedy.of(
          "on your own machine, `sh install.sh --uninstall` removes this program, `%s` takes one Pi out, and `%s` deletes K3s, etcd and their data on all Pis",
          Remedy.owners("host remove HOST"), Remedy.owners("cluster destroy"));

  /**
   * Returns nothing if the line names a command, or starts with an option.
   *
   * @throws BadInput if the remedy is not one command of this program
   */
  Optional<Correction> correction() {
    List<String> words = line.words();
    if (words.isEmpty() || TypedLine.isOption(words.get(0))) {
      return Optional.empty();
    }
    CommandLine first = program.subcommands().get(words.get(0));
    if (first == null) {
      return Optional.of(atTop(words.get(0)));
    }
    CommandSpec group = first.getCommandSpec();
    if (group.subcommands().isEmpty()) {
      return Optional.empty();
    } else if (words.size() == 1) {
      throw withoutCommand(group);
    }
    String second = words.get(1);
    return group.subcommands().containsKey(second) || TypedLine.isOption(second)
        ? Optional.empty()
        : Optional.of(inGroup(group, second));
  }

  private Correction atTop(String word) {
    String cause = noCommand(word);
    if (line.words().stream().limit(2).anyMatch(OF_KUBECTL::contains)) {
      throw new BadInput(
          cause + ": this program leaves that to kubectl",
          "kubectl --kubeconfig seed/kubeconfig get pods --all-namespaces");
    } else if (Set.of("metrics", "prometheus").contains(word)) {
      throw new BadInput(cause, ConfKey.METRICS);
    } else if (word.matches("alerts?") && line.words().stream().anyMatch(TO_TRY::contains)) {
      throw new BadInput(
          cause,
          Remedy.of(
              "`%s` asks for the address, and sends a test message. So does this, without a question: %s",
              Remedy.owners("up --alert"),
              Remedy.shell(AlertState.TRY).at(Place.over("ssh root@ADDRESS-OF-A-MEMBER"))));
    } else if (line.words().equals(List.of("uninstall"))) {
      throw new BadInput(cause, UNINSTALL);
    } else if (line.words().equals(List.of("upgrade"))) {
      throw new BadInput(cause, UPGRADE);
    }
    Optional<Meaning> meaning = CommandSynonyms.ofPair(line.words()).or(this::ofFirstWord);
    if (meaning.isPresent()) {
      return to(meaning.get(), line);
    }
    List<String> known =
        Stream.concat(program.subcommands().keySet().stream(), CommandSynonyms.verbs()).toList();
    return NearestWord.nearest(CommandSynonyms.group(word), known)
        .filter(UnknownCommand::isHarmless)
        .map(meant -> new Correction(cause, line.replace(0, 1, List.of(meant))))
        .orElseGet(() -> Correction.toHelp(cause, program));
  }

  /** A verb before a group, as in `delete volume`, must not get the meaning that it has alone. */
  private Optional<Meaning> ofFirstWord() {
    List<String> words = line.words();
    CommandLine group =
        words.size() < 2 ? null : program.subcommands().get(CommandSynonyms.group(words.get(1)));
    if (group != null && !group.getSubcommands().isEmpty()) {
      throw new BadInput(
          noCommand(words.get(0) + " " + words.get(1)), commandsOf(group.getCommandSpec()));
    }
    return CommandSynonyms.ofWord(words);
  }

  private static boolean isHarmless(String word) {
    return CommandSynonyms.ofWord(List.of(word)).map(Meaning::words).orElse(List.of(word)).stream()
        .noneMatch(Main.NEVER_SUGGESTED::contains);
  }

  private Correction inGroup(CommandSpec group, String word) {
    String cause = noCommand(group.name() + " " + word);
    if (word.equals("help")) {
      return Correction.toHelp(cause, group);
    }
    Optional<Meaning> meaning = CommandSynonyms.ofPair(line.words());
    if (meaning.isPresent()) {
      return to(meaning.get(), line);
    }
    return NearestWord.nearest(word, group.subcommands().keySet())
        .filter(meant -> !Main.NEVER_SUGGESTED.contains(meant))
        .map(meant -> new Correction(cause, line.replace(1, 2, List.of(meant))))
        .orElseThrow(() -> new BadInput(cause, commandsOf(group)));
  }

  static Correction to(Meaning meaning, TypedLine line) {
    return new Correction(
        noCommand(meaning.typed()), "to " + meaning.purpose() + ": ", line.with(meaning.words()));
  }

  private static String noCommand(String words) {
    return "there is no command `%s`".formatted(SafeText.text(words));
  }

  static BadInput withoutCommand(CommandSpec group) {
    return new BadInput(Correction.nameOf(group) + " needs a command", commandsOf(group));
  }

  private static String commandsOf(CommandSpec group) {
    Collection<CommandLine> commands = group.subcommands().values();
    int width = commands.stream().mapToInt(it -> it.getCommandName().length()).max().orElseThrow();
    String row = "\n    %-" + width + "s  %s";
    Terminal column = new Terminal(Terminal.USUAL.columns() - width - 6, 1);
    StringBuilder text =
        new StringBuilder("add one of these to `%s`:".formatted(group.qualifiedName()));
    for (CommandLine command : commands) {
      List<String> lines = column.split(CommandList.summary(command));
      for (int i = 0; i < lines.size(); i++) {
        text.append(row.formatted(i == 0 ? command.getCommandName() : "", lines.get(i)));
      }
    }
    return text.toString();
  }
}
