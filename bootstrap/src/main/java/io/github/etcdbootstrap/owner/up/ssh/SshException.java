package io.github.etcdbootstrap.owner.up.ssh;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The failure of a connection to a host. Its cause and remedy come from the messages of ssh. */
public final class SshException extends HostFailure {
  private static final long serialVersionUID = 1L;

  private static final String OTHER_KEY = "REMOTE HOST IDENTIFICATION HAS CHANGED";
  private static final String REVOKED_KEY = "REVOKED HOST KEY DETECTED";
  private static final String UNKNOWN_KEY = "Host key verification failed";

  private static final String NO_ADDRESS = "Could not resolve hostname";
  private static final String TOO_MANY_KEYS = "Too many authentication failures";

  private static final String LOGIN_REJECTED = "the login as this user was rejected";

  /** Part of the message if ssh uses another host on the way, as with ProxyJump. */
  private static final String VIA_JUMP_HOST = " UNKNOWN port ";

  /** Matches messages that follow if a jump host cannot reach the host. The cause is above them. */
  private static final Pattern AFTER_JUMP_HOST_FAILURE =
      Pattern.compile(
          "kex_exchange_identification: .*|stdio forwarding failed|.*" + VIA_JUMP_HOST + ".*");

  /** Matches the message for a machine that is off. */
  private static final Pattern OFF =
      Pattern.compile("timed out|No route to host|Host is (unreachable|down)");

  /** The message for a machine whose ssh server has not started yet. */
  private static final String NO_SERVER = "Connection refused";

  /** Matches the message if this machine itself has no network. */
  private static final Pattern NO_NETWORK =
      Pattern.compile("Network (is )?(unreachable|down)|Temporary failure in name resolution");

  /** Newer servers reject connections for some minutes after failed logins. */
  private static final String REJECTED = "kex_exchange_identification";

  /** Matches a failed login. The methods that the host accepts are in parentheses. */
  private static final Pattern LOGIN_FAILED = Pattern.compile("Permission denied(?: \\((.*?)\\))?");

  /** The name and the file in which ssh looked for the key; both may differ from what was typed. */
  private static final Pattern KNOWN_AS = Pattern.compile("Host key for (\\S+) has changed");

  private static final Pattern KNOWN_IN = Pattern.compile("Offending .*key in (.+):\\d+");
  private static final Pattern DEBUGGING =
      Pattern.compile("(?m)^(debug\\d:|Authenticated to|Transferred:|Bytes per second:) .*\\R?");
  private static final String DEFAULT_FILE = "/.ssh/known_hosts";

  /**
   * Matches the progress of a download on the host, which may be the last output before the end.
   */
  private static final Pattern DOWNLOAD = Pattern.compile("\\d MB, [\\d.]+ MB/s");

  /** Matches decoration, routine messages, and those of this program on the host. */
  private static final Pattern NO_REASON =
      Pattern.compile("|@.*|Warning: Permanently added .*|\\{\".*");

  private static final int MOST_QUOTED = 5;
  private static final int LONGEST_LINE = 1000;

  private final boolean mayNeedTerminal;
  private final Reach reach;
  private final String reason;

  /** How far the connection got. */
  private enum Reach {
    NO_NETWORK,
    NO_MACHINE,
    NO_SERVER,
    /** This machine does not trust the key of the host. */
    HOST_KEY,
    /** The host takes keys, but none that ssh could use. */
    KEYS_REJECTED,

    /** The host has rejected the login for another reason. */
    REJECTED,
    FURTHER;

    static Reach ofFailedLogin(String methods) {
      return methods.contains("publickey") ? KEYS_REJECTED : REJECTED;
    }

    static Reach of(String cause) {
      if (SshException.NO_NETWORK.matcher(cause).find()) {
        return NO_NETWORK;
      } else if (OFF.matcher(cause).find()) {
        return NO_MACHINE;
      }
      return cause.contains(SshException.NO_SERVER) ? NO_SERVER : FURTHER;
    }
  }

  /**
   * @param reason why ssh has failed, in a few words
   * @param cause the message, which begins with the host
   */
  private SshException(String reason, String cause, String remedy, boolean asks, Reach reach) {
    super(cause, remedy);
    this.reason = reason;
    this.mayNeedTerminal = asks;
    this.reach = reach;
  }

