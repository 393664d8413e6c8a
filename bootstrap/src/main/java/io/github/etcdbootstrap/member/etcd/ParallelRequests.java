package io.github.etcdbootstrap.member.etcd;

import io.github.etcdbootstrap.core.port.Daemon;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Asks several members at the same time, each with a time limit. */
final class ParallelRequests {
  private ParallelRequests() {}

  /**
   * Calls {@code ask} for all items and returns the results in the same order. For an item that
   * takes longer than {@code longest}, {@code late} provides the result.
   */
  static <T, R> List<R> map(
      List<T> items, Duration longest, Function<T, R> ask, BiFunction<T, String, R> late) {
    ExecutorService threads = Executors.newCachedThreadPool(work -> Daemon.thread("ask", work));
    try {
      List<Callable<R>> questions =
          items.stream().<Callable<R>>map(item -> () -> ask.apply(item)).toList();
      List<Future<R>> answers =
          threads.invokeAll(questions, longest.toNanos(), TimeUnit.NANOSECONDS);
      List<R> results = new ArrayList<>();
      for (Future<R> answer : answers) {
        T item = items.get(results.size());
        results.add(
            answer.isCancelled() ? late.apply(item, "its answer never ended") : answer.get());
      }
      return results;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return items.stream().map(item -> late.apply(item, "interrupted")).toList();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException bug ? bug : new IllegalStateException(e);
    } finally {
      threads.shutdownNow();
    }
  }

  /** Calls {@code ask} for all items and returns the results that are present in time, in order. */
  static <T, R> List<R> flatMap(List<T> items, Duration longest, Function<T, Optional<R>> ask) {
    return map(items, longest, ask, (item, why) -> Optional.<R>empty()).stream()
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * Returns the result of {@code first}. If that is empty or takes longer than {@code patience},
   * the result of {@code second} is used; if that is empty too, this waits for the first one. Both
   * calls must end by themselves.
   */
  static <R> Optional<R> preferred(
      Supplier<Optional<R>> first, Duration patience, Supplier<Optional<R>> second) {
    CompletableFuture<Optional<R>> preferred =
        CompletableFuture.supplyAsync(first, work -> Daemon.start("ask", work));
    return preferred
        .copy()
        .completeOnTimeout(Optional.empty(), patience.toNanos(), TimeUnit.NANOSECONDS)
        .join()
        .or(second)
        .or(preferred::join);
  }
}
