package io.github.etcdbootstrap.owner.up.ssh;

import com.google.errorprone.annotations.CheckReturnValue;
import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.message.LiveLines;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.files.SshSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The connection to a host. The first session keeps it open, and all commands share it. */
final class SshConnection implements RemoteHost {
  private static final Duration SHORT = Duration.ofSeconds(10);
  private static final Duration PASSWORD_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration LONGEST = Duration.ofDays(1);
  private static final String READY = "etcd-bootstrap is connected:";

  /**
   * Follows {@link #READY} if the user needs a password to become root. After it comes the folder
   * through which the scripts `hold` and `ask` work together.
   */
  private static final String ASK = "ask ";

  private static final String ON_TERMINAL = "exec \"$@\" <\"$0\" >\"$0\" 2>&1";

  /**
   * Matches the debugging messages that name the accepted key. Releases before 7.9 have them in
   * another form.
   */
  private static final Pattern ACCEPTED_KEY =
      Pattern.compile("(?:Server accepts key|input_userauth_pk_ok): .*(SHA256:[A-Za-z0-9+/]+).*");

  private static final Pattern LOGIN_BY_KEY =
      Pattern.compile("Authentication succeeded \\(publickey\\)|using \"publickey\"");

  /** The exit code of ssh if the connection fails. Commands on a host hardly ever use it. */
  private static final int CONNECTION_FAILED = 255;

  private final Commands commands;
  private final String terminal;
  private final Duration patience;
  private final Destination to;
  private final String socket;
  private final BiConsumer<Destination, Duration> onCommand;

  /** The options of this connection. The first one of a kind counts. */
  private final List<String> options;

  /** What ssh has printed so far, which may say what it is waiting for. */
  private final StringBuffer errors = new StringBuffer();

  private boolean mayAsk;
  private CompletableFuture<Commands.Outcome> ended = new CompletableFuture<>();

  /** The thread that waits for the first session. */
  private final CompletableFuture<Thread> holder = new CompletableFuture<>();

  /** The answer of the script `hold`. */
  private final CompletableFuture<String> ready = new CompletableFuture<>();

  /** The command that makes the user root there; empty if the user is root, or cannot become it. */
  private String becomeRoot = "";

  /**
   * @param terminal the terminal on which ssh and sudo ask questions
   * @param patience how long to wait for a host after a login
   * @param socket the path of the socket that all sessions share
   * @param onCommand receives the timeout of the login, and of each command
   */
  SshConnection(
      Commands commands,
      String terminal,
      Duration patience,
      Destination to,
      String socket,
      List<String> options,
      BiConsumer<Destination, Duration> onCommand) {
    this.commands = commands;
    this.terminal = terminal;
    this.patience = patience;
    this.to = to;
    this.socket = socket;
    this.options = options;
    this.onCommand = onCommand;
  }

  void open(boolean isAsking) {
    mayAsk = isAsking;
    ended = HostTasks.start(this::hold);
    CompletableFuture<Object> begun = CompletableFuture.anyOf(ready, ended);
    if (!mayAsk) {
      onCommand.accept(to, patience);
      begun.completeOnTimeout("", patience.toMillis(), TimeUnit.MILLISECONDS);
    }
    begun.join();
    if (!ready.isDone()) {
      throw ended.isDone()
          ? SshException.of(to, ended.join())
          : SshException.timedOut(to, patience, errors.toString());
    }
    if (!needsPassword()) {
      becomeRoot = ready.join();
    } else if (mayAsk) {
      askForPassword(ready.join().substring(ASK.length()));
    }
  }

  @Override
  public String rootCommand() {
    // A user who needed a password will have to type it again, which takes a terminal (-t).
    boolean asksAgain = ready.join().startsWith(ASK);
    return (asksAgain ? "ssh -t " : "ssh ")
        + to.login()
        + (asksAgain ? " doas" : becomeRoot.isEmpty() ? "" : " " + becomeRoot);
  }

  @Override
  public boolean needsPassword() {
    return becomeRoot.isEmpty() && ready.join().startsWith(ASK);
  }

  /** Lets doas or sudo on the host ask for the password on this terminal. */
  private void askForPassword(String folder) {
    List<String> words = new ArrayList<>(List.of("sh", "-c", ON_TERMINAL, terminal));
    words.addAll(besides("-tt", HostScript.ASK.line(List.of(folder))));
    if (run(PASSWORD_TIMEOUT, CommandInput.OPEN, OutputListener.NONE, words).succeeded()) {
      becomeRoot = "sh " + folder + "/as";
    }
  }

