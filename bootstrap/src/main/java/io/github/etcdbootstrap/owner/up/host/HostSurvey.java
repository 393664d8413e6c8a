package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.message.LiveLines;
import io.github.etcdbootstrap.core.message.SilentMembers;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.WaitTime;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHosts;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The state of all hosts, which were examined at the same time.
 *
 * @param hosts the hosts that were reached
 * @param missing the hosts that were not reached
 */
public record HostSurvey(List<ReachedHost> hosts, List<Missing> missing) {
  public static final HostSurvey NONE = new HostSurvey(List.of(), List.of());

  private static final Duration LONGEST_LOCK = Duration.ofDays(1);

  private static final Duration LONGEST_ELECTION = Duration.ofSeconds(20);
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** The steps to show for the lines with which the script `lock` says that it has to wait. */
  private static final Map<String, String> WAITS =
      Map.of(
          "busy",
          "waiting for another `up` to finish there",
          "updating",
          "waiting for an interrupted update to finish");

  /**
   * A host that was not reached.
   *
   * @param problem the reason
   * @param mayBeStarting true if nothing answers there, as while a machine starts
   * @param isUnreachable true in that case too, and if this machine has no network
   * @param isRejected true if it has rejected the login
   * @param isAlive true if it has answered, so that neither its power nor its card is the cause
   */
  public record Missing(
      Destination destination,
      Problem problem,
      boolean mayBeStarting,
      boolean isUnreachable,
      boolean isRejected,
      boolean isAlive) {
    public Missing(Destination to, Problem problem, boolean mayBeStarting) {
      this(to, problem, mayBeStarting, mayBeStarting, false, false);
    }

    public Missing(Destination to, Problem problem) {
      this(to, problem, false);
    }
  }

  private record Attempt(Destination to, HostSurvey found, boolean asks) {}

  private static HostSurvey ofMissing(Missing host) {
    return new HostSurvey(List.of(), List.of(host));
  }

  /**
   * Connects to these hosts.
   *
   * @param terminal true if the owner can be asked for a password, or to accept a new host key
   */
  public static HostSurvey of(
      RemoteHosts ssh, List<Destination> destinations, boolean terminal, Progress progress) {
    return survey(
        destinations,
        terminal,
        (to, mayAsk) -> {
          progress.detail(to, "connecting");
          Attempt attempt = attempt(ssh, to, mayAsk);
          attempt.found.hosts.forEach(host -> progress.idle(host.destination(), "reached"));
          attempt.found.missing.forEach(host -> progress.idle(to, "not reached"));
          return attempt;
        });
  }

  /** Connects to hosts that are waited for. Their lines keep showing that wait. */
  public static HostSurvey poll(RemoteHosts ssh, List<Destination> destinations, boolean terminal) {
    return survey(destinations, terminal, (to, mayAsk) -> attempt(ssh, to, mayAsk));
  }

  /**
   * Returns the one host that is waited for, if it has answered.
   *
   * @throws HostFailure if it has rejected the login: after more tries sshd would lock this machine
   *     out
   */
  public Optional<ReachedHost> awaited() {
    for (Missing host : missing) {
      if (host.isRejected) {
        throw new HostFailure(host.problem);
      }
    }
    return hosts.stream().findFirst();
  }

  private static HostSurvey survey(
      List<Destination> destinations,
      boolean terminal,
      BiFunction<Destination, Boolean, Attempt> connect) {
    HostSurvey survey = NONE;
    for (Attempt first : HostTasks.map(destinations, to -> connect.apply(to, false))) {
      Attempt last = first;
      if (first.asks && terminal) {
        // Hosts that are waited for side by side share one terminal.
        synchronized (HostSurvey.class) {
          last = LiveLines.whileAsking(() -> connect.apply(first.to, true));
        }
      }
      survey = survey.plus(last.found);
    }
    return survey;
  }

  private static Attempt attempt(RemoteHosts ssh, Destination to, boolean mayAsk) {
    try {
      RemoteHost remote = ssh.connect(to, mayAsk);
      ReachedHost host = ReachedHost.of(to, remote);
      Optional<Problem> oddName = HostProblems.of(host).nameProblem();
      if (oddName.isPresent()) {
        return new Attempt(
            to, ofMissing(new Missing(to, oddName.get(), false, false, false, true)), false);
      }
      return new Attempt(to, new HostSurvey(List.of(host), List.of()), remote.needsPassword());
    } catch (SshException e) {
      boolean isUnreachable = e.mayBeStarting() || e.isSilent();
      Missing missing =
          new Missing(
              to, e.problem(), e.mayBeStarting(), isUnreachable, e.isRejected(), e.isAlive());
      return new Attempt(to, ofMissing(missing), e.mayNeedTerminal());
    } catch (HostFailure e) {
      return new Attempt(to, ofMissing(new Missing(to, e.problem())), false);
    }
  }

  /**
   * Suspects this machine before the Pis, if none of them answers.
   *
   * @throws HostFailure in that case
   */
  public void requireAnyAnswer() {
    if (hosts.isEmpty()
        && !missing.isEmpty()
        && missing.stream().allMatch(Missing::isUnreachable)) {
      Missing first = missing.get(0);
      throw new HostFailure(
          "no Pi answers from this machine: " + first.problem().cause(),
          MessageText.withRemedy(
              SilentMembers.checkThisMachine()
                  + ". If so, check their power and their switch, and that this works: ssh "
                  + first.destination().login()
                  + SilentMembers.AFTER_NEW_ROUTER,
              SilentMembers.IF_ALL_CARDS_ARE_DEAD));
    }
  }

