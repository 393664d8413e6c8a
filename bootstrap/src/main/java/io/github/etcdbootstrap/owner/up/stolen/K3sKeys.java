package io.github.etcdbootstrap.owner.up.stolen;

import io.github.etcdbootstrap.core.k3s.SavedTokens;
import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.pki.K3sAuthorities;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.RemoteService;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.k3s.AgentToken;
import io.github.etcdbootstrap.owner.up.k3s.K3sAction;
import io.github.etcdbootstrap.owner.up.k3s.K3sFiles;
import io.github.etcdbootstrap.owner.up.k3s.K3sInstallScript;
import io.github.etcdbootstrap.owner.up.k3s.KeyRotation;
import io.github.etcdbootstrap.owner.up.k3s.Kubeconfig;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Gives K3s a new token, new authorities and a new key for its service accounts. With the old ones,
 * which are on the card of each server and in snapshots, anybody could become its administrator.
 *
 * <p>The token comes first: K3s encrypts the other keys with it. A server accepts the new token,
 * and uses the new authorities, only after a restart, so all servers restart twice. If agents have
 * a separate token, that is replaced before, with another restart: K3s stores the value of its
 * option in the cluster only when the token changes, and does not start a second time with a
 * different one. The next run skips each key that is new already, and repeats the last restart.
 */
record K3sKeys(UpSeed seed, Theft theft, Progress view, Instant now) {
  /** The folder in which the script `rotate` looks for new authorities. It is in memory. */
  private static final HostPath NEW = HostPath.of("/run/etcd-bootstrap/k3s");

  /** Returns the name under which K3s' keys are in the cluster; empty if there are none. */
  static String keysOf(ReachedHost host) {
    return String.join(" ", host.keys(SavedTokens.ENCRYPTED));
  }

  /** Returns the SHA-256 of the authority that a K3s server uses; empty if the host is none. */
  static String authorityOf(ReachedHost host) {
    String text = host.read(HostPath.of(dataDir(host) + "/server/" + K3sAuthorities.CLIENTS));
    return text.isEmpty() ? "" : Content.of(text).sum().hex();
  }

  private static String dataDir(ReachedHost host) {
    return K3sFiles.dataDir(host).value();
  }

  /** Returns all tokens with which servers and agents can join now. */
  static List<String> tokensOf(List<ReachedHost> hosts) {
    return hosts.stream()
        .flatMap(
            host ->
                Stream.concat(
                    KeyRotation.tokenOf(host).map(Token::password).stream(),
                    AgentToken.of(host).map(AgentToken::text).stream()))
        .distinct()
        .toList();
  }

  /**
   * Takes all steps that are still needed. Returns false if a host has a problem, which is printed.
   *
   * @throws HostFailure if K3s refuses a step
   */
  boolean replace(List<ReachedHost> hosts) {
    if (!theft.isK3sHere()) {
      return true;
    }
    List<ReachedHost> servers =
        hosts.stream().filter(host -> !authorityOf(host).isEmpty()).toList();
    view.resume(servers);
    boolean isReplaced = replaceToken(servers) && replaceAuthorities(servers);
    if (isReplaced) {
      deleteJoinTokens(servers.get(0));
      restartPods(servers.get(0));
      new Kubeconfig(seed.folder()).update(servers);
    }
    view.end();
    return isReplaced;
  }

  private boolean replaceToken(List<ReachedHost> servers) {
    ReachedHost first = servers.get(0);
    if (keysOf(first).equals(theft.k3sKeys())) {
      if (!replaceAgentToken(servers)) {
        return false;
      }
      rotation().createToken(first);
    }
    return tell(rotation().shareToken(servers));
  }

  private boolean replaceAgentToken(List<ReachedHost> servers) {
    ReachedHost first = servers.get(0);
    AgentTokenRotation rotation = new AgentTokenRotation(Theft.folder(seed.folder()));
    Optional<AgentToken> next = rotation.next(servers);
    if (next.isEmpty() || next.equals(AgentToken.of(first))) {
      return true;
    }
    servers.forEach(server -> rotation.set(next.get(), server));
    return tell(
        new K3sInstallScript(view, "restarting K3s with a new token for agents")
            .run(List.of(first), K3sAction::reloadPasswords));
  }

