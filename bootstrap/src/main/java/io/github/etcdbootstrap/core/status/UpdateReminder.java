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

  /** The script `etcd-alert` sends a message after this time. */
  private static final int DAYS_UNTIL_WARNING = 60;

  /**
   * @param isUpRunning true if `up` or a job is at work on the Pis now
   */
  public List<Finding> findings(boolean isUpRunning) {
    String update = commands.of("host update");
    return Stream.of(
            finding(
                Finding.Severity.WARNING,
                isUpRunning
                    ? "An update or restart is in progress on %s"
                    : "An update or restart was interrupted on %s",
                names(note -> note.isUnfinished() && !isAwaitingCard(note)),
                commands.of("up")),
            finding(
                Finding.Severity.WARNING,
                "%s was switched off for a new card",
                names(UpdateReminder::isAwaitingCard),
                "once that is in: " + commands.of("up")),
            finding(
                Finding.Severity.NOTE,
                "%s runs older programs than are installed",
                names(note -> note.state() == SystemNote.State.OUTDATED),
                update),
            finding(
                olderThan(DAYS_UNTIL_WARNING).isEmpty()
                    ? Finding.Severity.NOTE
                    : Finding.Severity.WARNING,
                "Alpine lacks updates: it has had none on %s",
                olderThan(DAYS),
                update))
        .flatMap(Optional::stream)
        .toList();
  }

  private static boolean isAwaitingCard(SystemNote note) {
    return note.state() == SystemNote.State.AWAITING_CARD;
  }

  private static Optional<Finding> finding(
      Finding.Severity severity, String text, String machines, String remedy) {
    return machines.isEmpty()
        ? Optional.empty()
        : Optional.of(new Finding(severity, text.formatted(machines), remedy));
  }

  private String names(Predicate<SystemNote> which) {
    return notes.stream().filter(which).map(SystemNote::machine).collect(Collectors.joining(", "));
  }

  private String olderThan(int days) {
    return notes.stream()
        .filter(note -> note.updated().filter(today.minusDays(days)::isAfter).isPresent())
        .map(note -> "%s since %s".formatted(note.machine(), note.updated().orElseThrow()))
        .collect(Collectors.joining(", "));
  }
}
