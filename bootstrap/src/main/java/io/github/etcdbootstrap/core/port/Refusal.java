package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import java.util.List;
import java.util.stream.Stream;

/**
 * Explains why the program refuses to change anything, because that could lose data or break the
 * cluster. Exit code 4.
 *
 * @param reason the cause, in one line
 * @param evidence the facts that led to the refusal
 * @param remedies the ways out, in their order of harm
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
  public static final Remedy SEE_STATUS = Remedy.of("see `%s`", Remedy.program("status"));

  /** The advice for a host whose copy of the seed is out of date. */
  public static final Remedy CURRENT_SEED =
      Remedy.program("apply --seed FOLDER").after("a seed that lists all members, and run: ");

  public Refusal(String reason, List<String> evidence, List<Remedy> remedies, boolean mayPass) {
    this(reason, evidence, List.copyOf(remedies), List.of(), mayPass, false);
  }

  /** Returns a refusal that may disappear by itself, so it is checked again for a while. */
  public static Refusal mayPass(String reason, List<String> evidence, List<Remedy> remedies) {
    return new Refusal(reason, evidence, remedies, true);
  }

  public static Refusal mayPass(String reason, List<String> evidence, Remedy... remedies) {
    return mayPass(reason, evidence, List.of(remedies));
  }

  public static Refusal mayPass(String reason, Remedy... remedies) {
    return mayPass(reason, List.of(), remedies);
  }

  /** Returns a refusal that lasts until the owner follows one of the remedies. */
  public static Refusal stands(String reason, List<String> evidence, List<Remedy> remedies) {
    return new Refusal(reason, evidence, remedies, false);
  }

  public static Refusal stands(String reason, List<String> evidence, Remedy... remedies) {
    return stands(reason, evidence, List.of(remedies));
  }

  public static Refusal stands(String reason, Remedy... remedies) {
    return stands(reason, List.of(), remedies);
  }

  public static Refusal stands(String reason, List<String> evidence, String... byHand) {
    return stands(reason, evidence, remedies(byHand));
  }

  public static Refusal stands(String reason, String... byHand) {
    return stands(reason, List.of(), byHand);
  }

  public static Refusal mayPass(String reason, List<String> evidence, String... byHand) {
    return mayPass(reason, evidence, remedies(byHand));
  }

  public static Refusal mayPass(String reason, String... byHand) {
    return mayPass(reason, List.of(), byHand);
  }

  private static List<Remedy> remedies(String... byHand) {
    return Stream.of(byHand).map(Remedy::of).toList();
  }

  public static Refusal stands(Problem problem) {
    return stands(problem.cause(), problem.remedy());
  }

  /** Returns the same as wrong input, with a line for each remedy. */
  public Problem asProblem() {
    return new Problem(reason, Remedy.join("\n" + MessageText.TO_DO, remedies));
  }

  public Refusal withRemedies(List<Remedy> others) {
    return new Refusal(reason, evidence, others, footer, mayPass, dependsOnClock);
  }

  /** Returns the same refusal with lines below the commands. */
  public Refusal with(List<Remedy> lines) {
    return new Refusal(reason, evidence, remedies, lines, mayPass, dependsOnClock);
  }

  @Override
  public String toString() {
    return RemedyPrinter.PLAIN.text(MessageText.of(this));
  }
}
