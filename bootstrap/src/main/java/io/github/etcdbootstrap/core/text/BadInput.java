package io.github.etcdbootstrap.core.text;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Thrown for input that cannot be used. Lists every problem that was found, not only the first.
 * Exit code 2.
 */
public class BadInput extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The most problems that are reported. A file of another kind can have thousands. */
  private static final int MOST_REPORTED = 50;

  private final transient List<Problem> problems;

  public BadInput(String cause, String remedy) {
    this(cause, Remedy.of(remedy));
  }

  public BadInput(String cause, Remedy remedy) {
    this(List.of(new Problem(cause, remedy)));
  }

  public BadInput(List<Problem> problems) {
    super(
        problems.stream()
            .limit(MOST_REPORTED)
            .map(Problem::toString)
            .collect(Collectors.joining("\n")));
    this.problems = problems.stream().limit(MOST_REPORTED).toList();
  }

  /**
   * Throws if there are any problems.
   *
   * @throws BadInput with all of them
   */
  public static void throwIfAny(Collection<Problem> problems) {
    if (!problems.isEmpty()) {
      throw new BadInput(List.copyOf(problems));
    }
  }

  public List<Problem> problems() {
    return problems;
  }
}
