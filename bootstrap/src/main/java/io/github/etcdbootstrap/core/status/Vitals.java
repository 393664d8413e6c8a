package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.text.KeyLines;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The report of a Pi about itself, from the script `pi-status` or the shorter `vitals`. */
public final class Vitals {
  /** The script that `status` runs on a Pi. */
  public static final String SCRIPT = "status/pi-status";

  /** The argument with which the script repeats its report. */
  public static final String WATCH = "watch";

  private static final String END = "end .";
  private static final int LONGEST_TEXT = 500;
  private static final int MOST_LINES = 5000;

  private final String host;
  private final Place place;
  private final KeyLines<VitalsKey> lines;
  private final EtcdMetrics etcd;

  /** Parses one report. The shell spells the commands for that Pi. */
  public Vitals(String host, Place place, List<String> report) {
    this(
        host,
        place,
        new KeyLines<>(VitalsKey.class, String.join("\n", report)),
        EtcdMetrics.parse(report));
  }

  private Vitals(String host, Place place, KeyLines<VitalsKey> lines, EtcdMetrics etcd) {
    this.host = host;
    this.place = place;
    this.lines = lines;
    this.etcd = etcd;
  }

  /** Returns a listener for the script's lines that passes on each complete report. */
  public static Consumer<String> listener(String host, Place place, Consumer<Vitals> receiver) {
    List<String> lines = new ArrayList<>();
    return line -> {
      if (line.equals(END)) {
        receiver.accept(new Vitals(host, place, lines));
        lines.clear();
      } else if (lines.size() < MOST_LINES) {
        lines.add(line);
      }
    };
  }

  public String host() {
    return host;
  }

  public Place place() {
    return place;
  }

  /** Returns a line for root's shell on this Pi. */
  public Remedy shell(String line) {
    return Remedy.shell(line).at(place);
  }

  public EtcdMetrics etcd() {
    return etcd;
  }

  public K3sVitals k3s() {
    return new K3sVitals(this);
  }

  public FileVitals files() {
    return new FileVitals(this);
  }

  public NetworkVitals network() {
    return new NetworkVitals(this);
  }

  /** Returns the values of a key as the Pi has sent them, which are not safe to print. */
  Stream<String> values(VitalsKey key) {
    return lines.all(key).stream();
  }

  /** Returns the rest of each value that begins with this subject. */
  Stream<String> values(VitalsKey key, String subject) {
    return values(key)
        .filter(value -> value.startsWith(subject + " "))
        .map(value -> value.substring(subject.length() + 1));
  }

  Stream<String> texts(VitalsKey key) {
    return values(key).map(value -> SafeText.text(value, LONGEST_TEXT));
  }

  Stream<MachineProblem> problems(VitalsKey kind) {
    return values(kind).map(MachineProblem::read);
  }

  boolean has(VitalsKey key) {
    return lines.has(key);
  }

  /** Returns false if the Pi could not run the simplest programs, as with a failing card. */
  boolean isComplete() {
    return clock().isPresent() && freeBytes().isPresent();
  }

  private Stream<Long> numbers(VitalsKey key) {
    return texts(key).filter(text -> text.matches("-?\\d{1,12}")).map(Long::valueOf);
  }

  private Optional<Long> number(VitalsKey key) {
    return numbers(key).findFirst();
  }

  public Optional<Duration> uptime() {
    return number(VitalsKey.UPTIME).map(Duration::ofSeconds);
  }

  /** Returns the time by the Pi's own clock. */
  public Optional<Instant> clock() {
    return number(VitalsKey.CLOCK).map(Instant::ofEpochSecond);
  }

  public Optional<Long> cpuPercent() {
    return number(VitalsKey.CPU);
  }

  public Optional<Long> memoryPercent() {
    return number(VitalsKey.MEMORY)
        .filter(all -> all > 0)
        .flatMap(all -> number(VitalsKey.AVAILABLE).map(free -> 100 * (all - free) / all));
  }

  /** Returns the day on which the newest of its packages was built. */
  public Optional<LocalDate> updated() {
    return number(VitalsKey.UPDATED)
        .map(seconds -> LocalDate.ofInstant(Instant.ofEpochSecond(seconds), ZoneOffset.UTC));
  }

  /** Returns the room on the fullest disk that the cluster uses. */
  public Optional<Long> freeBytes() {
    return numbers(VitalsKey.FREE).min(Long::compare).map(kilobytes -> kilobytes << 10);
  }

