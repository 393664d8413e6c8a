package io.github.etcdbootstrap.core.message;

import io.github.etcdbootstrap.core.model.Quorum;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.List;

/**
 * Says what it means that some members do not answer, and what their owner can do.
 *
 * @param names the members that do not answer; at least one
 */
public record SilentMembers(List<String> names, Quorum quorum) {
  /** The last way out if no Pi answers. */
  public static final Remedy IF_ALL_CARDS_ARE_DEAD =
      Remedy.when(
          "if all cards are dead, ",
          "put in new cards (%s); then: %s",
          Remedy.owners("card NAME"),
          Remedy.owners("cluster restore"));

  /** The last sentence of the advice if no Pi answers. */
  public static final String AFTER_NEW_ROUTER =
      ". If a new router has changed their addresses, write those into cluster.yml, and `up` prints the way back; for fixed addresses, see docs/change.md";

  private int up() {
    return quorum.size() - names.size();
  }

  public boolean hasMajority() {
    return quorum.isReachedBy(up());
  }

  /** Says who does not answer. */
  public String silence() {
    return Enumeration.and(names) + (names.size() == 1 ? " does" : " do") + " not answer";
  }

  /** Says who does not answer, and what follows from that. */
  public String state() {
    return silence() + ". " + consequence();
  }

  /** Says whether the cluster still works, and how many more members may fail. */
  public String consequence() {
    if (!hasMajority()) {
      return "The cluster cannot work now: %d of %d members %s up, and %d are needed."
          .formatted(up(), quorum.size(), up() == 1 ? "is" : "are", quorum.majority());
    }
    long spare = quorum.faultTolerance(up());
    return "The cluster still works: %d of %d members are up, and %s may fail."
        .formatted(up(), quorum.size(), spare == 0 ? "no other" : spare + " more");
  }

  /**
   * Returns the two ways to bring them back, as commands for the owner's machine.
   *
   * @param up the command that repairs the cluster
   * @param restore the command that restores the newest data
   */
  public Remedy remediesWithoutQuorum(Remedy up, Remedy restore, CardAdvice cards) {
    return afterSwitchingOn(up)
        .then(
            Remedy.when(
                "Only if too many cards are dead for a quorum, ",
                "%s, and restore the newest data that is left:\n  %s",
                cards.untilOn(names),
                restore));
  }

  /**
   * Returns the two ways to bring back Pis that the others can do without.
   *
   * @param onNewCards the command if they have new cards
   */
  public static Remedy remedies(
      List<String> names, Remedy up, Remedy onNewCards, CardAdvice cards) {
    String isDead = names.size() == 1 ? "If the card is dead, " : "If the cards are dead, ";
    return afterSwitchingOn(up)
        .then(Remedy.when(isDead, "%s, and run:\n  %s", cards.untilOn(names), onNewCards));
  }

  private static Remedy afterSwitchingOn(Remedy up) {
    return Remedy.when(
        "If only power or network failed, or an address has changed, ",
        "fix that, then run:\n  %s\n",
        up);
  }

  /**
   * Says what to check if no Pi answers. Without its permission, macOS reports no route to them.
   */
  public static String checkThisMachine() {
    return checkThisMachine(System.getProperty("os.name"));
  }

  static String checkThisMachine(String system) {
    return "check that this machine is on the network of the Pis"
        + (system.startsWith("Mac")
            ? ", and that your terminal has the Local Network permission in the system settings"
            : "");
  }
}