  private SshException(Destination to, String reason, String remedy, boolean asks, Reach reach) {
    this(reason, to.label() + ": " + reason, remedy, asks, reach);
  }

  /** Finds the cause in the error output of ssh. */
  public static SshException of(Destination to, Commands.Outcome outcome) {
    return of(to, outcome, "check that it is on");
  }

  /**
   * Does the same for a connection that has worked. A laptop's Wi-Fi fails more often than a Pi.
   */
  public static SshException ofLostConnection(Destination to, Commands.Outcome outcome) {
    return of(to, outcome, "check the network of this machine, then that the Pi is on");
  }

  /**
   * @param firstCheck the advice if ssh's messages point to no other cause
   */
  private static SshException of(Destination to, Commands.Outcome outcome, String firstCheck) {
    String errors = DEBUGGING.matcher(outcome.err()).replaceAll("");
    if (errors.contains(REVOKED_KEY)) {
      return new SshException(
          to,
          "its host key was revoked by a lockout, so its card is a stolen one",
          "give it a new card; or, if nobody else has had it, delete its @revoked lines in the seed's known_hosts",
          false,
          Reach.HOST_KEY);
    } else if (errors.contains(OTHER_KEY)) {
      return new SshException(
          to,
          "its host key has changed: it has a new card, or it is another machine",
          "if the card is new, remove the old key: " + removeKeyCommand(to, errors),
          false,
          Reach.HOST_KEY);
    } else if (errors.contains(UNKNOWN_KEY)) {
      return new SshException(
          to,
          "its host key is not known on this machine",
          "log in once and say yes: ssh " + to.login(),
          true,
          Reach.HOST_KEY);
    }
    Matcher failedLogin = LOGIN_FAILED.matcher(errors);
    if (failedLogin.find()) {
      String before = errors.substring(0, errors.lastIndexOf('\n', failedLogin.start()) + 1);
      String methods = Optional.ofNullable(failedLogin.group(1)).orElse("password");
      return new SshException(
          LOGIN_REJECTED,
          to.label() + ": " + LOGIN_REJECTED + quoted(messages(before)),
          SshReasons.remedy(errors).orElse(loginRemedy(to, methods)),
          true,
          Reach.ofFailedLogin(failedLogin.group()));
    } else if (errors.contains(TOO_MANY_KEYS)) {
      return new SshException(
          "too many keys",
          to.label() + " ended the login because your ssh offered too many keys",
          "set the right key for it in ~/.ssh/config: IdentityFile FILE, IdentitiesOnly yes",
          false,
          Reach.REJECTED);
    }
    List<String> messages = messages(errors);
    String cause = cause(messages);
    List<String> others = new ArrayList<>(messages);
    others.removeIf(cause::equals);
    if (errors.contains(VIA_JUMP_HOST)) {
      others.removeIf(AFTER_JUMP_HOST_FAILURE.asMatchPredicate());
    }
    // ssh ends its message with the system's error, as in `… port 22: No route to host`.
    return new SshException(
        cause.replaceFirst(".*: ", ""),
        to.label() + " cannot be reached: " + cause.replaceFirst("^ssh: ", "") + quoted(others),
        SshReasons.remedy(errors).orElse(remedy(cause, errors, firstCheck) + to.login()),
        false,
        Reach.of(cause));
  }

  /** Returns the lines of ssh's output that may tell a reason. */
  private static List<String> messages(String errors) {
    return errors
        .lines()
        .map(SafeText::printable)
        .map(String::strip)
        .filter(line -> !NO_REASON.matcher(line).matches() && !DOWNLOAD.matcher(line).find())
        .toList();
  }

  /** Returns the last messages as an addition to a cause. Earlier ones are a banner or progress. */
  private static String quoted(List<String> messages) {
    return messages.isEmpty()
        ? ""
        : messages.stream()
            .skip(Math.max(0, messages.size() - MOST_QUOTED))
            .map(line -> SafeText.text(line, LONGEST_LINE))
            .collect(Collectors.joining("; ", " (ssh also said: ", ")"));
  }

