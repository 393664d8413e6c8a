package io.github.etcdbootstrap.member.command;

import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Step;
import io.github.etcdbootstrap.core.port.UnlistedMember;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.change.FileChange;
import io.github.etcdbootstrap.member.change.FirstStartChange;
import io.github.etcdbootstrap.member.change.ServiceChange;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the progress of `apply` for a reader at a small console: one line per phase, and the
 * effect on the cluster as it happens. Each single change is in the log, and also printed with
 * `--verbose`.
 */
public final class ApplyReport extends MemberConsole {
  /**
   * The largest number of small changes that are printed one by one. A host that was installed
   * before has few, and each shows what was wrong.
   */
  private static final int MAX_SINGLE_CHANGES = 5;

  /** The parts that are named when there are more changes than that. */
  private static final Map<String, String> PART_NAMES =
      Map.of(
          Layout.CONF.value(), "conf.yml",
          Layout.INIT_SCRIPT.value(), "service etcd",
          Layout.CONF_D.value(), "service etcd",
          Layout.RUNNER.value(), "service etcd",
          Layout.LAUNCHER.value(), "this program");

  /** Prints every change, and warnings even if nothing changes. */
  final boolean verbose;

  private final List<Step> smallChanges = new ArrayList<>();
  private Optional<Release> installing = Optional.empty();
  private Optional<URI> source = Optional.empty();

  /** The host's configuration. It must be set before the first line is printed. */
  NodeConfig config;

  /** The number of members, with those that cluster.yml lacks; 0 before the first plan. */
  int members;

  private boolean hasStarted;

  ApplyReport(CommonOptions options) {
    super(options);
    this.verbose = options.verbose;
  }

  @Override
  public void applying(Step change) {
    printInstalled();
    showOnTerminal(words(change));
    if (!verbose && change instanceof FileChange.InstallRelease install) {
      installing = Optional.of(install.release());
    } else if (!verbose && isSmall(change)) {
      smallChanges.add(change);
    } else {
      // The owner has to know where a replaced file is kept.
      if (!(change instanceof FileChange.KeepReplaced)) {
        printSmallChanges();
      }
      line(words(change));
    }
  }

  @Override
  public Download downloading(URI from, OptionalLong bytes) {
    source = Optional.of(from);
    return super.downloading(from, bytes);
  }

  /** Prints the changes that were not printed yet. */
  @Override
  public void converged() {
    printInstalled();
    printSmallChanges();
  }

  void phase(String name, String what) {
    line("%-13s %s".formatted(name, what));
  }

  /** Prints the reason for an upgrade, and each of its steps on a line of its own. */
  void newerEtcd(Remedy advice) {
    String name = "newer etcd";
    log.note(name + ": " + printer().byName().text(advice));
    List<String> clauses = List.of(printer().text(advice).split("; "));
    phase(name, clauses.get(0));
    clauses.stream().skip(1).forEach(step -> phase("", step));
  }

  /**
   * Prints the state of each member, unless there is only one.
   *
   * @param slow the members that run, but have not answered in time
   */
  void cluster(List<MemberStatus> statuses, List<Member> slow) {
    if (statuses.isEmpty() || count() == 1) {
      return;
    }
    Stream<String> listed =
        statuses.stream()
            .map(
                status ->
                    name(status)
                        + " "
                        + (slow.stream().anyMatch(m -> status.isAt(m.address()))
                            ? "slow to answer"
                            : status.state()));
    Stream<String> others =
        config.members().stream()
            .filter(m -> statuses.stream().noneMatch(status -> status.isAt(m.address())))
            .map(m -> m.name() + " not started yet");
    phase("cluster", Stream.concat(listed, others).collect(Collectors.joining(", ")));
  }

  /**
   * Returns a member's name. One that has never started has none in the cluster, so it is found by
   * its address.
   */
  private String name(MemberStatus status) {
    return config.members().stream()
        .filter(m -> status.isAt(m.address()))
        .map(m -> m.name().value())
        .findFirst()
        .orElse(status.member().label());
  }

