package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Spelled;
import java.util.List;

/**
 * A situation and the plan that the program prints for it.
 *
 * @param file the name of its golden file, without `.txt`
 */
record Story(String file, String title, FactsBuilder host) {
  /** Returns the contents of the golden file: the title, the facts, and the plan. */
  String text() {
    return title + "\n\n" + FactsText.of(host.facts(), host.desired()) + "\n----\n" + plan();
  }

  List<Remedy> remedies() {
    try {
      return host.plan().refusal().map(Refusal::remedies).orElse(List.of());
    } catch (BadInput e) {
      return e.problems().stream().map(Problem::remedy).toList();
    }
  }

  private String plan() {
    try {
      Plan plan = host.plan();
      StringBuilder text = new StringBuilder(plan.row().map(n -> "row " + n + "\n").orElse(""));
      text.append(Spelled.text(plan.text()));
      plan.warnings().forEach(w -> text.append("warning: " + Spelled.text(w) + "\n"));
      return text.toString();
    } catch (BadInput e) {
      StringBuilder text = new StringBuilder("wrong input\n");
      e.problems()
          .forEach(p -> text.append(p.cause() + "\n  do: " + Spelled.text(p.remedy()) + "\n"));
      return text.toString();
    }
  }

  @Override
  public String toString() {
    return file;
  }
}
