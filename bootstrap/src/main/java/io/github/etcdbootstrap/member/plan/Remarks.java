package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.conf.TemplateNotes;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.List;
import java.util.Optional;

/**
 * What was noticed about the seed and the host when a run began.
 *
 * @param warnings warnings about the seed's files
 * @param address why the member cannot use its address
 */
public record Remarks(List<String> warnings, TemplateNotes template, Optional<Problem> address) {
  public Remarks {
    warnings = List.copyOf(warnings);
  }

  /** Returns the problem with the address as a warning, for a cluster that runs already. */
  public Optional<Remedy> addressWarning() {
    return address.map(problem -> MessageText.withRemedy(problem.cause(), problem.remedy()));
  }
}
