package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import java.net.URI;
import java.util.OptionalLong;

/**
 * Receives the progress of a run, to show it to the owner. Each method has a default that ignores
 * it, apart from downloads.
 */
public interface Report {
  /** A change is about to be made. */
  default void applying(Step change) {}

  /** There is nothing left to change. The run now waits until the member is healthy. */
  default void converged() {}

  /** Something works, but the owner should know about it. */
  default void warning(String what) {}

  /** Does the same for a text with commands. */
  default void warning(Remedy text) {
    warning(printer().text(text));
  }

  /** Does the same with a line that says what to do. */
  default void warning(String cause, Remedy remedy) {
    warning(MessageText.withRemedy(cause, remedy));
  }

  /** No source has given an intact release. `up` then brings one. */
  default void lacksRelease() {}

  /** The run has found out who reads its messages. */
  default void readBy(Reader reader) {}

  default RemedyPrinter printer() {
    return RemedyPrinter.PLAIN;
  }

  /** A source of a release failed. Another one may still work. */
  default void sourceFailed(URI source, Problem why) {}

  /**
   * The download of a release's tarball begins.
   *
   * @param bytes the size of the tarball, if the server tells
   */
  Download downloading(URI source, OptionalLong bytes);

  /** The run is waiting. Called again with new words when the reason changes. */
  default void waiting(String forWhat) {}

  /** The run is waiting, at most until a deadline. */
  default void waiting(String forWhat, Deadline deadline) {
    waiting(forWhat);
  }

  /** Returns true if `up` has started this run, and so runs the program on the other hosts too. */
  default boolean isForUp() {
    return false;
  }

  /** The progress of a download. Closed when it ends, whether it succeeded or not. */
  interface Download extends AutoCloseable {
    /** This many bytes have been received so far. */
    void arrived(long bytes);

    @Override
    default void close() {}
  }
}
