package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.volumes.VolumeRequest;
import io.github.etcdbootstrap.owner.up.volumes.VolumeSettings.Copies;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for copies of K3s' volumes. */
final class VolumeOptions {
  static final String COPIES = "--volume-copies";
  static final String RESTORED = "--restore-volume";

  @Option(
      names = COPIES,
      paramLabel = "WHERE",
      description = "Copy volumes each night: on, elsewhere or off.")
  private Optional<String> copies = Optional.empty();

  @Option(names = RESTORED, paramLabel = "NAMESPACE/CLAIM", hidden = true)
  private Optional<String> restored = Optional.empty();

  @Option(names = "--from", paramLabel = "DATE", hidden = true)
  private Optional<String> from = Optional.empty();

  boolean hasQuestion() {
    return restored.isPresent();
  }

  VolumeRequest request() {
    if (from.isPresent() && restored.isEmpty()) {
      throw new BadInput("--from applies only to " + RESTORED, "add that, or leave --from out");
    }
    return new VolumeRequest(
        copies.map(VolumeOptions::read),
        restored.map(claim -> new VolumeRequest.Restored(claim, from.map(VolumeOptions::day))));
  }

  private static LocalDate day(String typed) {
    try {
      return LocalDate.parse(typed);
    } catch (DateTimeParseException e) {
      throw new BadInput(
          "--from %s is not a date".formatted(SafeText.text(typed)), "write it as 2026-01-31");
    }
  }

  private static Copies read(String typed) {
    return Copies.read(typed)
        .orElseThrow(
            () ->
                new BadInput(
                    "%s %s: expected %s".formatted(COPIES, SafeText.text(typed), Copies.WORDS),
                    "type one of these words"));
  }
}
