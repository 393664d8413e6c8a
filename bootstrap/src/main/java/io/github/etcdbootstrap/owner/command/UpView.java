package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.MessageStream;
import io.github.etcdbootstrap.core.message.OngoingChange;
import io.github.etcdbootstrap.core.message.StatusLine;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Daemon;
import io.github.etcdbootstrap.core.program.Prompt;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.Summary;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Shows the progress of each host: on a terminal as one line that changes, otherwise as a line for
 * each step.
 */
public final class UpView extends StatusLine implements Progress {
  private static final Duration BETWEEN_UPDATES = Duration.ofSeconds(1);

  private final Map<String, Boolean> answers = new HashMap<>();
  private final Summary summary = new Summary();
  private final HostLines hosts;
  private final Prompt prompt;
  private final RemedyPrinter printer;
  private boolean isDownloading;
  private boolean isOver;
  private volatile boolean wasAnsweredNo;

  /** Returns the view on a standard stream of this program. */
  static UpView on(PrintStream stream, Clock clock, RemedyPrinter printer) {
    PrintStream out = new MessageStream(stream);
    UpView view =
        new UpView(
            out, System.console() != null, clock, Prompt.of(out::println, System.in), printer);
    if (view.isTerminal()) {
      Daemon.start("screen", () -> view.countSeconds(clock));
    }
    return view;
  }

  /**
   * Creates a view whose times change only with its lines. It uses the prompt only on a terminal.
   */
  public UpView(
      PrintStream out, boolean terminal, Clock clock, Prompt prompt, RemedyPrinter printer) {
    super(out, terminal);
    this.hosts = new HostLines(clock);
    this.prompt = prompt;
    this.printer = printer;
  }

  @Override
  public RemedyPrinter printer() {
    return printer;
  }

  /** Updates the times until this program ends. */
  private void countSeconds(Clock clock) {
    while (true) {
      redraw();
      clock.sleep(BETWEEN_UPDATES);
    }
  }

  synchronized void redraw() {
    if (isTerminal() && !isDownloading && !isOver) {
      replaceLines(Stream.concat(hosts.lines().stream(), hosts.signOfLife().stream()).toList());
    }
  }

  @Override
  public synchronized void begin(List<Destination> shown) {
    shown.forEach(host -> hosts.set(host, "", false));
  }

  /** Shows only these hosts from now on, without one that was removed. */
  @Override
  public synchronized void resume(List<ReachedHost> shown) {
    hosts.clear();
    Progress.super.resume(shown);
  }

  @Override
  public synchronized void step(Destination host, String what) {
    detail(host, what);
    log(host, what);
  }

  @Override
  public synchronized void detail(Destination host, String what) {
    hosts.set(host, what, true);
    redraw();
  }

  @Override
  public synchronized void substep(Destination host, String what) {
    output(host, OngoingChange.of(what));
    log(host, what);
  }

  @Override
  public synchronized void output(Destination host, String line) {
    hosts.setPart(host, line);
    redraw();
  }

  @Override
  public synchronized void idle(Destination host, String state) {
    hosts.set(host, state, false);
    redraw();
  }

  /** Gives a step without a timeout of its own that of the command which it has just started. */
  synchronized void commandStarted(Destination host, Duration timeout) {
    hosts.setCommand(host, timeout);
  }

  private void log(Destination host, String what) {
    if (!isTerminal()) {
      say(host.label() + ": " + what);
    }
  }

  /** Gives the place of the hosts to the bar of a download. */
  @Override
  public synchronized Download downloading(URI source, OptionalLong total) {
    isDownloading = true;
    if (isTerminal()) {
      logOnly("fetching " + source);
    }
    Download bar = super.downloading(source, total);
    return new Download() {
      @Override
      public void arrived(long bytes) {
        bar.arrived(bytes);
      }

      @Override
      public void close() {
        synchronized (UpView.this) {
          bar.close();
          isDownloading = false;
          hosts.restartSilence();
        }
      }
    };
  }

  @Override
  public Summary summary() {
    return summary;
  }

  @Override
  public boolean hasAsked(String question) {
    return answers.containsKey(question);
  }

  @Override
  public boolean confirmOnce(String question) {
    return answers.computeIfAbsent(question, this::confirm);
  }

  @Override
  public String ask(String question) {
    return isTerminal() ? awaitAnswer(() -> prompt.ask(question)) : "";
  }

  @Override
  public boolean confirm(String question) {
    boolean isConfirmed = isTerminal() && awaitAnswer(() -> prompt.confirm(question));
    wasAnsweredNo = isTerminal() && !isConfirmed;
    return isConfirmed;
  }

  /** Returns whether the owner has declined the last question. */
  boolean wasAnsweredNo() {
    return wasAnsweredNo;
  }

  private <T> T awaitAnswer(Supplier<T> question) {
    return whileAsking(
        () -> {
          T answer = question.get();
          synchronized (this) {
            hosts.restartSilence();
            redraw();
          }
          return answer;
        });
  }

  /**
   * Ends the output after a signal. What each host was doing stays on the screen. Commands that the
   * signal interrupted there are not shown as failures.
   */
  synchronized void stopped() {
    leaveScreen();
    if (isTerminal()) {
      hosts.lines().forEach(this::say);
    }
    close("stopped: run the same command again to continue");
  }

  /** Erases the changing lines for good, so that others can print. */
  synchronized void leaveScreen() {
    isOver = true;
    clear();
  }

  @Override
  public synchronized void end() {
    hosts.clear();
    redraw();
  }
}
