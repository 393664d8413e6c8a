package io.github.etcdbootstrap.hosts.support;

import java.util.function.BooleanSupplier;

/**
 * A row in the table of faults that `status` has to find.
 *
 * @param word the word that its verdict has to begin with
 * @param subject what the verdict has to name, usually a Pi
 * @param byHand what a person does before the printed command, or in its place
 * @param isCured asks the hosts, not `status`
 */
public record Fault(
    String name,
    String word,
    String subject,
    Runnable cause,
    Runnable byHand,
    boolean hasCommand,
    BooleanSupplier isCured) {
  /** Returns a fault that the printed command cures. */
  static Fault of(String name, String word, int host, Runnable cause, BooleanSupplier isCured) {
    return new Fault(name, word, TestHosts.name(host), cause, () -> {}, true, isCured);
  }

  /** Returns this fault, if a person has to do something before the command. */
  Fault after(Runnable first) {
    return new Fault(name, word, subject, cause, first, true, isCured);
  }

  /** Returns this fault, if only a person can undo it. */
  Fault undoneBy(Runnable undo) {
    return new Fault(name, word, subject, cause, undo, false, isCured);
  }

  Fault naming(String other) {
    return new Fault(name, word, other, cause, byHand, hasCommand, isCured);
  }
}
