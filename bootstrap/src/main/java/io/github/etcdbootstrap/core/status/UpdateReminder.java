package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.model.SystemNote;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reminds the owner of updates and restarts of Alpine Linux. */
public record UpdateReminder(List<SystemNote> notes, LocalDate today, OwnersCommands commands) {
  /** Alpine has new packages every few days. */
  private static final int DAYS = 30;

  private static final int DAYS_UNTIL_WARNING = 60;

  /**
   * @param isUpRunning true if `up` or a job is at work on the Pis now
   * @param isReliable tells whether the day in a note is good enough for a warning
   */
  public List<Finding> findings(boolean isUpRunning, Predicate<SystemNote> isReliable) {
    return Stream.of(
            unfinished(
                isUpRunning
                    ? "An update or restart is in progress on %s"
                    : "An update or restart was interrupted on %s",
                note -> note.isUnfinished() && !isAwaitingCard(note),
                commands.of("up")),
            unfinished(
                "%s was switched off for a new card",
                UpdateReminder::isAwaitingCard, "once that is in: " + commands.of("up")),
            outdated(),
            lackOfUpdates(isReliable))
        .flatMap(Optional::stream)
        .toList();
  }

  public static boolean isOverdue(SystemNote note, LocalDate today) {
    return note.updated().filter(today.minusDays(DAYS_UNTIL_WARNING)::isAfter).isPresent();
  }

  private static boolean isAwaitingCard(SystemNote note) {
    return note.state() == SystemNote.State.AWAITING_CARD;
  }

  private Optional<Finding> unfinished(String form, Predicate<SystemNote> which, String remedy) {
    List<String> names = names(which);
    String text = form.formatted(String.join(", ", names));
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Finding(FindingKind.JOB, Finding.Severity.WARNING, text, remedy).about(names));
  }

  private Optional<Finding> outdated() {
    List<String> names = names(note -> note.state() == SystemNote.State.OUTDATED);
    String text = "%s runs older programs than are installed".formatted(String.join(", ", names));
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(Finding.note(text, commands.of("host update")));
  }

  private Optional<Finding> lackOfUpdates(Predicate<SystemNote> isReliable) {
    String old = olderThan(DAYS);
    if (old.isEmpty()) {
      return Optional.empty();
    }
    List<String> overdue = names(isReliable.and(note -> isOverdue(note, today)));
    Finding.Severity severity =
        overdue.isEmpty() ? Finding.Severity.NOTE : Finding.Severity.WARNING;
    String text = "Alpine lacks updates: it has had none on " + old;
    return Optional.of(
        new Finding(FindingKind.UPDATES, severity, text, commands.of("host update"))
            .about(overdue));
  }

  private List<String> names(Predicate<SystemNote> which) {
    return notes.stream().filter(which).map(SystemNote::machine).toList();
  }

  private String olderThan(int days) {
    return notes.stream()
        .filter(note -> note.updated().filter(today.minusDays(days)::isAfter).isPresent())
        .map(note -> "%s since %s".formatted(note.machine(), note.updated().orElseThrow()))
        .collect(Collectors.joining(", "));
  }
}
