package io.github.etcdbootstrap.owner.up.system;

import com.google.errorprone.annotations.CheckReturnValue;
import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.KnownReasons;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes that apk would make on a host, and their installation.
 *
 * @param release the release of Alpine to which it would go; empty to stay
 * @param report the output of the script `update`
 */
record PackageUpdate(ReachedHost host, Optional<String> release, UpdatePlan report) {

  /** A line of apk such as `Upgrading musl (1.2.5-r8 -> 1.2.5-r9)`. */
  private static final Pattern CHANGE = Pattern.compile("(\\w+) (\\S+).*");

  /** The script cuts apk's reason at this length too. */
  private static final int LONGEST_REASON = 1000;

  /** The firmware of a Pi, which is only read when it starts. */
  private static final String FIRMWARE = "raspberrypi-bootloader.*|linux-firmware.*";

  /** Time for the list of packages over a slow line. */
  private static final Duration PLAN_TIMEOUT = Duration.ofMinutes(5);

  private static final Duration INSTALL_TIMEOUT = Duration.ofHours(2);

  /** The prefix of a line of the script `update` that names a new configuration file. */
  private static final String UNMERGED = "unmerged ";

  /**
   * Asks a host. It only reads, and so may be part of a plan.
   *
   * @param release the release of Alpine to which it would go; empty to stay
   */
  static PackageUpdate of(ReachedHost host, Optional<String> release) {
    String[] words = Stream.concat(Stream.of("plan"), release.stream()).toArray(String[]::new);
    HostCall plan = HostScript.UPDATE.call(words).within(PLAN_TIMEOUT);
    return new PackageUpdate(
        host, release, UpdatePlan.parse(host.ask("the state of its system", plan)));
  }

  boolean isEmpty() {
    return release.isEmpty() && report.changes().isEmpty() && !wasCut();
  }

  /** Returns whether the power was cut during an earlier update, which is not finished. */
  boolean wasCut() {
    return report.wasCut();
  }

  /** Returns whether the host has to restart, although the kernel and its programs are current. */
  boolean hasFirmware() {
    return packages("\\w+").stream().anyMatch(name -> name.matches(FIRMWARE));
  }

  private List<String> packages(String change) {
    return report.changes().stream()
        .map(CHANGE::matcher)
        .filter(line -> line.matches() && line.group(1).matches(change))
        .map(line -> line.group(2))
        .toList();
  }

  /** Describes the change, such as `update 12 packages, remove acct`. */
  String words() {
    List<String> removed = packages("Purging");
    List<String> older = packages("Downgrading");
    int others = report.changes().size() - removed.size();
    return Stream.of(
            release.map("go to Alpine "::concat),
            Optional.of("finish an interrupted update").filter(any -> wasCut()),
            Optional.of(others == 1 ? "update 1 package" : "update %d packages".formatted(others))
                .filter(any -> others > 0 || !wasCut()),
            Optional.of("remove " + String.join(", ", removed)).filter(any -> !removed.isEmpty()),
            Optional.of("with an older version of " + String.join(", ", older))
                .filter(any -> !older.isEmpty()),
            Optional.of("keep what comes from " + String.join(", ", kept()))
                .filter(any -> !kept().isEmpty()))
        .flatMap(Optional::stream)
        .collect(Collectors.joining(", "));
  }

  /** Returns the repositories that do not follow the new release, and provide no new package. */
  private List<String> kept() {
    List<String> sources =
        report.sources().stream().flatMap(line -> Stream.of(line.split(" "))).toList();
    return report.otherRepositories().stream()
        .map(String::strip)
        .filter(line -> !sources.contains(line))
        .map(SafeText::uri)
        .toList();
  }

  /** Returns a problem with apk's whole reason, and the remedy for that reason. */
  Problem failure(String what, String reason) {
    Optional<String> missingRelease =
        release
            .filter(wanted -> reason.contains("/v" + wanted))
            .filter(
                any -> reason.matches(".*(HTTP 404|remote server returned error|No such file).*"))
            .map("wait until that repository has Alpine %s, or choose another mirror"::formatted);
    return host.problem(
        what + ": " + SafeText.text(reason.strip(), LONGEST_REASON),
        missingRelease
            .or(() -> KnownReasons.remedy(reason))
            .map(Remedy::of)
            .orElse(
                host.shell("apk upgrade --simulate")
                    .after("solve that there, then run the same command again: ")));
  }