  private static String remedy(String cause, String errors, String firstCheck) {
    if (Reach.of(cause) == Reach.NO_NETWORK) {
      return "check the network of this machine, and that this works: ssh ";
    } else if (cause.contains(NO_ADDRESS)) {
      return "this machine cannot find that name: use the host's address instead of ";
    } else if (errors.contains(VIA_JUMP_HOST)) {
      return "check that it and the jump host are on, and that this works: ssh ";
    }
    return errors.contains(REJECTED)
        ? "after failed logins wait a few minutes; then check that this works: ssh "
        : firstCheck + ", and that this works: ssh ";
  }

  /** Returns the last message, or the one above it if a jump host failed. */
  private static String cause(List<String> messages) {
    String last = messages.isEmpty() ? "the connection ended" : messages.get(messages.size() - 1);
    return AFTER_JUMP_HOST_FAILURE.matcher(last).matches()
        ? messages.stream()
            .filter(line -> !AFTER_JUMP_HOST_FAILURE.matcher(line).matches())
            .findFirst()
            .orElse(last)
        : last;
  }

  /**
   * Reports a host that did not answer in time after the connection was made. It may wait for a key
   * press, or this machine for a touch of the security key.
   */
  static SshException timedOut(Destination to, Duration after, String errors) {
    String limit = "within %d s".formatted(after.toSeconds());
    return new SshException(
        "no answer " + limit,
        to.label()
            + " did not respond "
            + limit
            + quoted(messages(DEBUGGING.matcher(errors).replaceAll(""))),
        "see whether it waits for you: ssh %s true".formatted(to.login()),
        false,
        Reach.FURTHER);
  }

  private static String removeKeyCommand(Destination to, String errors) {
    String file =
        first(KNOWN_IN, errors)
            .filter(name -> !name.endsWith(DEFAULT_FILE))
            .map(name -> " -f " + Shell.quote(name))
            .orElse("");
    return "ssh-keygen -R " + Shell.quote(first(KNOWN_AS, errors).orElse(to.host())) + file;
  }

  private static Optional<String> first(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
  }

  /**
   * Says how to make the login work.
   *
   * @param methods the login methods that the host accepts
   */
  private static String loginRemedy(Destination to, String methods) {
    String otherUser = to.user().isPresent() ? "" : ", or name the user: root@" + to.host();
    String ownKey =
        "if your key has a passphrase or a name of its own: eval \"$(ssh-agent)\"; ssh-add FILE. Otherwise ";
    if (methods.contains("password") || methods.contains("keyboard")) {
      return ownKey
          + "copy it there: ssh-copy-id %s (ssh-keygen generates one)".formatted(to.sshArguments())
          + otherUser;
    }
    return ownKey
        + "add it to .ssh/authorized_keys of %s, from a machine that can log in or at the Pi's own keyboard"
            .formatted(to.user().orElse("your user"))
        + otherUser;
  }

  /** Returns why ssh has failed in a few words, without the host. */
  public String reason() {
    return reason;
  }

  /** Returns true if nothing answers there, as while a machine starts. */
  public boolean mayBeStarting() {
    return reach == Reach.NO_MACHINE || reach == Reach.NO_SERVER;
  }

  /** Returns true if there is no sign of a machine at that address. */
  public boolean isSilent() {
    return reach == Reach.NO_NETWORK || reach == Reach.NO_MACHINE;
  }

  /** Returns true if the host has rejected the login. sshd locks out a client that keeps trying. */
  public boolean isRejected() {
    return reach == Reach.KEYS_REJECTED || reach == Reach.REJECTED;
  }

  /** Returns true if the host has answered, and only the login has failed. */
  public boolean isAlive() {
    return reach == Reach.HOST_KEY || isRejected();
  }

  /** Returns true if the host may accept a key once its passphrase is typed. */
  boolean mayNeedPassphrase() {
    return reach == Reach.KEYS_REJECTED;
  }

  /** Returns true if the login may succeed once ssh can ask the owner on a terminal. */
  public boolean mayNeedTerminal() {
    return mayNeedTerminal;
  }
}
