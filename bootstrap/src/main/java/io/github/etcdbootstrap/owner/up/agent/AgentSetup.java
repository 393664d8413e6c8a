package io.github.etcdbootstrap.owner.up.agent;

import static java.util.function.Predicate.not;

import io.github.etcdbootstrap.core.k3s.Agent;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.model.ChronySettings;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.K3sService;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.k3s.K3sAction;
import io.github.etcdbootstrap.owner.up.k3s.K3sFirstStart;
import io.github.etcdbootstrap.owner.up.k3s.K3sInstallScript;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import io.github.etcdbootstrap.owner.up.k3s.K3sSettings;
import io.github.etcdbootstrap.owner.up.k3s.MeetK3sNeeds;
import io.github.etcdbootstrap.owner.up.k3s.NewCards;
import io.github.etcdbootstrap.owner.up.k3s.ReportK3sNeeds;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.volumes.LostVolumes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes a host a K3s agent, or repairs one.
 *
 * @param servers the URLs of all K3s servers, beginning with one that answers. An agent needs any
 *     of them, and learns the others from it
 * @param token the token with which agents join
 * @param version the oldest version that a server runs
 * @param member a member of the cluster
 * @param nodes the nodes that K3s lists there
 * @param volumes brings back the volumes of a card that died
 */
record AgentSetup(
    List<String> servers,
    String token,
    K3sVersion version,
    ReachedHost member,
    K3sNodes nodes,
    LostVolumes volumes,
    K3sRequest k3sRequest,
    Progress view) {
  private static final String SERVICE = "k3s-agent";

  /** K3s reads these settings by itself, so that the token is in no command line. */
  static final HostPath SETTINGS = ServerSettings.MORE.child("agent.yaml");

  /** Says what {@link #run} would do; empty if nothing. */
  Optional<String> plan(ReachedHost host) {
    Optional<K3sVersion> running = running(host);
    if (running.filter(wanted(running)::equals).isEmpty()) {
      return Optional.of("install the K3s agent (%s)".formatted(version));
    }
    if (!hasSettings(host)) {
      return Optional.of("restart the K3s agent with new settings");
    }
    return missingFiles(host, chrony(host)).stream()
        .map(file -> "write " + file.path())
        .findFirst()
        .or(() -> MeetK3sNeeds.plan(host));
  }

  /** An upgrade of the servers that was interrupted may have left a newer agent on a host. */
  private K3sVersion wanted(Optional<K3sVersion> running) {
    return running.filter(version::isOlderThan).orElse(version);
  }

  /** Installs K3s if it is missing or different, and waits until its node is ready. */
  HostResult run(ReachedHost host) {
    return HostResult.of(host, () -> run(host, running(host)));
  }

  private HostResult run(ReachedHost host, Optional<K3sVersion> running) {
    K3sVersion wanted = wanted(running);
    boolean isInstalled = running.filter(wanted::equals).isPresent();
    String activity = isInstalled ? "restarting K3s with new settings" : "installing the K3s agent";
    HostResult result =
        new K3sInstallScript(view, activity, wanted.toString(), SERVICE)
            .runWhereNeeded(List.of(host), any -> prepare(host, isInstalled))
            .get(0);
    if (result.succeeded()) {
      new ReportK3sNeeds(view).report(host);
    }
    return result;
  }

  /** Returns the command that remains to be run, if there is one. */
  private Optional<K3sAction> prepare(ReachedHost host, boolean isInstalled) {
    ChronySettings chrony = chrony(host);
    chrony.warning().ifPresent(text -> view.say("warning: %s: %s".formatted(host.label(), text)));
    host.receive(new HostFiles(missingFiles(host, chrony), List.of()));
    new MeetK3sNeeds(view).meet(host);
    return isInstalled ? restart(host) : Optional.of(K3sAction.install(install(host)));
  }

  private static ChronySettings chrony(ReachedHost host) {
    return ChronySettings.read(file -> Optional.of(host.read(file)).filter(not(String::isEmpty)));
  }

  private static List<NodeFile> missingFiles(ReachedHost host, ChronySettings chrony) {
    return Stream.concat(
            Program.agentScripts().stream().filter(file -> !host.report().has(file)),
            chrony.missing().stream())
        .toList();
  }

  /**
   * Returns the command with which an agent takes new settings, such as another token; empty if it
   * has them.
   */
  private Optional<K3sAction> restart(ReachedHost host) {
    if (hasSettings(host)) {
      return Optional.empty();
    }
    saveSettings(host);
    return Optional.of(K3sAction.RESTART);
  }

  /** Returns the command that installs the agent. */
  private String install(ReachedHost host) {
    K3sNode node = nodes.node(host).orElseGet(() -> K3sNode.named(host.name()));
    List<String> options = options(host, node);
    new NewCards(nodes, volumes, view).admit(host, node, member);
    saveSettings(host);
    k3sRequest
        .files()
        .ifPresent(files -> files.copyToAgent(host, k3sRequest.line(), version, view));
    return k3sRequest.line().upgrade(version, options).forAgent();
  }

  /**
   * Returns the arguments of its service, or after a new card those that K3s lists and its settings
   * lack.
   */
  private static List<String> options(ReachedHost host, K3sNode node) {
    String script = host.read(Agent.SERVICE);
    return script.isEmpty()
        ? K3sSettings.missing(host, node.options())
        : ServerSettings.ServiceArguments.words("", script).stream().skip(1).toList();
  }

  private String settings(String server) {
    return "server: \"%s\"\ntoken: \"%s\"".formatted(server, token);
  }

  /** Returns false if an agent has to restart, because of another server, token or CA. */
  boolean hasSettings(ReachedHost host) {
    // An agent that has never joined knows no other server, so its own has to be one that answers.
    List<String> usable = K3sFirstStart.isPendingOn(host) ? servers.subList(0, 1) : servers;
    return usable.stream().map(this::settings).anyMatch(host.read(SETTINGS)::equals)
        && trustsServers(host);
  }

  /** An agent reads the CA of the servers when it starts. They get another if K3s starts over. */
  private boolean trustsServers(ReachedHost host) {
    String known = authority(host, "agent/server-ca.crt");
    String used = authority(member, "server/tls/server-ca.crt");
    return known.isEmpty() || used.isEmpty() || known.equals(used);
  }

  private static String authority(ReachedHost host, String file) {
    return K3sService.on(host).map(k3s -> host.read(k3s.folder().child(file))).orElse("");
  }

  /** Returns the version of the agent that runs on a host; empty if none does. */
  private static Optional<K3sVersion> running(ReachedHost host) {
    return K3sVersion.in(host.ask("the version of its K3s", HostScript.K3S_VERSION.call("agent")));
  }

  private void saveSettings(ReachedHost host) {
    Content settings = Content.of(settings(servers.get(0)) + "\n");
    host.requireSuccess(
        host.run(HostScript.FILE.call("write", SETTINGS.value()).withInput(settings)),
        "the settings of K3s could not be saved there",
        "check whether its card is full or worn out, then run the same command again");
  }
}
