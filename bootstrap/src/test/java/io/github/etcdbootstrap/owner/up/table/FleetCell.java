package io.github.etcdbootstrap.owner.up.table;

import io.github.etcdbootstrap.hosts.support.JobCluster;
import io.github.etcdbootstrap.owner.up.model.LastingFault;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.SmallFile;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One job on one bad day, or cut at one place.
 *
 * @param name such as `update.MEMBER_OFF` or `update.cut7.up`
 */
record FleetCell(String name, Supplier<FleetOwner> beginning, Consumer<FleetOwner> story) {
  /** The member that is off. No job for a single Pi is about it. */
  private static final int OFF = 2;

  static final int AGENT = 4;

  /** The Pis that a lasting fault hits. The first server is the one that most steps ask first. */
  private static final Map<String, List<Integer>> PLACES =
      new TreeMap<>(
          Map.of(
              "target",
              List.of(SickPi.TARGET),
              "server",
              List.of(1),
              "agent",
              List.of(AGENT),
              "servers",
              FleetJobs.MEMBERS,
              "agents",
              List.of(AGENT, 7)));

  private static final List<String> WITH_NOTES =
      List.of("reboot-one", "switch-off", "reboot-all", "update", "replace");

  /** The jobs that keep all Pis and their data, so that any of them may follow any other. */
  private static final List<String> IN_ANY_ORDER =
      Stream.concat(
              WITH_NOTES.stream(),
              Stream.of(
                  "shutdown",
                  "agent-card",
                  "k3s-upgrade",
                  "k3s-options",
                  "registries",
                  "k3s-address",
                  "etcd-version",
                  "defrag",
                  "stolen-laptop"))
          .toList();

  /** Returns the cells of a job on each day. */
  static Stream<FleetCell> days(FleetJob job) {
    return Stream.of(FleetDay.values())
        .filter(day -> day.fits(job))
        .flatMap(
            day -> {
              Supplier<FleetOwner> beginning =
                  () ->
                      day == FleetDay.LAPTOP_DIES
                          ? JobCuts.of(job).at(JobCuts.of(job).count() / 2)
                          : new FleetOwner(job);
              Consumer<FleetOwner> work = owner -> doJob(job, day, owner);
              return Stream.concat(
                  Stream.of(
                      new FleetCell(job + "." + day, beginning, work.andThen(FleetOwner::repair))),
                  job.back.stream()
                      .filter(any -> day != FleetDay.NOT_CONFIRMED)
                      .map(
                          any ->
                              new FleetCell(
                                  job + "." + day + ".back",
                                  beginning,
                                  work.andThen(FleetOwner::takeBack))));
            });
  }

  /**
   * Returns the cells for each cut of a job, after which comes plain `up`, the same command, or the
   * way back.
   */
  static Stream<FleetCell> cuts(FleetJob job) {
    Map<String, Consumer<FleetOwner>> ways = new TreeMap<>();
    ways.put("up", FleetOwner::repair);
    if (!job.line.equals("up")) {
      ways.put(
          "again",
          owner -> {
            owner.typeJob();
            owner.switchAllOn();
            owner.repair();
          });
    }
    job.back.ifPresent(any -> ways.put("back", FleetOwner::takeBack));
    Consumer<FleetOwner> pause = FleetOwner::switchAllOn;
    return IntStream.range(0, JobCuts.of(job).count())
        .boxed()
        .flatMap(
            index ->
                ways.entrySet().stream()
                    .map(
                        way ->
                            new FleetCell(
                                "%s.cut%d.%s".formatted(job, index, way.getKey()),
                                () -> JobCuts.of(job).at(index),
                                pause.andThen(way.getValue()))));
  }

