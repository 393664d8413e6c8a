package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.K3sService;
import io.github.etcdbootstrap.owner.up.host.KnownReasons;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Installs K3s on one host at a time, and waits for each node to be ready: the first server creates
 * the keys of K3s, which the others have to find in the datastore.
 *
 * @param activity describes the step that is run on each host, such as "installing K3s". Its verb
 *     is a regular one, which the summary puts into the past tense
 * @param version the version in which each node has to be ready; empty for any
 * @param service the service that the installer makes: `k3s` for servers, `k3s-agent` for agents
 */
public record K3sInstallScript(Progress progress, String activity, String version, String service) {
  public K3sInstallScript(Progress progress, String activity) {
    this(progress, activity, "");
  }

  K3sInstallScript(Progress progress, String activity, String version) {
    this(progress, activity, version, SERVER);
  }

  private static final String SERVER = "k3s";

  /** Time for a download over a slow line and a first start on a slow card. */
  private static final Duration LONGEST = Duration.ofHours(2);

  /** The exit code of the script if K3s is installed but its node is not ready. */
  private static final int NOT_READY = 3;

  private static final int LONGEST_LINE = 1000;
  private static final int LAST_LINES = 5;

  /**
   * Remedies by the messages of K3s or its installer. The arguments are the ssh command for this
   * host and its name.
   */
  private static final List<Map.Entry<String, String>> REMEDIES =
      List.of(
          Map.entry("[Nn]o space left", "make room on its card, then run the same command again"),
          Map.entry(
              "Download failed",
              "check that it can reach github.com and that this version of K3s exists, then run the"
                  + " same command again"),
          Map.entry(
              "is not reached|unable to select packages|temporary error|network error",
              "check its Internet connection, then run the same command again; or copy the files of"
                  + " K3s to it: --k3s-airgap FOLDER"),
          Map.entry(
              "Node password rejected",
              "K3s still expects the old card of this Pi. Delete that entry, then run the same"
                  + " command again: %1$s /usr/local/bin/k3s kubectl -n kube-system delete secret"
                  + " %2$s.node-password.k3s"),
          Map.entry(
              "[Oo]ut of memory",
              "K3s needs 2 GB: stop other programs on this Pi, then run the same command again"),
          Map.entry(
              "default route",
              "set a gateway in its /etc/network/interfaces and restart it; without Internet, any"
                  + " address of its network works"),
          Map.entry(
              "different token",
              "run the same command again: it names the file with the wrong token"));

  /**
   * The beginning of the installer's progress messages, and the messages of the script `k3s` while
   * it waits.
   */
  private static final String STEP = "\\[INFO] +";

  private static final String WAIT = "\\d+ MB of K3s downloaded|waiting for its node .*";

  /**
   * Runs a command on each host, until a host fails.
   *
   * @return the results of the hosts that were tried; only the last one can be a failure
   */
  public List<HostResult> run(List<ReachedHost> hosts, Function<ReachedHost, K3sAction> line) {
    return runWhereNeeded(hosts, line.andThen(Optional::of));
  }

  /** Does the same, but only waits for the node of a host that needs no command. */
  public List<HostResult> runWhereNeeded(
      List<ReachedHost> hosts, Function<ReachedHost, Optional<K3sAction>> line) {
    List<HostResult> results = new ArrayList<>();
    hosts.stream().skip(1).forEach(host -> progress.idle(host.destination(), "queued"));
    for (ReachedHost host : hosts) {
      if (results.stream().allMatch(HostResult::succeeded)) {
        results.add(HostResult.of(host, () -> run(host, line.apply(host))));
      } else {
        progress.finish(host.destination(), "skipped, because another host failed");
      }
    }
    return results;
  }

  private HostResult run(ReachedHost host, Optional<K3sAction> line) {
    progress.step(host.destination(), line.isEmpty() ? "K3s is already installed" : activity);
    HostResult result = finish(host, line);
    if (result.succeeded() && line.isPresent()) {
      progress.summary().done(activity.replaceFirst("ing ", "ed "), host);
    }
    return result;
  }

  /** Waits until the node of a K3s that is starting is ready. */
  public HostResult awaitNode(ReachedHost host) {
    progress.detail(host.destination(), activity);
    return HostResult.of(host, () -> finish(host, Optional.empty()));
  }

