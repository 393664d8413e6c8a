package io.github.etcdbootstrap;

import java.lang.reflect.AnnotatedElement;
import java.util.List;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Applies {@link Needs} to all tests, also in an IDE. Each end-to-end test needs a network of its
 * own.
 */
public final class NeedsCondition implements ExecutionCondition {
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    for (String need : needsOf(context.getElement().orElse(Object.class))) {
      if (!TestMachine.has(need)) {
        return ConditionEvaluationResult.disabled(
            "needs Linux with " + need + "; ./test provides that");
      }
    }
    return ConditionEvaluationResult.enabled("nothing is missing");
  }

  static List<String> needsOf(AnnotatedElement test) {
    if (test instanceof Class<?> type && TestClasses.isSlow(type)) {
      return List.of(Needs.OWN_NETWORK);
    }
    Needs needs = test.getAnnotation(Needs.class);
    return needs == null ? List.of() : List.of(needs.value());
  }
}
