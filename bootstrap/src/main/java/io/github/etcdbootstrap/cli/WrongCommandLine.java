package io.github.etcdbootstrap.cli;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.command.ForeignLine;
import io.github.etcdbootstrap.owner.command.K3supOptions;
import io.github.etcdbootstrap.owner.command.SshOptions;
import io.github.etcdbootstrap.owner.command.UpCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Explains a line that the parser has refused. It corrects one mistake after the other until the
 * parser accepts the line, and shows the first mistake with the last line.
 *
 * @param program has all commands, and runs none
 */
record WrongCommandLine(CommandLine program, boolean isOnPi) {
  private static final int MOST_MISTAKES = 6;

  /** The commands that are of no use on a Pi. */
  private static final Set<String> ONLY_FOR_OWNER = Set.of("up", "host", "cluster", "volume");

  BadInput explain(ParameterException refusal, List<String> arguments) {
    CommandSpec command = refusal.getCommandLine().getCommandSpec();
    // `-plan` lacks a dash, and is not the `-p` of ssh.
    boolean isUp =
        command.userObject() instanceof UpCommand
            && arguments.stream().noneMatch(word -> command.optionsMap().containsKey("-" + word));
    CommandSpec up = program.getSubcommands().get("up").getCommandSpec();
    ForeignLine foreign = ForeignLine.of(arguments, up);
    try {
      return K3supOptions.explain(foreign, isUp, up, words -> TypedLine.of(words).text())
          .or(() -> isUp ? SshOptions.explain(foreign) : Optional.empty())
          .orElseGet(() -> corrected(TypedLine.of(arguments), refusal));
    } catch (BadInput withoutCommand) {
      return withoutCommand;
    }
  }

  private BadInput corrected(TypedLine typed, ParameterException refusal) {
    Correction first = correction(typed).orElseGet(() -> ofParser(refusal, typed));
    TypedLine line = first.line();
    Optional<String> lead = first.lead();
    for (int mistakes = 1; mistakes < MOST_MISTAKES; mistakes++) {
      Optional<Correction> next = correction(line);
      if (next.isEmpty() || next.get().line().equals(line)) {
        break;
      }
      line = next.get().line();
      lead = next.get().lead().isPresent() ? next.get().lead() : lead;
    }
    if (isOnPi && !isOnlyForOwner(typed)) {
      line = Counterparts.onPi(line).orElse(line);
    }
    boolean isElsewhere = isOnPi && isOnlyForOwner(line);
    return new BadInput(
        first.cause(),
        Remedy.of(
            "%s%s%s", isElsewhere ? "on your own machine, " : "", lead.orElse(""), line.text()));
  }

  private static boolean isOnlyForOwner(TypedLine line) {
    return line.words().stream().limit(1).anyMatch(ONLY_FOR_OWNER::contains);
  }

  private Optional<Correction> correction(TypedLine line) {
    Optional<Correction> ofCommand =
        new UnknownCommand(program.getCommandSpec(), line).correction();
    if (ofCommand.isPresent()) {
      return ofCommand;
    }
    try {
      program.parseArgs(line.arguments().toArray(String[]::new));
      return Optional.empty();
    } catch (ParameterException refusal) {
      return Optional.of(ofParser(refusal, line));
    }
  }

  private static Correction ofParser(ParameterException refusal, TypedLine line) {
    CommandSpec command = refusal.getCommandLine().getCommandSpec();
    Optional<Correction> unknown = firstUnknown(refusal, line);
    if (unknown.isPresent()) {
      return unknown.get();
    } else if (refusal instanceof MissingParameterException missing) {
      return missing(command, missing.getMissing().get(0), line);
    } else if (refusal instanceof OverwrittenOptionException twice) {
      throw new BadInput(nameOf(twice.getOverwritten()) + " is given twice", "give it only once");
    } else if (refusal.getArgSpec() instanceof OptionSpec option && refusal.getValue() != null) {
      throw wrongValue(option, refusal);
    }
    return Correction.toHelp(Correction.nameOf(command) + " cannot read these arguments", command);
  }

  /** Corrects the first word that the parser could not place, even if it complains of another. */
  private static Optional<Correction> firstUnknown(ParameterException refusal, TypedLine line) {
    CommandSpec command = refusal.getCommandLine().getCommandSpec();
    List<String> unknown =
        refusal instanceof UnmatchedArgumentException unmatched
            ? unmatched.getUnmatched()
            : refusal.getCommandLine().getUnmatchedArguments();
    return IntStream.range(Correction.path(command).size(), line.words().size())
        .filter(index -> !unknown.isEmpty() && line.words().get(index).equals(unknown.get(0)))
        .mapToObj(
            index ->
                TypedLine.isOption(line.words().get(index))
                    ? new UnknownOption(command, line, index).correction()
                    : extraWord(command, line, index))
        .findFirst();
  }

  private static Correction extraWord(CommandSpec command, TypedLine line, int index) {
    String word = line.words().get(index);
    List<String> path = Correction.path(command);
    String cause =
        "%s takes no %sargument, but got `%s`"
            .formatted(
                Correction.nameOf(command),
                command.positionalParameters().isEmpty() ? "" : "further ",
                SafeText.text(word));
    Optional<CommandSynonyms.Meaning> other =
        CommandSynonyms.ofPair(line.words())
            .filter(meant -> Collections.indexOfSubList(meant.words(), path) != 0);
    if (command.findOption("--" + word) != null && !Main.NEVER_SUGGESTED.contains("--" + word)) {
      return new Correction(cause, line.replace(index, index + 1, List.of("--" + word)));
    } else if (other.isPresent()) {
      Correction meant = UnknownCommand.to(other.get(), line);
      return path.size() == 1 ? meant : new Correction(cause, meant.lead(), meant.line());
    } else if (!command.positionalParameters().isEmpty()) {
      return new Correction(
          cause, "name one at a time: ", line.replace(index, index + 1, List.of()));
    } else if (Correction.isReadOnly(command)) {
      // Any other command might do more without the word than was meant.
      return new Correction(cause, line.replace(index, index + 1, List.of()));
    }
    return Correction.toHelp(cause, command);
  }

  private static Correction missing(CommandSpec command, ArgSpec argument, TypedLine line) {
    List<String> words = new ArrayList<>(line.arguments());
    String needed = argument.paramLabel();
    String cause = Correction.nameOf(command) + " needs " + needed;
    if (argument instanceof OptionSpec option) {
      int typed = words.lastIndexOf(option.longestName());
      if (typed >= 0) {
        words.add(typed + 1, needed);
        throw new BadInput(option.longestName() + " needs a value", TypedLine.of(words).text());
      }
      words.add(option.longestName());
      cause = Correction.nameOf(command) + " needs " + option.longestName();
    }
    words.add(needed);
    return new Correction(cause, TypedLine.of(words));
  }

  /** The program's own converters say what they expect. */
  private static BadInput wrongValue(OptionSpec option, ParameterException refusal) {
    String expected;
    if (option.converters().length > 0) {
      expected = refusal.getCause().getMessage();
    } else if (option.completionCandidates() != null) {
      expected = "one of " + String.join(", ", option.completionCandidates());
    } else {
      expected = option.arity().max() == 0 ? "the option alone" : "a whole number";
    }
    return new BadInput(
        "%s does not take `%s`".formatted(option.longestName(), SafeText.text(refusal.getValue())),
        "write " + expected);
  }

  private static String nameOf(ArgSpec argument) {
    return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
  }
}
