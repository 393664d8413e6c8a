package io.github.etcdbootstrap.owner.up.alpine;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.InputProblems;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.HostProblems;
import io.github.etcdbootstrap.owner.up.host.HostReport;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.ErasedCards;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Installs Alpine on hosts whose system runs in memory, and erases the card that they booted from.
 * The number of a prepared card permits that once; for any other card the owner has to type the
 * host's name.
 *
 * @param onWord true to ask about cards whose number the seed does not know
 */
public record AlpineInstallation(UpContext context, boolean onWord) {

  /** A Pi needs up to two minutes. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

  private static final Duration PAUSE = Duration.ofSeconds(2);

  /**
   * Finds other problems that would stop the cluster of these hosts, unless they have a newer seed
   * than this machine: a plan cannot judge them then.
   */
  private List<Problem> wrongs(HostSurvey survey) {
    try {
      if (context.seed().sync().newer(survey.hosts()).isEmpty()) {
        context.check(survey);
      }
      return List.of();
    } catch (BadInput e) {
      return e.problems();
    }
  }

  /**
   * Installs Alpine where it is missing, and returns the same hosts, which then all run from their
   * cards.
   *
   * @throws BadInput if a host cannot or must not be installed, or if anything else prevents the
   *     cluster; no card is erased then
   * @throws HostFailure if an installation fails; the others are finished first
   */
  public HostSurvey on(HostSurvey survey) {
    List<ReachedHost> diskless = diskless(survey).toList();
    HostSurvey known = noted(survey);
    if (diskless.isEmpty()) {
      return known;
    }
    List<DisklessHost> hosts = checked(known, this::withCorrectClock, any -> true);
    confirm(hosts.stream().filter(host -> !isAllowed(host)).toList());
    erased().add(diskless);
    HostTasks.forEach(hosts, this::install);
    List<Destination> logins = diskless.stream().map(ReachedHost::destination).toList();
    HostSurvey installed =
        HostSurvey.of(context.ssh(), logins, context.terminal(), view()).locked(view());
    // The reports of the other hosts are minutes old by now, above all their clocks.
    return noted(new HostSurvey(onDisk(survey).toList(), survey.missing()).again().plus(installed));
  }

  /** Returns a line for each card that would be erased. */
  public List<String> plan(HostSurvey survey) {
    return diskless(survey).findAny().isEmpty()
        ? List.of()
        : checked(survey, DisklessHost::of, host -> !host.isBehind(context.clock().now())).stream()
            .map(
                host ->
                    "%s: install Alpine, which erases its card: %s"
                        .formatted(host.host().label(), host.card()))
            .toList();
  }

  private static Stream<ReachedHost> diskless(HostSurvey survey) {
    return survey.hosts().stream().filter(host -> host.report().isInMemory());
  }

  private static Stream<ReachedHost> onDisk(HostSurvey survey) {
    return survey.hosts().stream().filter(host -> !host.report().isInMemory());
  }

  /** Marks the numbers of cards as used once their hosts have booted from them. */
  private HostSurvey noted(HostSurvey survey) {
    onDisk(survey).forEach(host -> host.report().cardNumber().ifPresent(cards()::markUsed));
    erased().remove(onDisk(survey).toList());
    return erased().explained(survey);
  }

  private Progress view() {
    return context.view();
  }

  private PreparedCards cards() {
    return new PreparedCards(context.seed().folder());
  }

  private ErasedCards erased() {
    return new ErasedCards(context.seed().folder());
  }

  /**
   * Returns the hosts that run in memory, after checking that Alpine can and may be installed on
   * all of them.
   *
   * @param hasClock false for a host that cannot be judged yet, since it rejects the certificate of
   *     its mirror
   */
  private List<DisklessHost> checked(
      HostSurvey survey,
      Function<ReachedHost, DisklessHost> look,
      Predicate<ReachedHost> hasClock) {
    InputProblems all = new InputProblems();
    all.add(wrongs(survey));
    Map<Boolean, List<ReachedHost>> asRoot =
        diskless(survey).collect(Collectors.partitioningBy(host -> host.identity().root()));
    asRoot.get(false).forEach(host -> all.add(host.problems()));
    List<DisklessHost> inMemory =
        HostTasks.map(
            asRoot.get(true),
            host -> {
              view().detail(host.destination(), "checking its disks and package mirror");
              return look.apply(host);
            });
    for (DisklessHost host : inMemory) {
      if (onWord || isAllowed(host)) {
        all.add(hasClock.test(host.host()) ? host.problems() : List.of());
      } else {
        HostProblems.of(host.host()).memoryProblem().ifPresent(all::add);
      }
    }
    if (!all.isEmpty()) {
      throw all.asBadInput();
    }
    return inMemory;
  }

