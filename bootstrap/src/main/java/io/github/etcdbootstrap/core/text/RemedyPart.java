package io.github.etcdbootstrap.core.text;

import java.util.Map;

/** A part of a {@link Remedy}. */
public sealed interface RemedyPart {
  /** Something to do by hand, or the words between other parts. */
  record Words(String text) implements RemedyPart {}

  /** Says when the steps after it apply, such as `if the card is dead`. */
  record Condition(String text) implements RemedyPart {}

  /** Steps that depend on what the reader can type. */
  record ByReader(Map<Reader, Remedy> steps) implements RemedyPart {}

  /**
   * A command with its place.
   *
   * @param line the words after the program's name, or the line for the shell
   */
  record Command(Kind kind, String line, Place place) implements RemedyPart {
    /** What runs the line. */
    public enum Kind {
      /** This program on the owner's machine, with the seed of this run. */
      OWNERS,
      /** This program on a Pi, with the seed that it finds there. */
      PROGRAM,
      /** This program on a Pi, with the seed of this run. */
      WITH_SEED,
      /** Root's shell on a Pi. */
      SHELL
    }

    /** Returns true for a line for the shell of the Pi that has the problem. */
    public boolean isForOwnShell() {
      return kind == Kind.SHELL && place.equals(Place.HERE);
    }
  }
}
