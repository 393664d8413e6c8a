package io.github.etcdbootstrap.owner.up.ssh;

import io.github.etcdbootstrap.core.port.Daemon;
import io.github.etcdbootstrap.core.port.HostFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the same task for several hosts at the same time. */
public final class HostTasks {
  private static final Executor THREADS = task -> Daemon.start("host", task);
  private static final ThreadLocal<Supplier<Executor>> FOR_HOSTS =
      ThreadLocal.withInitial(() -> () -> THREADS);

  private HostTasks() {}

  /**
   * Does some work in which {@link #map} takes the hosts in turn, so that it can be repeated
   * exactly.
   *
   * @param inTurn returns an executor for the tasks of one such call
   */
  public static <R> R withoutThreads(Supplier<Executor> inTurn, Supplier<R> work) {
    FOR_HOSTS.set(inTurn);
    try {
      return work.get();
    } finally {
      FOR_HOSTS.remove();
    }
  }

  /** Runs {@code work} for all hosts, waits for all of them, and returns the results in order. */
  public static <T, R> List<R> map(List<T> hosts, Function<T, R> work) {
    Executor executor = FOR_HOSTS.get().get();
    List<CompletableFuture<R>> tasks =
        hosts.stream()
            .map(host -> CompletableFuture.supplyAsync(() -> work.apply(host), executor))
            .toList();
    await(CompletableFuture.allOf(tasks.toArray(CompletableFuture[]::new)));
    return tasks.stream().map(CompletableFuture::join).toList();
  }

  /** Does the same, and returns the result for each host. */
  public static <T, R> Map<T, R> byHost(List<T> hosts, Function<T, R> work) {
    Map<T, R> results = new ConcurrentHashMap<>();
    forEach(hosts, host -> results.put(host, work.apply(host)));
    return results;
  }

  /** Runs {@code work} for all hosts, and waits for all of them. */
  public static <T> void forEach(List<T> hosts, Consumer<T> work) {
    map(
        hosts,
        host -> {
          work.accept(host);
          return host;
        });
  }

  /**
   * Tries one host after the other, and returns the first result.
   *
   * @throws HostFailure that of the last host, if all fail
   */
  public static <T, R> R firstSuccess(List<T> hosts, Function<T, R> work) {
    try {
      return work.apply(hosts.get(0));
    } catch (HostFailure e) {
      if (hosts.size() == 1) {
        throw e;
      }
      return firstSuccess(hosts.subList(1, hosts.size()), work);
    }
  }

  /** Returns the result of a task, or nothing if it takes too long. Then it is left running. */
  public static <R> Optional<R> within(Duration limit, Supplier<R> work) {
    return await(
        start(() -> Optional.of(work.get()))
            .completeOnTimeout(Optional.empty(), limit.toMillis(), TimeUnit.MILLISECONDS));
  }

  /** Waits for a task, and throws what it has thrown. */
  public static <R> R await(CompletableFuture<R> task) {
    try {
      return task.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Starts a task and returns without waiting for it. */
  public static <R> CompletableFuture<R> start(Supplier<R> work) {
    return CompletableFuture.supplyAsync(work, THREADS);
  }
}