  /**
   * Sets a clock that is far behind first: certificates of package mirrors are not valid yet
   * otherwise.
   */
  private DisklessHost withCorrectClock(ReachedHost host) {
    if (host.isBehind(context.clock().now())) {
      host.setClock(context.clock().now());
    }
    return DisklessHost.of(host);
  }

  private boolean isAllowed(DisklessHost host) {
    return host.isInstalled()
        || host.hasBegun()
        || host.cardNumber().filter(cards()::isUnused).isPresent();
  }

  private void confirm(List<DisklessHost> hosts) {
    if (!context.terminal()) {
      BadInput.throwIfAny(
          hosts.stream()
              .map(DisklessHost::host)
              .map(
                  host ->
                      host.problem(
                          "its card would be erased, which needs a confirmation on a terminal",
                          "run the same command on a terminal, and type the name of each host"))
              .toList());
    }
    for (DisklessHost host : hosts) {

      String name = host.host().name();
      String question =
          "ERASES the card in %s (%s): %s. Type %s:"
              .formatted(name, host.host().destination().host(), host.card(), name);
      if (!view().ask(question).equals(name)) {
        throw new BadInput(
            "%s: no card was erased, because %s was not typed".formatted(host.host().label(), name),
            "save what you need from the card, then run the same command again");
      }
    }
  }

  /** Installs one host. Failures are printed at the end. */
  private void install(DisklessHost host) {
    try {
      DisklessHost written = host.isInstalled() ? host : write(host);
      DisklessHost started = written.isInstalled() ? restart(written) : written;

      if (started.host().report().isInMemory()) {
        String cause =
            written.isInstalled()
                ? "Alpine was installed, but the system still runs in memory"
                : "it was restarted before Alpine was on its card";
        throw new HostFailure(
            host.host()
                .problem(cause, "check which disk it boots from, then run the same command again"));
      }
      view().finish(host.host().destination(), "Alpine installed");
      view().summary().done("installed Alpine", host.host());
    } catch (HostFailure e) {
      view().finish(host.host().destination(), "installation failed");
      throw e;
    }
  }

  /**
   * Runs the installation. If the connection ends, it continues on the host, and this waits for it
   * on a new connection.
   */
  private DisklessHost write(DisklessHost before) {
    try {
      before.install(before.cardNumber().filter(cards()::isUnused), view());
      return DisklessHost.of(before.host());
    } catch (SshException e) {
      DisklessHost again =
          reconnected(before, "connection lost; the installation continues", look -> true);
      return again.hasBegun() ? write(again) : again;
    }
  }

  private DisklessHost restart(DisklessHost before) {
    MemberGate.toStop(before.host()).restart();
    Optional<String> lastBoot = before.host().report().boot();
    return reconnected(before, "restarting from its card", look -> !look.boot().equals(lastBoot));
  }

  /** Waits until a host can be reached again and is in the expected state. */
  private DisklessHost reconnected(
      DisklessHost before, String message, Predicate<HostReport> expected) {
    Destination to = before.host().destination();
    view().step(to, message, START_TIMEOUT);
    Problem why = before.host().problem("it has not restarted", "switch it off and on");
    Clock clock = context.clock();
    for (Deadline end = Deadline.in(clock, START_TIMEOUT); !end.isOver(); clock.sleep(PAUSE)) {

      HostSurvey found = HostSurvey.poll(context.ssh(), List.of(to), context.terminal());
      Optional<ReachedHost> back = found.awaited().filter(host -> expected.test(host.report()));
      why = found.missing().stream().map(HostSurvey.Missing::problem).findFirst().orElse(why);
      try {
        if (back.isPresent()) {
          ReachedHost host = back.get();
          return host.report().isInMemory()
              ? DisklessHost.of(host)
              : DisklessHost.afterInstallation(host);
        }
      } catch (HostFailure e) {
        why = e.problem();
      }
    }
    throw new HostFailure(erased().explained(new HostSurvey.Missing(to, why)).problem());
  }
}
