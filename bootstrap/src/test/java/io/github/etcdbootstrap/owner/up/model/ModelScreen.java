package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The screen of a whole command, with the lines that a log would get. */
final class ModelScreen extends RecordedProgress {
  private final Map<String, Boolean> confirmed = new HashMap<>();
  private final RemedyPrinter printer;

  /**
   * @param given the answers; the last one is given to all further questions, but Enter to one that
   *     rejects it. None stands for no terminal
   */
  ModelScreen(List<String> given, RemedyPrinter printer) {
    this.printer = printer;
    terminal = !given.isEmpty();
    answers.addAll(given);
    typed = terminal ? answers.getLast() : "";
  }

  @Override
  public RemedyPrinter printer() {
    return printer;
  }

  @Override
  public void step(Destination host, String what) {
    say(host.label() + ": " + what);
  }

  @Override
  public String ask(String question) {
    if (!terminal) {
      return "";
    }
    boolean isAskedAgain = !said.isEmpty() && said.get(said.size() - 1).equals(question);
    if (isAskedAgain && answers.isEmpty()) {
      answers.add("");
    }
    return super.ask(question);
  }

  @Override
  public boolean confirm(String question) {
    return ask(question).equals("yes");
  }

  @Override
  public boolean confirmOnce(String question) {
    return confirmed.computeIfAbsent(question, this::confirm);
  }

  @Override
  public boolean hasAsked(String question) {
    return confirmed.containsKey(question);
  }

  @Override
  public void sayLast(Supplier<Remedy> text) {
    summary().add(() -> printer().text(text.get()));
  }
}
