package io.github.etcdbootstrap.core.status;

import java.util.Optional;

/**
 * The result of asking a Pi for its vitals.
 *
 * @param isSilent true if it was asked, and nothing answered at its address
 * @param reason why there are no vitals; may be empty
 */
public record PiReading(Optional<Vitals> vitals, boolean isSilent, String reason) {
  public static final PiReading NOT_ASKED = notAsked("");
  public static final PiReading SILENT = new PiReading(Optional.empty(), true, "");

  public static PiReading of(Vitals vitals) {
    return new PiReading(Optional.of(vitals), false, "");
  }

  public static PiReading notAsked(String reason) {
    return new PiReading(Optional.empty(), false, reason);
  }
}
