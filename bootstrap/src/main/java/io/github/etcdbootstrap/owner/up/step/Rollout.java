package io.github.etcdbootstrap.owner.up.step;

import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.HostReport;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.PlannedApply;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Copies the missing files to all hosts and runs this program there. While no majority answers, it
 * runs on all hosts at once, since the first members have to start together. Otherwise it runs on
 * one host at a time.
 */
public final class Rollout {
  /** All first members start at once, so one that is late has lost its connection. */
  private static final List<String> FIRST_APPLY = List.of("apply", "--wait", "120");

  /** Programs of all versions begin their result with this if they have changed nothing. */
  private static final String UNCHANGED = "nothing to change";

  private final Map<ReachedHost, HostFiles> files;
  private final boolean hasRun;
  private final Optional<String> newBirth;
  private final Runnable beforeFirstStart;
  private final Clock clock;
  private final Progress progress;
  private volatile boolean hasApplied;
  private Optional<EtcdVersion> version = Optional.empty();
  private List<String> applyCommand = List.of("apply");

  /** Returns etcd's tarball if a host has failed because it could not download it again. */
  private Function<HostResult, Optional<NodeFile>> missingRelease = failed -> Optional.empty();

  /** Returns the files that a host lacks by its newest report. */
  private Function<ReachedHost, List<NodeFile>> missingFiles = host -> List.of();

  /**
   * @param files the files that each host lacks
   * @param hasRun false for the first start of the cluster
   * @param newBirth the token of the cluster's birth if this run has created it
   * @param beforeFirstStart runs before any first member may start
   * @param clock sets the clock of hosts that are behind
   */
  public Rollout(
      Map<ReachedHost, HostFiles> files,
      boolean hasRun,
      Optional<String> newBirth,
      Runnable beforeFirstStart,
      Clock clock,
      Progress progress) {
    this.files = files;
    this.hasRun = hasRun;
    this.newBirth = newBirth;
    this.beforeFirstStart = beforeFirstStart;
    this.clock = clock;
    this.progress = progress;
  }

  /**
   * Prepares a rollout of this program and the seed to these hosts.
   *
   * @param newBirth the token of the cluster's birth if this run has created it
   */
  public static Rollout to(List<ReachedHost> to, UpContext context, Optional<String> newBirth) {
    UpSeed seed = context.seed();
    ClusterSpec spec = seed.spec().orElseThrow();
    Map<ReachedHost, HostFiles> files = new LinkedHashMap<>();
    to.forEach(host -> files.put(host, context.files(host, spec)));
    Rollout rollout =
        new Rollout(
            files,
            seed.hasRun(to),
            newBirth,
            seed.history()::recordStart,
            context.clock(),
            context.view());
    rollout.missingRelease = failed -> context.downloads().forRepair(failed, spec);
    rollout.missingFiles = host -> context.files(host, spec).missing();
    rollout.version = Optional.of(spec.version());
    return rollout;
  }

  /**
   * Runs this program on the hosts. At a first start nothing runs unless every member can start.
   *
   * @param rejoining true if members of a cluster that was given up should join the restored one,
   *     which the owner has confirmed
   * @param unchanged the results of the hosts that have nothing to change
   */
  public List<HostResult> run(boolean rejoining, List<HostResult> unchanged) {
    List<HostResult> results = new ArrayList<>(copyFiles());
    if (rejoining) {
      // The restored member may never have run. The others refuse until it does, and are retried.
      applyCommand = List.of("apply", "--rejoin");
    } else if (!hasRun) {
      return results.isEmpty() ? startFirstMembers() : results;
    }
    List<ReachedHost> ready = without(results);
    if (ready.stream().noneMatch(host -> host.report().isHealthy())) {
      results.addAll(together(ready, this::apply));
      return results;
    }
    for (HostResult result : unchanged) {
      if (ready.contains(result.host())) {
        results.add(result);
        progress.finish(result.host().destination(), UNCHANGED);
      }
    }
    List<ReachedHost> rest = new ArrayList<>(without(results));
    rest.forEach(host -> progress.idle(host.destination(), "queued"));
    // Hosts that are down come first: a healthy one restarts only while a majority stays healthy.
    rest.sort(Comparator.comparing(host -> host.report().isHealthy()));
    results.addAll(retried(rest.stream().map(this::apply).toList()));
    return results;
  }

