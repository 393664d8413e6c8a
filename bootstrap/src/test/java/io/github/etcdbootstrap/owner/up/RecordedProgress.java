package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.cli.PrintedAdvice;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.Summary;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/** Records the progress messages. */
public class RecordedProgress implements Progress {
  public final List<String> said = new ArrayList<>();

  private final Summary summary = new Summary();

  /** The answer to each yes-or-no question. */
  public boolean yes;

  public boolean terminal;

  /** The answers to the next questions of another kind. */
  public final Deque<String> answers = new ArrayDeque<>();

  /** The answer to all further ones. */
  public String typed = "";

  /** The texts that only a terminal shows. */
  public final List<String> passed = new ArrayList<>();

  @Override
  public synchronized void step(Destination host, String what) {
    said.add(host.host() + ": " + what);
  }

  @Override
  public synchronized void detail(Destination host, String what) {
    passed.add(host.host() + ": " + what);
  }

  @Override
  public void substep(Destination host, String what) {
    step(host, what);
  }

  @Override
  public void output(Destination host, String line) {
    detail(host, line);
  }

  @Override
  public void idle(Destination host, String state) {
    detail(host, state);
  }

  @Override
  public boolean isTerminal() {
    return terminal;
  }

  @Override
  public void begin(List<Destination> hosts) {
    // The list of hosts is not recorded.
  }

  @Override
  public String ask(String question) {
    said.add(question);
    return answers.isEmpty() ? typed : answers.remove();
  }

  @Override
  public boolean confirm(String question) {
    said.add(question);
    return yes;
  }

  @Override
  public synchronized void say(String line) {
    PrintedAdvice.check(line, Reader.LAPTOP);
    said.add(line);
  }

  @Override
  public boolean confirmOnce(String question) {
    return hasAsked(question) ? yes : confirm(question);
  }

  @Override
  public boolean hasAsked(String question) {
    return said.contains(question);
  }

  @Override
  public Summary summary() {
    return summary;
  }

  /** Tests of a single step have no end of a run. */
  @Override
  public void sayLast(Supplier<Remedy> text) {
    say(text.get());
  }

  @Override
  public void end() {
    // Nothing is closed, so that tests can read the messages.
  }
}
