package io.github.etcdbootstrap.core.text;

import io.github.etcdbootstrap.core.text.RemedyPart.Command;
import io.github.etcdbootstrap.core.text.RemedyPart.Condition;
import io.github.etcdbootstrap.core.text.RemedyPart.Words;

/**
 * Spells remedies so that their reader can type the commands.
 *
 * @param seed the option that names the seed of this run, with a space in front, if it is needed
 */
public record RemedyPrinter(Reader reader, String seed, Start start) {
  public static final String NAME = "etcd-bootstrap";
  public static final String LAUNCHER = "/usr/local/bin/" + NAME;

  /** Spells the remedies in logs and exceptions, which are read at another time or place. */
  public static final RemedyPrinter PLAIN = new RemedyPrinter(Reader.LAPTOP, "", Start.BY_NAME);

  /**
   * How this program is started on this machine.
   *
   * @param command the program's name, or `java -jar` with its file
   * @param isOnHost whether this machine could be a member's Pi
   * @param isInstalled whether this Pi has the program under its name
   */
  public record Start(String command, boolean isOnHost, boolean isInstalled) {
    public static final Start BY_NAME = new Start(NAME, false, false);
  }

  /** Returns a printer for the same reader that calls this program by its name, as JSON does. */
  public RemedyPrinter byName() {
    return new RemedyPrinter(reader, seed, Start.BY_NAME);
  }

  public String text(Remedy remedy) {
    StringBuilder text = new StringBuilder();
    for (RemedyPart part : remedy.forReader(reader).parts()) {
      if (part instanceof Words words) {
        text.append(words.text());
      } else if (part instanceof Condition condition) {
        text.append(condition.text());
      } else {
        text.append(line((Command) part));
      }
    }
    return text.toString();
  }

  /** Returns a command as the reader has to type it. */
  public String line(Command command) {
    return switch (command.kind()) {
      case OWNERS -> onOwnersMachine(command.line());
      case PROGRAM -> onPi(command);
      case WITH_SEED -> onPi(command) + seed;
      case SHELL -> inShell(command);
    };
  }

  /** The path of a Pi's JAR or seed is of no use on the owner's machine. */
  private String onOwnersMachine(String line) {
    if (reader.isOnPi()) {
      return NAME + " " + line;
    }
    boolean namesSeed = (line + " ").contains(" --seed ");
    return start.command() + " " + line + (namesSeed ? "" : seed);
  }

  private String onPi(Command command) {
    String line = command.line();
    boolean isOverSsh = command.place().ssh().isPresent();
    if (line.isEmpty() && isOverSsh) {
      return "`%s`, which works".formatted(onOwnersMachine("up"));
    } else if (line.isEmpty()) {
      return start.isOnHost() ? start.command() : NAME;
    } else if (isOverSsh) {
      // The PATH of ssh may lack the launcher.
      return command.place().ssh().get() + " " + LAUNCHER + " " + line;
    }
    boolean worksWithoutStick = line.equals("status") && start.isOnHost() && start.isInstalled();
    boolean isForAnotherMachine = !start.isOnHost() && command.place().member().isPresent();
    return (worksWithoutStick || isForAnotherMachine ? NAME : start.command()) + " " + line;
  }

  private static String inShell(Command command) {
    String line = command.line();
    if (command.place().ssh().isEmpty()) {
      return line;
    }
    String ssh = command.place().ssh().get();
    if (line.matches("[\\w./@ -]+")) {
      return ssh + " " + line;
    }
    // doas and sudo would make only the first command of the line root.
    boolean isRoot = ssh.matches("ssh \\S+");
    String escaped = line.replaceAll("[\"$`\\\\]", "\\\\$0");
    return ssh + " " + Shell.quote(isRoot ? line : "sh -c \"%s\"".formatted(escaped));
  }
}
