package io.github.etcdbootstrap.member.facts;

import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.SafeText;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The log lines of etcd's last start.
 *
 * @param log the lines in etcd's own log, which conf.yml names; empty if they are from an earlier
 *     start
 * @param service the lines in the service's log, written by etcd-run and by etcd before it opens
 *     its own log
 */
public record EtcdLog(List<EtcdLogLine> log, List<EtcdLogLine> service) {
  /**
   * Messages that prove damage. "failed to open" alone does not: permissions may be missing. Nor
   * does "cannot be repaired" without its reason, which a full disk may have cut off.
   */
  private static final Pattern CORRUPT =
      Pattern.compile(
          "crc mismatch|failed to read WAL, cannot be repaired: |cannot use none as id"
              + "|wal: (max entry size limit exceeded|file not found|slice bounds out of range)"
              + "|failed to open database: (invalid database|checksum error|version mismatch"
              + "|file size too small|unexpected EOF|EOF)"
              + "|failed to recover v3 backend from snapshot|tocommit\\(\\d+\\) is out of range"
              + "|freepages: failed to get all reachable pages|Page expected to be: \\d+"
              + "|failed to unmarshal (mvccpb.KeyValue|'authpb)|with an unexpected smaller revision"
              + "|'restore' got an unexpected non-empty generations");

  /**
   * Errors of the system that say nothing about the data. etcd reports them with the same messages
   * as damage: at each start it allocates the rest of its log again, which fails on a full disk.
   */
  private static final Pattern OF_SYSTEM =
      Pattern.compile(
          "no space left on device|disk quota exceeded|read-only file system|permission denied"
              + "|operation not permitted|too many open files|cannot allocate memory");

  /** A crash. It means damaged data only if it happened in the database library. */
  private static final Pattern FAULT =
      Pattern.compile("unexpected fault address.*|panic: .*|\\[signal SIG(BUS|SEGV).*");

  private static final String DATABASE = "go.etcd.io/bbolt.";

  /** The number of lines after a crash in which the failed function can be named. */
  private static final int TRACE = 24;

  private static final int LONGEST = 1_000;

  /** The most lines that {@link Host#tail} reads; a crash of a Go program writes about 200. */
  private static final int LINES = 1_000;

  private static final String VERSION = "etcd-version";

  public static EtcdLog of(Host host) {
    return read(host.tail(Layout.LOG, LINES), host.tail(Layout.SERVICE_LOG, LINES));
  }

  public static EtcdLog read(List<String> logLines, List<String> serviceLines) {
    List<EtcdLogLine> service = lastStart(serviceLines, EtcdLogLine::isAttempt);
    List<EtcdLogLine> log = lastStart(logLines, EtcdLogLine::isStart);
    return new EtcdLog(isOfAttempt(log, service) ? log : List.of(), service);
  }

  /**
   * Returns the lines before an orderly stop, during which etcd logs its closed ports as errors.
   */
  public EtcdLog beforeStop() {
    return new EtcdLog(untilStop(log), untilStop(service));
  }

  private static List<EtcdLogLine> untilStop(List<EtcdLogLine> lines) {
    return lines.stream()
        .takeWhile(line -> !line.text().equals("received signal; shutting down"))
        .toList();
  }

  /** etcd's own words if it says that its data is corrupt. */
  public Optional<String> corrupt() {
    return Stream.of(log, service)
        .flatMap(lines -> newest(lines, l -> l.isError() || l.isPlain()))
        .filter(l -> CORRUPT.matcher(l.text()).find() && !OF_SYSTEM.matcher(l.text()).find())
        .findFirst()
        .map(EtcdLogLine::text)
        .or(() -> faultInDatabase(service))
        .or(() -> outvoted(log))
        .or(() -> outvoted(service))
        .map(EtcdLog::shown);
  }

  /**
   * Returns whether this member's data is the wrong one. At its start etcd compares its hash with
   * the peers' and stops if one differs, even if the peer's data is damaged. So this member is only
   * at fault if more than half of all members agree on one hash that differs from its own.
   */
  private static Optional<String> outvoted(List<EtcdLogLine> log) {
    String differs = "found different hash values from remote peer";
    long others =
        values(log, "added remote peer", "remote-peer-id").stream()
            .filter(id -> !id.isEmpty())
            .count();
    return values(log, differs, "remote-peer-hash").size() == 1
            && values(log, differs, "remote-peer-endpoints").size() >= (others + 1) / 2 + 1
        ? Optional.of("found data inconsistency with peers, all of which agree")
        : Optional.empty();
  }

