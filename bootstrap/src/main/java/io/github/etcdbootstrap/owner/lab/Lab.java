package io.github.etcdbootstrap.owner.lab;

import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Daemon;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.release.ReleaseDownload;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.member.etcd.JetcdCluster;
import io.github.etcdbootstrap.member.wiring.RunLog;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A cluster on this machine, for trying things out. Each of its hosts is a folder. */
public final class Lab {
  private static final Set<Integer> PORTS = Set.of(2379, 2380, 2381);
  private static final Duration UNTIL_HEALTHY = Duration.ofSeconds(60);
  private static final Duration UNTIL_REPLACED = Duration.ofMinutes(2);
  private static final String FOR_CLUSTER = "for the members to form a cluster";
  private static final String SEE_WHY = "run the lab again with --verbose to see each step";
  private static final String KEY = "dinner";
  private static final String VALUE = "pizza";
  private static final Duration STEP = Duration.ofSeconds(1);

  private final LabFolder folder;
  private final LabView view;
  private final Clock clock = new SystemClock();
  private final ReleaseDownload download;
  private final List<LabMember> members;

  public Lab(LabFolder folder, ClusterSpec spec, LabView view, boolean verbose) {
    this.folder = folder;
    this.view = view;
    this.download = new ReleaseDownload(new LabReport("all", view, verbose));
    this.members =
        spec.members().stream()
            .map(
                m -> new LabMember(m, spec, folder, new LabReport(m.name().value(), view, verbose)))
            .toList();
  }

  /**
   * Boots all hosts and runs the program on each of them at the same time. Returns when the members
   * are healthy, or after a minute.
   *
   * @param showsTable false to leave out the table of a healthy cluster's members
   */
  public void start(boolean showsTable) {
    atOnce(m -> m.host.boot());
    requirePorts();
    folder.fetchRelease(
        members.get(0).config().release(),
        members.stream().map(member -> member.host).toList(),
        download);
    CompletableFuture<Void> runs = startAll(LabMember::run);
    Duration start = clock.sinceStart();
    while (!runs.isDone()) {
      view.waiting(FOR_CLUSTER, clock.sinceStart().minus(start));
      clock.sleep(STEP);
    }
    join(runs);
    // Any member will do, because it asks all the others.
    JetcdCluster any = members.get(0).cluster();
    boolean isHealthy = await(FOR_CLUSTER, start, UNTIL_HEALTHY, () -> isHealthy(any.statuses()));
    String names =
        members.stream().map(it -> it.member.name().value()).collect(Collectors.joining(", "));
    view.say(
        isHealthy
            ? "The cluster is up, with TLS. Its members: " + names + "."
            : "The cluster is not healthy yet.");
    if (showsTable || !isHealthy) {
      view.say(MembersTable.of(any.statuses()).stripTrailing());
    }
    members.forEach(member -> inBackground(member, member::keep));
  }

  /** Waits for a condition, and shows the time since a start. Returns false after the timeout. */
  private boolean await(String forWhat, Duration start, Duration timeout, BooleanSupplier isDone) {
    boolean isReached =
        Deadline.in(clock, timeout)
            .await(
                STEP,
                () -> {
                  view.waiting(forWhat, clock.sinceStart().minus(start));
                  return isDone.getAsBoolean();
                });
    view.clear();
    return isReached;
  }

  private boolean isHealthy(List<MemberStatus> statuses) {
    return statuses.size() == members.size()
        && statuses.stream().allMatch(s -> s.hasLeader() && !s.member().learner());
  }

  /** Prints commands to copy, then shows the members every second. */
  public void watch(Duration howLong) {
    if (!howLong.isZero()) {
      view.say(commands());
    }
    Duration end = clock.sinceStart().plus(howLong);
    while (clock.sinceStart().compareTo(end) < 0) {
      view.show(members.stream().map(LabMember::row).toList());
      clock.sleep(STEP);
    }
  }

