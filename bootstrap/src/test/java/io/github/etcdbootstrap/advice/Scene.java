package io.github.etcdbootstrap.advice;

import io.github.etcdbootstrap.core.text.RemedyPart.Command;
import java.util.List;
import java.util.Optional;

/** A cluster after a bad day: what has really happened to it, and what its owner can do to it. */
public interface Scene {
  /** What is true of a cluster. The conditions of remedies ask for these. */
  enum Fact {
    /** A Pi with a good card is off, or its cable is out. */
    DISCONNECTED,
    /** A Pi is off, because its card is dead. */
    DEAD_CARD,
    /** So many cards are dead or new that the others can never be a quorum. */
    QUORUM_IS_LOST,
    /** No card and no snapshot has the data. */
    DATA_IS_LOST,
    /** A Pi that answers has the data. */
    SEES_DATA,
    /** All cards were copied while all members were off. */
    ALL_CARDS_COPIED,
    K3S_HANGS,
    HAS_QUORUM,
    /** A key that was written before the bad day can be read. */
    HAS_DATA
  }

  /** What the owner can do by hand. */
  enum Work {
    RECONNECT,
    START_STOPPED_MEMBERS,
    PUT_IN_NEW_CARDS,
    PUT_BACK_OLD_CARDS,
    REPLACE_FAILING_CARD,
    MAKE_ROOM,
    /** Removes the reason that the log of K3s gives. */
    CURE_K3S,
    STOP_OTHER_PROGRAM,
    /** Saves the birth that was printed in every copy of the seed. */
    SAVE_BIRTH,
    START_OVER_BY_THE_MANUAL,
    RUN_ON_ALL_AT_ONCE,
    WAIT
  }

  /** Types the command with which the owner looks first, and again when no advice is left. */
  Screen look();

  boolean is(Fact fact);

  /** Returns false if there is nothing of that kind to do. */
  boolean perform(Work work);

  /** Types a command of this program on the owner's machine; empty if the owner has no ssh. */
  Optional<Screen> typeOnLaptop(String line);

  /** Types a command of this program on a Pi; empty if that Pi is off. */
  Optional<Screen> typeOn(String pi, String line);

  /** Types a line into root's shell on a Pi. */
  void shell(String pi, String line);

  /** Returns the Pi that a command names. */
  Optional<String> placeOf(Command command);

  List<String> pis();

  /** Returns the Pis on which something is still wrong. */
  List<String> unhealthy();
}
