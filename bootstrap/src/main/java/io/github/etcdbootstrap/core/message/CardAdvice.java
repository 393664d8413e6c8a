package io.github.etcdbootstrap.core.message;

import io.github.etcdbootstrap.core.text.Enumeration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Says how Pis with dead cards get new ones: the spare cards in the drawer, or otherwise cards that
 * are prepared now.
 *
 * @param spares the names of the spare cards
 * @param seed the option that names the seed, with a space in front, if it is needed
 */
public record CardAdvice(List<String> spares, String seed) {
  /** Returns whether there is a spare card for each of these hosts. */
  public boolean hasSpares(List<String> names) {
    return spares.size() >= names.size();
  }

  /**
   * Returns all steps until the Pis are on, as the middle of a sentence.
   *
   * @param names the hosts with dead cards; at least one
   */
  public String untilOn(List<String> names) {
    boolean one = names.size() == 1;
    String pis = one ? "the Pi" : "the Pis";
    if (hasSpares(names)) {
      return "put in %s, switch %s on, wait a minute"
          .formatted(Enumeration.and(spares.subList(0, names.size())), pis);
    }
    String commands =
        names.stream()
            .map(name -> "  etcd-bootstrap card " + name + seed + "\n")
            .collect(Collectors.joining());
    return "%splug %s into this machine and run:\n%sThen put %s in, switch %s on"
        .formatted(
            spares.isEmpty() ? "" : "put in " + Enumeration.and(spares) + ", or ",
            one ? "a blank card" : "blank cards",
            commands,
            one ? "it" : "them",
            pis);
  }
}
