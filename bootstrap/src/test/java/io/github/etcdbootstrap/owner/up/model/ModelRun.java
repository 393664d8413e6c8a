package io.github.etcdbootstrap.owner.up.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A command that has run on the fleet in memory.
 *
 * @param out all that it has printed, without the path of the seed
 * @param calls such as `x-k3s-m-1 k3s restart`, in their order
 * @param rounds the logins and calls in sequence
 * @param timeouts the waits in sequence for a Pi that does not answer
 */
public record ModelRun(
    String line, int exit, String out, List<String> calls, int rounds, int timeouts) {
  public ModelRun expect(int code) {
    assertThat(exit).as(this::toString).isEqualTo(code);
    return this;
  }

  public ModelRun says(String... texts) {
    assertThat(out).contains(texts);
    return this;
  }

  public ModelRun neverSays(String... texts) {
    assertThat(out).doesNotContain(texts);
    return this;
  }

  /**
   * Returns the numbers of the Pis that got a call which begins with this pattern, in their order.
   */
  public List<Integer> pisOf(String pattern) {
    return calls("^\\S+ (" + pattern + ")").stream()
        .map(call -> Integer.valueOf(call.split(" ")[0].replaceFirst(".*-", "")))
        .toList();
  }

  /** Returns the calls that contain this pattern. */
  public List<String> calls(String pattern) {
    return calls.stream().filter(Pattern.compile(pattern).asPredicate()).toList();
  }

  @Override
  public String toString() {
    return "$ %s\n%s\n[exit %d]".formatted(line, out, exit);
  }
}
