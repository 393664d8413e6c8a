package io.github.etcdbootstrap.owner.up.agent;

import io.github.etcdbootstrap.core.k3s.Agent;
import io.github.etcdbootstrap.core.k3s.AgentSettings;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.seed.KubeconfigFile;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.gate.K3sAction;
import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.gate.K3sState;
import io.github.etcdbootstrap.owner.up.host.K3sService;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.k3s.K3sDownloads;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import io.github.etcdbootstrap.owner.up.k3s.K3sSettings;
import io.github.etcdbootstrap.owner.up.k3s.MeetK3sNeeds;
import io.github.etcdbootstrap.owner.up.k3s.NewCards;
import io.github.etcdbootstrap.owner.up.k3s.ShareNodeSettings;
import io.github.etcdbootstrap.owner.up.k3s.ShareRegistries;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Installs K3s on agents that lack it or are older than the servers, and restarts those that need
 * other settings.
 *
 * @param isRollout false for the changes that take down no working agent
 */
public record SetUpAgents(UpContext context, K3sRequest request, boolean isRollout)
    implements FleetStep {

  /**
   * Is there from before the settings change until K3s has restarted, so that the next run finishes
   * that.
   */
  private static final HostPath UNREAD = Layout.RUN.child("agent-unread");

  /** Sets up all agents at once that are down or new, or need no restart. */
  public static SetUpAgents together(UpContext context, K3sRequest request) {
    return new SetUpAgents(context, request, false);
  }

  /** Upgrades or restarts the rest, one at a time. */
  public static SetUpAgents inTurn(UpContext context, K3sRequest request) {
    return new SetUpAgents(context, request, true);
  }

  /** Lets all agents that need K3s download it. One whose download fails is left out after that. */
  public static FleetStep download(UpContext context, K3sRequest request) {
    return fleet -> {
      List<ReachedHost> lacking =
          usable(fleet).stream().filter(host -> needsInstallation(host, fleet)).toList();
      Optional<K3sVersion> version = fleet.nodes().oldestVersion();
      if (lacking.isEmpty() || version.isEmpty() || request.files().isPresent()) {
        return Changes.NONE;
      }
      return Changes.of(List.of(), any -> download(context, lacking, version.get(), fleet));
    };
  }

  private static Changes download(
      UpContext context, List<ReachedHost> agents, K3sVersion version, Fleet fleet) {
    Map<ReachedHost, HostFailure> failures =
        new K3sDownloads(context.view()).fetch(agents, version);
    Changes failed =
        Changes.together(K3sDownloads.failing(agents, failures)).ifFailed(any -> advice(context));
    return Changes.found(fleet.lookAgain(agents)).then(any -> failed);
  }

  private static Remedy advice(UpContext context) {
    return Remedy.of("Some agents of K3s need attention. Once that is fixed:\n  %s", Remedies.UP);
  }

  private static List<ReachedHost> usable(Fleet fleet) {
    return fleet.survey(HostRole.AGENT).hosts().stream()
        .filter(host -> !fleet.hasK3sFailed(host))
        .filter(host -> fleet.isForecast() || !host.report().isInMemory())
        .toList();
  }

  @Override
  public Changes changes(Fleet fleet) {
    List<ReachedHost> agents = usable(fleet);

    List<ReachedHost> restarting =
        agents.stream()
            .filter(host -> needsInstallation(host, fleet) || !hasSettings(host, fleet))
            .toList();
    Changes changes =
        (isRollout
                ? gate(fleet).rollout(restarting.stream(), host -> restart(host, fleet))
                : repairs(agents, restarting, fleet))
            .ifFailed(any -> advice(context));
    return agents.stream().allMatch(host -> fleet.nodes().node(host).isPresent())
        ? changes
        : changes.leadingToMore();
  }

  private Changes repairs(List<ReachedHost> agents, List<ReachedHost> restarting, Fleet fleet) {
    for (ReachedHost host : agents) {
      host.report()
          .chrony()
          .warning()
          .ifPresent(text -> context.view().warning(host.label() + ": " + text));
    }
    Map<ReachedHost, K3sState> states = gate(fleet).states(restarting);
    return Changes.together(
        agents.stream()
            .filter(host -> !restarting.contains(host) || states.get(host) == K3sState.DOWN)
            .flatMap(
                host ->
                    restarting.contains(host)
                        ? Stream.of(restart(host, fleet))
                        : updateFiles(host).stream()));
  }

  /** The owner has asked for the version, the address or the keys that an agent lacks. */
  private K3sGate gate(Fleet fleet) {
    return K3sGate.of(context, fleet).exempt(K3sGate.Exemption.AGREED);
  }

  /**
   * An upgrade of the servers that was interrupted may have left a newer agent on a host, which
   * stays.
   */
  private static boolean needsInstallation(ReachedHost host, Fleet fleet) {
    Optional<K3sVersion> running = host.report().k3s().agentVersion();
    return running.isEmpty()
        || fleet.nodes().oldestVersion().filter(running.get()::isOlderThan).isPresent();
  }

  private HostChange restart(ReachedHost host, Fleet fleet) {
    String token =
        new AgentTokens(context, fleet).mayReplace(host)
            ? ", and delete any earlier token of it"
            : "";
    if (needsInstallation(host, fleet)) {
      Optional<K3sVersion> wanted = fleet.nodes().oldestVersion();
      String words = "install the K3s agent" + wanted.map(" (%s)"::formatted).orElse("");
      boolean isUpgrade = wanted.isPresent() && host.report().k3s().agentVersion().isPresent();
      String done = isUpgrade ? "upgraded K3s to " + wanted.get() : "installed the K3s agent";
      return new HostChange(host, words + token, () -> install(host, fleet)).shownAs("", done);
    }
    return new HostChange(
            host,
            "restart the K3s agent with new settings" + token,
            () -> start(host, fleet, gate(fleet).permit(host), K3sAction.RESTART))
        .shownAs("restarting K3s with new settings", "restarted K3s with new settings");
  }

  private static Optional<HostChange> updateFiles(ReachedHost host) {
    List<NodeFile> files = missingFiles(host);
    String paths =
        files.stream().map(file -> file.path().value()).collect(Collectors.joining(", "));
    return files.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new HostChange(host, "write " + paths, () -> host.receive(files))
                .shownAs("", "updated the agent's files"));
  }

  private void install(ReachedHost host, Fleet fleet) {
    K3sVersion version = fleet.nodes().oldestVersion().orElseThrow(this::noServer);
    K3sSettings.requireReadable(host);
    K3sGate.Permit permit = gate(fleet).permit(host);
    new ShareRegistries(context, HostRole.AGENT).beforeInstallation(host);
    MeetK3sNeeds.meet(host);
    new ShareNodeSettings(context.seed().folder(), HostRole.AGENT).update(host);
    // After a new card, the options are those that K3s lists and its settings lack.
    String script = host.read(Agent.SERVICE);
    List<String> options =
        script.isEmpty()
            ? K3sSettings.missing(
                host, fleet.nodes().node(host).map(K3sNode::options).orElse(List.of()))
            : ServerSettings.ServiceArguments.words("", script).stream().skip(1).toList();
    new NewCards(context, fleet).admit(host);
    request
        .files()
        .ifPresent(files -> files.copyToAgent(host, request.line(), version, context.view()));
    context.view().step(host.destination(), "installing the K3s agent");
    K3sAction action =
        K3sAction.installAgent(request.line().upgrade(version, options).withoutInternet());
    start(host, fleet, permit, request.files().isPresent() ? action : action.from(version));
  }

  private void start(ReachedHost host, Fleet fleet, K3sGate.Permit permit, K3sAction action) {
    String server = servers().stream().findFirst().orElseThrow(this::noServer);
    String token = new AgentTokens(context, fleet).tokenFor(host).orElseThrow(this::noServer);
    AgentSettings settings = new AgentSettings(host.name(), server, token);
    List<NodeFile> files = new ArrayList<>(missingFiles(host));
    files.add(new NodeFile(UNREAD, Content.of(""), Ownership.root(0600)));
    files.add(settings.file());
    host.receive(files);
    if (settings.hasOwnToken() && host.report().k3s().isInstalled()) {
      deleteCertificate(host);
    }
    permit.run(action);
    host.requireSuccess(
        host.run(HostScript.FILE.call("delete", UNREAD.value())),
        "K3s has its new settings, but %s cannot be deleted".formatted(UNREAD),
        "delete it there, or each `up` restarts K3s");
  }

  /**
   * K3s prefers an agent's certificate to its own token, and refuses it if that node is gone or has
   * another name. K3s' fallback to the token fails. It requests a new certificate at each start.
   */
  private static void deleteCertificate(ReachedHost host) {
    HostPath certificate = host.k3sDataDir().child("agent/client-kubelet.crt");
    host.requireSuccess(
        host.run(HostScript.FILE.call("delete", certificate.value())),
        certificate + " cannot be deleted",
        "check whether its card is worn out, then run the same command again");
  }

  private HostFailure noServer() {
    return new HostFailure(
        "this machine lacks the token, address or version of K3s' servers",
        Remedies.UP.with("--k3s").after("fetch them: "));
  }

  private static List<NodeFile> missingFiles(ReachedHost host) {
    return Stream.concat(
            Program.agentScripts().stream().filter(file -> !host.report().has(file)),
            host.report().chrony().missing().stream())
        .toList();
  }

  /**
   * Returns each server that an agent may name: it needs any of them, and learns the others from
   * it. The first is that of the kubeconfig, which each run keeps at a server that answers. A
   * shared address is the only one.
   */
  private List<String> servers() {
    UpSeed seed = context.seed();
    Optional<String> first = KubeconfigFile.serverIn(seed.folder());
    if (first.isEmpty()) {
      return List.of();
    }
    boolean isShared =
        seed.k3sAddress()
            .filter(address -> first.get().startsWith("https://" + address + ":"))
            .isPresent();
    String port = first.get().replaceFirst(".*:", "");
    Stream<String> members =
        context.members().stream()
            .filter(any -> !isShared)
            .map(member -> "https://%s:%s".formatted(member.address().inUrl(), port));
    return Stream.concat(first.stream(), members).toList();
  }

  /** Returns false if an agent has to restart, because of another server, token or CA. */
  private boolean hasSettings(ReachedHost host, Fleet fleet) {
    List<String> servers = servers();
    if (servers.isEmpty()) {
      return true;
    }
    // An agent that has never joined knows no other server, so its own has to be one that answers.
    List<String> usable = host.report().k3s().isInFirstStart() ? servers.subList(0, 1) : servers;
    Optional<AgentSettings> settings =
        AgentSettings.read(host.name(), host.report().k3s().agentSettings());
    return settings.isPresent()
        && usable.contains(settings.get().server())
        && trustsServers(host, fleet)
        && !hasLostItsNode(host, settings.get(), fleet)
        && !host.report().sums().containsKey(UNREAD)
        && !new AgentTokens(context, fleet).isOutdated(settings.get().token());
  }

  /** It has joined before, and cannot do that again with its certificate. */
  private static boolean hasLostItsNode(ReachedHost host, AgentSettings settings, Fleet fleet) {
    return settings.hasOwnToken()
        && K3sService.on(host).isPresent()
        && fleet.nodes().node(host).isEmpty();
  }

  /** An agent reads the CA of the servers when it starts. They get another if K3s starts over. */
  private static boolean trustsServers(ReachedHost host, Fleet fleet) {
    String known = host.report().k3s().authority();
    List<String> used =
        fleet.workingServers().stream()
            .map(server -> server.report().k3s().authority())
            .filter(authority -> !authority.isEmpty())
            .toList();
    return known.isEmpty() || used.isEmpty() || used.contains(known);
  }
}
