package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.message.SilentMembers;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.text.WaitTime;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Progress;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Waits for hosts that are still starting. That is only necessary before a card is erased, and
 * before the first start of a cluster, when all members start together.
 *
 * @param patience how long to wait for all of them
 */
public record StartingHosts(UpSeed seed, Duration patience, Clock clock, Progress view) {
  /** A Pi answers within this time after it was switched on. */
  private static final Duration USUAL_START = Duration.ofSeconds(30);

  private static final String WAITING = "waiting for it to start";
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /**
   * Returns the hosts when all of them answer or the time is over.
   *
   * @param again connects to the missing hosts again
   */
  public HostSurvey await(HostSurvey first, UnaryOperator<HostSurvey> again) {
    if (patience.isZero() || !isWorthWaiting(first)) {
      return first;
    }
    first.missing().forEach(host -> view.step(host.destination(), WAITING, patience));
    HostSurvey survey = first;

    Deadline end = Deadline.in(clock, patience);
    while (isWorthWaiting(survey) && !end.isOver()) {
      clock.sleep(PAUSE);
      survey = again.apply(survey);
      show(survey, end);
    }
    if (end.isOver()) {
      for (HostSurvey.Missing host : survey.missing()) {
        view.finish(host.destination(), "no answer within " + WaitTime.minutes(patience));
      }
    }
    // The reports of the other hosts are outdated by now, above all their clocks.
    return survey.again();
  }

  private void show(HostSurvey survey, Deadline end) {
    survey.hosts().forEach(host -> view.idle(host.destination(), "reached"));
    String check =
        survey.hosts().isEmpty()
            ? SilentMembers.checkThisMachine() + ", and that they have power"
            : "check the address, its power and its network cable";
    for (HostSurvey.Missing host : survey.missing()) {
      view.detail(host.destination(), WAITING + WaitTime.of(end.waited(), patience));
      if (end.waited().compareTo(USUAL_START) >= 0) {
        view.output(host.destination(), check);
      }
    }
  }

  /** Returns false if any host has a problem that waiting does not solve: it is shown at once. */
  private boolean isWorthWaiting(HostSurvey survey) {
    return !survey.missing().isEmpty()
        && survey.missing().stream().allMatch(HostSurvey.Missing::mayBeStarting)
        && survey.hosts().stream().allMatch(host -> host.problems().isEmpty())
        && (!seed.hasRun(survey.hosts()) || isAnyToBeInstalled(survey));
  }

  private boolean isAnyToBeInstalled(HostSurvey survey) {
    List<PreparedCards.Card> cards = new PreparedCards(seed.folder()).unused();
    return survey.hosts().stream().anyMatch(host -> host.report().isInMemory())
        || survey.missing().stream()
            .anyMatch(
                host -> cards.stream().anyMatch(card -> host.destination().leadsTo(card.host())));
  }
}
