package io.github.etcdbootstrap.owner.up.table;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.model.LastingFault;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelHome;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.model.SmallFile;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The owner in one cell, who types commands and follows their advice while the judge watches. */
final class FleetOwner implements AutoCloseable {

  /** A printed command without a placeholder such as FILE. */
  private static final Pattern PRINTED =
      Pattern.compile(
          "(?m)etcd-bootstrap ((?:up(?= )|(?:host|cluster) [-a-z]+)(?: (?:'[^']*'|(?:--|root@|x-k3s|~/|none|v?\\d)[-\\w@.+=/]*))*) *$");

  /** The notes and the last list of tips, which `up` prints on a good day too. */
  private static final String TIPS = "(?m)^note: .*|^Next:$(?s:.*)";

  /** The advice to type a job again. "To continue, type" only begins a question. */
  private static final Pattern REPEAT =
      Pattern.compile("same command|run (it|this) again|To continue(?!, type)");

  private static final Pattern PRINTED_RESTART =
      Pattern.compile("ssh root@(\\S+) rc-service (k3s\\S*) restart");

  private static final Pattern PRINTED_DELETION =
      Pattern.compile("ssh root@(\\S+) rm (\\S+/password)");

  private static final Pattern MISSING_PASSWORD =
      Pattern.compile("the password of the copies is missing: \\S+/(\\S+)");

  private static final Pattern CHANGED_TWICE =
      Pattern.compile("(?s)another machine has changed the seed.*do: move (?:only )?(.*?) out of");
  private static final String DELETE_AGAIN = "on purpose, delete it again";

  private static final String OLD_AUTHORITY = "ca-key.pem is not the key of";
  private static final int MOST_REPAIRS = 3;

  final ModelFleet fleet;
  final FleetJudge judge;
  final List<String> transcript = new ArrayList<>();

  /** The numbers of the Pis that a job may be about. */
  final List<Integer> pis;

  /** False while a Pi is off or a job is unfinished, which may stop any other job. */
  boolean isOtherwiseWell = true;

  private FleetJob job;
  private final List<Runnable> cures = new ArrayList<>();
  private final List<String> excused = new ArrayList<>();

  /** True once something has failed during the present command, which its plan could not know. */
  private boolean isDisturbed;

  private boolean mayRepeatJob;

  /** True if the last command has changed anything on a Pi. */
  boolean hasChangedPis;

  /** Begins with a cluster that is ready for the job. */
  FleetOwner(FleetJob job) {
    this(job, fleetFor(job), List.of(1, 2, 3, 4, 5, 6));
  }

  private static ModelFleet fleetFor(FleetJob job) {
    return switch (job.row.stage) {
      case BARE -> ModelFleets.listed(3);
      case ETCD -> ModelFleets.etcd(3);
      case K3S -> ModelFleets.complete();
    };
  }

  /** Begins with the same seed on two machines. The job is not prepared yet. */
  static FleetOwner withTwoMachines(FleetJob job) {
    ModelFleet fleet = fleetFor(job);
    fleet.copySeedToSecondMachine();
    return new FleetOwner(FleetJobs.UP, fleet, List.of(1, 2, 3, 4, 5, 6));
  }

  static FleetOwner withTwoAgents(FleetJob job) {
    return new FleetOwner(job, ModelFleets.withTwoAgents(), List.of(1, 2, 3, 4, 5, 6, 7));
  }

  static FleetOwner of(FleetShape shape) {
    return new FleetOwner(FleetJobs.UP, shape.build(), shape, shape.pis());
  }

  private FleetOwner(FleetJob job, ModelFleet fleet, List<Integer> pis) {
    this(job, fleet, FleetShape.USUAL, pis);
  }

  private FleetOwner(FleetJob job, ModelFleet fleet, FleetShape shape, List<Integer> pis) {
    this.job = job;
    this.fleet = fleet;
    this.pis = pis;
    this.judge = new FleetJudge(fleet, shape, job);
    judge.begin();
    job.preparation.accept(fleet);
  }

