package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.change.FileChange;
import io.github.etcdbootstrap.member.change.ServiceChange;
import io.github.etcdbootstrap.member.facts.SnapshotAge;
import io.github.etcdbootstrap.member.plan.DataComparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The problems that only `verify` can find, for the script `pi-status`. What `status` sees by
 * itself is left out, so that its warning ends with its cause.
 */
public final class LastVerify {
  /** The words before something that a repair would change. */
  public static final String DIFFERS = "differs from the seed: ";

  public static final String SLOW_DISK = "its disk is too slow for etcd";

  private static final HostPath SINCE_BOOT = Layout.RUN.child("last-verify");
  private static final HostPath ON_CARD = Layout.STATE.child("last-verify");
  private static final HostPath ETCDS_PROCESS = HostPath.of("/run/openrc/options/etcd/child_pid");

  /**
   * A problem.
   *
   * @param evidence the file whose next change ends it
   */
  public record Entry(String text, Optional<HostPath> evidence) {
    public static Entry untilNextVerify(String text) {
      return new Entry(text, Optional.empty());
    }

    public static Entry untilRestart(String text) {
      return about(ETCDS_PROCESS, text);
    }

    public static Entry about(HostPath file, String text) {
      return new Entry(text, Optional.of(file));
    }

    /** Returns nothing for a change of services, owners or members, which `status` sees. */
    public static Optional<Entry> of(Change change) {
      String text = DIFFERS + change.target();
      if (change instanceof ServiceChange.RestartService) {
        return Optional.of(untilRestart(text));
      } else if (isHiddenFromStatus(change)) {
        return Optional.of(untilNextVerify(text));
      }
      boolean isOfContent =
          change instanceof FileChange.WriteFile
              || change instanceof FileChange.InstallRelease
              || change instanceof FileChange.SwitchLink;
      return isOfContent
          ? Optional.of(about(((FileChange) change).path(), text))
          : Optional.empty();
    }
  }

  private LastVerify() {}

  private static boolean isHiddenFromStatus(Change change) {
    return change instanceof FileChange.RemoveLeftover
        || change instanceof FileChange.KeepSeed
        || change instanceof FileChange.NoteDisk
        || change instanceof ServiceChange.DisableService
        || change instanceof FileChange.SetOwnership
            && Stream.of(Layout.MARKS, Layout.CURRENT.parent())
                .anyMatch(folder -> change.target().startsWith(folder + "/"));
  }

  /**
   * Saves a line for each problem: its text, its file, and the time and size of that, with tabs
   * between them.
   *
   * @param stays tells an earlier problem whose check has not run this time
   * @param outlastsBoot true to save them on the card, which a `verify` by hand writes to only for
   *     data that differs
   */
  public static void save(
      Host host, List<Entry> problems, Predicate<String> stays, boolean outlastsBoot) {
    String text =
        Stream.concat(
                problems.stream().map(one -> line(host, one)),
                saved(host).filter(stays).map(line -> line + "\n"))
            .distinct()
            .collect(Collectors.joining());
    boolean isLasting = outlastsBoot || text.lines().anyMatch(LastVerify::isAboutData);
    HostPath file = isLasting || !read(host, ON_CARD).isEmpty() ? ON_CARD : SINCE_BOOT;
    try {
      if (!read(host, file).equals(text)) {
        host.write(new NodeFile(file, Content.of(text), Ownership.root(0600)));
      }
      if (file.equals(ON_CARD) && host.look(SINCE_BOOT).content().isPresent()) {
        host.remove(SINCE_BOOT);
      }
    } catch (HostFailure e) {
      // `status` sees by itself that a card is full, or that etcd has never started.
    }
  }

  /**
   * Drops the problems that a repair has cured. A repair neither compares data nor times the disk.
   *
   * @param hasNewData whether this member's data was replaced
   */
  public static void afterRepair(World world, NodeConfig config, boolean hasNewData) {
    Optional<DataComparison> data = Optional.empty();
    if (saved(world.host()).anyMatch(LastVerify::isAboutData)) {
      data =
          Optional.of(DataComparison.compare(world.cluster(), world.clock()))
              .filter(now -> now.verdict() == DataComparison.Verdict.SAME);
    }
    List<String> open = new ArrayList<>(uncheckedData(world.host(), config, data));
    open.removeIf(
        line -> hasNewData && oddMembers(line).equals(List.of(config.self().name().value())));
    save(
        world.host(),
        List.of(),
        line ->
            open.contains(line) || line.equals(SLOW_DISK) || line.startsWith(SnapshotAge.DAMAGED),
        false);
  }

  /** Returns the earlier differences in the data whose members this comparison has not reached. */
  public static List<String> uncheckedData(
      Host host, NodeConfig config, Optional<DataComparison> data) {
    List<String> open = new ArrayList<>();
    for (String line : saved(host).filter(LastVerify::isAboutData).toList()) {
      List<String> odd = oddMembers(line);
      boolean isChecked =
          data.isPresent() && data.get().covers(name -> odd.isEmpty() || odd.contains(name));
      if (!isChecked && !config.others().isEmpty()) {
        open.add(line);
      }
    }
    return open;
  }

  /** Returns no names if no majority agreed. The stored line has the names only in its text. */
  private static List<String> oddMembers(String line) {
    String[] parts = line.substring(DataComparison.TITLE.length()).split(" differs? from ");
    return parts.length < 2 ? List.of() : List.of(parts[0].split(", "));
  }

  private static boolean isAboutData(String line) {
    return line.startsWith(DataComparison.TITLE);
  }

  private static Stream<String> saved(Host host) {
    return (read(host, SINCE_BOOT) + read(host, ON_CARD)).lines();
  }

  private static String line(Host host, Entry problem) {
    return problem.text
        + problem.evidence.map(file -> "\t" + file + "\t" + state(host, file)).orElse("")
        + "\n";
  }

  private static String state(Host host, HostPath file) {
    return host.lastWrite(file)
        .map(last -> last.when().getEpochSecond() + " " + last.bytes())
        .orElse("");
  }

  private static String read(Host host, HostPath file) {
    return host.look(file).content().map(Content::text).orElse("");
  }
}
