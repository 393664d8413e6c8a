package io.github.etcdbootstrap.owner.up.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginQueueTest {
  @ParameterizedTest
  @CsvSource({"true, 8, 3", "false, 30, 0"})
  @Timeout(60)
  void onlyLoginsThroughAJumpHostWaitForTheirTurn(boolean isBehindJumpHost, int atOnce, int batches)
      throws InterruptedException {
    LoginQueue queue = new LoginQueue(to -> isBehindJumpHost);
    Destination pi = Destination.of("pi");
    AtomicInteger begun = new AtomicInteger();
    CompletableFuture<Void> answer = new CompletableFuture<>();
    Runnable login =
        () -> {
          begun.incrementAndGet();
          answer.join();
        };
    List<Thread> threads =
        Stream.generate(() -> new Thread(() -> queue.run(pi, login))).limit(30).toList();

    threads.forEach(Thread::start);
    while (threads.stream().anyMatch(thread -> thread.getState() != Thread.State.WAITING)) {
      Thread.sleep(10);
    }
    int together = begun.get();
    answer.complete(null);
    for (Thread thread : threads) {
      thread.join();
    }

    assertThat(together).isEqualTo(atOnce);
    assertThat(begun).hasValue(30);
    assertThat(queue.batchesBefore(pi, 30)).isEqualTo(batches);
  }
}
