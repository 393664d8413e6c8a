package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.port.AlertState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.SafeText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The load, room, power and heat of a Pi, as the script `vitals` reports them.
 *
 * @param lines the lines of one report, each with a key and a value
 */
public record Vitals(String host, List<String> lines) {
  /** The argument with which the script repeats its report. */
  public static final String WATCH = "watch";

  private static final String END = "end .";
  private static final int LONGEST_TEXT = 500;
  private static final int MOST_LINES = 1000;

  /** Returns a listener for the script's lines that passes on each complete report. */
  public static Consumer<String> listener(String host, Consumer<Vitals> receiver) {
    List<String> lines = new ArrayList<>();
    return line -> {
      if (line.equals(END)) {
        receiver.accept(new Vitals(host, List.copyOf(lines)));
        lines.clear();
      } else if (lines.size() < MOST_LINES) {
        lines.add(line);
      }
    };
  }

  private Stream<String> texts(String key) {
    return lines.stream()
        .filter(line -> line.startsWith(key + " "))
        .map(line -> SafeText.text(line.substring(key.length() + 1), LONGEST_TEXT));
  }

  private Stream<Long> numbers(String key) {
    return texts(key).filter(text -> text.matches("-?\\d{1,12}")).map(Long::valueOf);
  }

  private Optional<Long> number(String key) {
    return numbers(key).findFirst();
  }

  public Optional<Duration> uptime() {
    return number("uptime").map(Duration::ofSeconds);
  }

  /** Returns the time by the Pi's own clock. */
  public Optional<Instant> clock() {
    return number("booted").flatMap(boot -> uptime().map(Instant.ofEpochSecond(boot)::plus));
  }

  public Optional<Long> cpuPercent() {
    return number("cpu");
  }

  public Optional<Long> memoryPercent() {
    return number("memory")
        .filter(all -> all > 0)
        .flatMap(all -> number("available").map(free -> 100 * (all - free) / all));
  }

  /** Returns the room on the fuller one of the system's disk and etcd's disk. */
  public Optional<Long> freeBytes() {
    return numbers("free").min(Long::compare).map(kilobytes -> kilobytes << 10);
  }

  /** Returns the processor's temperature; empty without a sensor. */
  public Optional<Long> celsius() {
    return number("celsius");
  }

  /** Returns `ok`, `weak` or `unknown`; empty without a sensor. */
  public Optional<String> power() {
    return texts("power")
        .map(any -> "weak")
        .findFirst()
        .or(
            () ->
                texts("voltage")
                    .map(state -> state.equals("measured") ? "ok" : "unknown")
                    .findFirst());
  }

  /** Returns true if K3s is installed, but its service is not started. */
  public boolean hasStoppedK3s() {
    return texts("stopped").findAny().isPresent();
  }

  /** Returns false if the user who logged in cannot see the backups. */
  public boolean listsBackups() {
    return texts("backups").findAny().isPresent();
  }

  /** Returns the age of the newest backup. One with a date in the future does not count. */
  public Optional<Duration> backupAge() {
    return age("backup");
  }

  /** Returns for how long the Pi should have taken backups. */
  public Optional<Duration> installationAge() {
    return age("installed");
  }

  private Optional<Duration> age(String key) {
    // The clock is the sum of two rounded numbers.
    return clock().stream()
        .flatMap(now -> numbers(key).map(time -> now.getEpochSecond() + 2 - time))
        .filter(seconds -> seconds >= 0)
        .min(Long::compare)
        .map(Duration::ofSeconds);
  }

  /** Returns the warnings about power and heat. */
  public List<Finding> powerAndHeat(OwnersCommands commands) {
    return Stream.concat(texts("power"), texts("heat"))
        .map(
            line ->
                finding(
                    Finding.Severity.WARNING,
                    line,
                    ". To switch it off for that: " + commands.of("host shutdown " + host)))
        .toList();
  }

  /** Returns all problems that this Pi has found. */
  public List<Finding> findings(OwnersCommands commands) {
    String replace = ": " + commands.of("host replace-card " + host);
    return Stream.of(
            texts("disk")
                .map(
                    line ->
                        finding(
                            Finding.Severity.FAILURE,
                            line,
                            line.contains("read-only")
                                ? replace
                                : ". The largest folders, on %s: du -xm / | sort -n | tail"
                                    .formatted(host))),
            powerAndHeat(commands).stream(),
            texts("backup-trouble")
                .limit(1)
                .map(
                    why ->
                        warning(
                            "%s has trouble with its backups: %s".formatted(host, why),
                            "sh -x " + Layout.SNAPSHOT_SCRIPT)),
            texts("unsent")
                .limit(1)
                .map(
                    why ->
                        warning(
                            "%s could not send its last message: %s".formatted(host, why),
                            AlertState.TRY)))
        .flatMap(findings -> findings)
        .toList();
  }

  private Finding warning(String text, String command) {
    return new Finding(Finding.Severity.WARNING, text, "on %s: %s".formatted(host, command));
  }

  /** Splits a line of `machine-functions` into its cause and its remedy. */
  private static Finding finding(Finding.Severity severity, String line, String command) {
    int colon = line.lastIndexOf(": ");
    return colon < 0
        ? new Finding(severity, line, "")
        : new Finding(severity, line.substring(0, colon), line.substring(colon + 2) + command);
  }
}
