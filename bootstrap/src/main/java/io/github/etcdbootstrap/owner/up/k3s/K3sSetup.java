package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.k3s.SecretOptions;
import io.github.etcdbootstrap.core.k3s.UnfinishedUpgrade;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.volumes.LostVolumes;
import io.github.etcdbootstrap.owner.up.volumes.VolumeSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prepares hosts for K3s, and installs it where it is missing.
 *
 * @param nodes the nodes that K3s lists already
 * @param agents upgrades the agents to the version of the servers, and returns the exit code
 */
public record K3sSetup(
    UpSeed seed,
    List<Member> members,
    K3sRequest order,
    K3sNodes nodes,
    IntSupplier agents,
    Progress view,
    SuggestedCommand nextUp,
    Clock clock) {
  static final String COPIES =
      "K3s' volumes will then be copied to other Pis every night. To do without, add: --volume-copies off";
  static final String QUESTION = "Install K3s now, on one Pi at a time?";

  /**
   * Returns the command to run again. Without the option `--k3s`, `up` only brings back servers
   * that K3s lists, so a restored cluster without any needs it.
   */
  private String again() {
    if (order.isWanted()) {
      return nextUp.again(Stream.of());
    }
    return nodes.all().isEmpty() ? nextUp.with("--k3s") : nextUp.toString();
  }

  /**
   * Says what {@link #run} would do, or {@link #repair}.
   *
   * @param isInstalling true if K3s is to be installed or upgraded
   */
  public List<String> plan(List<ReachedHost> hosts, boolean isInstalling) {
    List<String> lines = new ArrayList<>(agentTokenRepair().plan(hosts));
    for (ReachedHost host : hosts) {
      plan(host, isInstalling).map((host.label() + ": ")::concat).ifPresent(lines::add);
    }
    return lines;
  }

  private Optional<String> plan(ReachedHost host, boolean isInstalling) {
    Optional<K3sNode> server = nodes.server(host);
    Optional<K3sVersion> target = order.line().version();
    if (!host.report().runsK3s()) {
      String release = release(nodes.newestVersion().or(() -> target));
      return isInstalling || server.isPresent()
          ? Optional.of("install K3s (%s)".formatted(release))
          : Optional.empty();
    }
    boolean isOlder =
        target.isEmpty()
            || server
                .flatMap(K3sNode::version)
                .filter(v -> v.isOlderThan(target.get()))
                .isPresent();
    return isInstalling && order.isReleaseNamed() && isOlder
        ? Optional.of("upgrade K3s (%s)".formatted(release(target)))
        : Optional.empty();
  }

  private String release(Optional<K3sVersion> known) {
    String unknown =
        order.files().isPresent() ? "from your files" : "channel " + order.line().channel();
    return known.map(K3sVersion::toString).orElse(unknown);
  }

  /** Prepares all hosts, and installs K3s on those without it if the owner agrees. */
  public int run(List<ReachedHost> hosts, Instant now) {
    List<HostResult> prepared = prepareAll(hosts);
    // Even if one host is not ready, K3s may have been running on the others for a long time.
    Optional<ReachedHost> server = new Kubeconfig(seed.folder()).update(hosts);
    if (!outcome(prepared).succeeded()) {
      return outcome(prepared).exit();
    }
    List<ReachedHost> pending = withCommand(prepared);
    boolean isUpgrade = order.isReleaseNamed() && !nodes.all().isEmpty();
    tellOfDifferences(pending);
    if (!isUpgrade) {
      tellOfUpgrade();
    }
    if (pending.isEmpty() ? !isUpgrade : !confirmInstallation()) {
      reportNoChange(server, pending);
      return ExitCode.OK;
    }
    int exit = pending.isEmpty() ? ExitCode.OK : install(prepared);
    return isUpgrade && exit == ExitCode.OK
        ? new K3sUpgrade(seed, members, order, agents, view, nextUp).run(hosts, now)
        : exit;
  }

  /** Prepares the hosts, and again those whose deployments the owner then gives up. */
  private List<HostResult> prepareAll(List<ReachedHost> hosts) {
    Optional<AgentToken> agentToken = AgentToken.ofAny(hosts);
    List<HostResult> first = prepare(hosts, order.agreed(hosts), agentToken);
    tell(first);
    List<ReachedHost> refused = hosts(first, end -> end.exit() == ExitCode.REFUSED);
    if (refused.isEmpty() || !K3sRequest.mayBeginWithout(refused, view)) {
      return first;
    }
    List<HostResult> again = prepare(hosts(first, end -> !end.succeeded()), refused, agentToken);
    List<HostResult> all =
        Stream.concat(first.stream().filter(HostResult::succeeded), again.stream()).toList();
    tell(all);
    return all;
  }

  /** Asks the owner, and turns the copies of volumes on with the first server. */
  private boolean confirmInstallation() {
    boolean beginsCopies =
        nodes.all().isEmpty() && VolumeSettings.isOpen(seed.folder(), members.size());
    if (beginsCopies && !order.agreed() && !view.hasAsked(QUESTION)) {
      view.say(COPIES);
    }
    boolean isConfirmed = order.agreed() || view.confirmOnce(QUESTION);
    if (isConfirmed && beginsCopies) {
      VolumeSettings.save(seed.folder(), VolumeSettings.Copies.ON);
    }
    return isConfirmed;
  }

  private void reportNoChange(Optional<ReachedHost> server, List<ReachedHost> pending) {
    server.ifPresent(nodeTable()::show);
    if (!pending.isEmpty() && server.isEmpty()) {
      view.say("Once K3s runs, this fetches the kubeconfig: " + again());
    }
  }

  /**
   * Brings K3s back where it lists a server that does not run, as after a new card. A host that K3s
   * does not list was meant for etcd alone. Also makes the kubeconfig name a server that answers.
   *
   * @param hosts healthy members
   */
  public int repair(List<ReachedHost> hosts) {
    tellOfUpgrade();
    List<ReachedHost> down =
        hosts.stream()
            .filter(host -> nodes.server(host).isPresent() && !host.report().runsK3s())
            .map(ReachedHost::again)
            .filter(host -> !host.report().runsK3s())
            .toList();
    if (down.isEmpty()) {
      new Kubeconfig(seed.folder()).update(hosts);
      hosts.stream().filter(this::isStarting).forEach(this::tellOfLog);
      return watchRespawning(hosts);
    }
    view.say(
        "Bringing back the K3s server on %s"
            .formatted(down.stream().map(ReachedHost::label).collect(Collectors.joining(", "))));
    boolean isTokenKnown = seed.folder().read(Seed.K3S_TOKEN).isPresent();
    Stream<ReachedHost> withToken =
        hosts.stream().filter(host -> !isTokenKnown && host.report().runsK3s()).limit(1);
    Optional<AgentToken> agentToken = AgentToken.ofAny(hosts);
    List<HostResult> prepared =
        prepare(Stream.concat(withToken, down.stream()).toList(), List.of(), agentToken).stream()
            .filter(end -> !end.succeeded() || down.contains(end.host()))
            .toList();
    int exit = tellProblems(prepared);
    return ExitCode.gravest(exit == ExitCode.OK ? install(prepared) : exit, watchRespawning(hosts));
  }

  /** Finds out whether the servers that have just ended keep running now, or why they do not. */
  private int watchRespawning(List<ReachedHost> hosts) {
    List<ReachedHost> respawning =
        hosts.stream().filter(host -> host.report().isK3sRespawning()).toList();
    if (respawning.isEmpty()) {
      return ExitCode.OK;
    }
    view.resume(respawning);
    List<HostResult> results =
        HostTasks.map(respawning, new K3sInstallScript(view, "waiting for K3s")::awaitNode);
    view.end();
    return tellProblems(results);
  }

  /** Repairs servers that K3s would not start again, and returns the exit code. */
  public int repairAgentToken(List<ReachedHost> hosts) {
    return agentTokenRepair().run(hosts);
  }

  private void tellOfUpgrade() {
    UnfinishedUpgrade.of(nodes.all())
        .ifPresent(upgrade -> view.say(upgrade.words(nextUp.toString())));
  }

  /** Names the options in which a new server differs from the others. */
  private void tellOfDifferences(List<ReachedHost> installed) {
    if (installed.stream().anyMatch(host -> nodes.server(host).isEmpty())) {
      SharedOptions.of(nodes).difference(order.line()).ifPresent(view::say);
    }
  }

  private K3sInstallChoice lines() {
    return new K3sInstallChoice(order.line(), nodes, seed.k3sAddress());
  }

  private NodeTable nodeTable() {
    return new NodeTable(seed.folder(), view);
  }

  private AgentTokenRepair agentTokenRepair() {
    return new AgentTokenRepair(seed, nodes, view);
  }

  /** Returns whether K3s runs on a host whose node is not ready. */
  private boolean isStarting(ReachedHost host) {
    return !host.report().isK3sRespawning()
        && nodes.server(host).filter(node -> !node.isReady()).isPresent();
  }

  private void tellOfLog(ReachedHost host) {
    view.say(
        "K3s on %s is not ready yet. If it stays like that, see its log:\n  %s tail -n 50 /var/log/k3s.log"
            .formatted(host.label(), host.remote().rootCommand()));
  }

  private static List<ReachedHost> hosts(List<HostResult> ended, Predicate<HostResult> which) {
    return ended.stream().filter(which).map(HostResult::host).toList();
  }

  /** Returns the next command for a host; empty if it is not ready, or K3s needs none. */
  private static Optional<String> command(HostResult prepared) {
    String command = prepared.text(Message.Kind.COMMAND).strip();
    return prepared.succeeded() && !command.isEmpty() ? Optional.of(command) : Optional.empty();
  }

  private static List<ReachedHost> withCommand(List<HostResult> prepared) {
    return hosts(prepared, end -> command(end).isPresent());
  }

  /** Prints the problems of each host and the next step, and returns the exit code. */
  int tell(List<HostResult> prepared) {
    int exit = tellProblems(prepared);
    boolean isAnswered = view.hasAsked(QUESTION);
    boolean isAgreed = order.agreed() || isAnswered && view.confirmOnce(QUESTION);
    Map<String, List<String>> next = new LinkedHashMap<>();
    for (HostResult end : prepared) {
      command(end)
          .filter(line -> !isAgreed || exit == ExitCode.OK && !isShown(line))
          .ifPresent(
              line -> next.computeIfAbsent(line, any -> new ArrayList<>()).add(end.host().label()));
    }

    String unagreed = view.isTerminal() && !isAnswered ? "This installs K3s on " : "Next, on ";
    String when = isAgreed ? "Installing K3s on " : unagreed;

    next.forEach(
        (line, hosts) ->
            view.say(when + String.join(", then ", hosts) + ":\n  " + SecretOptions.hide(line)));
    if (exit != ExitCode.OK) {
      view.say("Not all Pis are ready for K3s. Once that is fixed:\n  " + again());
    }
    return exit;
  }

  /** Returns whether the question at the start of this run has shown this command. */
  private boolean isShown(String command) {
    return view.hasAsked(QUESTION) && command.equals(order.line().toString());
  }

  private int tellProblems(List<HostResult> prepared) {
    UpOutcome outcome = outcome(prepared);
    outcome.showProblems(view);
    Map<String, List<String>> warnings = new LinkedHashMap<>();
    for (HostResult end : prepared.stream().filter(HostResult::succeeded).toList()) {
      end.messages().stream()
          .filter(message -> message.kind() == Message.Kind.WARNING)
          .map(message -> message.text().stripTrailing())
          .forEach(
              text ->
                  warnings.computeIfAbsent(text, any -> new ArrayList<>()).add(end.host().label()));
    }
    warnings.forEach((text, hosts) -> view.say(String.join(", ", hosts) + ": " + text));
    return outcome.exit();
  }

  private UpOutcome outcome(List<HostResult> ended) {
    return new UpOutcome(List.of(), members, ended, seed.place());
  }

  private List<HostResult> prepare(
      List<ReachedHost> hosts, List<ReachedHost> agreed, Optional<AgentToken> agentToken) {
    view.resume(hosts);
    K3sPreparation preparation = new K3sPreparation(seed.folder(), lines()::of, agentToken, view);
    List<HostResult> ended =
        HostTasks.map(
            preparation.run(hosts, agreed),
            end -> withFiles(new K3sFirstStart(nodes, lines()).corrected(end, order)));
    view.end();
    return ended;
  }

  /** Copies the files of K3s to a host that still needs them. */
  private HostResult withFiles(HostResult ended) {
    InstallLine line = lines().of(ended.host());
    if (order.files().isEmpty() || !command(ended).orElse("").contains(line.toString())) {
      return ended;
    }
    return HostResult.of(
        ended.host(),
        () -> {
          order.files().get().copyTo(ended.host(), line, view);
          return ended;
        });
  }

  private int install(List<HostResult> prepared) {
    Map<ReachedHost, Optional<String>> lines =
        prepared.stream().collect(Collectors.toMap(HostResult::host, K3sSetup::command));
    LostVolumes volumes = new LostVolumes(seed, members, view, clock);
    List<HostResult> refused = new NewCards(nodes, volumes, view).admit(withCommand(prepared));
    List<ReachedHost> hosts =
        hosts(prepared, end -> refused.stream().noneMatch(no -> no.host().equals(end.host())));
    view.resume(hosts);
    List<HostResult> installed =
        new K3sInstallScript(view, "installing K3s")
            .runWhereNeeded(hosts, host -> lines.get(host).map(K3sAction::install));
    List<HostResult> ended = Stream.concat(refused.stream(), installed.stream()).toList();
    view.end();
    new Kubeconfig(seed.folder())
        .update(hosts(ended, HostResult::succeeded))
        .ifPresent(nodeTable()::show);
    UpOutcome outcome = outcome(ended);
    outcome.showProblems(view);
    if (!outcome.succeeded()) {
      view.say("K3s is not running on all Pis yet. Once that is fixed:\n  " + again());
      return outcome.exit();
    }
    return nodes.haveAgentToken() && AgentToken.ofAny(hosts).isEmpty()
        ? agentTokenRepair().replaceLost(hosts)
        : ExitCode.OK;
  }
}
