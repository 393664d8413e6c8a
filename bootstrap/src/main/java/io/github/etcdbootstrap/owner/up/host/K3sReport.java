package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.k3s.Agent;
import io.github.etcdbootstrap.core.k3s.Deployments;
import io.github.etcdbootstrap.core.k3s.K3sNeeds;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.pki.K3sCertificate;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.seed.K3sLogin;
import io.github.etcdbootstrap.core.text.KeyLines;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Problem;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** The part of a host's report that is about K3s and its shared address. */
public final class K3sReport {
  private final HostReport host;
  private final KeyLines<LookKey> lines;

  K3sReport(HostReport host, KeyLines<LookKey> lines) {
    this.host = host;
    this.lines = lines;
  }

  /** Returns true if there may be a K3s token. The command `k3s` decides which one is used. */
  public boolean hasToken() {
    return lines.has(LookKey.K3S);
  }

  public boolean runsServer() {
    return lines.has(LookKey.K3S_RUNS);
  }

  /** Returns whether the K3s server has just ended by itself. Its node may still look ready. */
  public boolean isRespawning() {
    return lines.has(LookKey.K3S_RESPAWNS);
  }

  /** Returns whether K3s is installed, as a server or an agent. It may be stopped. */
  public boolean isInstalled() {
    return lines.has(LookKey.K3S_INSTALLED);
  }

  /** Returns whether a K3s server listens on its port, with or without its service. */
  public boolean answers() {
    return lines.has(LookKey.K3S_ANSWERS);
  }

  public boolean isAgent() {
    return lines.has(LookKey.K3S_AGENT);
  }

  /** Returns whether the service of a server or an agent is started. */
  public boolean isStarted() {
    return runsServer() || lines.has(LookKey.K3S_AGENT_RUNS);
  }

  /** Returns true if `up` has installed K3s, and its node has never been ready. */
  public boolean isInFirstStart() {
    return lines.has(LookKey.K3S_FIRST_START);
  }

  public boolean hasKubeconfig() {
    return host.file("k3s.yaml").isPresent();
  }

  /**
   * Returns the login in a server's kubeconfig; empty if that is damaged. K3s copies its
   * certificates there from their own files, so a wrong byte in either shows.
   */
  public Optional<K3sLogin> login() {
    return K3sLogin.read(host.text("k3s.yaml"))
        .filter(login -> isCopyOf(authority(), login.authority()))
        .filter(login -> isCopyOf(host.text("k3s.crt"), login.client().certificate()));
  }

  private static boolean isCopyOf(String original, Content copy) {
    return original.isEmpty() || original.equals(copy.text().strip());
  }

  /** Returns the server and the token that `up` has given to an agent. */
  public String agentSettings() {
    return host.text("agent.yaml");
  }

  /** Returns the token that a server accepts of agents. */
  public String agentToken() {
    return host.text("agent-token");
  }

  /** Returns the CA of K3s' servers, as this node knows it. */
  public String authority() {
    return host.text("server-ca.crt");
  }

  /** Returns the installed version of an agent whose service is started. */
  public Optional<K3sVersion> agentVersion() {
    return lines.first(LookKey.K3S_AGENT_RUNS).flatMap(K3sVersion::in);
  }

  /** Returns the K3s that runs there, with this name of the host for messages. */
  Optional<K3sService> service(String name) {
    String[] said = lines.first(LookKey.K3S_SERVICE).orElse("").split(" ", 2);
    Optional<HostPath> folder = HostPath.read(said[said.length - 1]);
    return host.file("k3s.crt")
        .filter(any -> said[0].matches("k3s(-agent)?") && folder.isPresent())
        .flatMap(pem -> K3sCertificate.read(name, pem, ""))
        .map(certificate -> new K3sService(said[0], folder.get(), isAgent(), certificate));
  }

  /** Returns the file of K3s whose change was interrupted. */
  public Optional<HostPath> trial() {
    return lines.first(LookKey.K3S_TRIAL).flatMap(HostPath::read);
  }

  boolean runsOwnEtcd() {
    return lines.has(LookKey.K3S_ETCD);
  }

  /**
   * Returns the exit code of the check for K3s' shared address; empty if the host has no such
   * check.
   */
  public Optional<Integer> sharedAddressCheck() {
    return lines
        .first(LookKey.K3S_READY)
        .flatMap(line -> Parse.of(Integer::valueOf, line.split(" ")[0]));
  }

  public boolean runsOurKeepalived() {
    return lines.first(LookKey.K3S_READY).filter(line -> line.endsWith(" runs")).isPresent();
  }

  public boolean hasOtherKeepalived() {
    return lines.has(LookKey.KEEPALIVED);
  }

  public K3sNeeds needs() {
    return K3sNeeds.read(lines.all(LookKey.K3S_NEED));
  }

  /**
   * Returns true if K3s ends at each start, because its file of passwords is newer than the one in
   * the cluster.
   */
  public boolean hasOutdatedPasswords() {
    return lines.has(LookKey.K3S_ENDED);
  }

  /** Reports a K3s agent, because no K3s server can start beside it. */
  public Optional<Problem> agentProblem() {
    return lines
        .first(LookKey.K3S_AGENT)
        .map(text -> text.split(" ", 2))
        .flatMap(
            parts ->
                HostPath.read(parts[0])
                    .map(service -> new Agent(service, server(parts)).problem()));
  }

  private static Optional<String> server(String[] parts) {
    return Stream.of(parts).skip(1).filter(url -> !url.isBlank()).findFirst();
  }

  /** Returns true if a restore has stopped K3s, and it has not been started since. */
  public boolean isStoppedByRestore() {
    return lines.has(LookKey.K3S_STOPPED);
  }

  /** Returns a refusal if K3s has deployments in its own database, which it would lose here. */
  public Optional<Refusal> lostDeployments() {
    return lines
        .first(LookKey.K3S_DATA)
        .map(text -> text.split(" ", 3))
        .filter(parts -> parts.length == 3 && (parts[0] + parts[1]).matches("\\d{2,30}"))
        .map(
            parts ->
                Deployments.in(
                    HostPath.of(parts[2]),
                    Optional.of(
                        new Host.LastWrite(
                            Instant.ofEpochSecond(Long.parseLong(parts[0])),
                            Long.parseLong(parts[1])))));
  }

  /** Returns true if anything is in the staging folder for downloads of K3s. */
  public boolean hasDownload() {
    return lines.has(LookKey.K3S_DOWNLOAD);
  }

  public boolean hasDownloaded(K3sVersion version) {
    return lines.all(LookKey.K3S_DOWNLOAD).contains(version.toString());
  }
}