  /**
   * Lets the card of the last member die after a key was written, and waits until its new card has
   * that key.
   *
   * @throws HostFailure if it does not get it
   */
  public void loseCard() {
    LabMember first = members.get(0);
    LabMember victim = members.get(members.size() - 1);
    MemberName name = victim.member.name();
    first.keys().compareAndSet(KEY, Optional.empty(), VALUE);
    view.say("We write a value: " + describeKey(first));
    Duration start = clock.sinceStart();
    victim.loseCard();
    view.say(
        "Now the card of %s has died, with all its data. A blank one goes in.".formatted(name));
    view.say(
        "The others carry on. %s answers: %s".formatted(first.member.name(), describeKey(first)));
    if (!await("for " + name + " to rejoin", start, UNTIL_REPLACED, victim::isBack)) {
      throw new HostFailure(
          "%s did not rejoin within %d s".formatted(name, UNTIL_REPLACED.toSeconds()), SEE_WHY);
    }
    long seconds = clock.sinceStart().minus(start).toSeconds();
    view.say("%s is back in the cluster after %d s.".formatted(name, seconds));
    view.say("The value is still there. %s answers: %s".formatted(name, describeKey(victim)));
  }

  private static String describeKey(LabMember member) {
    String missing = "%s does not have the key %s".formatted(member.member.name(), KEY);
    return KEY
        + " = "
        + member.keys().value(KEY).orElseThrow(() -> new HostFailure(missing, SEE_WHY));
  }

  /** Stops all members. Nothing can be started after that. */
  public void end() {
    view.clear();
    view.close("Stopping the members. Their files stay in the lab's folder.");
    atOnce(m -> m.host.shutDown());
  }

  /** Returns commands to copy. The file that they read also has the lines for K3s. */
  private String commands() {
    LabHost victim = members.get(members.size() - 1).host;
    return """

    Try it yourself, in another shell:
      . %s
      etcdctl endpoint status --write-out=table
    %s:
      rm -rf %s; kill -9 $(cat %s)
    Ctrl-C ends the lab.

    """
        .formatted(
            folder.writeEnvironment(
                members.get(0).host.place(Layout.CURRENT),
                members.get(0).config().clientEndpoints()),
            members.size() == 1
                ? "Delete its data; a new start is refused, since nobody else has it"
                : "Delete a member's data; the others replace it",
            victim.place(HostPath.of("/var/lib/etcd/member")),
            victim.place(LabHost.PID_FILE));
  }

  /**
   * Checks that the members' ports are free, and reports all that are not, before anything is
   * created.
   */
  private void requirePorts() {
    Set<Problem> problems = new LinkedHashSet<>();
    for (LabMember member : members) {
      for (Host.Listener listener : member.host.listeners(PORTS)) {
        boolean all = listener.address().inet().isAnyLocalAddress();
        if (all || listener.address().equals(member.member.address())) {
          problems.add(
              new Problem(
                  "%s, where %s is to listen (ports 2379 to 2381), is taken by %s"
                      .formatted(
                          member.member.address(),
                          member.member.name(),
                          listener.describeProcess()),
                  "stop that program; if it belongs to a lab in another folder, stop that lab with Ctrl-C"));
        }
      }
    }
    BadInput.throwIfAny(problems);
  }

  /** Does the work for all members in parallel. Throws the first failure. */
  private void atOnce(Consumer<LabMember> work) {
    join(startAll(work));
  }

  private CompletableFuture<Void> startAll(Consumer<LabMember> work) {
    return CompletableFuture.allOf(
        members.stream()
            .map(m -> CompletableFuture.runAsync(() -> work.accept(m), r -> inBackground(m, r)))
            .toArray(CompletableFuture[]::new));
  }

  private static void join(CompletableFuture<Void> work) {
    try {
      work.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /**
   * Starts a background thread. If it fails, the reason is shown, because nobody else would see it.
   */
  private static void inBackground(LabMember member, Runnable work) {
    Thread thread = Daemon.thread(member.member.name().value(), work);
    thread.setUncaughtExceptionHandler(
        (ended, why) -> member.report.say(RunLog.fullMessage(why, RemedyPrinter.PLAIN)));
    thread.start();
  }
}
