package io.github.etcdbootstrap.owner.up.gate;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.K3sService;
import io.github.etcdbootstrap.owner.up.host.KnownReasons;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostQuery;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.NoAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The script `k3s` on a host. It shows what K3s waits for, and explains a failure in K3s' own
 * words.
 *
 * @param service `k3s` or `k3s-agent`
 */
record K3sScript(ReachedHost host, String service, Progress view) {
  /** Time for a first start on a slow card. */
  private static final Duration LONGEST = Duration.ofHours(2);

  private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(3);

  /** The exit code of the script if K3s is installed but its node is not ready. */
  private static final int NOT_READY = 3;

  /** The exit code of its check if K3s does not answer in time. */
  private static final int SILENT = 1;

  /** The exit code of its check if the node only lacks its network plugin. */
  private static final int NO_NETWORK = 4;

  private static final int LONGEST_LINE = 1000;
  private static final int LAST_LINES = 5;

  /**
   * The beginning of the installer's progress messages, and the messages of the script `k3s` while
   * it waits.
   */
  private static final String STEP = "\\[INFO] +";

  private static final String WAIT = "waiting for its node .*";

  /** The script reports this if K3s runs, but gets no further. */
  private static final String STALLED = "stalled yes";

  private static final String PLUGIN_MISSING = "network-plugin missing";

  /**
   * The installer looks before OpenRC has mounted the cgroups. `MemoryCgroup` has judged them by
   * then.
   */
  private static final String FALSE_WARNING = "Failed to find memory cgroup, you may need to add";

  private HostCall call(K3sAction action) {
    String folder =
        K3sService.on(host)
            .filter(K3sService::isAgent)
            .map(agent -> agent.folder().value())
            .orElse("");
    return HostScript.K3S.call(
        action.name(), action.argument(), action.version(), service, folder, action.download());
  }

  /**
   * Asks for the state of K3s.
   *
   * @throws HostFailure if the script itself gives no answer
   */
  K3sState state() {
    HostQuery check =
        host.question("the state of its K3s", call(K3sAction.CHECK).within(CHECK_TIMEOUT));
    return switch (check.exitCode()) {
      case 0 -> K3sState.READY;
      case NO_NETWORK -> K3sState.NO_NETWORK;
      case SILENT -> K3sState.SILENT;
      case NOT_READY -> K3sState.DOWN;
      default ->
          throw new NoAnswer(host.label() + ": the state of its K3s is unknown", check.remedy());
    };
  }

  /** Returns the command with which the owner restarts it from this machine. */
  Remedy restartCommand() {
    return host.shell("rc-service %s restart".formatted(service));
  }

  /**
   * Takes an action, and waits for the node.
   *
   * @throws StepFailure if it does not become ready; its problem has K3s' reason alone
   */
  void run(K3sAction action) {
    List<String> output = new ArrayList<>();
    Commands.Outcome ended =
        host.run(
            call(action)
                .within(LONGEST)
                .withListener(new OutputListener(text -> hear(text, output), text -> {})));
    if (!ended.succeeded()) {
      throw failure(
          action, ended.exit() == NOT_READY, output.isEmpty() ? List.of(ended.reason()) : output);
    }
    K3sState state = output.contains(PLUGIN_MISSING) ? K3sState.NO_NETWORK : K3sState.READY;
    view.finish(host.destination(), state.words());
  }

  private void hear(String text, List<String> output) {
    if (text.matches(WAIT)) {
      view.output(host.destination(), text);
    } else if (text.equals(STALLED) || text.equals(PLUGIN_MISSING)) {
      output.add(text);
    } else if (!text.isBlank() && !text.contains(FALSE_WARNING)) {
      view.substep(host.destination(), text.replaceFirst("^" + STEP, ""));
      output.add(SafeText.text(text.strip(), LONGEST_LINE));
    }
  }

  /**
   * @param isInstalled true if only the node is not ready; the last line then gives the reason
   */
  private StepFailure failure(K3sAction action, boolean isInstalled, List<String> output) {
    List<String> last =
        output.subList(Math.max(0, output.size() - (isInstalled ? 1 : LAST_LINES)), output.size());
    Remedy remedy = remedy(isInstalled, String.join("\n", output), String.join("\n", last));
    if (action == K3sAction.AWAIT && output.contains(STALLED)) {
      remedy =
          remedy.then(
              Remedy.of(
                  "\n%s",
                  MessageText.toDo(
                      Remedy.when("if it hangs, ", "restart it: %s", restartCommand()))));
    }
    Remedy text =
        Remedy.of(
            "%s: error: %s\n%s\n%s",
            host.label(),
            isInstalled
                ? "K3s is installed, but its node is not ready"
                : "K3s could not be installed or started",
            last.stream().map(MessageText::evidence).collect(Collectors.joining("\n")),
            MessageText.toDo(remedy));
    return new StepFailure(
        ExitCode.FAILED, new Problem(output.get(output.size() - 1), remedy), text);
  }

  private Remedy remedy(boolean isInstalled, String all, String last) {
    Optional<String> known = KnownReasons.remedy(all);
    if (known.isPresent() && !isInstalled && !last.matches("(?s).*(No space left|Read-only).*")) {
      return Remedy.of(known.get());
    }
    for (Map.Entry<String, Remedy> way : remedies()) {
      if (Pattern.compile(way.getKey()).matcher(last).find()) {
        return way.getValue();
      }
    }
    if (!isInstalled) {
      return Remedy.of("fix the problem above, then run the same command again");
    }
    return host.shell("tail -n 50 /var/log/%s.log".formatted(service))
        .after("find the cause in its log, then run the same command again: ");
  }

  /** Returns patterns for the last lines of K3s or its installer, each with its remedy. */
  private List<Map.Entry<String, Remedy>> remedies() {
    return List.of(
        Map.entry(
            "[Nn]o space left",
            Remedy.of("make room on its card, then run the same command again")),
        Map.entry(
            "[Rr]ead-only file system",
            Remedy.of(
                "its card is failing: try `host reboot` for it, and replace the card if that does not help")),
        Map.entry(
            "its download of K3s .* is gone",
            Remedy.of("let no other `up` run meanwhile, then run the same command again")),
        Map.entry(
            "Node password rejected",
            host.shell(
                    "/usr/local/bin/k3s kubectl -n kube-system delete secret %s.node-password.k3s"
                        .formatted(host.name()))
                .after(
                    "K3s still expects the old card of this Pi. Delete that entry, then run the same command again: ")),
        Map.entry(
            "[Oo]ut of memory|containerd exited: signal: killed",
            Remedy.of(
                "its memory has run out, and K3s needs 2 GB: stop other programs on this Pi, then run the same command again")),
        Map.entry(
            "default route",
            Remedy.of(
                "set a gateway in its /etc/network/interfaces and restart it; without Internet, any"
                    + " address of its network works")),
        Map.entry(
            "different token",
            Remedy.of("run the same command again: it names the file with the wrong token")),
        Map.entry(
            "server/tls.* newer than datastore",
            Remedy.of(
                "K3s has newer certificates than the restored data: move its folder server/tls aside there")));
  }
}
