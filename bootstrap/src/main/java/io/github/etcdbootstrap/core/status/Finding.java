package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.UnlistedMember;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Something that is wrong, unknown or worth knowing.
 *
 * @param subjects the Pis or other things that it is about; empty for the whole cluster
 * @param text the cause; its first sentence has to make sense alone
 * @param remedy what to do, with one command on each line; empty if there is nothing to do
 */
public record Finding(
    FindingKind kind, List<String> subjects, Severity severity, String text, Remedy remedy) {
  public Finding(FindingKind kind, Severity severity, String text, String remedy) {
    this(kind, severity, text, Remedy.of(remedy));
  }

  public Finding(FindingKind kind, Severity severity, String text, Remedy remedy) {
    this(kind, List.of(), severity, text, remedy);
  }

  public static Finding note(String text, String remedy) {
    return note(text, Remedy.of(remedy));
  }

  public static Finding note(String text, Remedy remedy) {
    return new Finding(FindingKind.ADVICE, Severity.NOTE, text, remedy);
  }

  /**
   * @param isCopy true if cluster.yml is only a Pi's copy, which may lack a member that is new
   */
  public static Finding of(UnlistedMember member, boolean isCopy) {
    List<Remedy> steps = new ArrayList<>(member.remedies(Remedies.remove(member.name())));
    if (isCopy) {
      steps.add(
          0, Remedy.when("if only this Pi's copy of cluster.yml lacks it: ", Remedies.ROLL_OUT));
    }
    return new Finding(
            FindingKind.MEMBER, Severity.WARNING, member.cause(), Remedy.join("\n", steps))
        .about(member.name());
  }

  /** The severities, the worst first. */
  public enum Severity {
    /** The cluster cannot be used. */
    OUTAGE,
    /** A part has failed, and the rest works. */
    FAILURE,
    WARNING,
    UNKNOWN,
    /** Advice, which does not change the verdict. */
    NOTE;

    /** Returns the word at the start of a line. */
    public String label() {
      return this == OUTAGE || this == FAILURE ? "error" : name().toLowerCase(Locale.ROOT);
    }
  }

  public Finding about(String subject) {
    return about(List.of(subject));
  }

  public Finding about(List<String> names) {
    return new Finding(kind, names, severity, text, remedy);
  }

  public Finding withSeverity(Severity other) {
    return new Finding(kind, subjects, other, text, remedy);
  }

  public Finding withRemedy(Remedy other) {
    return new Finding(kind, subjects, severity, text, other);
  }

  /** Returns this finding, at least as grave as what it has caused. */
  public Finding causing(Severity effect) {
    return effect.compareTo(severity) < 0 ? withSeverity(effect) : this;
  }

  public boolean isProblem() {
    return severity != Severity.NOTE;
  }

  /** Returns the cause without its details. */
  public String headline() {
    return text.replaceFirst("(?s)(\\. |(?<= .{1,200}): |\\.$).*", "");
  }

  /** Returns the cause, and a line for each line of the remedy. */
  public Remedy message() {
    Remedy message = Remedy.of(severity.label() + ": " + text);
    for (Remedy step : remedy.lines()) {
      message = message.then("\n").then(MessageText.toDo(step));
    }
    return message;
  }

  @Override
  public String toString() {
    return RemedyPrinter.PLAIN.text(message());
  }
}