  /** Returns the processor's temperature; empty without a sensor. */
  public Optional<Long> celsius() {
    return number(VitalsKey.CELSIUS);
  }

  /** Returns `ok`, `weak` or `unknown`; empty without a sensor. */
  public Optional<String> power() {
    if (has(VitalsKey.POWER)) {
      return Optional.of("weak");
    }
    return texts(VitalsKey.VOLTAGE)
        .findFirst()
        .map(state -> state.equals("measured") ? "ok" : "unknown");
  }

  /** Returns the service of the K3s that is installed there. */
  public Optional<String> k3sService() {
    return texts(VitalsKey.K3S).findFirst();
  }

  public boolean hasK3s() {
    return has(VitalsKey.K3S);
  }

  /** Returns true if K3s is installed, but does not run. */
  public boolean hasStoppedK3s() {
    return has(VitalsKey.STOPPED);
  }

  /** Returns true if a supervised service exits again and again, even if it runs right now. */
  public boolean keepsExiting(String service) {
    return exitingServices().contains(service);
  }

  /**
   * Returns the text of a file that the Pi has sent; empty if it has none. It may contain secrets.
   */
  public String textOf(HostPath file) {
    return values(VitalsKey.TEXT, file.value())
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }

  /** Returns false if the user who logged in cannot see backups, keys and the crontab. */
  public boolean isByRoot() {
    return has(VitalsKey.ROOT);
  }

  /** Returns true if its etcd runs and has a leader, whether or not this machine reaches it. */
  public boolean hasEtcdLeader() {
    return etcd.hasLeader();
  }

  /** Returns the age of the newest backup. One with a date in the future does not count. */
  public Optional<Duration> backupAge() {
    return age(VitalsKey.BACKUP);
  }

  /** Returns for how long the Pi should have taken backups. */
  public Optional<Duration> installationAge() {
    return age(VitalsKey.INSTALLED);
  }

  private Optional<Duration> age(VitalsKey key) {
    return clock().stream()
        .flatMap(now -> numbers(key).map(time -> now.getEpochSecond() - time))
        .filter(seconds -> seconds >= 0)
        .min(Long::compare)
        .map(Duration::ofSeconds);
  }

  public boolean hasSnapshotTrouble() {
    return has(VitalsKey.BACKUP_TROUBLE);
  }

  public boolean hasHungEtcd() {
    return has(VitalsKey.ETCD_HANGS);
  }

  /** Returns why etcd would not start again. */
  public Stream<String> etcdRefusals() {
    return texts(VitalsKey.REFUSAL);
  }

  public Stream<String> problemsOfVerify() {
    return texts(VitalsKey.VERIFIED);
  }

  public boolean isInMemory() {
    return has(VitalsKey.IN_MEMORY);
  }

  /** Returns true if it runs an older kernel or program than is installed. */
  public boolean isOutdated() {
    return has(VitalsKey.OUTDATED);
  }

  public boolean isSynchronized() {
    return has(VitalsKey.SYNCHRONIZED);
  }

  public boolean hasTimeService() {
    return has(VitalsKey.NTP);
  }

  public boolean isLockedByUp() {
    return has(VitalsKey.UP);
  }

  /** Returns this report for the `up` that holds the lock itself. */
  public Vitals withoutLock() {
    return new Vitals(host, place, lines.without(VitalsKey.UP), etcd);
  }

  /**
   * Returns the time since the last start of a service that keeps exiting. K3s stands for its agent
   * too.
   */
  public Optional<Duration> sinceLastStartOf(String service) {
    return texts(VitalsKey.RESPAWNED)
        .filter(line -> line.matches("(?i)" + Pattern.quote(service) + "\\S* \\d{1,9}"))
        .map(line -> Duration.ofSeconds(Long.parseLong(line.split(" ")[1])))
        .findFirst();
  }

  public List<String> exitingServices() {
    return texts(VitalsKey.EXITING).map(line -> line.split(" ")[0]).toList();
  }

  public boolean hasCronProblem() {
    return problems(VitalsKey.SERVICE).anyMatch(problem -> problem.subject().contains("cron"));
  }

  public Optional<String> user() {
    return texts(VitalsKey.USER).filter(name -> name.matches("[\\w.-]+")).findFirst();
  }
}