  /**
   * Runs a command that restarts K3s, if there is one, and waits until the node is ready.
   *
   * @param failure the message if it does not become ready; K3s' own reason is added
   * @throws HostFailure if it does not become ready
   */
  public void require(ReachedHost host, Optional<K3sAction> line, String failure) {
    Optional<Problem> why = failure(host, line);
    if (why.isPresent()) {
      throw new HostFailure(host.problem(failure + ": " + why.get().cause(), why.get().remedy()));
    }
  }

  /** Does the same, and returns K3s' own reason if the node does not become ready. */
  Optional<Problem> failure(ReachedHost host, Optional<K3sAction> line) {
    progress.detail(host.destination(), activity);
    List<String> output = new ArrayList<>();
    int exit = runScript(host, line, output);
    if (exit == 0) {
      return Optional.empty();
    }
    String reason = output.isEmpty() ? "exit code " + exit : output.get(output.size() - 1);
    return Optional.of(
        new Problem(SafeText.text(reason, LONGEST_LINE), remedy(exit == NOT_READY, output, host)));
  }

  private HostResult finish(ReachedHost host, Optional<K3sAction> line) {
    List<String> output = new ArrayList<>();
    int exit = runScript(host, line, output);
    return exit == 0
        ? HostResult.of(host, ExitCode.OK)
        : HostResult.of(
            host,
            ExitCode.FAILED,
            new Message(Message.Kind.PROBLEM, why(exit == NOT_READY, output, host)));
  }

  /** Returns the exit code of the script, and adds what it prints to {@code output}. */
  private int runScript(ReachedHost host, Optional<K3sAction> line, List<String> output) {
    OutputListener listener = new OutputListener(text -> hear(host, text, output), text -> {});
    Commands.Outcome outcome =
        host.run(call(host, line.orElse(K3sAction.AWAIT)).within(LONGEST).withListener(listener));
    progress.finish(host.destination(), outcome.succeeded() ? "its node is ready" : "failed");
    return outcome.exit();
  }

  private HostCall call(ReachedHost host, K3sAction action) {
    String folder =
        K3sService.on(host)
            .filter(K3sService::isAgent)
            .map(agent -> agent.folder().value())
            .orElse("");
    return HostScript.K3S.call(action.name(), action.argument(), version, service, folder);
  }

  private void hear(ReachedHost host, String text, List<String> last) {
    if (text.matches(WAIT)) {
      progress.output(host.destination(), text);
    } else if (!text.isBlank()) {
      progress.substep(host.destination(), text.replaceFirst("^" + STEP, ""));
      last.add(text.strip());
    }
  }

  /**
   * Explains a failure by the last lines of the output.
   *
   * @param isInstalled true if only the node is not ready; the last line then gives the reason
   */
  private String why(boolean isInstalled, List<String> output, ReachedHost host) {
    return "error: %s\n%s\n%s"
        .formatted(
            isInstalled
                ? "K3s is installed, but its node is not ready"
                : "K3s could not be installed or started",
            evidence(isInstalled, output).stream()
                .map(line -> MessageText.evidence(SafeText.text(line, LONGEST_LINE)))
                .collect(Collectors.joining("\n")),
            MessageText.toDo(remedy(isInstalled, output, host)));
  }

  private static List<String> evidence(boolean isInstalled, List<String> output) {
    int count = isInstalled ? 1 : LAST_LINES;
    return output.subList(Math.max(0, output.size() - count), output.size());
  }

  private String remedy(boolean isInstalled, List<String> output, ReachedHost host) {
    String last = String.join("\n", evidence(isInstalled, output));
    Optional<String> known = KnownReasons.remedy(String.join("\n", output));
    if (known.isPresent() && !isInstalled && !last.contains("No space left")) {
      return known.get() + "; or copy the files of K3s to it: --k3s-airgap FOLDER";
    }
    return REMEDIES.stream()
        .filter(way -> Pattern.compile(way.getKey()).matcher(last).find())
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(
            isInstalled
                ? "find the cause in its log, then run the same command again: %1$s tail -n 50"
                    + " /var/log/%3$s.log"
                : "fix the problem above, then run the same command again")
        .formatted(host.remote().rootCommand(), host.name(), service);
  }
}
