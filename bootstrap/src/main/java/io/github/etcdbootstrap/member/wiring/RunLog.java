package io.github.etcdbootstrap.member.wiring;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.port.Step;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Writes what a run prints to the host's log too, starting with its first change, refusal or
 * failure, and including what was printed before that. A run that finds nothing to do is not
 * logged, because SD cards wear out, and neither is wrong input. A new log is only created for a
 * change: a run that is refused leaves an untouched host untouched.
 */
public final class RunLog implements Report {

  private final Report shown;
  private final Clock clock;
  private final BiConsumer<List<String>, Boolean> log;
  private final List<String> unwritten = new ArrayList<>();
  private final Set<String> noted = new HashSet<>();
  private boolean isWorthLogging;
  private boolean hasChanges;
  private boolean hasFailed;

  /**
   * Creates the log of a run.
   *
   * @param shown prints the run for the user
   * @param log receives complete lines, and whether it may create a new file for them
   */
  public RunLog(String command, Report shown, Clock clock, BiConsumer<List<String>, Boolean> log) {
    this.shown = shown;
    this.clock = clock;
    this.log = log;
    note(Program.build() + ": " + command);
  }

  /** Runs a command, and logs the exception if there is one. */
  public <T> T during(Supplier<T> run) {
    try {
      return run.get();
    } catch (RuntimeException e) {
      isWorthLogging |= !(e instanceof BadInput);
      note(fullMessage(e, shown.printer()));
      throw e;
    }
  }

  /**
   * Returns the message for an exception: the cause and what to do, with a stack trace only for
   * bugs.
   */
  public static String fullMessage(Throwable why, RemedyPrinter shown) {
    RemedyPrinter printer = shown.byName();
    if (why instanceof BadInput badInput) {
      return printer.text(
          Remedy.join("\n", badInput.problems().stream().map(MessageText::of).toList()));
    } else if (why instanceof HostFailure failure) {
      return printer.text(MessageText.of(failure.problem()));
    } else if (why instanceof RefusedChange refused) {
      return printer.text(MessageText.of(refused.refusal()));
    }
    StringWriter trace = new StringWriter();
    why.printStackTrace(new PrintWriter(trace));
    return "error: a bug in etcd-bootstrap: %s\n%s\n%s"
        .formatted(
            why, MessageText.toDo("report it with these lines:"), trace.toString().stripTrailing());
  }

  @Override
  public void applying(Step change) {
    hasChanges = true;
    isWorthLogging = true;
    note(change.describe());
    shown.applying(change);
  }

  @Override
  public void converged() {
    shown.converged();
  }

  @Override
  public void warning(String what) {
    warning(Remedy.of(what));
  }

  @Override
  public void warning(Remedy text) {
    note("warning: " + shown.printer().byName().text(text));
    shown.warning(text);
  }

  @Override
  public RemedyPrinter printer() {
    return shown.printer();
  }

  @Override
  public void lacksRelease() {
    shown.lacksRelease();
  }

  @Override
  public void readBy(Reader reader) {
    shown.readBy(reader);
  }

  @Override
  public void sourceFailed(URI source, Problem why) {
    note(why.cause());
    shown.sourceFailed(source, why);
  }

  @Override
  public Download downloading(URI source, OptionalLong bytes) {
    return shown.downloading(source, bytes);
  }

  @Override
  public void waiting(String forWhat) {
    shown.waiting(forWhat);
  }

  @Override
  public void waiting(String forWhat, Deadline deadline) {
    shown.waiting(forWhat, deadline);
  }

  @Override
  public boolean isForUp() {
    return shown.isForUp();
  }

  public void failed(String why) {
    isWorthLogging = true;
    noteOnce("error: " + why);
  }

  /** Notes a message that may have reached the log in another way. */
  public void noteOnce(String text) {
    note(noted.contains(text) ? "" : text);
  }

  public void note(String text) {
    noted.add(text);
    text.lines().forEach(line -> unwritten.add(clock.now() + " " + line));
    if (!isWorthLogging || hasFailed || unwritten.isEmpty()) {
      return;
    }
    try {
      log.accept(List.copyOf(unwritten), hasChanges);
      unwritten.clear();
    } catch (HostFailure e) {
      hasFailed = true;
      shown.warning("this run is not logged on the host: " + e.problem().cause());
    }
  }
}