  /** Starts all members, or returns those that refuse: the others would wait for them in vain. */
  private List<HostResult> startFirstMembers() {
    applyCommand = FIRST_APPLY;
    // A second run is not told that the birth is new, since members may have joined by then.
    Stream<String> told = newBirth.stream().flatMap(token -> Stream.of("--new-birth", token));
    List<String> command = Stream.concat(FIRST_APPLY.stream(), told).toList();
    Map<ReachedHost, PlannedApply> planned = new LinkedHashMap<>();
    hosts().forEach(host -> planned.put(host, host.program().planFirst(listener(host), command)));
    try {
      List<HostResult> refused =
          HostTasks.map(hosts(), host -> checking(host, planned.get(host)::refusal)).stream()
              .flatMap(Optional::stream)
              .toList();
      if (!refused.isEmpty()) {
        return refused;
      }
      beforeFirstStart.run();
      return together(
          hosts(), host -> apply(host, command, () -> run(host, planned.get(host)::proceed)));
    } finally {
      planned.values().forEach(PlannedApply::cancel);
    }
  }

  /**
   * Runs on all hosts at once. Those that succeed count as later, so the others get a second try.
   */
  private List<HostResult> together(
      List<ReachedHost> hosts, Function<ReachedHost, HostResult> run) {
    return retried(
        HostTasks.map(hosts, run).stream()
            .sorted(Comparator.comparing(HostResult::succeeded))
            .toList());
  }

  /**
   * Gives a host that failed a second try if a later host succeeded, which may have fixed the
   * cause.
   *
   * @param results in the order in which the hosts ran
   */
  private List<HostResult> retried(List<HostResult> results) {
    List<HostResult> last = new ArrayList<>();
    for (int i = 0; i < results.size(); i++) {
      HostResult result = results.get(i);
      boolean laterSucceeded = results.stream().skip(i + 1L).anyMatch(HostResult::succeeded);
      last.add(laterSucceeded && result.isWorthRetrying() ? apply(result.host()) : result);
    }
    return last;
  }

  /** Returns true if `apply` has run on any host. */
  public boolean hasApplied() {
    return hasApplied;
  }

  private List<ReachedHost> hosts() {
    return List.copyOf(files.keySet());
  }

  private List<ReachedHost> without(List<HostResult> results) {
    List<ReachedHost> done = results.stream().map(HostResult::host).toList();
    return hosts().stream().filter(host -> !done.contains(host)).toList();
  }

  /** Copies the missing files to all hosts, and returns only the failures. */
  public List<HostResult> copyFiles() {
    return HostTasks.map(hosts(), this::copyFiles).stream().flatMap(Optional::stream).toList();
  }

  private Optional<HostResult> copyFiles(ReachedHost host) {
    HostFiles missing = files.get(host);
    try {
      prepare(host);
      if (!missing.isIrrelevantToEtcd()) {
        int count = missing.missing().size();
        String what = count == 1 ? "copying 1 file" : "copying %d files".formatted(count);
        progress.step(host.destination(), what, ReachedHost.TRANSFER_TIMEOUT);
      }
      host.receive(missing);
      progress.idle(host.destination(), "has its files");
      return Optional.empty();
    } catch (HostFailure e) {
      progress.idle(host.destination(), "failed");
      return Optional.of(HostResult.failed(host, e.problem()));
    }
  }

  private void prepare(ReachedHost host) {
    Instant now = clock.now();
    if (host.isBehind(now)) {
      progress.step(
          host.destination(), "its clock is behind: setting it to " + TimeFormat.date(now));
      host.setClock(now);
      progress.summary().done("set the clock", host);
    }
    if (!host.report().hasJava()) {
      progress.step(host.destination(), "installing Java", ReachedHost.TRANSFER_TIMEOUT);
      host.installJava();
      progress.finish(host.destination(), "Java installed");
      progress.summary().done("installed Java", host);
    }
  }

