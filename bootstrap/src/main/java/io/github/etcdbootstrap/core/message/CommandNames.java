package io.github.etcdbootstrap.core.message;

import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adapts the commands in messages to the place where they are read. All messages call this program
 * `etcd-bootstrap`. On the owner's machine it may have to be started with `java -jar`, and commands
 * for a Pi need an ssh in front of them.
 *
 * @param run replaces the name after the word `run`
 * @param command replaces the name before one of its commands, such as `status`
 * @param login the ssh command that opens a shell on the host, for its other commands; empty if the
 *     reader is already there
 */
public record CommandNames(String run, String command, String login) {
  private static final String NAME = Layout.LAUNCHER.name();

  /** The commands for the owner's machine, in the order of the help. Some also work on a Pi. */
  public static final String OWNERS_COMMANDS =
      "card|up|status|host|cluster|volume|report|snapshot|seed|certs|lab|bake";

  /** All commands, in the order of the help. */
  public static final String COMMANDS =
      OWNERS_COMMANDS + "|apply|plan|verify|leave|k3s|defrag|restore";

  /**
   * The program's name where it is meant as a command, not as a part of a path or the name of the
   * service.
   */
  private static final Pattern TYPED =
      Pattern.compile(
          "(?<![\\w./-]|on each: )%1$s(?= (?:%2$s|--help|--version)(?!\\w))|(?<=\\b[Rr]un )(%1$s)\\b(?![./-])"
              .formatted(NAME, COMMANDS));

  /** The commands that need ssh or the CA's key, so that a Pi's message cannot mean that Pi. */
  private static final Pattern ONLY_FOR_OWNER =
      Pattern.compile(" (card|up|host|cluster|volume|seed|certs)\\b");

  /** Returns the names for messages that this machine prints for its own user. */
  public static CommandNames here() {
    String command = Program.command();
    // If this machine cannot be a host, "run etcd-bootstrap" refers to a host, where it has its
    // short name.
    return new CommandNames(Program.isOnHost() ? command : NAME, command, "");
  }

  /**
   * Returns the names for messages of a host that are shown on the owner's machine.
   *
   * @param ssh the command to type before a command for that host
   */
  public static CommandNames viaSsh(String ssh) {
    return new CommandNames(
        "`" + Program.command() + " up`, which works",
        ssh + " " + Layout.LAUNCHER,
        // A login shell makes sure that root's own settings apply.
        ssh.replaceFirst("^ssh (?:-t )?(\\S+) (\\S+)$", "ssh -t $1 $2 sh -l"));
  }

  /** Replaces the commands in a text. */
  public String rewrite(String text) {
    return TYPED.matcher(text).replaceAll(found -> Matcher.quoteReplacement(nameAt(found, text)));
  }

  /**
   * On a Pi, the path of this JAR is of no use on the owner's machine, or once the stick is out.
   */
  private String nameAt(MatchResult found, String text) {
    if (found.group(1) != null) {
      return run;
    }
    if (!login.isEmpty() && ONLY_FOR_OWNER.matcher(text.substring(found.end())).lookingAt()) {
      return Program.command();
    }
    boolean isReadOnPi = login.isEmpty() && Program.isOnHost();
    boolean needsNoJar =
        text.substring(0, found.start()).endsWith("your own machine: ")
            || text.startsWith(" status", found.end()) && Program.isInstalled();
    return isReadOnPi && needsNoJar ? NAME : command;
  }

  /**
   * Adapts a text with a command for a host. A command for this host's shell stays as it is, and
   * its line ends with the way to get there. One that changes the host's copy of the seed is typed
   * where the seed is.
   */
  public String rewrite(String text, Optional<Remedy.HostCommand> typed) {
    boolean needsShell =
        typed.isPresent()
            && typed.get().member().isEmpty()
            && !typed.get().line().contains(Layout.PRIVATE_SEED.value());
    if (!needsShell || login.isEmpty()) {
      return rewrite(text);
    }
    int end = (text + "\n").indexOf('\n');
    return text.substring(0, end) + "   # there: " + login + rewrite(text.substring(end));
  }

  public String rewrite(Remedy remedy) {
    return rewrite(remedy.text(), remedy.command());
  }
}
