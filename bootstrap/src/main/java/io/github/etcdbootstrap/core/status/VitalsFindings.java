package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.port.AlertState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Turns the problems that a Pi has found by its own rules into findings with a command. */
public record VitalsFindings(Vitals vitals, OwnersCommands commands) {
  /** Returns the warnings about power and heat. */
  public List<Finding> powerAndHeat() {
    String shutdown = ". To switch it off for that: " + commands.of("host shutdown " + name());
    return Stream.concat(vitals.texts(VitalsKey.POWER), vitals.texts(VitalsKey.HEAT))
        .map(line -> finding(Severity.WARNING, line, advice -> advice + shutdown))
        .toList();
  }

  /** Returns the disks that have failed. */
  public List<Finding> failedDisks() {
    return Stream.of(
            vitals.texts(VitalsKey.MISSING_DISK).map(this::missingDisk),
            vitals.texts(VitalsKey.READ_ONLY_DISK).map(this::readOnlyDisk),
            vitals.texts(VitalsKey.DISK).map(line -> fullDisk(Severity.FAILURE, line)))
        .flatMap(findings -> findings)
        .toList();
  }

  /** Returns what keeps K3s from its next start until the owner acts. */
  public Stream<Finding> blockedK3s() {
    return withCommand(VitalsKey.K3S_BLOCKED);
  }

  /** Returns the warnings of a kind that the Pi sends with their commands. */
  private Stream<Finding> withCommand(VitalsKey kind) {
    return vitals.texts(kind).map(line -> finding(Severity.WARNING, line, vitals.shell()::of));
  }

  /** Returns all problems of the Pi. */
  public List<Finding> all() {
    return Stream.concat(failedDisks().stream(), warnings().stream()).toList();
  }

  public List<Finding> warnings() {
    return Stream.of(
            vitals.texts(VitalsKey.LOW_DISK).map(line -> fullDisk(Severity.WARNING, line)),
            withCommand(VitalsKey.SERVICE),
            vitals.texts(VitalsKey.LOW_MEMORY).map(this::lowMemory),
            powerAndHeat().stream(),
            warning(
                FindingKind.SNAPSHOTS,
                VitalsKey.BACKUP_TROUBLE,
                "%s has trouble with its snapshots: %s",
                Layout.SNAPSHOT_SCRIPT.value()),
            warning(
                FindingKind.UNSENT,
                VitalsKey.UNSENT,
                "%s could not send its last message: %s",
                AlertState.TRY))
        .flatMap(findings -> findings)
        .toList();
  }

  private String name() {
    return vitals.host();
  }

  private static String point(String line) {
    return line.replaceFirst(".*? the disk of (\\S+).*", "$1");
  }

  private Finding fullDisk(Severity severity, String line) {
    String largest = "du -xm %s | sort -n | tail".formatted(Shell.quote(point(line)));
    return finding(
        severity, line, advice -> advice + ". The largest folders: " + vitals.shell().of(largest));
  }

  private Finding lowMemory(String line) {
    String largest = vitals.shell().of("top -b -m -n 1 | head -n 15");
    return finding(Severity.WARNING, line, advice -> advice + ". The largest programs: " + largest);
  }

  private Finding missingDisk(String line) {
    String mount = "mount %s && rc-service etcd restart".formatted(Shell.quote(point(line)));
    return finding(
        Severity.FAILURE, line, advice -> advice + ", then: " + vitals.shell().of(mount));
  }

  private Finding readOnlyDisk(String line) {
    String cure =
        point(line).equals("/")
            ? ": " + commands.of("host replace-card " + name())
            : ", or check its cable; then: " + commands.of("host reboot " + name());
    return finding(Severity.FAILURE, line, advice -> advice + cure);
  }

  private Stream<Finding> warning(FindingKind kind, VitalsKey key, String form, String retry) {
    String remedy = "fix that, then: " + vitals.shell().of(retry);
    return vitals
        .texts(key)
        .limit(1)
        .map(
            why ->
                new Finding(kind, Severity.WARNING, form.formatted(name(), why), remedy)
                    .about(name()));
  }

  /** Splits a line into its cause and its remedy. `up` repairs what comes without a remedy. */
  private Finding finding(Severity severity, String line, UnaryOperator<String> remedy) {
    int colon = line.lastIndexOf(": ");
    return colon < 0
        ? new Finding(FindingKind.MACHINE, severity, line, commands.of("up"))
        : new Finding(
            FindingKind.MACHINE,
            severity,
            line.substring(0, colon),
            remedy.apply(line.substring(colon + 2)));
  }
}
