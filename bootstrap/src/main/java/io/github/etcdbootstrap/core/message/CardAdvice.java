package io.github.etcdbootstrap.core.message;

import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.List;

/**
 * Says how Pis with dead cards get new ones: the spare cards in the drawer, or otherwise cards that
 * are prepared now.
 *
 * @param spares the names of the spare cards
 */
public record CardAdvice(List<String> spares) {
  /** Returns whether there is a spare card for each of these hosts. */
  public boolean hasSpares(List<String> names) {
    return spares.size() >= names.size();
  }

  /**
   * Returns all steps until the Pis are on, as the middle of a sentence.
   *
   * @param names the hosts with dead cards; at least one
   */
  public Remedy untilOn(List<String> names) {
    boolean one = names.size() == 1;
    String pis = one ? "the Pi" : "the Pis";
    if (hasSpares(names)) {
      return Remedy.of(
          "put in %s, switch %s on, wait a minute",
          Enumeration.and(spares.subList(0, names.size())), pis);
    }
    return Remedy.of(
        "%splug %s into this machine and run:\n  %s\nThen put %s in, switch %s on",
        spares.isEmpty() ? "" : "put in " + Enumeration.and(spares) + ", or ",
        one ? "a blank card" : "blank cards",
        Remedy.join("\n  ", names.stream().map(name -> Remedy.owners("card " + name)).toList()),
        one ? "it" : "them",
        pis);
  }
}
