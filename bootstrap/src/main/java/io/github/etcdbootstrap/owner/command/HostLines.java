package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.text.WaitTime;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The changing lines of `up`: what each host does, and for how long. */
final class HostLines {
  /** Work between the steps of hosts gets a line of its own after this time. */
  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(2);

  private final Map<Destination, Row> rows = new LinkedHashMap<>();
  private final Clock clock;
  private Duration lastChange;

  private record Text(String words, Duration since) {
    String at(Duration now) {
      return WaitTime.advance(words, now.minus(since));
    }
  }

  /**
   * @param command the time and timeout of the last command that this step has sent to the host
   */
  private record Row(
      String name, Text step, boolean isBusy, Optional<Text> part, Optional<Text> command) {
    /** Shows only one time: that of the part, the step or its command, whichever has a timeout. */
    String at(Duration now) {
      if (!isBusy) {
        return step.words;
      }
      return part.filter(text -> WaitTime.isIn(text.words))
          .map(text -> text.at(now))
          .orElseGet(() -> timedStep(now) + part.map(text -> ": " + text.words).orElse(""));
    }

    /** A step that ends within a second shows no time. */
    private String timedStep(Duration now) {
      return command
          .filter(any -> !WaitTime.isIn(step.words) && now.minus(step.since).toSeconds() > 0)
          .map(time -> step.words + time.at(now))
          .orElseGet(() -> step.at(now));
    }
  }

  HostLines(Clock clock) {
    this.clock = clock;
    this.lastChange = clock.sinceStart();
  }

  void set(Destination host, String step, boolean isBusy) {
    lastChange = clock.sinceStart();
    Text text = new Text(step, lastChange);
    rows.put(host, new Row(host.label(), text, isBusy, Optional.empty(), Optional.empty()));
  }

  /** Sets the part of a host's step; an empty text removes it. */
  void setPart(Destination host, String words) {
    Optional<Text> part =
        Optional.of(new Text(words, clock.sinceStart())).filter(any -> !words.isBlank());
    rows.computeIfPresent(
        host, (any, row) -> new Row(row.name, row.step, row.isBusy, part, row.command));
  }

  /** Notes that a command has started on a host. */
  void setCommand(Destination host, Duration timeout) {
    Optional<Text> command = Optional.of(new Text(WaitTime.of(timeout), clock.sinceStart()));
    rows.replaceAll(
        (shown, row) ->
            shown.login().equals(host.login())
                ? new Row(row.name, row.step, row.isBusy, row.part, command)
                : row);
  }

  void clear() {
    if (!rows.isEmpty()) {
      restartSilence();
    }
    rows.clear();
  }

  void restartSilence() {
    lastChange = clock.sinceStart();
  }

  List<String> lines() {
    int width = rows.values().stream().mapToInt(row -> row.name.length()).max().orElse(1);
    return rows.values().stream()
        .sorted(Comparator.comparing(Row::name))
        .map(
            row -> ("%-" + width + "s  %s").formatted(row.name, row.at(clock.sinceStart())).strip())
        .toList();
  }

  /** Returns a sign of life if no host has had a step for a while. */
  Optional<String> signOfLife() {
    Duration silence = clock.sinceStart().minus(lastChange);
    return silence.compareTo(LONGEST_SILENCE) < 0 || rows.values().stream().anyMatch(Row::isBusy)
        ? Optional.empty()
        : Optional.of(WaitTime.advance("checking the cluster", silence));
  }
}
