package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.UpdateReminder;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.Reader;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * Corrects the notes about Alpine's updates by what the Pis say now. Only `up` writes the notes, so
 * they miss the owner's own `apk upgrade` and reboots.
 */
record SystemStates(List<SystemNote> stored, List<KnownPi> pis, LocalDate today, Reader reader) {
  List<SystemNote> current() {
    return stored.stream().map(this::corrected).toList();
  }

  List<Finding> findings() {
    return new UpdateReminder(current(), today)
        .findings(KnownPi.isUpRunning(pis), this::isReliable);
  }

  private Optional<KnownPi> piOf(SystemNote note) {
    return pis.stream().filter(pi -> pi.name().equalsIgnoreCase(note.machine())).findFirst();
  }

  private SystemNote corrected(SystemNote note) {
    Optional<Vitals> answer = piOf(note).flatMap(KnownPi::vitals);
    SystemNote dated = answer.flatMap(Vitals::updated).map(note::updatedOn).orElse(note);
    // Only root sees which files the programs have open.
    return answer
        .filter(vitals -> vitals.isByRoot() && !note.isUnfinished())
        .map(
            vitals ->
                dated.with(
                    vitals.isOutdated() ? SystemNote.State.OUTDATED : SystemNote.State.CURRENT))
        .orElse(dated);
  }

  /**
   * Returns true if the day in a note is good enough for a warning. Each member judges its own. An
   * owner who has updated one overdue Pi by hand has probably updated those too that were not
   * asked.
   */
  private boolean isReliable(SystemNote note) {
    Optional<KnownPi> pi = piOf(note);
    if (pi.flatMap(KnownPi::vitals).isPresent()) {
      return true;
    }
    boolean isOtherMember = reader.isOnPi() && pi.filter(KnownPi::isForEtcd).isPresent();
    return !isOtherMember && stored.stream().noneMatch(this::wasUpdatedByHand);
  }

  private boolean wasUpdatedByHand(SystemNote note) {
    return UpdateReminder.isOverdue(note, today)
        && !UpdateReminder.isOverdue(corrected(note), today);
  }
}
