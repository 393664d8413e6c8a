package io.github.etcdbootstrap.core.command;

import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The time that a run waits for other machines. */
public final class WaitOption {
  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      converter = Seconds.class,
      description =
          "How long to wait for members that do not answer, and for problems that may pass by"
              + " themselves (default: 30; before a restart or for the clock 60; for the other"
              + " members at a first start 600).")
  private Optional<Duration> seconds = Optional.empty();

  /** Returns the time that was typed. */
  public Optional<Duration> seconds() {
    return seconds;
  }

  /** A length of time in whole seconds. Its error says what is expected. */
  public static final class Seconds implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
      if (!value.matches("\\d{1,9}")) {
        throw new TypeConversionException("a whole number of seconds, such as 300");
      }
      return Duration.ofSeconds(Long.parseLong(value));
    }
  }
}
