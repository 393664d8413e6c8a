package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.KnownReasons;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lets hosts download K3s at the same time, before their turn. The files wait in a staging folder,
 * from which a {@link K3sAction} takes them.
 */
public record K3sDownloads(Progress progress) {
  /** The Pis share one line, so more downloads at once would only make each slower. */
  private static final int BATCH_SIZE = 8;

  private static final HostPath STAGING = Layout.RUNNER.parent().child("k3s-download");
  private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration TIMEOUT = Duration.ofHours(2);
  private static final Pattern SIZE = Pattern.compile("megabytes (\\d{1,6})");

  /** An exit code of curl. */
  private static final int HTTP_ERROR = 22;

  private static final int LONGEST_REASON = 1000;
  private static final String WITHOUT_INTERNET =
      "; or copy the files of K3s to it: --k3s-airgap FOLDER";

  /**
   * Returns the version that a command names, or the newest one of its channel.
   *
   * @throws HostFailure if none of these hosts can look that up
   */
  static K3sVersion versionOf(InstallLine line, List<ReachedHost> hosts) {
    return line.version().orElseGet(() -> newestOf(line.channel(), hosts));
  }

  static K3sVersion newestOf(String channel, List<ReachedHost> hosts) {
    return HostTasks.firstSuccess(hosts, host -> newestOf(channel, host));
  }

  private static K3sVersion newestOf(String channel, ReachedHost host) {
    Commands.Outcome answer =
        host.run(HostScript.K3S_VERSION.call("channel", channel).within(QUERY_TIMEOUT));
    String release = answer.out().strip().replace("%2B", "+").replaceFirst("(?s).*/", "");
    Optional<K3sVersion> version = K3sVersion.read(release);
    if (version.isEmpty()) {
      String usualRemedy = remedyFor(answer);
      boolean isBareHttpError = answer.exit() == HTTP_ERROR && answer.err().isEmpty();
      String reason =
          isBareHttpError ? "HTTP error" : SafeText.text(answer.reason(), LONGEST_REASON);
      throw new HostFailure(
          "%s cannot find the newest K3s of the channel %s: %s"
              .formatted(host.label(), channel, reason),
          KnownReasons.remedy(answer.reason()).orElse(usualRemedy)
              + "; or name a version: --k3s-version; or install it without Internet: --k3s-airgap FOLDER");
    }
    return version.get();
  }

  /** Downloads a version on all hosts that lack it, and returns the failures by host. */
  public Map<ReachedHost, HostFailure> fetch(List<ReachedHost> hosts, K3sVersion version) {
    progress.end();
    Map<ReachedHost, HostFailure> failures = fetchBesideOtherWork(hosts, version);
    progress.end();
    return failures;
  }

  /** Does the same, and leaves the lines of all hosts on the screen. */
  Map<ReachedHost, HostFailure> fetchBesideOtherWork(List<ReachedHost> hosts, K3sVersion version) {
    List<ReachedHost> lacking =
        hosts.stream().filter(host -> !host.report().k3s().hasDownloaded(version)).toList();
    Map<ReachedHost, HostFailure> failures = new ConcurrentHashMap<>();
    lacking.forEach(host -> progress.idle(host.destination(), "queued"));
    for (int first = 0; first < lacking.size(); first += BATCH_SIZE) {
      HostTasks.forEach(
          lacking.subList(first, Math.min(first + BATCH_SIZE, lacking.size())),
          host -> attempt(host, version).ifPresent(failure -> failures.put(host, failure)));
    }
    return failures;
  }

  private Optional<HostFailure> attempt(ReachedHost host, K3sVersion version) {
    try {
      progress.step(host.destination(), "downloading K3s " + version);
      download(host, version);
      progress.idle(host.destination(), "downloaded K3s " + version);
      return Optional.empty();
    } catch (HostFailure e) {
      progress.finish(host.destination(), "cannot download K3s");
      return Optional.of(e);
    }
  }

  private void download(ReachedHost host, K3sVersion version) {
    OutputListener sizes = new OutputListener(line -> showSize(host, line), line -> {});
    Commands.Outcome ended =
        host.run(
            HostScript.K3S_DOWNLOAD.call(version.toString()).within(TIMEOUT).withListener(sizes));
    if (!ended.succeeded()) {
      String reason = SIZE.matcher(ended.reason()).replaceAll("").replaceFirst("^(; )+", "");
      String remedy =
          KnownReasons.remedy(reason)
              .orElse(
                  "check that it can reach github.com or your mirror, and that this version of K3s exists, then run the same command again");
      throw new HostFailure(
          host.problem(
              "K3s %s could not be downloaded: %s"
                  .formatted(version, SafeText.text(reason, LONGEST_REASON)),
              host.report().k3s().isInstalled() ? remedy : remedy + WITHOUT_INTERNET));
    }
  }

  private void showSize(ReachedHost host, String line) {
    Matcher size = SIZE.matcher(line);
    if (size.matches()) {
      // Other work on the host may have ended with an idle line, which would show no output.
      progress.detail(host.destination(), "downloading K3s");
      progress.output(host.destination(), size.group(1) + " MB downloaded");
    }
  }

  /** Returns the changes that make each failed download the failure of its host. */
  public static Stream<HostChange> failing(
      List<ReachedHost> hosts, Map<ReachedHost, HostFailure> failures) {
    return hosts.stream()
        .filter(failures::containsKey)
        .map(
            host ->
                new HostChange(
                    host,
                    "",
                    () -> {
                      throw failures.get(host);
                    }));
  }

  /** Deletes the downloads that no turn has taken, also those of an interrupted run. */
  public Changes removeLeftovers(Fleet fleet) {
    return Changes.together(
        fleet.all().stream()
            .filter(host -> host.report().k3s().hasDownload())
            .map(
                host ->
                    new HostChange(
                            host,
                            "delete an unused download of K3s",
                            () -> host.deleteLeftover(STAGING, progress))
                        .asCure()));
  }

  private static String remedyFor(Commands.Outcome curl) {
    if (curl.reason().matches("(?s).*URL returned \\w+: 5\\d\\d.*")) {
      return "the channel's server has an outage, so try again later";
    } else if (curl.exit() == HTTP_ERROR) {
      return "the server has answered with an HTTP error, so check that this channel exists";
    }
    return "check its Internet connection";
  }
}
