package io.github.etcdbootstrap.owner.up.stolen;

import io.github.etcdbootstrap.core.k3s.SavedTokens;
import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.pki.K3sAuthorities;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.gate.K3sAction;
import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.k3s.AgentToken;
import io.github.etcdbootstrap.owner.up.k3s.KeyRotation;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
public record ReplaceK3sKeys(UpContext context) implements FleetStep {
  /** The folder in which the script `rotate` looks for new authorities. It is in memory. */
  private static final HostPath NEW = HostPath.of("/run/etcd-bootstrap/k3s");

  /** Returns the name under which K3s' keys are in the cluster; empty if there are none. */
  static String keysOf(ReachedHost host) {
    return String.join(" ", host.keys(SavedTokens.ENCRYPTED));
  }

  /** Returns the SHA-256 of the authority that a K3s server uses; empty if the host is none. */
  static String authorityOf(ReachedHost host) {
    String text = host.read(HostPath.of(host.k3sDataDir() + "/server/" + K3sAuthorities.CLIENTS));
    return text.isEmpty() ? "" : Content.of(text).sum().hex();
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

  /** Waits until etcd has another CA: by then nobody else can read or change the new keys. */
  @Override
  public Changes changes(Fleet fleet) {
    UpSeed seed = context.seed();
    Optional<Theft> noted = Theft.read(seed.folder()).filter(theft -> !theft.isK3sDone());
    if (noted.isEmpty()
        || fleet.hasMemberFailed()
        || fleet.isForecast()
        || fleet.usable().isEmpty()
        || seed.maker().next().state().isPresent()
        || Lockout.needsAuthority(seed)) {
      return Changes.NONE;
    }
    return Changes.of(List.of("replace K3s' keys"), any -> replace(noted.get(), fleet.usable()));
  }

  private Changes replace(Theft noted, List<ReachedHost> hosts) {
    OwnersFolder seed = context.seed().folder();
    Theft theft =
        noted.k3sKeys().equals(Theft.CHANGING_KEYS)
            ? noted.withK3sKeys(keysOf(hosts.get(0)), seed)
            : noted;
    List<ReachedHost> servers =
        hosts.stream().filter(host -> !authorityOf(host).isEmpty()).toList();
    Changes keys =
        !theft.isK3sHere()
            ? Changes.NONE
            : replaceToken(theft, servers)
                .then(any -> replaceAuthorities(theft, servers))
                .then(any -> restartTogether(servers, " with new keys"))
                .thenRun(() -> requireNewKeys(theft, servers))
                .thenRun(() -> deleteJoinTokens(servers.get(0)))
                .thenRun(() -> restartPods(theft, servers.get(0)));
    return keys.thenRun(() -> theft.noteK3sDone(seed));
  }

  private Changes replaceToken(Theft theft, List<ReachedHost> servers) {
    ReachedHost first = servers.get(0);
    Changes created =
        keysOf(first).equals(theft.k3sKeys())
            ? replaceAgentToken(servers).thenRun(() -> rotation().createToken(first))
            : Changes.NONE;
    return created.thenRun(() -> rotation().shareToken(servers));
  }

  private Changes replaceAgentToken(List<ReachedHost> servers) {
    ReachedHost first = servers.get(0);
    AgentTokenRotation rotation = new AgentTokenRotation(Theft.folder(context.seed().folder()));
    Optional<AgentToken> next = rotation.next(servers);
    if (next.isEmpty() || next.equals(AgentToken.of(first))) {
      return Changes.NONE;
    }
    servers.forEach(server -> rotation.set(next.get(), server));
    return Changes.inTurn(
        Stream.of(
            gate(servers)
                .restart(first, " with a new token for agents", K3sAction::reloadPasswords)));
  }

  private Changes replaceAuthorities(Theft theft, List<ReachedHost> servers) {
    ReachedHost first = servers.get(0);
    if (!servers.stream().allMatch(host -> authorityOf(host).equals(theft.k3sAuthority()))) {
      return Changes.NONE;
    }
    return restartTogether(servers, " with the new token")
        .thenRun(
            () -> {
              context.view().step(first.destination(), "generating new CAs for K3s");
              first.receive(newAuthorities());
              rotation().run(first, "authorities", "");
            });
  }

  private void requireNewKeys(Theft theft, List<ReachedHost> servers) {
    for (ReachedHost host : servers) {
      boolean hasOldAuthority = authorityOf(host).equals(theft.k3sAuthority());
      if (hasOldAuthority || acceptsOldToken(host)) {
        throw new HostFailure(
            host.problem(
                hasOldAuthority
                    ? "K3s did not load its new CA when it restarted, so the stolen keys still work"
                    : "K3s kept the stolen token in server/cred/passwd when it restarted",
                host.shell("tail -n 50 /var/log/k3s.log")
                    .after("see why in its log, then run `up` again: ")));
      }
    }
  }

  /** Returns whether K3s still lists an old token among those that it accepts. */
  private boolean acceptsOldToken(ReachedHost host) {
    List<String> accepted =
        host.read(host.k3sDataDir().child("server/cred/passwd")).lines().toList();
    return Theft.k3sTokens(context.seed().folder()).stream()
        .anyMatch(old -> accepted.stream().anyMatch(line -> line.startsWith(old + ",")));
  }

  private List<NodeFile> newAuthorities() {
    List<NodeFile> files = new ArrayList<>();
    K3sAuthorities.generate(context.clock().now())
        .forEach(
            (name, content) ->
                files.add(
                    new NodeFile(HostPath.of(NEW + "/" + name), content, Ownership.root(0600))));
    return files;
  }

  /**
   * Stops all servers, and then starts them with new certificates. One at a time would not do: a
   * server that starts may take the API's old certificate from the others and drop its new one, and
   * then no client of the new CA trusts any server.
   */
  private Changes restartTogether(List<ReachedHost> servers, String purpose) {
    try {
      HostTasks.forEach(servers, this::stopForNewCertificates);
    } catch (HostFailure e) {
      HostTasks.forEach(servers, K3sGate::start);
      throw e;
    }
    return Changes.together(
        servers.stream()
            .map(server -> gate(servers).restart(server, purpose, any -> K3sAction.START)));
  }

  private void stopForNewCertificates(ReachedHost server) {
    context.view().step(server.destination(), "stopping K3s on all servers");
    K3sGate.stop(server, K3sGate.Exemption.LOCKOUT);
    rotation().run(server, "certificates", "");
    context.view().idle(server.destination(), "K3s is stopped");
  }

  /** Deletes the tokens of `k3s token create`, which the new authorities do not change. */
  private void deleteJoinTokens(ReachedHost server) {
    long deleted = rotation().run(server, "joining", "").lines().count();
    if (deleted > 0) {
      context.view().say("tokens of `k3s token create` that were deleted: " + deleted);
    }
  }

  /** Restarts what runs in K3s: it trusts the old authority until then. */
  private void restartPods(Theft theft, ReachedHost server) {
    context
        .view()
        .step(server.destination(), "restarting the pods of K3s, so that they trust its new keys");
    rotation().run(server, "pods", theft.node().orElse(""));
    context.view().idle(server.destination(), "pods restarted");
  }

  private K3sGate gate(List<ReachedHost> servers) {
    return K3sGate.of(context, servers).exempt(K3sGate.Exemption.LOCKOUT);
  }

  private KeyRotation rotation() {
    return new KeyRotation(context);
  }
}
