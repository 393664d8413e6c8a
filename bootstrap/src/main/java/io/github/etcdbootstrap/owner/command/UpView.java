package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.message.StatusLine;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.Summary;
import io.github.etcdbootstrap.owner.up.host.UpStage;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Shows the progress of each host: on a terminal as one line that changes, otherwise as a line for
 * each step.
 */
public final class UpView extends StatusLine implements Progress {
  private static final long MILLIS_BETWEEN_UPDATES = 1000;

  private final Map<Destination, String> steps = new LinkedHashMap<>();
  private final Map<Destination, Stage> stages = new HashMap<>();
  private final Map<String, Boolean> answers = new HashMap<>();
  private final Summary summary = new Summary();
  private boolean ended;
  private boolean paused;

  /** A long step that a host is in. */
  private record Stage(String title, long start) {
    long seconds() {
      return (System.nanoTime() - start) / 1_000_000_000;
    }
  }

  public UpView(PrintStream out, boolean terminal) {
    super(out, terminal);
    if (terminal) {
      HostTasks.start(this::countSeconds);
    }
  }

  /** Updates the seconds of long steps until this program ends. */
  private Void countSeconds() {
    while (true) {
      try {
        Thread.sleep(MILLIS_BETWEEN_UPDATES);
      } catch (InterruptedException e) {
        return null;
      }
      synchronized (this) {
        if (!ended && !paused && !stages.isEmpty()) {
          replaceLines(lines());
        }
      }
    }
  }

  @Override
  public synchronized void begin(List<Destination> hosts) {
    ended = false;
    stages.clear();
    hosts.forEach(host -> steps.put(host, ""));
  }

  /** Shows only these hosts from now on, without one that was removed. */
  @Override
  public synchronized void resume(List<ReachedHost> hosts) {
    steps.clear();
    Progress.super.resume(hosts);
  }

  @Override
  public synchronized void begin(Destination host, UpStage stage, String what) {
    stages.put(host, new Stage(stage.title(), System.nanoTime()));
    step(host, what);
  }

  @Override
  public synchronized void finish(Destination host, String what) {
    Stage stage = stages.remove(host);
    say("%s: %s (%d s)".formatted(host.login(), what, stage == null ? 0 : stage.seconds()));
  }

  @Override
  public synchronized void step(Destination host, String what) {
    // The connections to the hosts end after this, and would report that as a step.
    if (ended && isTerminal()) {
      return;
    }
    paused = false;
    steps.put(host, what);
    replaceLines(lines());
    if (!isTerminal()) {
      say(host.login() + ": " + what);
    }
  }

  @Override
  public void detail(Destination host, String what) {
    if (isTerminal()) {
      step(host, what);
    }
  }

  private List<String> lines() {
    int width = steps.keySet().stream().mapToInt(host -> host.login().length()).max().orElse(1);
    String form = "%-" + width + "s  %s%s";
    return steps.entrySet().stream()
        .map(host -> form.formatted(host.getKey().login(), stage(host.getKey()), host.getValue()))
        .toList();
  }

  /** Returns the name and duration of a long step. */
  private String stage(Destination host) {
    Stage stage = ended ? null : stages.get(host);
    return stage == null ? "" : "%s, %d s: ".formatted(stage.title(), stage.seconds());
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
  public synchronized void pauseForQuestion(Destination host) {
    paused = true;
    clear();
  }

  @Override
  public String ask(String question) {
    if (!isTerminal()) {
      return "";
    }
    synchronized (this) {
      paused = true;
    }
    say(question);
    return Console.answer();
  }

  @Override
  public boolean confirm(String question) {
    return "yes".equals(ask(question + " yes or no:"));
  }

  /**
   * Ends the output after a signal. What each host was doing stays on the screen. Commands that the
   * signal interrupted there are not shown as failures.
   */
  void stopped() {
    end();
    clear();
    close("stopped: run the same command again to continue");
  }

  @Override
  public synchronized void end() {
    if (ended) {
      return;
    }
    ended = true;
    if (isTerminal()) {
      clear();
      lines().forEach(this::say);
    }
  }
}