  /** Returns the part of this survey that is about some of the logins. */
  public HostSurvey only(Predicate<Destination> which) {
    return new HostSurvey(
        hosts.stream().filter(host -> which.test(host.destination())).toList(),
        missing.stream().filter(host -> which.test(host.destination())).toList());
  }

  /** Returns whether this login was tried, with or without success. */
  public boolean has(Destination login) {
    return !only(login::equals).equals(NONE);
  }

  /** Returns the hosts of both surveys. */
  public HostSurvey plus(HostSurvey more) {
    return new HostSurvey(
        Stream.concat(hosts.stream(), more.hosts.stream()).toList(),
        Stream.concat(missing.stream(), more.missing.stream()).toList());
  }

  /** Waits until all hosts are healthy, but not for long: their etcd may be electing a leader. */
  public HostSurvey settled(Clock clock, Progress progress) {
    hosts.stream()
        .filter(host -> !host.report().isHealthy())
        .forEach(
            host ->
                progress.detail(
                    host.destination(), "waiting for its etcd" + WaitTime.of(LONGEST_ELECTION)));
    Deadline deadline = Deadline.in(clock, LONGEST_ELECTION);
    HostSurvey survey = this;
    while (survey.hosts.stream().anyMatch(host -> !host.report().isHealthy())
        && !deadline.isOver()) {
      clock.sleep(PAUSE);
      survey = survey.again();
    }
    progress.end();
    return survey;
  }

  /** Asks the same hosts for their state again. Those that no longer answer are missing. */
  public HostSurvey again() {
    return again(any -> true);
  }

  /** Does the same with some of the hosts. */
  public HostSurvey again(Predicate<ReachedHost> which) {
    return HostTasks.map(hosts, host -> again(host, which.test(host))).stream()
        .reduce(new HostSurvey(List.of(), missing), HostSurvey::plus);
  }

  private static HostSurvey again(ReachedHost host, boolean isAsked) {
    try {
      return new HostSurvey(List.of(isAsked ? host.again() : host), List.of());
    } catch (HostFailure e) {
      return ofMissing(new Missing(host.destination(), e.problem()));
    }
  }

  /**
   * Keeps each machine only once. If `up` worked on it by two names, the second one would wait for
   * the first.
   *
   * @param known true if a seed names the members. Without one, a machine that was named twice may
   *     be a typing error for another host.
   * @throws BadInput if a machine was named twice and there is no seed
   */
  public HostSurvey distinct(boolean known) {
    List<ReachedHost> distinct = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    for (ReachedHost host : hosts) {
      distinct.stream()
          .filter(other -> other.report().isOfSameMachine(host.report()))
          .findFirst()
          .ifPresentOrElse(
              other -> problems.add(namedTwice(other, host)), () -> distinct.add(host));
    }
    if (!known) {
      BadInput.throwIfAny(problems);
    }
    return new HostSurvey(distinct, missing);
  }

  private static Problem namedTwice(ReachedHost one, ReachedHost other) {
    return new Problem(
        "%s and %s are the same machine, %s"
            .formatted(one.login(), other.login(), one.report().name()),
        "name each host once");
  }

  /**
   * Locks these hosts until this program ends, so that no other machine runs `up` on them. Two that
   * started at once would create two seeds, and each would be copied to some of the hosts. Every
   * machine locks the hosts in the same order, so two runs cannot deadlock.
   *
   * @return the state of the hosts after that
   */
  public HostSurvey locked(Progress progress) {
    boolean waited =
        hosts.stream()
            .sorted(Comparator.comparing(host -> host.report().address().toString()))
            .map(host -> lock(host, progress))
            .reduce(false, Boolean::logicalOr);
    return waited ? new HostSurvey(HostTasks.map(hosts, ReachedHost::again), missing) : this;
  }

  /**
   * Locks agents all at once. The members' locks, which come first, keep two runs from a deadlock.
   */
  public HostSurvey lockedTogether(Progress progress) {
    return HostTasks.map(hosts, host -> lock(host, progress)).contains(true) ? again() : this;
  }

  /** Locks a host, and returns true if it had to wait for another machine, or for an update. */
  private static boolean lock(ReachedHost host, Progress progress) {
    if (!host.identity().root()) {
      return false;
    }
    AtomicBoolean waited = new AtomicBoolean();
    hold(
        host,
        line -> {
          if (WAITS.containsKey(line)) {
            waited.set(true);
            progress.step(host.destination(), WAITS.get(line), LONGEST_LOCK);
          }
          return line.equals("locked");
        });
    progress.idle(host.destination(), "reached");
    return waited.get();
  }

  /**
   * Locks a host again that has lost its lock by a restart. If another `up` has been faster, it now
   * waits for the other hosts of this run, so this run must not wait for it.
   */
  public static void lockAgain(ReachedHost host) {
    hold(host, line -> true);
  }

  /** Lets a host run the script `lock` until this program ends, and waits for its answer. */
  private static void hold(ReachedHost host, Predicate<String> isAnswer) {
    CompletableFuture<Void> answered = new CompletableFuture<>();
    Consumer<String> onLine =
        line -> {
          if (isAnswer.test(line)) {
            answered.complete(null);
          }
        };
    OutputListener listener = new OutputListener(onLine, line -> {});
    HostCall lock =
        HostScript.LOCK.call().within(LONGEST_LOCK).withHeartbeat().withListener(listener);
    // A host that cannot be locked is reported by the next step there.
    HostTasks.start(() -> host.run(lock)).whenComplete((outcome, e) -> answered.complete(null));
    answered.join();
  }
}
