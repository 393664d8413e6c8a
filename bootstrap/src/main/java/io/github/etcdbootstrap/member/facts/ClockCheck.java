package io.github.etcdbootstrap.member.facts;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.core.text.TimeFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out whether this host's clock is behind. A Pi has no battery-backed clock: until its time
 * is set, certificates are not valid yet and whatever is written gets a wrong date.
 */
public final class ClockCheck {
  /** The tolerance: clocks differ a little, and marks are not dated to the second. */
  private static final Duration SKEW = Duration.ofMinutes(5);

  private static final Comparator<PastEvent> BY_TIME = Comparator.comparing(PastEvent::when);

  private ClockCheck() {}

  /**
   * Something that has happened already, so a clock that says an earlier time is wrong.
   *
   * @param file the file that holds the time, if that may be wrong because its writer's clock was
   *     ahead; otherwise empty
   */
  private record PastEvent(String what, Instant when, String file) {
    String words() {
      return what + " " + TimeFormat.utc(when);
    }
  }

  public static Optional<Refusal> refusal(Facts facts) {
    Instant now = facts.time().now();
    List<PastEvent> certain =
        Stream.of(
                new PastEvent("etcd-bootstrap was built", facts.time().earliest(), ""),
                new PastEvent(
                    "the certificates are valid from", facts.certificates().validFrom(), ""))
            .filter(p -> now.isBefore(p.when))
            .toList();
    boolean isPeersTime =
        peersDates(facts).anyMatch(d -> Duration.between(d, now).abs().compareTo(SKEW) <= 0);
    List<PastEvent> notes = isPeersTime ? List.of() : ahead(now, facts.card(), facts.seed());
    List<PastEvent> behind = new ArrayList<>(certain);
    notes.stream().max(BY_TIME).ifPresent(behind::add);
    return behind.stream()
        .max(BY_TIME)
        .map(
            newest ->
                new Refusal(
                    "this host's clock is behind: it says %s, but %s"
                        .formatted(TimeFormat.utc(now), newest.words()),
                    behind.stream().map(PastEvent::words).toList(),
                    commands(facts, newest, certain, notes),
                    List.of(),
                    true,
                    true));
  }

  /**
   * Returns whether a note is dated later than this clock's time. Either this clock is behind, or
   * the clock that dated the note was ahead; the peers' clocks tell which.
   */
  static boolean isDoubtful(Instant now, Facts.Card card, Facts.SeedFacts seed) {
    return !ahead(now, card, seed).isEmpty();
  }

  /**
   * Returns the earliest time that a new card's clock can have without being refused.
   *
   * @param facts what is known about the card's image
   * @param birth the birth that will be on the card
   */
  public static Instant earliest(Facts facts, Optional<Birth> birth, List<Mark> marks) {
    Stream<Instant> certain = Stream.of(facts.time().earliest(), facts.certificates().validFrom());
    Stream<PastEvent> noted = Stream.concat(noted("", birth), noted("", marks));
    return Stream.concat(certain, noted.map(PastEvent::when))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  private static List<PastEvent> ahead(Instant now, Facts.Card card, Facts.SeedFacts seed) {
    return Stream.of(
            noted(seed.place(), seed.birth()),
            noted(Layout.MARKS.value(), card.marks()),
            noted(seed.place() + "/" + Seed.MARKS, seed.marks()))
        .flatMap(notes -> notes)
        .filter(n -> now.plus(SKEW).isBefore(n.when()))
        .toList();
  }

  private static Stream<PastEvent> noted(String folder, Optional<Birth> birth) {
    return birth.stream().flatMap(b -> note(Birth.FILE, folder + "/" + Birth.FILE, b.when()));
  }

  private static Stream<PastEvent> noted(String folder, List<Mark> marks) {
    return marks.stream()
        .filter(m -> m.details().isPresent())
        .flatMap(
            m ->
                note(
                    "the record " + m.fileName(),
                    folder + "/" + m.fileName(),
                    m.details().get().when()));
  }

  private static Stream<PastEvent> note(String what, String file, String when) {
    return Parse.time(when).map(time -> new PastEvent(what + " was written", time, file)).stream();
  }

  private static Stream<Instant> peersDates(Facts facts) {
    return facts.peers().stream().flatMap(p -> p.others().stream()).flatMap(p -> p.date().stream());
  }

  private static List<Remedy> commands(
      Facts facts, PastEvent newest, List<PastEvent> certain, List<PastEvent> notes) {
    Instant now = facts.time().now();
    List<Instant> later = peersDates(facts).filter(now::isBefore).toList();
    // The peers' time is proposed if it is plausible, because a note may carry a time in the
    // future.
    Instant proposal =
        later.stream()
            .filter(d -> certain.stream().noneMatch(p -> d.isBefore(p.when)))
            .max(Comparator.naturalOrder())
            .orElse(newest.when);
    String second = Instant.ofEpochSecond(proposal.getEpochSecond()).toString();
    List<Remedy> commands = new ArrayList<>();
    commands.add(
        Remedy.here(
            "let the network set it: ", "rc-service ntpd start || rc-service chronyd start"));
    commands.add(
        Remedy.here(
            "or set it by hand, to this time (UTC) or later: ",
            "date -u -s \"%s\"".formatted(second.replace('T', ' ').replace("Z", ""))));
    if (certain.isEmpty() && later.isEmpty()) {
      commands.add(
          Remedy.when(
              "or, if this clock is right, ",
              Remedy.here(
                  "correct only the line `when`: ",
                  "sed -i 's/^when:.*/when: \"%s\"/' ".formatted(now)
                      + notes.stream()
                          .map(n -> Shell.quote(n.file))
                          .distinct()
                          .collect(Collectors.joining(" ")))));
    }
    commands.add(Remedy.of("then run again"));
    return commands;
  }
}