  private static String unreadable(String reason) {
    return reason.matches("(?i).*(time(d )?out|temporary error|network|DNS|refused).*")
        ? "its package mirror does not answer"
        : "apk cannot use one of its repositories";
  }

  /** Returns what would make the update fail. An interrupted one was checked before it began. */
  List<Problem> problems() {
    Optional<AlpineRelease> current = report.current().filter(any -> !wasCut());
    Optional<AlpineRelease> wanted = release.flatMap(AlpineRelease::find);
    Optional<ReleaseCheck> check =
        current.map(now -> new ReleaseCheck(host, now, wanted.orElse(now), report));
    List<Problem> all = new ArrayList<>();
    check
        .flatMap(ReleaseCheck::skippedRelease)
        .or(() -> report.unreachable().map(why -> failure(unreadable(why), why)))
        .or(() -> report.conflict().map(why -> failure("apk cannot update its packages", why)))
        .or(() -> check.flatMap(ReleaseCheck::otherRelease))
        .ifPresent(all::add);
    report.card().flatMap(room -> lack(room, "its card")).ifPresent(all::add);
    if (packages("\\w+").stream().anyMatch(name -> name.matches("linux-.*|" + FIRMWARE))) {
      report.boot().flatMap(room -> lack(room, "its boot partition")).ifPresent(all::add);
    }
    return all;
  }

  private Optional<Problem> lack(UpdatePlan.Room room, String place) {
    return room.free() >= room.needed()
        ? Optional.empty()
        : Optional.of(
            host.problem(
                "%s has %d MB free, and the update needs %d MB"
                    .formatted(place, room.free(), room.needed()),
                "delete files that you do not need there, then run the same command again"));
  }

  /**
   * Downloads the packages that apk would install.
   *
   * @throws HostFailure if that fails; nothing has changed then
   */
  void download(Progress view) {
    view.step(host.destination(), "downloading its packages", INSTALL_TIMEOUT);
    Commands.Outcome outcome = run("fetch", CommandInput.NONE, view);
    if (!outcome.succeeded()) {
      throw new HostFailure(failure("its packages were not downloaded", reason(outcome)));
    }
  }

  /** Returns the shell functions with which a host restarts by itself after `up` has gone. */
  static Content timerFunctions() {
    return Content.of(
        function("gate", HostScript.GATE.call())
            + function("end_pods", RemainingPods.END)
            + function("resume_pods", RemainingPods.RESUME));
  }

  private static String function(String name, HostCall call) {
    return "%s() { %s; }\n".formatted(name, call.script().line(call.arguments()));
  }

  /**
   * Installs the packages.
   *
   * @throws HostFailure if apk fails
   */
  void install(Progress view) {
    view.step(host.destination(), "updating its packages", INSTALL_TIMEOUT);
    Commands.Outcome outcome = run("run", stdin -> stdin.write(timerFunctions().bytes()), view);
    if (!outcome.succeeded()) {
      throw new HostFailure(
          failure("it was not restarted, since its update failed", reason(outcome)));
    }
    List<String> unmerged =
        outcome
            .out()
            .lines()
            .filter(line -> line.startsWith(UNMERGED))
            .map(line -> line.substring(UNMERGED.length()))
            .toList();
    if (!unmerged.isEmpty()) {
      view.say(
          "%s: apk kept the changed files in /etc. Merge what you need from the new versions: %s"
              .formatted(host.label(), String.join(", ", unmerged)));
    }
  }

  @CheckReturnValue
  private Commands.Outcome run(String action, CommandInput input, Progress view) {
    HostCall call = HostScript.UPDATE.call(action, release.stream().toList());
    return host.run(call.within(INSTALL_TIMEOUT).withInput(input).withListener(view.output(host)));
  }

  /** The script prints apk's reason as its last line. */
  private static String reason(Commands.Outcome outcome) {
    return outcome.out().lines().reduce((earlier, last) -> last).orElse(outcome.reason());
  }
}