  /**
   * Returns the cells in which another job follows a cut, and has to reach its own goal. Jobs that
   * share their notes in etcd meet at each cut, and the others at the one in the middle.
   */
  static Stream<FleetCell> pairs(FleetJob first) {
    List<FleetCell> cells = new ArrayList<>();
    if (!IN_ANY_ORDER.contains(first.toString())) {
      return cells.stream();
    }
    int cuts = JobCuts.of(first).count();
    for (String name : IN_ANY_ORDER) {
      boolean sharesNotes = WITH_NOTES.contains(name) && WITH_NOTES.contains(first.toString());
      for (int cut = 0; cut < cuts; cut++) {
        int index = cut;
        if (!name.equals(first.toString()) && (sharesNotes || cut == cuts / 2)) {
          cells.add(
              new FleetCell(
                  "%s.cut%d.%s".formatted(first, cut, name),
                  () -> JobCuts.of(first).at(index),
                  owner -> {
                    owner.switchAllOn();
                    finish(FleetJobs.named(name), owner);
                  }));
        }
      }
    }
    return cells.stream();
  }

  /** Returns a cell for each lasting fault in each place. Only a bad start hits several Pis. */
  static Stream<FleetCell> faults(FleetJob job) {
    List<FleetCell> cells = new ArrayList<>();
    for (LastingFault fault : LastingFault.values()) {
      PLACES.forEach(
          (place, pis) -> {
            if (job.row.stage == JobCluster.Stage.K3S
                && !job.isMistake
                && (pis.size() == 1 || fault == LastingFault.K3S_FAILS_AT_START)) {
              cells.add(
                  new FleetCell(
                      "%s.%s.%s".formatted(job, fault, place),
                      () -> FleetOwner.withTwoAgents(job),
                      owner -> doWhileSick(job, fault, pis, owner)));
            }
          });
    }
    return cells.stream();
  }

  private static void doWhileSick(
      FleetJob job, LastingFault fault, List<Integer> pis, FleetOwner owner) {
    pis.forEach(pi -> owner.inflict(new SickPi(fault, pi)));
    new ProgressJudge(owner, job).typeUpTo(3);
    owner.switchAllOn();
    owner.repair();
  }

  /** Returns a cell for each way to damage each small file on the server that is asked first. */
  static Stream<FleetCell> damages(FleetJob job) {
    List<FleetCell> cells = new ArrayList<>();
    for (SmallFile file : SmallFile.values()) {
      for (SmallFile.Harm harm : SmallFile.Harm.values()) {
        if (job.row.stage == JobCluster.Stage.K3S && !job.isMistake) {
          cells.add(
              new FleetCell(
                  "%s.%s.%s".formatted(job, file, harm),
                  () -> new FleetOwner(job),
                  owner -> doAfterDamage(file, harm, owner)));
        }
      }
    }
    return cells.stream();
  }

  private static void doAfterDamage(SmallFile file, SmallFile.Harm harm, FleetOwner owner) {
    owner.damage(file, harm, 50, 1);
    owner.typeJob();
    owner.switchAllOn();
    owner.repair();
  }

  /** Returns the cells with a second machine, whose seed is older than that of the first. */
  static Stream<FleetCell> machines(FleetJob job) {
    if (job.isMistake || job.row.stage == JobCluster.Stage.BARE) {
      return Stream.of();
    }
    Supplier<FleetOwner> beginning = () -> FleetOwner.withTwoMachines(job);
    return Stream.of(
        new FleetCell(job + ".THEN_OLDER_SEED", beginning, owner -> doOnFirstMachine(job, owner)),
        new FleetCell(job + ".ON_OLDER_SEED", beginning, owner -> doOnSecondMachine(job, owner)));
  }

  private static void doOnFirstMachine(FleetJob job, FleetOwner owner) {
    finish(job, owner);
    owner.goToMachine(2);
    owner.repair();
    owner.goToMachine(1);
    owner.repair();
  }

  private static void doOnSecondMachine(FleetJob job, FleetOwner owner) {
    owner.turnTo(FleetJobs.named("alert"));
    owner.typeJob();
    owner.goToMachine(2);
    finish(job, owner);
    owner.goToMachine(1);
    owner.repair();
  }

