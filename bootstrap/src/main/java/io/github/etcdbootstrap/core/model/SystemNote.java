package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.Parse;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * A note in the cluster about the system of one machine. `up` writes it, and `status` reads it.
 *
 * @param updated the day of the last update; empty if that is unknown
 * @param release the release of Alpine to which it is being updated; empty if it keeps its own
 * @param card the ID of the card that is being replaced; empty if none is
 */
public record SystemNote(
    String machine,
    Optional<LocalDate> updated,
    State state,
    Optional<String> release,
    Optional<String> card) {
  /** The prefix of the notes' keys, before the name of the machine. */
  public static final String KEYS = "/etcd-bootstrap/system/";

  private static final String UNKNOWN = "unknown";
  private static final String CARD = "card=";

  /** The work that is left for `up` there. */
  public enum State {
    /** Nothing. */
    CURRENT,
    /** A restart, since older programs run there than are installed. */
    OUTDATED,
    /** To let pods in again: it was closed for a restart that has not begun. */
    CLOSED,
    /** To finish an update. */
    UPDATING,
    /** To let pods in again once it has a new card: it was switched off for that. */
    AWAITING_CARD;

    private String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Returns the note about a machine of which nothing is known yet. */
  public static SystemNote of(String machine) {
    return new SystemNote(
        machine, Optional.empty(), State.CURRENT, Optional.empty(), Optional.empty());
  }

  /** Reads a key's value; what it lacks counts as unknown. */
  public static SystemNote read(String machine, String value) {
    String[] words = value.strip().split(" +");
    return new SystemNote(
        machine,
        Parse.day(words[0]),
        Arrays.stream(State.values())
            .filter(state -> words.length > 1 && state.word().equals(words[1]))
            .findFirst()
            .orElse(State.CURRENT),
        Arrays.stream(words).skip(2).filter(word -> word.matches("\\d+\\.\\d+")).findFirst(),
        Arrays.stream(words)
            .filter(word -> word.startsWith(CARD))
            .map(word -> word.substring(CARD.length()))
            .findFirst());
  }

  public SystemNote with(State other) {
    return new SystemNote(machine, updated, other, Optional.empty(), Optional.empty());
  }

  /** Returns the note of a machine that is switched off to replace the card with this ID. */
  public SystemNote awaitingCard(Optional<String> oldCard) {
    return new SystemNote(machine, updated, State.AWAITING_CARD, Optional.empty(), oldCard);
  }

  /** Returns whether the machine was switched off for a new card, and has another one now. */
  public boolean hasNewCard(Optional<String> current) {
    return state == State.AWAITING_CARD && !card.equals(current);
  }

  /** Returns the note of a machine that lets no pods in. An update is not finished by that. */
  public SystemNote closed() {
    return state == State.UPDATING ? this : with(State.CLOSED);
  }

  /** Returns the note of a machine that lets pods in again. An update is not finished by that. */
  public SystemNote opened() {
    return state == State.UPDATING ? this : with(State.CURRENT);
  }

  /** Returns the note with the later one of both days. */
  public SystemNote updatedOn(LocalDate day) {
    return new SystemNote(
        machine, Optional.of(updated.filter(day::isBefore).orElse(day)), state, release, card);
  }

  public SystemNote updatingTo(Optional<String> other) {
    return new SystemNote(machine, updated, State.UPDATING, other, Optional.empty());
  }

  /** Returns whether an interrupted run has left something to do there. */
  public boolean isUnfinished() {
    return state == State.CLOSED || state == State.UPDATING || state == State.AWAITING_CARD;
  }

  public String key() {
    return KEYS + machine;
  }

  /** Returns the value of the key, such as `2026-01-31 updating 3.23`. */
  public String value() {
    return updated.map(LocalDate::toString).orElse(UNKNOWN)
        + " "
        + state.word()
        + release.map(" "::concat).orElse("")
        + card.map((" " + CARD)::concat).orElse("");
  }
}
