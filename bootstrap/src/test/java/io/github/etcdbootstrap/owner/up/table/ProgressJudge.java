package io.github.etcdbootstrap.owner.up.table;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges a job that is typed while Pis are sick:
 *
 * <ol>
 *   <li>It gets done, unless it lists one of the faults.
 *   <li>If it is done, it names each Pi that is still sick, and exits with 1; or with 4, if the
 *       restart of another agent has to wait for a sick one.
 *   <li>It takes down one server and one agent at most, and typing it again takes down no more.
 *   <li>No advice is only to type it again.
 * </ol>
 */
record ProgressJudge(FleetOwner owner, FleetJob job) {
  private static final Pattern ONLY_REPEAT =
      Pattern.compile("(?m)do: run (the same command|it|`up`) (again|to repair it)$");

  /** Types the job until it is done or changes nothing, but no more often than this. */
  void typeUpTo(int times) {
    ModelFleet fleet = owner.fleet;
    List<SickPi> before = SickPi.in(fleet);
    ModelRun run = type(1);
    List<SickPi> sick =
        Stream.concat(before.stream(), SickPi.in(fleet).stream()).distinct().toList();
    boolean isDone = job.done.test(fleet, well(sick));
    if (!job.isMistake && owner.isOtherwiseWell && !isExcused(before, sick)) {
      judgeProgress(run, isDone, sick);
    }
    for (int i = 1;
        i < times
            && run.exit() != 0
            && owner.hasChangedPis
            && (job.line.equals("up") || !job.done.test(fleet, owner.pis));
        i++) {
      run = type(0);
    }
    owner.isOtherwiseWell =
        run.exit() == 0
            ? owner.judge.troubles().isEmpty()
            : owner.isOtherwiseWell
                && !job.leavesPisDown
                && sick.stream().noneMatch(job.obstacles)
                && isDone;
  }

  /** Two sick servers may stop any job, and a hung node has to wait for any other sick one. */
  private boolean isExcused(List<SickPi> before, List<SickPi> sick) {
    return sick.stream().anyMatch(job.obstacles)
        || before.stream().filter(SickPi.NOT_READY.and(SickPi.ON_SERVER)).count() > 1
        || before.stream().filter(SickPi.BAD_DISK.and(SickPi.ON_SERVER)).count() > 1
        || before.stream().filter(SickPi.NOT_READY).count() > 1
            && before.stream().anyMatch(SickPi.HANGING);
  }

  private List<Integer> well(List<SickPi> sick) {
    return owner.pis.stream()
        .filter(pi -> sick.stream().noneMatch(one -> one.number() == pi))
        .toList();
  }

  /**
   * @param mayFall the number of servers, and of agents, that may be down after it
   */
  private ModelRun type(int mayFall) {
    List<ModelPi> ready = owner.fleet.pis.stream().filter(pi -> pi.k3s().isReady()).toList();
    boolean mayInterrupt = owner.judge.mayInterruptK3s();
    List<SickPi> sick = SickPi.in(owner.fleet);
    ModelRun run = mayFall == 0 ? owner.typeJobWithoutPlan() : owner.typeJob();
    owner.fleet.rest();
    require(!ONLY_REPEAT.matcher(run.out()).find(), "only advises to repeat it");
    ready.stream()
        .filter(pi -> pi.isOn && pi.k3s().isInstalled() && !pi.k3s().isReady())
        .filter(pi -> !missedNewToken(pi, sick, run))
        .collect(Collectors.partitioningBy(pi -> pi.k3s().isAgent()))
        .values()
        .forEach(
            fallen ->
                require(
                    fallen.size() <= mayFall || mayFall > 0 && mayInterrupt,
                    (mayFall == 0 ? "a repeat takes down: " : "takes down several: ") + fallen));
    return run;
  }

  /** A lockout does not wait for an agent whose disk cannot take the new token. */
  private static boolean missedNewToken(ModelPi pi, List<SickPi> sick, ModelRun run) {
    return run.out().contains("generating a new token for K3s")
        && sick.stream()
            .filter(SickPi.BAD_DISK.and(SickPi.ON_AGENT))
            .anyMatch(one -> one.number() == pi.number);
  }

  private void judgeProgress(ModelRun run, boolean isDone, List<SickPi> sick) {
    require(isDone, "not done: exit %d with %s".formatted(run.exit(), sick));
    List<SickPi> left =
        SickPi.in(owner.fleet).stream()
            .filter(SickPi.NOT_READY.or(SickPi.BAD_DISK))
            .filter(
                one ->
                    owner.fleet.pi(one.number()).isOn
                        && owner.fleet.pi(one.number()).k3s().isInstalled())
            .toList();
    for (SickPi one : isDone ? left : List.<SickPi>of()) {
      require(
          run.out()
              .lines()
              .anyMatch(
                  line ->
                      line.contains(one.name()) && line.matches(".*(error: |needs? attention).*")),
          "not named: " + one);
    }
    require(
        !isDone || run.exit() == expectedExit(run, left),
        "wrong exit code: %d with %s".formatted(run.exit(), left));
  }

  private static int expectedExit(ModelRun run, List<SickPi> left) {
    if (left.isEmpty()) {
      return ExitCode.OK;
    }
    boolean waitsForSickAgent =
        left.stream().anyMatch(SickPi.NOT_READY.and(SickPi.ON_AGENT))
            && run.out().contains("may only stop while all other agents are ready");
    return waitsForSickAgent ? ExitCode.REFUSED : ExitCode.FAILED;
  }

  private void require(boolean condition, String finding) {
    if (!condition) {
      owner.judge.findings.add(finding);
    }
  }
}