  private FleetOwner(FleetOwner other) {
    job = other.job;
    pis = other.pis;
    fleet = other.fleet.copyInto(ModelHome.create());
    judge = other.judge.copyFor(fleet);
    mayRepeatJob = true;
  }

  /** Returns the owner whose laptop dies at this moment. */
  FleetOwner fork() {
    return new FleetOwner(this);
  }

  /** Prepares another job on the same fleet. */
  void turnTo(FleetJob next) {
    job = next;
    judge.turnTo(next);
    next.preparation.accept(fleet);
  }

  /** Makes a node sick that has no fault yet, and lets Kubernetes notice that. */
  void inflict(SickPi sick) {
    ModelPi pi = fleet.pi(sick.number());
    if (pi.isOn && pi.k3s().isInstalled() && pi.sickness().isEmpty()) {
      pi.inflict(sick.fault());
      fleet.rest();
      transcript.add("# %s: %s".formatted(pi, sick.fault()));
    }
  }

  void damage(SmallFile file, SmallFile.Harm harm, int percent, int number) {
    file.damage(fleet.pi(number), harm, percent);
    transcript.add("# %s: %s is damaged: %s".formatted(fleet.pi(number), file, harm));
  }

  void goToMachine(int number) {
    fleet.onMachine(number);
    transcript.add("# on machine " + number);
  }

  /** Follows the advice for a seed that was changed on both machines. */
  private void moveOutOfSeed(String names) {
    Stream.of(names.split(", | and ")).forEach(fleet.seed()::remove);
    transcript.add("# moved out of the seed: " + names);
    ModelPi member = fleet.etcd().orElseThrow().up().get(0);
    watch("up " + member.login(), new SeenChanges());
  }

  void cutPower(int number) {
    fleet.pi(number).cutPower();
    judge.excuseLossOfQuorum();
    cures.add(fleet.pi(number)::switchOn);
    excused.addAll(judge.troubles());
    isDisturbed = true;
    transcript.add("# x-k3s-m-%d loses its power".formatted(number));
  }

  void cutInternet(int number) {
    fleet.pi(number).write("/run/offline", "yes");
    cures.add(() -> fleet.pi(number).delete("/run/offline"));
  }

  /** Reboots a Pi, which has to come back with the K3s that it had. */
  void reboot(int number) {
    ModelPi pi = fleet.pi(number);
    String before = pi.k3s().isInstalled() ? pi.k3s().version() : "";
    cutPower(number);
    pi.switchOn();
    if (!before.equals(pi.k3s().isInstalled() ? pi.k3s().version() : "")) {
      judge.findings.add("comes back with another K3s: " + pi);
    }
  }

  /** Lets one of the calls that only read get no answer, in the run and not in its plan. */
  void typeJobWithoutAnswer(int question) {
    AtomicInteger left = new AtomicInteger(question);
    fleet.observers.add(
        new ModelFleet.Observer() {
          @Override
          public Optional<Commands.Outcome> before(ModelPi pi, HostCall call) {
            return Optional.of(new Commands.Outcome(call.toString(), 137, "", "Killed"))
                .filter(
                    any ->
                        call.onlyReads()
                            && left.getAndDecrement() == 0
                            && transcript.add("# no answer: " + pi + " " + call));
          }
        });
    typeJobWithoutPlan();
    fleet.observers.clear();
    mayRepeatJob = true;
  }

  /** Lets each start of K3s fail, until the owner has removed the cause and restarted it. */
  void breakK3s(int number, ModelK3s.Fault fault) {
    ModelPi pi = fleet.pi(number);
    Function<ModelPi, ModelK3s.Fault> usual = pi.k3sFault;
    pi.k3sFault = any -> fault;
    cures.add(
        () -> {
          pi.k3sFault = usual;
          if (pi.isOn && !pi.k3s().isReady()) {
            pi.k3s().restart();
          }
        });
  }

