package io.github.etcdbootstrap.core.message;

import io.github.etcdbootstrap.core.model.SystemNote;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reminds the owner of updates and restarts of Alpine Linux.
 *
 * @param up the command `up`
 */
public record UpdateReminder(List<SystemNote> notes, LocalDate today, String up) {
  /** Alpine has new packages every few days. */
  private static final int DAYS = 30;

  /** Returns a line for each thing to do; an empty text if there is none. */
  public String words() {
    return line(
            "An update or restart was interrupted on %s. To finish it: %s\n",
            names(note -> note.isUnfinished() && !isAwaitingCard(note)), up)
        + line(
            "%s was switched off for a new card. Once that is in: %s\n",
            names(UpdateReminder::isAwaitingCard), up)
        + line(
            "%s runs older programs than are installed. To restart it: %s\n",
            names(note -> note.state() == SystemNote.State.OUTDATED),
            JobSpelling.of(up + " --update"))
        + line(
            "Alpine has had no updates on %s. To get them: %s\n",
            old(), JobSpelling.of(up + " --update"));
  }

  private static boolean isAwaitingCard(SystemNote note) {
    return note.state() == SystemNote.State.AWAITING_CARD;
  }

  private static String line(String text, String machines, String command) {
    return machines.isEmpty() ? "" : text.formatted(machines, command);
  }

  private String names(Predicate<SystemNote> which) {
    return notes.stream().filter(which).map(SystemNote::machine).collect(Collectors.joining(", "));
  }

  private String old() {
    return notes.stream()
        .filter(note -> note.updated().filter(today.minusDays(DAYS)::isAfter).isPresent())
        .map(note -> "%s since %s".formatted(note.machine(), note.updated().orElseThrow()))
        .collect(Collectors.joining(", "));
  }
}
