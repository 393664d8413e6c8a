package io.github.etcdbootstrap.cli;

import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.owner.command.CheckedCommand;
import io.github.etcdbootstrap.owner.command.FleetCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;

/**
 * Checks the advice in all output that tests capture: each command of this program parses, and is
 * offered where it can be typed. No message names a Java exception, except for an internal error.
 * The commands that were seen are listed in `target/printed-commands`.
 */
public final class PrintedAdvice {
  private static final Path SEEN = Path.of("target", "printed-commands");
  private static final Map<String, Optional<String>> PARSED = new ConcurrentHashMap<>();

  /** The program's name or path, and the rest of its clause. */
  private static final Pattern MENTION =
      Pattern.compile(
          "(?:(?<![\\w/.-])etcd-bootstrap|/bin/etcd-bootstrap|-jar \\S*etcd-bootstrap\\.jar)"
              + "(?=((?: (?:'[^'\\n]*'|[^\\s'\"`;,()&|#>]|,(?=\\S))++)+))");

  /** The first word after a command that belongs to the sentence again. */
  private static final Pattern PROSE =
      Pattern.compile(
          "[.:]( |$)| (on|there|here|again|first|and|or|then|to|in|with|which|if|once|from|for|does|prints|shows)\\b(?<!--volume-copies on)");

  private static final Pattern STRAY_OPTION =
      Pattern.compile("^[^.:]*(?<!with|without|add) --[a-z]");
  private static final Pattern NEEDS_SSH = Pattern.compile("(card|up|host|cluster|volume)\\b.*");
  private static final Pattern NEEDS_PI =
      Pattern.compile("(apply|plan|verify|leave|k3s|defrag|restore)\\b.*");
  private static final Pattern NAMES_LAPTOP =
      Pattern.compile("your own machine|machine that has the seed");
  private static final Pattern NAMES_PI = Pattern.compile("\\b[Oo]n\\s+(?!your)\\S+|\\bthere\\b");
  private static final Pattern ADMITS_SSH = Pattern.compile("needs `up`|(have|[Ww]ith|needs?) ssh");
  private static final Pattern EXCEPTION =
      Pattern.compile("\\b([A-Z][A-Za-z]+Exception|java\\.lang\\.\\w+Error)\\b");

  /** A line in one of the JVM's lists of classes. */
  private static final Pattern LOADED_CLASS =
      Pattern.compile("^@lambda|^[\\w$]+(/[\\w$]+)+( id: .*)?$| source: ");

  /**
   * The progress lines of a terminal, which are erased again. They are split and cut to fit the
   * screen, also within a command. A run that was killed may end in the middle of them.
   */
  private static final String LIVE_LINES = "(?s)\\e\\[\\?7l.*?(\\e\\[\\?7h|\\z)";

  /**
   * `status --watch` wraps and cuts the advice of `status` too, at a place that depends on the
   * JAR's path.
   */
  private static final String WATCH_SCREEN = "(?s)\\e\\[\\?1049h.*?(\\e\\[\\?1049l|\\z)";

  /** A terminal adds a carriage return, also to the one that `status --watch` prints. */
  private static final String TERMINAL_LINE_END = "\r+\n";

  private PrintedAdvice() {}

  /** Checks output whose reader is not known. */
  public static void check(String output) {
    check(output, Optional::empty);
  }

  public static void check(String output, Reader reader) {
    check(output, () -> Optional.of(reader));
  }

  /**
   * @param reader is only asked for a command that does not work everywhere
   */
  public static void check(String output, Supplier<Optional<Reader>> reader) {
    List<String> mistakes = mistakes(output, reader);
    if (!mistakes.isEmpty()) {
      throw new AssertionError(
          "wrong advice:\n%s\nin:\n%s".formatted(String.join("\n", mistakes), output));
    }
  }

