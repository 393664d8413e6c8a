package io.github.etcdbootstrap.hosts.support;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Runs work on a new thread, because all threads of JUnit and of the common pool may be waiting.
 */
public final class Background<T> {
  private final CompletableFuture<T> result = new CompletableFuture<>();

  private Background() {}

  public static <T> Background<T> begin(Supplier<T> work) {
    Background<T> background = new Background<>();
    Thread thread = new Thread(() -> background.run(work));
    thread.setDaemon(true);
    thread.start();
    return background;
  }

  private void run(Supplier<T> work) {
    try {
      result.complete(work.get());
    } catch (RuntimeException | AssertionError e) {
      result.completeExceptionally(e);
    }
  }

  boolean hasEnded() {
    return result.isDone();
  }

  /** Waits for the end of the work, and returns its result. */
  public T end() {
    try {
      return result.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof AssertionError failure) {
        throw failure;
      }
      throw e;
    }
  }
}