  private static Set<String> values(List<EtcdLogLine> log, String message, String name) {
    return log.stream()
        .filter(line -> line.text().equals(message))
        .map(line -> line.value(name).orElse(""))
        .collect(Collectors.toSet());
  }

  private static Optional<String> faultInDatabase(List<EtcdLogLine> service) {
    for (int i = 0; i < service.size(); i++) {
      if (FAULT.matcher(service.get(i).text()).matches()) {
        return service.subList(i, Math.min(service.size(), i + TRACE)).stream()
                .anyMatch(l -> l.text().startsWith(DATABASE))
            ? Optional.of(service.get(i).text() + " in " + DATABASE.replaceAll("\\.$", ""))
            : Optional.empty();
      }
    }
    return Optional.empty();
  }

  public static Stream<EtcdLogLine> newest(List<EtcdLogLine> lines, Predicate<EtcdLogLine> which) {
    return IntStream.range(0, lines.size())
        .mapToObj(i -> lines.get(lines.size() - 1 - i))
        .filter(which);
  }

  public static String shown(String text) {
    return SafeText.text(text, LONGEST);
  }

  /** The version of the etcd that was started last, even if that was long ago. */
  static Optional<EtcdVersion> lastVersion(Host host) {
    return lastLine(host, "\"" + VERSION + "\":")
        .flatMap(line -> line.value(VERSION))
        .flatMap(quoted -> EtcdVersion.read(quoted.replace("\"", "")));
  }

  /**
   * Returns when this member lost its leader; empty if it has found one since, or if the log does
   * not mention a leader.
   */
  public static Optional<Instant> leaderLost(Host host) {
    Optional<Long> lost = lastTime(host, " lost leader ");
    Optional<Long> found = lastTime(host, " elected leader ");
    return lost.filter(at -> found.filter(since -> since > at).isEmpty())
        .map(Instant::ofEpochSecond);
  }

  private static Optional<Long> lastTime(Host host, String words) {
    return lastLine(host, words).flatMap(EtcdLogLine::second);
  }

  /** With the owner's own template, etcd may write its whole log to that of the service. */
  private static Optional<EtcdLogLine> lastLine(Host host, String words) {
    return Stream.of(Layout.LOG, Layout.SERVICE_LOG)
        .flatMap(file -> host.lastLine(file, words).stream())
        .map(EtcdLogLine::of)
        .max(Comparator.comparing(line -> line.second().orElse(0L)));
  }

  /** The last line of etcd's log and the last one of the service's, for people to read. */
  public static List<String> lastLines(Host host) {
    return Stream.concat(
            host.tail(Layout.LOG, 1).stream(), host.tail(Layout.SERVICE_LOG, 1).stream())
        .map(EtcdLogLine::of)
        .map(line -> line.isPlain() ? line.text() : line.level() + ": " + line.text())
        .toList();
  }

  /** The lines from the last start on, or all lines if that start is further back. */
  private static List<EtcdLogLine> lastStart(List<String> lines, Predicate<EtcdLogLine> begins) {
    List<EtcdLogLine> read = lines.stream().map(EtcdLogLine::of).toList();
    int first = read.size() - 1;
    while (first > 0 && !begins.test(read.get(first))) {
      first--;
    }
    return read.subList(Math.max(first, 0), read.size());
  }

  /**
   * Returns whether etcd's log belongs to the last attempt. If that failed early, the log is from
   * an older one.
   */
  private static boolean isOfAttempt(List<EtcdLogLine> log, List<EtcdLogLine> service) {
    if (service.isEmpty() || !service.get(0).isAttempt()) {
      return true;
    } else if (!service.get(0).isLaunch()) {
      return false;
    }
    Optional<Long> attempt = service.get(0).second();
    Optional<Long> start =
        log.stream().findFirst().filter(EtcdLogLine::isStart).flatMap(EtcdLogLine::second);
    return attempt.isEmpty() || start.isEmpty() || start.get() >= attempt.get();
  }
}
