package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.text.SafeText;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a Pi says about itself, by the script `pi-status` or the shorter `vitals`.
 *
 * @param shell spells the commands for that Pi
 * @param lines the lines of one report, each with a key and a value
 */
public record Vitals(String host, PiShell shell, List<String> lines) {
  /** The script that `status` runs on a Pi. */
  public static final String SCRIPT = "status/pi-status";

  /** The argument with which the script repeats its report. */
  public static final String WATCH = "watch";

  private static final String END = "end .";
  private static final int LONGEST_TEXT = 500;
  private static final int MOST_LINES = 5000;

  /** Returns a listener for the script's lines that passes on each complete report. */
  public static Consumer<String> listener(String host, PiShell shell, Consumer<Vitals> receiver) {
    List<String> lines = new ArrayList<>();
    return line -> {
      if (line.equals(END)) {
        receiver.accept(new Vitals(host, shell, List.copyOf(lines)));
        lines.clear();
      } else if (lines.size() < MOST_LINES) {
        lines.add(line);
      }
    };
  }

  /** Returns the values of a key as the Pi has sent them, which are not safe to print. */
  public Stream<String> values(String key) {
    return lines.stream()
        .filter(line -> line.startsWith(key + " "))
        .map(line -> line.substring(key.length() + 1));
  }

  public Stream<String> texts(String key) {
    return values(key).map(value -> SafeText.text(value, LONGEST_TEXT));
  }

  public boolean has(String key) {
    return values(key).findAny().isPresent();
  }

  /** Returns false if the Pi could not run the simplest programs, as with a failing card. */
  boolean isComplete() {
    return clock().isPresent() && freeBytes().isPresent();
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
    return number("clock").map(Instant::ofEpochSecond);
  }

  public Optional<Long> cpuPercent() {
    return number("cpu");
  }

  public Optional<Long> memoryPercent() {
    return number("memory")
        .filter(all -> all > 0)
        .flatMap(all -> number("available").map(free -> 100 * (all - free) / all));
  }

  /** Returns the day on which the newest of its packages was built. */
  public Optional<LocalDate> updated() {
    return number("updated")
        .map(seconds -> LocalDate.ofInstant(Instant.ofEpochSecond(seconds), ZoneOffset.UTC));
  }

  /** Returns the room on the fullest disk that the cluster uses. */
  public Optional<Long> freeBytes() {
    return numbers("free").min(Long::compare).map(kilobytes -> kilobytes << 10);
  }

  /** Returns the processor's temperature; empty without a sensor. */
  public Optional<Long> celsius() {
    return number("celsius");
  }

  /** Returns `ok`, `weak` or `unknown`; empty without a sensor. */
  public Optional<String> power() {
    if (has("power")) {
      return Optional.of("weak");
    }
    return texts("voltage").findFirst().map(state -> state.equals("measured") ? "ok" : "unknown");
  }

  /** Returns the service of the K3s that is installed there. */
  public Optional<String> k3sService() {
    return texts("k3s").findFirst();
  }

  /** Returns true if K3s is installed, but does not run. */
  public boolean hasStoppedK3s() {
    return has("stopped");
  }

  /** Returns true if a supervised service exits again and again, even if it runs right now. */
  public boolean keepsExiting(String service) {
    return values("exiting").anyMatch(line -> line.startsWith(service + " "));
  }

  /**
   * Returns the text of a file that the Pi has sent; empty if it has none. It may contain secrets.
   */
  public String textOf(HostPath file) {
    return values("text " + file).map(line -> line + "\n").collect(Collectors.joining());
  }

  /** Returns false if the user who logged in cannot see backups, keys and the crontab. */
  public boolean isByRoot() {
    return has("root");
  }

  /** Returns true if its etcd runs and has a leader, whether or not this machine reaches it. */
  public boolean hasEtcdLeader() {
    return number("etcd_server_has_leader").orElse(0L) == 1;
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
    return clock().stream()
        .flatMap(now -> numbers(key).map(time -> now.getEpochSecond() - time))
        .filter(seconds -> seconds >= 0)
        .min(Long::compare)
        .map(Duration::ofSeconds);
  }
}
