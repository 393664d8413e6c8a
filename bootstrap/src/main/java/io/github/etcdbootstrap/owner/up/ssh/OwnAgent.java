package io.github.etcdbootstrap.owner.up.ssh;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * An ssh agent that ends with this program. ssh gives it a key once the owner has typed the
 * passphrase, so that the other Pis, and those that restart, need no further question. The owner's
 * agent is not changed.
 */
final class OwnAgent {
  /** The input also ends if this program is killed. */
  private static final String SCRIPT =
      "ssh-agent -D -a \"$0\" & trap 'kill $!' INT TERM; read -r end; kill $!";

  private final Commands commands;
  private final String socket;
  private final CountDownLatch closed = new CountDownLatch(1);
  private boolean isStarted;

  OwnAgent(Commands commands, String socket) {
    this.commands = commands;
    this.socket = socket;
  }

  synchronized boolean isStarted() {
    return isStarted;
  }

  /** Starts it unless it runs, and returns the options for ssh. If it fails, ssh asks each time. */
  synchronized List<String> start() {
    if (!isStarted) {
      isStarted = true;
      CompletableFuture<String> firstLine = new CompletableFuture<>();
      OutputListener listener = new OutputListener(firstLine::complete, firstLine::complete);
      HostTasks.start(
          () ->
              commands.run(
                  Duration.ofDays(1),
                  stdin -> closed.await(),
                  listener,
                  "sh",
                  "-c",
                  SCRIPT,
                  socket));
      firstLine.completeOnTimeout("", 10, TimeUnit.SECONDS).join();
    }
    return List.of("-oIdentityAgent=" + socket, "-oAddKeysToAgent=yes");
  }

  void close() {
    closed.countDown();
  }
}
