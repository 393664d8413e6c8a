package io.github.etcdbootstrap.core.text;

import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Parses values, and returns nothing if the text is not one. */
public final class Parse {
  private Parse() {}

  /** Returns the result of {@code type}; empty if that throws an IllegalArgumentException. */
  public static <T> Optional<T> of(Function<String, T> type, String text) {
    try {
      return Optional.of(type.apply(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns the result of {@code reading}; empty if that throws {@link BadInput}. */
  public static <T> Optional<T> unlessBad(Supplier<T> reading) {
    try {
      return Optional.of(reading.get());
    } catch (BadInput e) {
      return Optional.empty();
    }
  }

  /** Returns the time in a text such as 2026-01-31T02:10:00Z; empty if it is not one. */
  public static Optional<Instant> time(String text) {
    try {
      return Optional.of(Instant.parse(text));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /** Returns the day in a text such as 2026-01-31; empty if it is not one. */
  public static Optional<LocalDate> day(String text) {
    try {
      return Optional.of(LocalDate.parse(text));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