  private boolean replaceAuthorities(List<ReachedHost> servers) {
    ReachedHost first = servers.get(0);
    Predicate<ReachedHost> isOld = host -> authorityOf(host).equals(theft.k3sAuthority());
    if (servers.stream().allMatch(isOld)) {
      if (!restartTogether(servers, "restarting K3s with the new token")) {
        return false;
      }
      view.step(first.destination(), "generating new CAs for K3s");
      first.receive(newAuthorities());
      rotation().run(first, "authorities", "");
    }
    if (!restartTogether(servers, "restarting K3s with new keys")) {
      return false;
    }
    List<ReachedHost> same =
        servers.stream().filter(host -> isOld.test(host) || acceptsOldToken(host)).toList();
    same.forEach(
        host ->
            view.say(
                host.problem(
                    "K3s was restarted, but still uses its old keys",
                    "see why in its log, then run `up` again: %s tail -n 50 /var/log/k3s.log"
                        .formatted(host.remote().rootCommand()))));
    return same.isEmpty();
  }

  /** Returns whether K3s still lists an old token among those that it accepts. */
  private boolean acceptsOldToken(ReachedHost host) {
    List<String> accepted =
        host.read(K3sFiles.dataDir(host).child("server/cred/passwd")).lines().toList();
    return Theft.k3sTokens(seed.folder()).stream()
        .anyMatch(old -> accepted.stream().anyMatch(line -> line.startsWith(old + ",")));
  }

  private HostFiles newAuthorities() {
    return new HostFiles(
        K3sAuthorities.generate(now).entrySet().stream()
            .map(
                file ->
                    new NodeFile(
                        HostPath.of(NEW + "/" + file.getKey()),
                        file.getValue(),
                        Ownership.root(0600)))
            .toList(),
        List.of());
  }

  /**
   * Stops all servers, and then starts them with new certificates. One at a time would not do: a
   * server that starts may take the API's old certificate from the others and drop its new one, and
   * then no client of the new CA trusts any server.
   */
  private boolean restartTogether(List<ReachedHost> servers, String activity) {
    try {
      HostTasks.forEach(servers, this::stopForNewCertificates);
    } catch (HostFailure e) {
      HostTasks.forEach(
          servers,
          server ->
              new RemoteService(server)
                  .run(HostScript.K3S_SERVICE.call("start"), "K3s does not start"));
      throw e;
    }
    K3sInstallScript start = new K3sInstallScript(view, activity);
    return tell(
        HostTasks.map(
            servers, server -> start.run(List.of(server), any -> K3sAction.START).get(0)));
  }

  private void stopForNewCertificates(ReachedHost server) {
    view.step(server.destination(), "stopping K3s on all servers");
    new RemoteService(server).run(HostScript.K3S_SERVICE.call("stop"), "K3s does not stop");
    rotation().run(server, "certificates", "");
    view.idle(server.destination(), "K3s is stopped");
  }

  /** Deletes the tokens of `k3s token create`, which the new authorities do not change. */
  private void deleteJoinTokens(ReachedHost server) {
    long deleted = rotation().run(server, "joining", "").lines().count();
    if (deleted > 0) {
      view.say("tokens of `k3s token create` that were deleted: " + deleted);
    }
  }

  /** Restarts what runs in K3s: it trusts the old authority until then. */
  private void restartPods(ReachedHost server) {
    view.step(server.destination(), "restarting the pods of K3s, so that they trust its new keys");
    rotation().run(server, "pods", theft.node().orElse(""));
    view.idle(server.destination(), "pods restarted");
  }

  private boolean tell(List<HostResult> ended) {
    UpOutcome outcome = new UpOutcome(List.of(), List.of(), ended, seed.place());
    outcome.showProblems(view);
    return outcome.succeeded();
  }

  private KeyRotation rotation() {
    return new KeyRotation(seed, view);
  }
}
