package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.Optional;

/**
 * The result of asking a Pi for its vitals.
 *
 * @param problem why there are no vitals, and what to do about it
 * @param sshReason why ssh has failed, in a few words; empty if it has not
 */
public record PiReading(
    Contact contact,
    Optional<Vitals> vitals,
    Optional<Problem> problem,
    Optional<String> sshReason) {
  public PiReading(Contact contact, Optional<Vitals> vitals, Optional<Problem> problem) {
    this(contact, vitals, problem, Optional.empty());
  }

  /** How far the question got. */
  public enum Contact {
    NOT_ASKED,
    /** Nothing answers at its address. */
    SILENT,
    /** Something answers there, but ssh cannot log in. */
    REFUSED,

    /** The Pi has been asked, and its report may still come. */
    PENDING,
    /** The report of the Pi is missing or incomplete. */
    FAILED,
    ANSWERED
  }

  public static final PiReading NOT_ASKED =
      new PiReading(Contact.NOT_ASKED, Optional.empty(), Optional.empty());
  public static final PiReading SILENT =
      new PiReading(Contact.SILENT, Optional.empty(), Optional.empty());
  public static final PiReading PENDING =
      without(
          Contact.PENDING,
          new Problem(
              "it has not reported yet", "if that lasts, it is overloaded, or a disk hangs"));

  public static PiReading of(Vitals vitals) {
    return vitals.isComplete()
        ? new PiReading(Contact.ANSWERED, Optional.of(vitals), Optional.empty())
        : failed(vitals.place(), "it cannot read its clock or its disks");
  }

  public static PiReading without(Contact contact, Problem problem) {
    return new PiReading(contact, Optional.empty(), Optional.of(problem));
  }

  /** Returns the reading of a Pi on which the script has failed. */
  public static PiReading failed(Place place, String why) {
    return without(
        Contact.FAILED,
        new Problem(
            why,
            Remedy.of("see whether its card is failing: %s", Remedy.shell("dmesg").at(place))));
  }

  public PiReading withSshReason(String reason) {
    return new PiReading(contact, vitals, problem, Optional.of(reason));
  }

  public boolean isSilent() {
    return contact == Contact.SILENT;
  }

  /** Returns true if the Pi is known to have power and a network. */
  public boolean isOn() {
    return contact != Contact.SILENT && contact != Contact.NOT_ASKED;
  }
}
