package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.port.AlertState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Turns the problems that a Pi has found by its own rules into findings with a command. */
public record VitalsFindings(Vitals vitals) {
  /** Returns the warnings about power and heat. */
  public List<Finding> powerAndHeat() {
    Remedy shutdown = Remedy.of(". To switch it off for that: %s", Remedies.shutDown(name()));
    return Stream.concat(vitals.problems(VitalsKey.POWER), vitals.problems(VitalsKey.HEAT))
        .map(problem -> finding(Severity.WARNING, problem, shutdown::after))
        .toList();
  }

  /** Returns the disks that have failed. */
  public List<Finding> failedDisks() {
    return Stream.of(
            vitals.problems(VitalsKey.MISSING_DISK).map(this::missingDisk),
            vitals.problems(VitalsKey.READ_ONLY_DISK).map(this::readOnlyDisk),
            vitals.problems(VitalsKey.DISK).map(problem -> fullDisk(Severity.FAILURE, problem)))
        .flatMap(findings -> findings)
        .toList();
  }

  /** Returns what keeps K3s from its next start until the owner acts. */
  public Stream<Finding> blockedK3s() {
    return withCommand(VitalsKey.K3S_BLOCKED);
  }

  /** Returns the warnings of a kind that the Pi sends with their commands. */
  private Stream<Finding> withCommand(VitalsKey kind) {
    return vitals.problems(kind).map(problem -> finding(Severity.WARNING, problem, vitals::shell));
  }

  /** Returns all problems of the Pi. */
  public List<Finding> all() {
    return Stream.concat(failedDisks().stream(), warnings().stream()).toList();
  }

  public List<Finding> warnings() {
    return Stream.of(
            vitals.problems(VitalsKey.LOW_DISK).map(problem -> fullDisk(Severity.WARNING, problem)),
            vitals.problems(VitalsKey.OUT_OF_MEMORY).map(this::outOfMemory),
            withCommand(VitalsKey.SERVICE),
            vitals.problems(VitalsKey.LOW_MEMORY).map(this::lowMemory),
            powerAndHeat().stream(),
            vitals
                .problems(VitalsKey.SHARE)
                .map(share -> finding(Severity.WARNING, share, Remedy::of)),
            warning(
                FindingKind.SNAPSHOTS,
                VitalsKey.BACKUP_TROUBLE,
                "%s has trouble with its snapshots: %s",
                vitals.shell(Layout.SNAPSHOT_SCRIPT.value()).after("fix that, then: ")),
            warning(
                FindingKind.UNSENT,
                VitalsKey.UNSENT,
                "%s could not send its last message: %s",
                unsentRemedy()))
        .flatMap(findings -> findings)
        .toList();
  }

  private String name() {
    return vitals.host();
  }

  private Finding fullDisk(Severity severity, MachineProblem problem) {
    String largest = "du -xm %s | sort -n | tail".formatted(Shell.quote(problem.subject()));
    return finding(
        severity,
        problem,
        advice -> Remedy.of("%s. The largest folders: %s", advice, vitals.shell(largest)));
  }

  private Finding lowMemory(MachineProblem problem) {
    Remedy largest = vitals.shell("top -b -m -n 1 | head -n 15");
    return finding(
        Severity.WARNING,
        problem,
        advice -> Remedy.of("%s. The largest programs: %s", advice, largest));
  }

  private Finding outOfMemory(MachineProblem problem) {
    Remedy killed = vitals.shell("dmesg | grep Killed");
    return finding(
        Severity.WARNING, problem, advice -> Remedy.of("%s. What was killed: %s", advice, killed));
  }

  private Finding missingDisk(MachineProblem problem) {
    String mount = "mount %s && rc-service etcd restart".formatted(Shell.quote(problem.subject()));
    return finding(
        Severity.FAILURE,
        problem,
        advice -> Remedy.of("%s, then: %s", advice, vitals.shell(mount)));
  }

  private Finding readOnlyDisk(MachineProblem problem) {
    Remedy cure =
        problem.subject().equals("/")
            ? Remedies.replaceCard(name()).after(": ")
            : Remedy.of(", or check its cable; then: %s", Remedies.reboot(name()));
    return finding(Severity.FAILURE, problem, cure::after);
  }

  private Remedy unsentRemedy() {
    Remedy retry = vitals.shell(AlertState.TRY);
    return Remedy.when(
        "if the address is wrong, ",
        "%s\notherwise fix the cause, then: %s",
        Remedies.CORRECT_ALERT,
        retry);
  }

  private Stream<Finding> warning(FindingKind kind, VitalsKey key, String form, Remedy remedy) {
    return vitals
        .texts(key)
        .limit(1)
        .map(
            why ->
                new Finding(kind, Severity.WARNING, form.formatted(name(), why), remedy)
                    .about(name()));
  }

  /** `up` repairs what comes without a remedy. */
  private Finding finding(
      Severity severity, MachineProblem problem, Function<String, Remedy> complete) {
    Remedy remedy =
        problem.remedy().isEmpty() ? Remedies.REPAIR_ALL : complete.apply(problem.remedy());
    return new Finding(FindingKind.MACHINE, severity, problem.cause(), remedy);
  }
}
