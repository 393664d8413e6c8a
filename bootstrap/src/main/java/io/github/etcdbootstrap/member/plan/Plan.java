package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.membership.MembershipTable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of planning: an ordered list of changes, or a refusal with its reason. Either may come
 * with warnings.
 *
 * @param row the number of the row in the membership table (docs/membership.md) that decided; empty
 *     if the table was not needed
 */
public record Plan(
    List<Change> changes, Optional<Refusal> refusal, List<Remedy> warnings, Optional<Integer> row) {
  public Plan {
    changes = List.copyOf(changes);
    warnings = List.copyOf(warnings);
  }

  public static Plan of(List<Change> changes, List<Remedy> warnings) {
    return new Plan(changes, Optional.empty(), warnings, Optional.empty());
  }

  public static Plan refused(Refusal refusal, List<Remedy> warnings) {
    return new Plan(List.of(), Optional.of(refusal), warnings, Optional.empty());
  }

  Plan withRow(int number) {
    return new Plan(changes, refusal, warnings, Optional.of(number));
  }

  Plan refusedInstead(Refusal other) {
    return new Plan(List.of(), Optional.of(other), warnings, row);
  }

  public boolean isEmpty() {
    return changes.isEmpty() && refusal.isEmpty();
  }

  /**
   * Returns whether this plan takes over a cluster. The next changes are planned only after that.
   */
  public boolean takesOver() {
    return row.filter(number -> number == MembershipTable.TAKE_OVER).isPresent()
        && !changes.isEmpty();
  }

  /** Returns a line for each change, or the refusal with its remedy. */
  public Remedy text() {
    if (refusal.isPresent()) {
      return MessageText.of(refusal.get()).then("\n");
    }
    Stream<String> lines = changes.stream().map(change -> change.describe() + "\n");
    return Remedy.of(isEmpty() ? "nothing to change\n" : lines.collect(Collectors.joining()));
  }
}
