package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reminds the owner of updates and restarts of Alpine Linux. */
public record UpdateReminder(List<SystemNote> notes, LocalDate today) {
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
                Remedies.NEEDS_UP),
            unfinished(
                "%s was switched off for a new card",
                UpdateReminder::isAwaitingCard, Remedies.NEEDS_UP.after("once that is in: ")),
            outdated(),
            lackOfUpdates(isReliable))
        .flatMap(Optional::stream)
        .toList();
  }

  public static boolean isOverdue(SystemNote note, LocalDate today) {
    return isBefore(note, today.minusDays(DAYS_UNTIL_WARNING));
  }

  private static boolean isAwaitingCard(SystemNote note) {
    return note.state() == SystemNote.State.AWAITING_CARD;
  }

  private Optional<Finding> unfinished(String form, Predicate<SystemNote> which, Remedy remedy) {
    List<String> names = names(which);
    if (names.isEmpty()) {
      return Optional.empty();
    }
    String text = form.formatted(Enumeration.and(names));
    return Optional.of(
        new Finding(FindingKind.JOB, Finding.Severity.WARNING, text, remedy).about(names));
  }

  private Optional<Finding> outdated() {
    List<String> names = names(note -> note.state() == SystemNote.State.OUTDATED);
    String text =
        "%s %s a restart to use the updated packages"
            .formatted(Enumeration.and(names), names.size() == 1 ? "needs" : "need");
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(Finding.note(text, Remedies.UPDATE_ALPINE));
  }

  private Optional<Finding> lackOfUpdates(Predicate<SystemNote> isReliable) {
    List<SystemNote> overdue =
        notes.stream().filter(isReliable.and(note -> isOverdue(note, today))).toList();
    List<SystemNote> old =
        overdue.isEmpty()
            ? notes.stream().filter(note -> isBefore(note, today.minusDays(DAYS))).toList()
            : overdue;
    List<String> names = names(old::contains);
    Finding.Severity severity =
        overdue.isEmpty() ? Finding.Severity.NOTE : Finding.Severity.WARNING;
    return old.stream()
        .flatMap(note -> note.updated().stream())
        .max(Comparator.naturalOrder())
        .map(
            day ->
                "Alpine has not been updated on %s since %s".formatted(Enumeration.and(names), day))
        .map(
            text ->
                new Finding(FindingKind.UPDATES, severity, text, Remedies.UPDATE_ALPINE)
                    .about(names));
  }

  private List<String> names(Predicate<SystemNote> which) {
    return notes.stream().filter(which).map(SystemNote::machine).toList();
  }

  private static boolean isBefore(SystemNote note, LocalDate day) {
    return note.updated().filter(day::isAfter).isPresent();
  }
}
