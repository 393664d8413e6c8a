package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.text.SafeText;
import java.util.List;
import java.util.stream.Stream;

/**
 * A problem that a Pi has found by its own rules, as the script `problem-lines` describes it.
 *
 * @param remedy advice or a command; empty if `up` repairs it
 * @param subject the mount point or the service; empty for the Pi as a whole
 */
record MachineProblem(String cause, String remedy, String subject) {
  private static final int LONGEST_FIELD = 500;

  static MachineProblem read(String value) {
    List<String> fields =
        Stream.of((value + "\t\t").split("\t", -1))
            .map(field -> SafeText.text(field, LONGEST_FIELD))
            .toList();
    return new MachineProblem(fields.get(0), fields.get(1), fields.get(2));
  }
}
