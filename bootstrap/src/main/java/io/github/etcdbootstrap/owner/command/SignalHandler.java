package io.github.etcdbootstrap.owner.command;

import java.util.concurrent.CompletableFuture;

/** Runs an action when a signal such as Ctrl-C ends this program, until it is disarmed. */
public final class SignalHandler {
  private final Thread hook;

  public SignalHandler(Runnable action) {
    this.hook = new Thread(action, "end");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /**
   * Cancels the action. If a signal came first, waits for the end of the program, so that what it
   * interrupted is not reported as a failure.
   */
  public void disarm() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      new CompletableFuture<Void>().join();
    }
  }
}
