package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.List;

/**
 * Explains why the program refuses to change anything, because that could lose data or break the
 * cluster. Exit code 4.
 *
 * @param reason the cause, in one line
 * @param evidence the facts that led to the refusal
 * @param remedies the ways out, each a command or a sentence
 * @param footer lines printed below the remedies, such as the content of a file that one of them
 *     needs
 * @param mayPass whether the reason may disappear by itself, because other members do not answer,
 *     have no data or have no quorum yet. They may just be starting, so a run checks again for a
 *     while before it gives up.
 * @param dependsOnClock whether the reason depends on this host's clock, which may be set at any
 *     moment
 */
public record Refusal(
    String reason,
    List<String> evidence,
    List<Remedy> remedies,
    List<Remedy> footer,
    boolean mayPass,
    boolean dependsOnClock) {
  /** The command that shows the state of the cluster, for {@link #commands}. */
  public static final String SEE_STATUS = "see `etcd-bootstrap status`";

  /** The advice for a host whose copy of the seed is out of date. */
  public static final String CURRENT_SEED =
      "a seed that lists all members, and run: etcd-bootstrap apply --seed FOLDER";

  public Refusal(
      String reason,
      List<String> evidence,
      List<? extends CharSequence> commands,
      boolean mayPass) {
    this(reason, evidence, remedies(commands), List.of(), mayPass, false);
  }

  private static List<Remedy> remedies(List<? extends CharSequence> texts) {
    return texts.stream().map(Remedy::of).toList();
  }

  /** Returns the texts of the remedies. */
  public List<String> commands() {
    return remedies.stream().map(Remedy::text).toList();
  }

  /** Returns a refusal that may disappear by itself, so it is checked again for a while. */
  public static Refusal mayPass(
      String reason, List<String> evidence, List<? extends CharSequence> commands) {
    return new Refusal(reason, evidence, commands, true);
  }

  public static Refusal mayPass(String reason, List<String> evidence, CharSequence... commands) {
    return mayPass(reason, evidence, List.of(commands));
  }

  public static Refusal mayPass(String reason, CharSequence... commands) {
    return mayPass(reason, List.of(), commands);
  }

  /** Returns a refusal that lasts until the owner runs one of the commands. */
  public static Refusal stands(
      String reason, List<String> evidence, List<? extends CharSequence> commands) {
    return new Refusal(reason, evidence, commands, false);
  }

  public static Refusal stands(String reason, List<String> evidence, CharSequence... commands) {
    return stands(reason, evidence, List.of(commands));
  }

  public static Refusal stands(String reason, CharSequence... commands) {
    return stands(reason, List.of(), commands);
  }

  public static Refusal stands(Problem problem) {
    return stands(problem.cause(), problem.fix());
  }

  /** Returns the same as wrong input, with a line for each remedy. */
  public Problem asProblem() {
    return new Problem(reason, joinedRemedies("\n" + MessageText.TO_DO));
  }

  public Remedy joinedRemedies(String separator) {
    return remedies.stream()
        .reduce((first, next) -> first.and(separator, next))
        .orElse(Remedy.of(""));
  }

  public Refusal withRemedies(List<Remedy> others) {
    return new Refusal(reason, evidence, others, footer, mayPass, dependsOnClock);
  }

  /** Returns the same refusal with lines below the commands. */
  public Refusal with(List<? extends CharSequence> lines) {
    return new Refusal(reason, evidence, remedies, remedies(lines), mayPass, dependsOnClock);
  }
}
