package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.port.HostFailure;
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
import java.util.stream.Stream;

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
  String again() {
    if (request.isWanted()) {
      return context.next().again(Stream.of());
    }
    return fleet.nodes().all().isEmpty() ? context.next().with("--k3s") : context.next().toString();
  }

  /**
   * Runs the command `k3s` on these hosts, which names the next command for each. Prints their
   * problems, and each warning once.
   *
   * @param agreed the hosts on which K3s may start without its old deployments
   */
  List<HostResult> prepare(List<ReachedHost> hosts, List<ReachedHost> agreed) {
    Progress view = context.view();
    view.resume(hosts);
    List<HostResult> prepared =
        new K3sPreparation(context, lines()::of, AgentToken.ofAny(fleet.hosts()))
            .run(hosts, agreed);
    view.end();
    context.outcome(HostSurvey.NONE, prepared).showProblems(view);
    Map<String, List<ReachedHost>> warnings = new LinkedHashMap<>();
    for (HostResult end : prepared) {
      for (Message message : end.messages()) {
        if (end.succeeded() && message.kind() == Message.Kind.WARNING) {
          String text = message.text().stripTrailing();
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
          outcome.exit(), "Not all Pis are ready for K3s. Once that is fixed:\n  " + again());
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

  /** Lets the hosts download K3s, and returns the change for each. */
  ServerStarts starts(List<ReachedHost> hosts, Map<ReachedHost, String> commands) {
    List<ReachedHost> lacking =
        hosts.stream().filter(host -> needsDownload(host, commands)).toList();
    if (lacking.isEmpty()) {
      return new ServerStarts(
          hosts.stream().map(host -> change(host, commands, Optional.empty())).toList(), List.of());
    }
    K3sVersion version = version(hosts, lacking);
    Map<ReachedHost, HostFailure> failures =
        new K3sDownloads(context.view()).fetch(lacking, version);
    List<HostChange> possible = new ArrayList<>();
    for (ReachedHost host : hosts) {
      if (!failures.containsKey(host)) {
        possible.add(
            change(
                host, commands, lacking.contains(host) ? Optional.of(version) : Optional.empty()));
      }
    }
    return new ServerStarts(possible, K3sDownloads.failing(hosts, failures).toList());
  }

  private boolean needsDownload(ReachedHost host, Map<ReachedHost, String> commands) {
    return request.files().isEmpty()
        && commands.getOrDefault(host, "").contains(lines().of(host).toString());
  }

  /**
   * Chooses one version for all. A server of an interrupted run decides, even if K3s does not list
   * it yet.
   */
  private K3sVersion version(List<ReachedHost> hosts, List<ReachedHost> lacking) {
    InstallLine line = lines().of(lacking.get(0));
    for (ReachedHost host : hosts) {
      if (line.version().isEmpty()
          && host.report().k3s().isInstalled()
          && !lacking.contains(host)) {
        Optional<K3sVersion> installed = K3sFiles.versionOf(host, K3sFiles.PROGRAM);
        if (installed.isPresent()) {
          return installed.get();
        }
      }
    }
    return K3sDownloads.versionOf(line, lacking);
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
        any -> "K3s is not running on all Pis yet. Once that is fixed:\n  " + again());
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
