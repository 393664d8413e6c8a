package io.github.etcdbootstrap.core.status;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Asks Pis for their vitals. It asks the owner nothing, and takes no lock. */
@FunctionalInterface
public interface PiProbe extends AutoCloseable {
  PiProbe NONE = (name, isWatching, receiver) -> receiver.accept(PiReading.NOT_ASKED);

  /**
   * Asks a member or a K3s agent, and passes on at least one reading. {@link PiReading#PENDING}
   * comes before it once the Pi is reached.
   *
   * @param isWatching true to pass on a reading every few seconds, until the connection ends
   */
  void read(String name, boolean isWatching, Consumer<PiReading> receiver);

  /** Returns the names of the K3s agents that the owner has added. */
  default List<String> agents() {
    return List.of();
  }

  /** Returns true if this run has already waited in vain for a Pi. */
  default boolean isKnownSilent(String name) {
    return false;
  }

  /** Returns how long the question to a Pi may wait for its turn, if so many are asked together. */
  default Duration longestQueue(String name, int questions) {
    return Duration.ZERO;
  }

  @Override
  default void close() {}
}