  private <R> R checking(ReachedHost host, Supplier<R> check) {
    progress.detail(host.destination(), "checking etcd");
    R result = check.get();
    progress.idle(host.destination(), "checked");
    return result;
  }

  private HostResult apply(ReachedHost host) {
    return apply(host, applyCommand, attempt(host, applyCommand));
  }

  private HostResult apply(
      ReachedHost host, List<String> command, Supplier<HostResult> firstAttempt) {
    hasApplied = true;
    Destination to = host.destination();
    progress.step(to, "setting up etcd");
    HostResult first = withIntactJar(firstAttempt.get(), attempt(host, command));
    HostResult result = first.succeeded() ? first : withRelease(first, attempt(host, command));
    if (!result.succeeded()) {
      progress.finish(to, "failed");
    } else if (result.text().startsWith(UNCHANGED)) {
      progress.idle(to, UNCHANGED);
    } else {
      progress.idle(to, "etcd is set up");
      progress.summary().done(work(host.report()), host);
    }
    return result;
  }

  private String work(HostReport before) {
    Optional<EtcdVersion> ran = before.etcd().version();
    if (version.isPresent() && ran.isPresent() && !ran.equals(version)) {
      return (ran.get().compareTo(version.get()) < 0 ? "upgraded etcd to " : "downgraded etcd to ")
          + version.get();
    } else if (before.isHealthy()) {
      return "updated etcd's files";
    }
    return before.tokens().isEmpty() ? "set up etcd" : "repaired etcd";
  }

  /**
   * Tries again with a new JAR if it has decayed on the card, which a quick look does not notice.
   */
  private HostResult withIntactJar(HostResult result, Supplier<HostResult> attempt) {
    ReachedHost host = result.host();
    if (result.succeeded() || result.exit() == ExitCode.REFUSED || result.failure().isPresent()) {
      return result;
    }
    return HostResult.of(
        host,
        () -> {
          host.requireSuccess(
              host.run(HostScript.LOOK.call("afresh")),
              "its files cannot be read",
              "check whether its card is worn out");
          List<NodeFile> jar =
              missingFiles.apply(host.again()).stream()
                  .filter(file -> file.path().equals(Layout.JAR))
                  .toList();
          if (jar.isEmpty()) {
            return result;
          }
          progress.step(
              host.destination(),
              "copying this program again, since it is damaged",
              ReachedHost.TRANSFER_TIMEOUT);
          host.receive(new HostFiles(jar, List.of()));
          progress.summary().done("replaced this program's damaged JAR", host);
          return attempt.get();
        });
  }

  /** Tries again with etcd's tarball, which a host without Internet needs for a damaged program. */
  private HostResult withRelease(HostResult failed, Supplier<HostResult> attempt) {
    ReachedHost host = failed.host();
    return HostResult.of(
        host,
        () -> {
          Optional<NodeFile> release = missingRelease.apply(failed);
          if (release.isEmpty()) {
            return failed;
          }
          HostFiles tarball = new HostFiles(List.of(release.get()), List.of());
          progress.step(host.destination(), "copying etcd, since it cannot download it");
          host.receive(tarball);
          HostResult result = attempt.get();
          host.removeTarballs(tarball, progress);
          return result;
        });
  }

  private OutputListener listener(ReachedHost host) {
    Destination to = host.destination();
    return new OutputListener(
        step -> progress.substep(to, step), detail -> progress.output(to, detail));
  }

  private Supplier<HostResult> attempt(ReachedHost host, List<String> command) {
    String[] words = command.toArray(String[]::new);
    return () -> run(host, () -> host.program().run(listener(host), words));
  }

  private HostResult run(ReachedHost host, Supplier<HostResult> program) {
    return HostResult.of(
        host,
        () -> {
          HostResult result = program.get();
          if (result.succeeded()) {
            host.removeTarballs(files.get(host), progress);
          }
          return result;
        });
  }
}