  private static void finish(FleetJob job, FleetOwner owner) {
    owner.turnTo(job);
    owner.typeJob();
    owner.switchAllOn();
    owner.repair();
  }

  /** Returns a cell for each question of a job, in which that one gets no answer. */
  static Stream<FleetCell> questions(FleetJob job) {
    return IntStream.range(0, JobCuts.of(job).calls() - JobCuts.of(job).changingCalls())
        .mapToObj(
            index ->
                new FleetCell(
                    job + ".QUESTION" + index,
                    () -> new FleetOwner(job),
                    owner -> {
                      owner.typeJobWithoutAnswer(index);
                      owner.switchAllOn();
                      owner.repair();
                    }));
  }

  private static void doJob(FleetJob job, FleetDay day, FleetOwner owner) {
    switch (day) {
      case MEMBER_OFF, HOST_TYPED -> owner.cutPower(OFF);
      case AGENT_OFF -> owner.cutPower(AGENT);
      case MEMBER_DIES ->
          owner.fleet.observers.add(
              killingAnotherMember(owner, JobCuts.of(job).changingCalls() / 2));
      case FIRST_K3S_FAILS -> owner.breakK3s(1, ModelK3s.Fault.CRASHES);
      case SECOND_K3S_FAILS -> owner.breakK3s(2, ModelK3s.Fault.WAITS);
      case TYPED_AGAIN -> doOnGoodDay(job, owner);
      case K3S_DIES_IN_DRAIN ->
          owner
              .fleet
              .pi(OFF)
              .afterCall(
                  "node close x-k3s-m-3.*",
                  () -> owner.fleet.pi(1).inflict(LastingFault.K3S_EXITS));
      case DOWNLOAD_FAILS -> owner.cutInternet(OFF);
      case REBOOT_AFTER_DOWNLOAD ->
          owner
              .fleet
              .pi(SickPi.TARGET)
              .afterCall("k3s-download .*", () -> owner.reboot(SickPi.TARGET));
      case LAPTOP_DIES, NOT_CONFIRMED -> {}
    }
    if (day == FleetDay.HOST_TYPED) {
      String line = job.line.replaceFirst("up", "up " + owner.fleet.pi(1).login());
      owner.typeJob(job, line, List.of(1));
      owner.switchAllOn();
      owner.typeJob(job, line, List.of(1));
    } else if (day == FleetDay.NOT_CONFIRMED) {
      owner.typeJobInScript();
    } else if (day != FleetDay.LAPTOP_DIES) {
      owner.typeJob();
    }
    owner.fleet.observers.clear();
    owner.switchAllOn();
  }

  private static void doOnGoodDay(FleetJob job, FleetOwner owner) {
    List<String> before = owner.judge.troubles();
    boolean hasSucceeded = owner.typeJob().exit() == 0;
    if (!hasSucceeded && !job.isMistake) {
      owner.judge.findings.add("fails on a good day");
    } else if (!hasSucceeded) {
      owner.judge.judgeUndo(before);
    } else if (!job.leavesPisDown) {
      owner.requireNothingLeft();
    }
    owner.switchAllOn();
  }

  /**
   * Cuts the power of the first member after some calls, or of the second if the command works on
   * the first.
   */
  private static ModelFleet.Observer killingAnotherMember(FleetOwner owner, int calls) {
    AtomicInteger left = new AtomicInteger(calls);
    return new ModelFleet.Observer() {
      @Override
      public void after(ModelPi pi, HostCall call) {
        if (JobCuts.isChanging(call) && left.getAndDecrement() == 0) {
          owner.cutPower(pi.number == 1 ? OFF : 1);
        }
      }
    };
  }

  /** Runs the cell, and returns the owner with the findings and the transcript. */
  FleetOwner run() {
    try (FleetOwner owner = beginning.get()) {
      try {
        story.accept(owner);
      } catch (RuntimeException | AssertionError e) {
        owner.noteCrash(e);
      }
      return owner;
    }
  }
}