  /** Ends the bad day, and gives the Pis some minutes. A hung K3s is left to the printed advice. */
  void switchAllOn() {
    fleet.rest();
    job.afterwards.accept(fleet);
    cures.forEach(Runnable::run);
    cures.clear();
    fleet.pis.stream().filter(pi -> !pi.suffers(LastingFault.K3S_HANGS)).forEach(ModelPi::cure);
    fleet.rest();
    transcript.add("# all Pis are on");
  }

  ModelRun typeJob() {
    return typeJob(job, job.line, pis);
  }

  ModelRun typeJobWithoutPlan() {
    return watch(job.line, new SeenChanges(), job.row.answer.stream().toArray(String[]::new));
  }

  void typeJobInScript() {
    ModelRun run = watch(job.line.replace(" --yes", ""), new SeenChanges());
    if (run.exit() == 0 && !job.done.test(fleet, pis)) {
      judge.findings.add("exit 0, but not done: " + run.line());
    }
    mayRepeatJob = true;
  }

  /**
   * @param meant the Pis that the line is about
   */
  ModelRun typeJob(FleetJob which, String line, List<Integer> meant) {
    ModelRun run = type(line, which.row.answer);
    Optional<MatchResult> conflict = CHANGED_TWICE.matcher(run.out()).results().findFirst();
    conflict.ifPresent(advice -> moveOutOfSeed(advice.group(1)));
    if (conflict.isPresent() || run.out().contains(DELETE_AGAIN)) {
      which.preparation.accept(fleet);
      run = type(line, which.row.answer);
    }
    if (run.exit() == 0) {
      judge.jobs.finish(which);
    }
    // A renewal waits for a Pi that is off, which is only a warning.
    boolean isPostponed =
        which.toString().equals("k3s-certificates")
            && fleet.pis.stream().anyMatch(pi -> !pi.isOn)
            && run.out().contains("their renewal is postponed");
    if (run.exit() == 0 && !which.done.test(fleet, meant) && !isDisturbed && !isPostponed) {
      judge.findings.add("exit 0, but not done: " + line);
    }
    mayRepeatJob = REPEAT.matcher(run.out()).find();
    return run;
  }

  /** Types a command with `--plan`, and then without. */
  private ModelRun type(String line, Optional<String> answer) {
    String[] answers = answer.stream().toArray(String[]::new);
    ModelRun plan = fleet.type(line + " --plan", answers);
    transcript.add(plan.toString());
    SeenChanges changes = new SeenChanges();
    ModelRun run = watch(line, changes, answers);
    if (!isDisturbed) {
      judge.judgePlan(plan, run, changes);
      judge.judgeRefusal(plan, run);
    }
    if (run.out().contains(OLD_AUTHORITY)) {
      fleet.fetchKeysFromOtherMachine();
      transcript.add("# seed-ca and volume-keys are copied from the other machine");
      run = watch(line, changes, answers);
    }
    Optional<MatchResult> missing = MISSING_PASSWORD.matcher(run.out()).results().findFirst();
    if (missing.isPresent()) {
      fleet.fetchPasswordFromOtherMachine(missing.get().group(1));
      transcript.add("# that password is copied from the other machine");
      run = watch(line, changes, answers);
    }
    return run;
  }

  private ModelRun watch(String line, SeenChanges changes, String... answers) {
    List<ModelFleet.Observer> observers =
        List.of(
            judge,
            new DrainJudge(fleet, judge.findings),
            changes,
            new ModelFleet.Observer() {
              @Override
              public void waiting() {
                job.whileItRuns.accept(fleet);
              }
            });
    isDisturbed = false;
    excused.clear();
    excused.addAll(judge.troubles());
    fleet.observers.addAll(observers);
    ModelRun run = judge.judgeLosses(() -> fleet.type(line, answers));
    fleet.observers.removeAll(observers);
    run.calls().forEach(call -> transcript.add("  > " + call));
    transcript.add(run.toString());
    judge.hear(run);
    hasChangedPis = !changes.all.isEmpty();
    if (run.exit() == 0) {
      judge.judgeSuccess(excused);
    }
    return run;
  }