  static List<String> mistakes(String output, Supplier<Optional<Reader>> reader) {
    List<String> mistakes = new ArrayList<>();
    boolean isHelp = output.contains("Usage: ");
    boolean isInternalError = output.contains("a bug in etcd-bootstrap");
    if (isHelp || isInternalError) {
      return mistakes;
    }
    String above = "";
    for (String line :
        output
            .replaceAll(LIVE_LINES, "")
            .replaceAll(WATCH_SCREEN, "")
            .replaceAll(TERMINAL_LINE_END, "\n")
            .replaceAll("\\e\\[[0-9;?]*[a-zA-Z]", "")
            .lines()
            .filter(LOADED_CLASS.asPredicate().negate())
            .toList()) {
      EXCEPTION
          .matcher(line)
          .results()
          .forEach(name -> mistakes.add("a Java exception: " + name.group()));
      Matcher mention = MENTION.matcher(line);
      while (mention.find()) {
        String before = line.substring(0, mention.start());
        // A command on a line of its own, or after a line break of a terminal, belongs to the words
        // above.
        String context = line.startsWith(MessageText.TO_DO) ? line : above + " " + line;
        new Mention(before, mention.group(1), context)
            .mistake(reader)
            .ifPresent(why -> mistakes.add(why + ": " + line.strip()));
      }
      above = line;
    }
    return mistakes;
  }

  /**
   * @param clause the words after the program's name, with a space in front
   */
  private record Mention(String before, String clause, String context) {
    Optional<String> mistake(Supplier<Optional<Reader>> reader) {
      Matcher prose = PROSE.matcher(clause);
      int end = prose.find() ? prose.start() : clause.length();
      String command = clause.substring(0, end).strip();
      if (STRAY_OPTION.matcher(clause.substring(end)).find()) {
        return Optional.of("an option follows the sentence, not the command");
      } else if (!isOffered(command)) {
        return Optional.empty();
      }
      Optional<String> rejection = PARSED.computeIfAbsent(command, PrintedAdvice::rejection);
      return rejection.isPresent() ? rejection : wrongPlace(command, reader);
    }

    /**
     * Returns false where the name is the subject of a sentence, or a cause quotes what was typed.
     */
    private boolean isOffered(String command) {
      String first = command.split(" ")[0];
      boolean isQuoted = before.matches("(error: `?|\\$ )(java )?");
      boolean looksLikeCommand = Main.COMMANDS.contains(first) || first.startsWith("--");
      return !command.isEmpty()
          && !isQuoted
          && (looksLikeCommand || before.matches(" *do: (.*: )?(java )?"));
    }

    private Optional<String> wrongPlace(String command, Supplier<Optional<Reader>> reader) {
      boolean isOverSsh = before.matches(".*\\bssh (-\\S+ )*\\S+ (doas |sudo )?'?/usr/local");
      if (command.endsWith("--help")) {
        return Optional.empty();
      } else if (NEEDS_SSH.matcher(command).matches()) {
        return isOverSsh
            ? Optional.of("it would run on a Pi")
            : reader.get().flatMap(this::lacksSsh);
      }
      boolean lacksPlace =
          NEEDS_PI.matcher(command).matches() && !isOverSsh && !NAMES_PI.matcher(context).find();
      if (lacksPlace && reader.get().equals(Optional.of(Reader.LAPTOP))) {
        return Optional.of("it only works on a Pi");
      }
      return Optional.empty();
    }

    private Optional<String> lacksSsh(Reader reader) {

      if (!reader.usesUp() && !ADMITS_SSH.matcher(context).find()) {
        return Optional.of("it needs ssh, which the owner of a %s may lack".formatted(reader));
      } else if (reader.isOnPi() && !NAMES_LAPTOP.matcher(context).find()) {
        return Optional.of("it does not work on a Pi");
      }
      return Optional.empty();
    }
  }

  private static Optional<String> rejection(String command) {
    Unchecked.of(
        () ->
            Files.writeString(
                SEEN, command + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND));
    try {
      List<String> words = Shell.split(command.replaceAll("SECONDS|<hidden>", "300"));
      List<String> needed = Main.COMMANDS.stream().filter(words.get(0)::equals).toList();
      List<CommandLine> parsed =
          Main.commandLine(null, needed)
              .parseArgs(words.toArray(String[]::new))
              .asCommandLineList();
      if (parsed.get(parsed.size() - 1).getCommand() instanceof FleetCommand onPis) {
        CheckedCommand.check(onPis);
      }
      return Optional.empty();
    } catch (CommandLine.ParameterException | BadInput e) {
      return Optional.of("`%s` is rejected (%s)".formatted(command, e.getMessage()));
    }
  }
}
