package io.github.etcdbootstrap.core.pki;

import java.util.function.Consumer;

/** Gets a line for each file that is written into a seed. */
@FunctionalInterface
public interface SeedLog extends Consumer<String> {
  /** The lines that some commands leave out, or show alone. */
  enum Kind {
    /** A missing certificate was issued. */
    FIRST_ISSUE,
    /** A certificate has lost a name, which clients may still use. */
    DROPPED_NAME,
    OTHER
  }

  void note(Kind kind, String line);

  @Override
  default void accept(String line) {
    note(Kind.OTHER, line);
  }
}
