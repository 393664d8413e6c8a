package io.github.etcdbootstrap.cli;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The completion of Pis, volumes and other values that the parser has no list of. */
final class NameCompletion {
  private static final String ASK = "etcd-bootstrap " + CompletionNames.COMMAND + " ";

  /** The command that prints the values for each label in the help. WORDS is the typed line. */
  private static final Map<String, String> SOURCES =
      Map.of(
          "HOST", ASK + CompletionNames.PIS + " WORDS",
          "MEMBER", ASK + CompletionNames.PIS + " WORDS",
          "NAME[=ADDRESS]", ASK + CompletionNames.PIS + " WORDS",
          "NAMESPACE/CLAIM", ASK + CompletionNames.VOLUMES + " WORDS",
          "WHERE", "printf '%s\\n' on elsewhere off",
          "CHANNEL", "printf '%s\\n' stable latest");

  private NameCompletion() {}

  /** An argument or option of a command, and the command that prints its values. */
  private record Place(List<String> command, Optional<String> option, String source) {
    /** Returns a pattern for the words before the cursor, with a space around each. */
    String pattern() {
      return "*' %s '*%s"
          .formatted(String.join(" ", command), option.map("'%s '"::formatted).orElse(""));
    }
  }

  private static Stream<CommandSpec> all(CommandSpec command) {
    return Stream.concat(
        Stream.of(command),
        command.subcommands().values().stream().flatMap(below -> all(below.getCommandSpec())));
  }

  private static Stream<Place> places(CommandLine program) {
    return all(program.getCommandSpec())
        .flatMap(
            command ->
                command.args().stream()
                    .filter(argument -> !argument.hidden() && argument.arity().max() > 0)
                    .filter(argument -> SOURCES.containsKey(argument.paramLabel()))
                    .map(argument -> place(command, argument)));
  }

  private static Place place(CommandSpec command, ArgSpec argument) {
    return new Place(
        Correction.path(command),
        argument instanceof OptionSpec option
            ? Optional.of(option.longestName())
            : Optional.empty(),
        SOURCES.get(argument.paramLabel()));
  }

  /** Returns a function that offers these values, and leaves all else to picocli's. */
  static String bash(CommandLine program) {
    String otherOptions =
        all(program.getCommandSpec())
            .flatMap(command -> command.options().stream())
            .filter(option -> option.arity().max() > 0)
            .map(option -> "*' %s '".formatted(option.longestName()))
            .distinct()
            .collect(Collectors.joining(" | "));
    return """

        function _complete_etcd-bootstrap_names() {
          local typed=${COMP_WORDS[COMP_CWORD]} before=' ' names='' i
          for ((i = 1; i < COMP_CWORD; i++)); do before="$before${COMP_WORDS[i]} "; done
          [[ $typed == -* ]] || case $before in
        %s    %s) ;;
        %s  esac
          if [[ -z $names ]]; then
            _complete_etcd-bootstrap "$@"
          else
            COMPREPLY=($(compgen -W "$names" -- "$typed"))
          fi
        }
        complete -F _complete_etcd-bootstrap_names -o default etcd-bootstrap
        """
        .formatted(
            cases(places(program).filter(place -> place.option.isPresent())),
            otherOptions,
            cases(places(program).filter(place -> place.option.isEmpty())));
  }

  private static String cases(Stream<Place> places) {
    return places
        .map(
            place ->
                "    %s) names=$(%s 2>/dev/null) ;;\n"
                    .formatted(
                        place.pattern(), place.source.replace("WORDS", "\"${COMP_WORDS[@]}\"")))
        .collect(Collectors.joining());
  }

  static String fish(CommandLine program) {
    return places(program)
        .map(
            place ->
                "complete -c etcd-bootstrap -n '%s' %s -a \"(%s 2>/dev/null)\"\n"
                    .formatted(
                        place.command.stream()
                            .map("__fish_seen_subcommand_from "::concat)
                            .collect(Collectors.joining("; and ")),
                        place.option.map(name -> "-x -l " + name.substring(2)).orElse("-f"),
                        place.source.replace("WORDS", "(commandline -opc)")))
        .collect(Collectors.joining());
  }
}