  @CheckReturnValue
  private Commands.Outcome hold() {
    holder.complete(Thread.currentThread());
    List<String> arguments = new ArrayList<>(options);
    arguments.addAll(List.of("-T", "-M", "-S", socket, "-oBatchMode=" + (mayAsk ? "no" : "yes")));
    arguments.addAll(List.of(to.login(), HostScript.HOLD.line(List.of())));
    OutputListener listener =
        new OutputListener(this::readAnswer, line -> errors.append(line).append('\n'));
    return commands.run(
        LONGEST, CommandInput.OPEN, listener, "ssh", arguments.toArray(String[]::new));
  }

  /** Finds the answer of `hold`. A login shell may print other text before it, on the same line. */
  private void readAnswer(String line) {
    int at = line.indexOf(READY);
    if (at >= 0) {
      ready.complete(SafeText.printable(line.substring(at + READY.length())));
    }
  }

  /** Adds doas or sudo. They drop SSH_CONNECTION, which has the address of the host. */
  private String asRoot(String line) {
    return becomeRoot.isEmpty()
        ? line
        : becomeRoot + " -n env SSH_CONNECTION=\"$SSH_CONNECTION\" " + line;
  }

  @Override
  @CheckReturnValue
  public Commands.Outcome run(HostCall call) {
    List<String> words = new ArrayList<>();
    call.file().ifPresent(file -> words.addAll(List.of("sh", "-c", Frame.INTO, file)));
    words.addAll(besides("-T", asRoot(Frame.line(call))));
    Commands.Outcome framed =
        run(
            call.timeout(),
            Frame.input(call),
            Frame.inside(HostText.before(call.listener())),
            words);
    String reason = framed.err().isEmpty() ? "the answer is incomplete" : framed.err();
    Commands.Outcome incomplete =
        new Commands.Outcome(call.script().toString(), INCOMPLETE, "", reason);
    return HostText.of(call, Frame.open(call, framed).orElse(incomplete));
  }

  @Override
  public Optional<String> newLogin(Optional<String> identity) {
    List<String> words = new ArrayList<>(List.of("ssh", "-oLogLevel=DEBUG2"));
    identity.ifPresent(
        file ->
            words.addAll(
                List.of("-oIdentityAgent=none", "-oIdentitiesOnly=yes", "-oIdentityFile=" + file)));
    words.addAll(options);
    words.addAll(
        List.of(
            "-T", "-S", "none", "-oControlMaster=no", "-oBatchMode=" + (mayAsk ? "no" : "yes")));
    words.addAll(List.of(to.login(), "true"));
    Supplier<String> login =
        () -> run(PASSWORD_TIMEOUT, CommandInput.NONE, OutputListener.NONE, words).err();
    String said = mayAsk ? LiveLines.whileAsking(login) : login.get();
    Optional<String> key =
        ACCEPTED_KEY
            .matcher(said)
            .results()
            .reduce((first, last) -> last)
            .map(found -> found.group(1));
    return LOGIN_BY_KEY.matcher(said).find() ? key.or(() -> Optional.of("")) : Optional.empty();
  }

  @Override
  public List<String> identities() {
    return SshSettings.of(commands, to.login()).identities();
  }

  /**
   * Returns the command for another session over this connection.
   *
   * @param terminal the option that requests a terminal on the host (-tt), or none (-T)
   */
  private List<String> besides(String terminal, String line) {
    List<String> session =
        List.of(terminal, "-S", socket, "-oControlMaster=no", "-oBatchMode=yes", to.login(), line);
    return Stream.of(List.of("ssh"), options, session).flatMap(List::stream).toList();
  }

  @CheckReturnValue
  private Commands.Outcome run(
      Duration limit, CommandInput input, OutputListener listener, List<String> words) {
    String[] arguments = words.stream().skip(1).toArray(String[]::new);
    onCommand.accept(to, limit);
    Commands.Outcome outcome;
    try {
      outcome = commands.run(limit, input, listener, words.get(0), arguments);
    } catch (HostFailure e) {
      throw new HostFailure(
          to.label() + " did not answer within " + limit.toSeconds() + " s",
          "check the network of this machine, and whether the Pi responds; then run the same command again",
          e);
    }
    if (outcome.exit() == CONNECTION_FAILED) {
      throw SshException.ofLostConnection(to, outcome);
    }
    return outcome;
  }

  boolean isOpenTo(Destination host) {
    return to.equals(host) && ready.isDone() && !ended.isDone();
  }

  /** Ends the connection, and all its sessions. An interrupt makes ssh get SIGTERM. */
  void close() {
    holder.thenAccept(Thread::interrupt);
    ended
        .handle((outcome, failure) -> to)
        .completeOnTimeout(to, SHORT.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }
}
