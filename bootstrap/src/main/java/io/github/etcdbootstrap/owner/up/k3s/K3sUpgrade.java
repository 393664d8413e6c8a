package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.Job.RemovalJob;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.KnownReasons;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings the K3s servers to a newer version: one server after the other, and one minor version
 * after the other. The cluster says what each server runs, so an interrupted upgrade continues with
 * the same command.
 *
 * @param agents upgrades the agents to the version of the servers, and returns the exit code
 */
record K3sUpgrade(
    UpSeed seed,
    List<Member> members,
    K3sRequest order,
    IntSupplier agents,
    Progress view,
    SuggestedCommand nextUp) {
  private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(5);

  /** A host with a K3s server, and what that runs. */
  private record Server(ReachedHost host, K3sVersion version) {
    Server atLeast(K3sVersion step) {
      return version.isOlderThan(step) ? new Server(host, step) : this;
    }
  }

  int run(List<ReachedHost> hosts, Instant now) {
    K3sVersion target = release(hosts.get(0), order.line());
    List<Server> servers = servers(hosts);
    refuseOlder(servers, target);
    List<Server> older = older(servers, target);
    if (older.isEmpty()) {
      view.say("K3s already runs %s on all Pis".formatted(target));
      return ExitCode.OK;
    }
    String question =
        "Upgrade K3s to %s on %s, one at a time?"
            .formatted(
                target,
                older.stream()
                    .map(server -> "%s (%s)".formatted(server.host.label(), server.version))
                    .collect(Collectors.joining(", ")));
    if (!order.agreed() && !view.confirm(question)) {
      return ExitCode.OK;
    }
    view.say(
        "Saved a snapshot before the upgrade: "
            + seed.snapshots().create("saved", hosts.get(0), now));
    int exit = ExitCode.OK;
    while (exit == ExitCode.OK && !older.isEmpty()) {
      K3sVersion step = nextStep(older, target);
      exit = bringAgentsAlong(hosts.get(0), step);
      if (exit == ExitCode.OK) {
        exit = upgrade(older(older, step), step);
      }
      older = older(older.stream().map(server -> server.atLeast(step)).toList(), target);
    }
    if (exit == ExitCode.OK) {
      view.say("K3s runs %s on all Pis now".formatted(target));
    }
    return exit;
  }

  private static List<Server> servers(List<ReachedHost> hosts) {
    K3sNodes nodes = K3sNodes.of(hosts.get(0));
    return hosts.stream()
        .flatMap(
            host ->
                nodes.server(host).flatMap(K3sNode::version).stream()
                    .map(version -> new Server(host, version)))
        .toList();
  }

  private static List<Server> older(List<Server> servers, K3sVersion target) {
    return servers.stream().filter(server -> server.version.isOlderThan(target)).toList();
  }

  private static void refuseOlder(List<Server> servers, K3sVersion target) {
    servers.stream()
        .map(Server::version)
        .filter(target::isOlderThan)
        .max(Comparator.naturalOrder())
        .ifPresent(
            newest -> {
              throw new BadInput(
                  "K3s runs %s, and an older version such as %s may not be able to read its data"
                      .formatted(newest, target),
                  "name a newer version. To go back to a snapshot of the older one:"
                      + " https://docs.k3s.io/upgrades/roll-back");
            });
  }

  /** Returns the version that the oldest servers can run next on their way to the target. */
  private K3sVersion nextStep(List<Server> older, K3sVersion target) {
    Server oldest = older.stream().min(Comparator.comparing(Server::version)).orElseThrow();
    return oldest.version.skipsMinorTo(target)
        ? release(
            oldest.host,
            InstallLine.of(Optional.empty(), oldest.version.nextChannel(), /* arguments= */ ""))
        : target;
  }

  /**
   * Upgrades the agents first if they would be too old for the next version of the servers.
   * Otherwise they follow after the last step.
   */
  private int bringAgentsAlong(ReachedHost member, K3sVersion step) {
    if (agentsTooOldFor(member, step).isEmpty()) {
      return ExitCode.OK;
    }
    int exit = agents.getAsInt();
    String left = agentsTooOldFor(member, step);
    if (left.isEmpty()) {
      return exit;
    }
    view.say(
        new Problem(
            "K3s was not upgraded to %s: that is too new for %s".formatted(step, left),
            "upgrade K3s there, or remove it: %s. Then run the same command again"
                .formatted(nextUp.of(new RemovalJob("NAME")))));
    return ExitCode.FAILED;
  }

  private static String agentsTooOldFor(ReachedHost member, K3sVersion servers) {
    return K3sNodes.of(member)
        .agents()
        .filter(agent -> agent.version().filter(own -> own.isTooOldFor(servers)).isPresent())
        .map(agent -> "%s (%s)".formatted(agent.name(), agent.version().orElseThrow()))
        .collect(Collectors.joining(", "));
  }

  private static K3sVersion release(ReachedHost host, InstallLine line) {
    return line.version().orElseGet(() -> newestOf(host, line.channel()));
  }

  private static K3sVersion newestOf(ReachedHost host, String channel) {
    Commands.Outcome answer =
        host.run(HostScript.K3S_VERSION.call("channel", channel).within(QUERY_TIMEOUT));
    String release = answer.out().strip().replace("%2B", "+").replaceFirst("(?s).*/", "");
    return K3sVersion.read(release)
        .orElseThrow(
            () ->
                new HostFailure(
                    "%s cannot find the newest K3s of the channel %s: %s"
                        .formatted(host.label(), channel, SafeText.text(answer.reason(), 1000)),
                    KnownReasons.remedy(answer.reason()).orElse("fix that")
                        + "; or name a version: --k3s-version"));
  }

  private int upgrade(List<Server> servers, K3sVersion version) {
    List<ReachedHost> hosts = servers.stream().map(Server::host).toList();
    view.resume(hosts);
    List<HostResult> ended =
        new K3sInstallScript(view, "upgrading K3s to " + version, version.toString())
            .run(hosts, host -> line(host, version));
    view.end();
    UpOutcome outcome = new UpOutcome(List.of(), members, ended, seed.place());
    outcome.showProblems(view);
    if (!outcome.succeeded()) {
      view.say("The upgrade of K3s is not complete. To continue: " + nextUp.again(Stream.of()));
    }
    return outcome.exit();
  }

  /**
   * Returns the installer's command with the arguments of this host's service and the variables of
   * its environment, because the installer replaces the files that contain them.
   */
  private K3sAction line(ReachedHost host, K3sVersion version) {
    String script = host.read(ServerSettings.SERVICE);
    if (script.contains("K3S_EXEC")) {
      throw new HostFailure(
          host.label() + ": K3s comes from Alpine's package there",
          "upgrade it there, then run the same command again: %s apk upgrade k3s"
              .formatted(host.remote().rootCommand()));
    }
    List<String> words =
        ServerSettings.ServiceArguments.words(host.read(ServerSettings.SERVICE_CONF), script);
    return K3sAction.upgrade(order.line().upgrade(version, words.stream().skip(1).toList()));
  }
}
