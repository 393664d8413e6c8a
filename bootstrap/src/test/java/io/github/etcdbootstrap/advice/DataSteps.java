package io.github.etcdbootstrap.advice;

import java.util.List;
import java.util.regex.Pattern;

/** The rule that no cure for one Pi's fault gives up the data of others, which may only be off. */
public final class DataSteps {
  private static final Pattern FOR_OTHERS =
      Pattern.compile(
          "(?i)\\b(on|in) (each|every|all)\\b.*(etcd stop|/aside|mv \\S*birth|birth.yml aside|uninstall)|type on every host");

  /**
   * The steps for a fault of the whole cluster or of its seed, and for jobs that the owner has
   * chosen.
   */
  private static final Pattern OF_WHOLE_CLUSTER =
      Pattern.compile(
          "once that is saved, on each Pi|if you restored or rebuilt the cluster by hand|to give up that cluster's data and start over");

  private DataSteps() {}

  /** Returns the lines of a screen that break the rule. */
  public static List<String> forOthersIn(String screen) {
    return screen
        .lines()
        .filter(FOR_OTHERS.asPredicate())
        .filter(OF_WHOLE_CLUSTER.asPredicate().negate())
        .toList();
  }
}