  /** Takes the job back, which has to lead out of any state in a single command. */
  void takeBack() {
    FleetJob back = job.back.orElseThrow();
    judge.jobs.begin(back);
    back.preparation.accept(fleet);
    conclude(typeJob(back, back.line, pis), "not taken back");
  }

  /** Ends all faults, and repairs what they have left. */
  void cureAndRepair() {
    fleet.pis.forEach(ModelPi::switchOn);
    turnTo(FleetJobs.UP);
    switchAllOn();
    repair();
    isOtherwiseWell = true;
  }

  /** Types `certs renew`, which an outdated CA or an unfinished rotation may stop. */
  void renew(boolean newKeys) {
    try {
      fleet.maker(fleet).renew(newKeys);
    } catch (BadInput | RefusedChange e) {
      transcript.add("# nothing is renewed: " + e.getMessage());
    }
  }

  /** Runs plain `up`, and then the commands that it prints, until all is healthy. */
  void repair() {
    if (job.isMistake) {
      type("up", Optional.empty());
      takeBack();
      return;
    }
    ModelRun run = type("up", Optional.empty());
    if (deletePrintedFiles(run)) {
      run = type("up", Optional.empty());
    }
    for (int repairs = 0;
        repairs < MOST_REPAIRS
            && (run.exit() != 0
                || !judge.troubles().isEmpty()
                || job.leavesPisDown && !run.line().equals("up"));
        repairs++) {
      run = followAdvice(run);
      switchAllOn();
    }
    conclude(run, "not repaired");
  }

  /** Follows the advice for a card whose password no machine can confirm. */
  private boolean deletePrintedFiles(ModelRun last) {
    List<MatchResult> printed = PRINTED_DELETION.matcher(last.out()).results().toList();
    for (MatchResult deletion : printed) {
      transcript.add("$ " + deletion.group());
      fleet.at(deletion.group(1)).orElseThrow().delete(deletion.group(2));
    }
    return !printed.isEmpty();
  }

  ModelRun followAdvice(ModelRun last) {
    for (MatchResult restart : PRINTED_RESTART.matcher(last.out()).results().toList()) {
      transcript.add("$ " + restart.group());
      fleet
          .at(restart.group(1))
          .filter(pi -> pi.has("/etc/init.d/" + restart.group(2)))
          .ifPresent(pi -> pi.k3s().restart());
      fleet.rest();
    }
    Optional<String> printed =
        PRINTED
            .matcher(last.out().replaceAll(TIPS, ""))
            .results()
            .map(found -> found.group(1))
            .findFirst();
    if (printed.isPresent() && last.exit() != 0) {
      return type(
          printed.get(),
          job.row
              .answer
              .filter(any -> !printed.get().endsWith("restore"))
              .or(() -> Optional.of("yes")));
    }
    return mayRepeatJob ? typeJob() : type("up", Optional.empty());
  }

  private void conclude(ModelRun last, String failure) {
    if (last.exit() != 0 || !judge.troubles().isEmpty()) {
      judge.findings.add("%s: exit %d, %s".formatted(failure, last.exit(), judge.troubles()));
    } else {
      requireNothingLeft();
      judge.judgeData();
    }
  }

  /** Checks that a second run changes nothing, on the Pis and in the seed. */
  void requireNothingLeft() {
    Map<String, String> seed = ModelHome.read(fleet.home);
    SeenChanges changes = new SeenChanges();
    watch("up", changes);
    Map<String, String> written = ModelHome.read(fleet.home);
    written.entrySet().removeAll(seed.entrySet());
    Stream.concat(changes.all.stream(), written.keySet().stream())
        .findFirst()
        .ifPresent(change -> judge.findings.add("a second run changes: " + change));
  }

  void noteCrash(Throwable e) {
    judge.findings.add("crashed: " + e);
    Stream.of(e.getStackTrace()).limit(20).forEach(frame -> transcript.add("  at " + frame));
  }

  @Override
  public void close() {
    judge.findings.forEach(finding -> transcript.add("# found: " + finding));
    ModelHome.delete(fleet.home);
  }
}
