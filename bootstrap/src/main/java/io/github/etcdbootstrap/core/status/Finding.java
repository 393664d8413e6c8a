package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.OwnersCommands;
import io.github.etcdbootstrap.core.port.ReaderRemedy;
import io.github.etcdbootstrap.core.port.UnlistedMember;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something that is wrong, unknown or worth knowing.
 *
 * @param subjects the Pis or other things that it is about; empty for the whole cluster
 * @param text the cause; its first sentence has to make sense alone
 * @param remedy what to do, with one command on each line; empty if there is nothing to do
 */
public record Finding(
    FindingKind kind, List<String> subjects, Severity severity, String text, Remedy remedy) {
  public Finding(FindingKind kind, Severity severity, String text, CharSequence remedy) {
    this(kind, List.of(), severity, text, Remedy.of(remedy));
  }

  public static Finding note(String text, CharSequence remedy) {
    return new Finding(FindingKind.ADVICE, Severity.NOTE, text, remedy);
  }

  /**
   * @param isCopy true if cluster.yml is only a Pi's copy, which may lack a member that is new
   */
  public static Finding of(UnlistedMember member, OwnersCommands commands, boolean isCopy) {
    List<String> steps =
        new ArrayList<>(member.remedies(commands.of(ReaderRemedy.remove(member.name()))));
    if (isCopy) {
      steps.add(
          0,
          "if only this Pi's copy of cluster.yml lacks it: " + commands.of(ReaderRemedy.ROLL_OUT));
    }
    return new Finding(
            FindingKind.MEMBER, Severity.WARNING, member.cause(), String.join("\n", steps))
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

  public Finding withRemedy(String other) {
    return new Finding(kind, subjects, severity, text, Remedy.of(other));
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

  /** Returns the cause and the remedy, each on a line. */
  @Override
  public String toString() {
    Stream<String> steps = remedy.text().lines().map(step -> "\n" + MessageText.toDo(step));
    return severity.label() + ": " + text + steps.collect(Collectors.joining());
  }
}