  /**
   * Prints the result of a successful run, and what to do next.
   *
   * @param silent the members that have started, but have not answered
   * @param first whether the member has started for the first time
   * @param attended whether somebody is there to run the program on the next host
   */
  void healthy(
      List<MemberStatus> statuses,
      List<Member> silent,
      Duration took,
      boolean first,
      boolean attended) {
    long seconds = Math.max(1, Math.round(took.toMillis() / 1000.0));
    String words = "%s is a healthy member (%d s).".formatted(config.self().name(), seconds);
    boolean isAlone = count() == 1;
    boolean isKnown = isAlone || !statuses.isEmpty();
    String hosts = isKnown ? nextHosts(statuses, silent) : "";
    boolean areAllUp =
        !isAlone && isKnown && hosts.isEmpty() && silent.isEmpty() && areUnlistedUp(statuses);
    result(
        painted("green", words) + (areAllUp ? " All %d members are up.".formatted(count()) : ""));
    result(
        Message.Kind.ADVICE,
        Remedy.of("%s\n", isKnown && attended ? next(hosts, first) : Remedy.NONE));
  }

  private int count() {
    return Math.max(members, config.members().size());
  }

  private boolean areUnlistedUp(List<MemberStatus> statuses) {
    return UnlistedMember.among(statuses, config.spec()).stream()
        .allMatch(member -> member.state() == UnlistedMember.State.UP);
  }

  private static Remedy next(String hosts, boolean first) {
    return !hosts.isEmpty()
        ? Remedy.of(" Next: run the same command on " + hosts + ".")
        : first ? Remedy.program("status").after(" To check: ") : Remedy.NONE;
  }

  /**
   * Returns the members that are still to be set up; if there are none, those with another version
   * than this one.
   */
  private String nextHosts(List<MemberStatus> statuses, List<Member> silent) {
    String missing =
        names(
            config.others().stream()
                .filter(m -> statuses.stream().noneMatch(s -> s.answersAt(m.address())))
                .filter(m -> !silent.contains(m))
                .toList());
    String wanted = config.release().version().toString();
    return missing.isEmpty()
        ? statuses.stream()
            .filter(s -> !s.version().isEmpty() && !s.version().equals(wanted))
            .map(s -> "%s, which runs etcd %s".formatted(name(s), s.version()))
            .collect(Collectors.joining("; "))
        : missing;
  }

  private void printInstalled() {
    String from =
        source
            .map(uri -> uri.getHost() == null ? HostPath.of(uri.getPath()).parent() : uri.getHost())
            .map(place -> " from " + place)
            .orElse("");
    installing.ifPresent(
        release -> phase("etcd " + release.version(), "installed" + from + ", checksum good"));
    installing = Optional.empty();
  }

  /**
   * Prints the small changes. Those that belong to a first start are left out, because the result
   * mentions it.
   */
  private void printSmallChanges() {
    boolean first =
        smallChanges.stream().anyMatch(FirstStartChange.PermitFirstStart.class::isInstance);
    List<Step> visible =
        smallChanges.stream().filter(change -> !first || !belongsToFirstStart(change)).toList();
    if (visible.size() > MAX_SINGLE_CHANGES) {
      phase("settings", summary(visible));
    } else {
      visible.forEach(change -> line(words(change)));
    }
    smallChanges.clear();
  }

  private static boolean isSmall(Step change) {
    return change instanceof FileChange
            && !(change instanceof FileChange.TakeSnapshot)
            && !(change instanceof FileChange.KeepReplaced)
        || change instanceof ServiceChange
            && !(change instanceof ServiceChange.StopService)
            && !(change instanceof ServiceChange.RestartService)
        || change instanceof FirstStartChange
            && !(change instanceof FirstStartChange.MoveDataAside)
            && !(change instanceof FirstStartChange.MeetFounders);
  }

  private static boolean belongsToFirstStart(Step change) {
    return change instanceof FirstStartChange
        || change instanceof ServiceChange.StartService
        || change instanceof FileChange.KeepSeed;
  }

  private static String summary(List<Step> changes) {
    long certificates =
        changes.stream()
            .filter(change -> change.target().endsWith(".pem"))
            .mapToLong(change -> change instanceof FileChange.ReplacePair ? 2 : 1)
            .sum();
    // The set is sorted, so that the number comes first.
    Set<String> parts = new TreeSet<>();
    if (certificates > 0) {
      parts.add(certificates + " certificates and keys");
    }
    for (Step change : changes) {
      String service = change instanceof ServiceChange ? "service etcd" : "";
      parts.add(PART_NAMES.getOrDefault(change.target(), service));
    }
    parts.remove("");
    return parts.isEmpty() ? changes.size() + " files and folders" : String.join(", ", parts);
  }

  private void line(String text) {
    if (!hasStarted) {
      hasStarted = true;
      result(
          "%s: member %d of %d of %s\n"
              .formatted(
                  config.self().name(),
                  config.members().indexOf(config.self()) + 1,
                  count(),
                  config.spec().cluster()));
    }
    result("  " + text + "\n");
  }
}
