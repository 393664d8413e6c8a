package io.github.etcdbootstrap;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Deletes temporary folders as the tests go, since a container has little room in memory. */
public final class Cleanup implements TestExecutionListener {
  /** The work that waits for each class and case which this thread is in, the innermost first. */
  private static final ThreadLocal<Deque<List<Runnable>>> SCOPES =
      ThreadLocal.withInitial(ArrayDeque::new);

  /** Runs something when the current case ends, or its class if no case has begun. */
  public static void later(Runnable work) {
    if (!SCOPES.get().isEmpty()) {
      SCOPES.get().peek().add(work);
    }
  }

  /** Builds something that later classes use too, and so keeps its folders. */
  public static <T> T never(Supplier<T> builder) {
    SCOPES.get().push(new ArrayList<>());
    try {
      return builder.get();
    } finally {
      SCOPES.get().pop();
    }
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    SCOPES.get().push(new ArrayList<>());
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    SCOPES.get().pop().forEach(Runnable::run);
  }
}
