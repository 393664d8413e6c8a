package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.gate.K3sAction;
import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Prepares hosts for K3s, lets them download it, and installs it.
 *
 * @param fleet the hosts before any of that
 */
record ServerInstallation(UpContext context, K3sRequest request, Fleet fleet) {
  K3sInstallChoice lines() {
    return new K3sInstallChoice(request.line(), fleet.nodes(), context.seed().k3sAddress());
  }

  /** Returns the plan's line for each of these hosts. */
  List<String> words(List<ReachedHost> hosts) {
    Optional<K3sVersion> version = fleet.nodes().newestVersion().or(request.line()::version);
    String source =
        request.files().isPresent() ? "from your files" : "channel " + request.line().channel();
    String release = version.map(K3sVersion::toString).orElse(source);
    return hosts.stream()
        .map(
            host ->
                host.label()
                    + (host.report().k3s().isInstalled() && fleet.nodes().server(host).isPresent()
                        ? ": start K3s"
                        : ": install K3s (%s)".formatted(release)))
        .toList();
  }

  /**
   * Returns the command to run again. Without the option `--k3s`, `up` only brings back servers
   * that K3s lists, so a restored cluster without any needs it.
   */
  Remedy again() {
    if (request.isWanted()) {
      return context.unfinished().again();
    }
    return fleet.nodes().all().isEmpty() ? Remedies.UP.with("--k3s") : Remedies.UP;
  }

  /**
   * Runs the command `k3s` on these hosts, which names the next command for each. Prints their
   * problems, and each warning once.
   *
   * @param agreed the hosts on which K3s may start without its old deployments
   * @param meanwhile other work on these hosts, which runs at the same time
   */
  List<HostResult> prepare(List<ReachedHost> hosts, List<ReachedHost> agreed, Runnable meanwhile) {
    Progress view = context.view();
    view.resume(hosts);
    K3sPreparation preparation =
        new K3sPreparation(context, lines()::of, AgentToken.ofAny(fleet.hosts()));
    List<HostResult> prepared = new ArrayList<>();
    Runnable prepare = () -> prepared.addAll(preparation.run(hosts, agreed));
    HostTasks.forEach(List.of(prepare, meanwhile), Runnable::run);
    view.end();
    context.outcome(HostSurvey.NONE, prepared).showProblems(view);
    Map<String, List<ReachedHost>> warnings = new LinkedHashMap<>();
    for (HostResult end : prepared) {
      for (Message message : end.messages()) {
        if (end.succeeded() && message.kind() == Message.Kind.WARNING) {
          String text =
              HostResult.of(end.host(), end.exit(), message).text(message.kind()).stripTrailing();
          warnings.computeIfAbsent(text, any -> new ArrayList<>()).add(end.host());
        }
      }
    }
    warnings.forEach((text, on) -> view.say(ReachedHost.names(on) + ": " + text));
    return prepared;
  }

  /** Fails unless all hosts were prepared. */
  void requirePrepared(List<HostResult> prepared) {
    UpOutcome outcome = context.outcome(HostSurvey.NONE, prepared);
    if (!outcome.succeeded()) {
      throw new StepFailure(
          outcome.exit(),
          Remedy.of("Not all Pis are ready for K3s. Once that is fixed:\n  %s", again()));
    }
  }

  /** Returns the next command of each host that needs one, and copies the files of K3s for it. */
  Map<ReachedHost, String> commands(List<HostResult> prepared) {
    Map<ReachedHost, String> commands = new LinkedHashMap<>();
    for (HostResult end : prepared.stream().filter(HostResult::succeeded).toList()) {
      commands.put(
          end.host(),
          hasRefusedOtherOptions(end.host())
              ? lines().of(end.host()).toString()
              : end.text(Message.Kind.COMMAND).strip());
    }
    commands.values().removeIf(String::isEmpty);
    if (request.files().isPresent()) {
      HostTasks.forEach(
          List.copyOf(commands.keySet()),
          host -> {
            InstallLine line = lines().of(host);
            if (commands.get(host).contains(line.toString())) {
              request.files().get().copyTo(host, line, context.view());
            }
          });
    }
    return commands;
  }

  /**
   * Returns whether `up` itself has installed K3s with other options, and its node has never been
   * ready or listed.
   */
  private boolean hasRefusedOtherOptions(ReachedHost host) {
    if (!request.isWanted()
        || !host.report().k3s().isInFirstStart()
        || fleet.nodes().node(host).isPresent()) {
      return false;
    }
    List<String> words =
        ServerSettings.ServiceArguments.words("", host.read(ServerSettings.SERVICE));
    return !words.isEmpty() && !words.subList(1, words.size()).equals(lines().of(host).arguments());
  }

  /** Returns the download for those of these hosts on which K3s' installer has to run. */
  ServerDownloads downloads(List<ReachedHost> hosts) {
    List<ReachedHost> lacking = hosts.stream().filter(this::needsDownload).toList();
    return new ServerDownloads(hosts, lacking, lines(), context.view());
  }

  private boolean needsDownload(ReachedHost host) {
    return request.files().isEmpty()
        && (!host.report().k3s().isInstalled() || hasRefusedOtherOptions(host));
  }

  /** Waits for the downloads, and returns the change for each host. */
  ServerStarts starts(
      List<ReachedHost> hosts, Map<ReachedHost, String> commands, ServerDownloads downloads) {
    Map<ReachedHost, HostFailure> failures = downloads.failures();
    List<HostChange> possible =
        hosts.stream()
            .filter(host -> !failures.containsKey(host))
            .map(host -> change(host, commands, downloads.on(host)))
            .toList();
    return new ServerStarts(possible, K3sDownloads.failing(hosts, failures).toList());
  }

  /** Runs the command of a host, or only waits for its node if it needs none. */
  private HostChange change(
      ReachedHost host, Map<ReachedHost, String> commands, Optional<K3sVersion> download) {
    K3sGate gate = K3sGate.of(context, fleet).exempt(K3sGate.Exemption.AGREED);
    if (!commands.containsKey(host)) {
      return new HostChange(host, "", () -> gate.await(host))
          .shownAs("K3s is already installed", "");
    }
    return new HostChange(
            host,
            "install K3s",
            () -> {
              new NewCards(context, fleet).admit(host);
              new ShareNodeSettings(context.seed().folder(), HostRole.MEMBER).update(host);
              context.view().step(host.destination(), "installing K3s");
              gate.permit(host).run(action(host, commands.get(host), download));
            })
        .shownAs("", "installed K3s");
  }

  private K3sAction action(ReachedHost host, String command, Optional<K3sVersion> download) {
    if (download.isEmpty()) {
      return K3sAction.install(command);
    }
    InstallLine line = lines().of(host);
    return K3sAction.install(command.replace(line.toString(), line.withoutInternet().toString()))
        .from(download.get());
  }

  /** Says what to do after a host has failed. */
  Changes withAdvice(Changes changes) {
    return changes.ifFailed(
        any -> Remedy.of("K3s is not running on all Pis yet. Once that is fixed:\n  %s", again()));
  }

  /** Adds what follows the installation, whether it succeeds or fails. */
  Changes completing(Changes installation) {
    return withAdvice(installation)
        .then(
            after -> {
              List<ReachedHost> servers =
                  after.usable().stream().filter(host -> host.report().k3s().runsServer()).toList();
              return fleet.nodes().haveAgentToken() && AgentToken.ofAny(servers).isEmpty()
                  ? new RepairAgentToken(context).replaceLost(servers)
                  : Changes.NONE;
            });
  }
}
