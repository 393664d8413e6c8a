package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.change.FileChange;
import io.github.etcdbootstrap.member.change.ServiceChange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The problems that only `verify` can find, for the script `pi-status`. What `status` sees by
 * itself is left out, so that its warning ends with its cause.
 */
public final class LastVerify {
  /** The words before something that a repair would change. */
  public static final String DIFFERS = "differs from the seed: ";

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
   * @param outlastsBoot true to save them on the card, which a `verify` by hand does not write to
   */
  public static void save(Host host, List<Entry> problems, boolean outlastsBoot) {
    String text = problems.stream().map(one -> line(host, one)).collect(Collectors.joining());
    HostPath file = outlastsBoot || !read(host, ON_CARD).isEmpty() ? ON_CARD : SINCE_BOOT;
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

  /** Drops the problems after a repair, which has proved that the member is as it should be. */
  public static void clear(Host host) {
    save(host, List.of(), false);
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
