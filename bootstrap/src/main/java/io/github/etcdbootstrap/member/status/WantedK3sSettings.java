package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.AgentSettings;
import io.github.etcdbootstrap.core.k3s.K3sCommandLine;
import io.github.etcdbootstrap.core.k3s.Registries;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.k3s.TokenParts;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.K3sVitals;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.YamlString;
import io.github.etcdbootstrap.member.k3s.ServerSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares the settings that this program gives K3s with the tokens and servers that the cluster
 * has.
 */
record WantedK3sSettings(Seed seed, List<KnownPi> pis, Reader reader) {

  private static final HostPath AGENT_TOKEN = ServerSettings.MORE.child("agent-token.yaml");
  private static final Pattern SERVER = Pattern.compile("https://(.*):(\\d+)");

  /**
   * @param config empty for an agent
   */
  List<Finding> of(Vitals vitals, Optional<NodeConfig> config) {
    List<Finding> findings = new ArrayList<>();
    if (config.isPresent() && !hasRightDatastore(vitals, config.get())) {
      findings.add(differs(vitals, K3sCommandLine.FILE, Remedies.SET_UP_K3S));
    }
    if (config.isEmpty() && !canJoin(vitals)) {
      findings.add(differs(vitals, AgentSettings.FILE, Remedies.NEEDS_UP));
    }
    if (!hasRightAgentToken(vitals)) {
      findings.add(
          differs(
              vitals,
              AGENT_TOKEN,
              Remedy.of(
                  "copy it from another server, or put back the token from server/agent-token in K3s' folder")));
    }
    if (!reader.isOnPi() && !hasRightRegistries(vitals)) {
      findings.add(differs(vitals, Registries.FILE, Remedies.NEEDS_UP));
    }
    return findings;
  }

  private static Finding differs(Vitals vitals, HostPath file, Remedy remedy) {
    return new Finding(
            FindingKind.K3S_SETTINGS,
            Severity.WARNING,
            "K3s' settings on %s are missing or differ from the cluster's: %s"
                .formatted(vitals.host(), file),
            remedy)
        .about(vitals.host());
  }

  /** Without this file, the owner's own settings may name the datastore. */
  private boolean hasRightDatastore(Vitals vitals, NodeConfig config) {
    String there = vitals.textOf(K3sCommandLine.FILE);
    List<Token> tokens = serverTokens();
    return there.isEmpty()
        || tokens.isEmpty()
        || tokens.stream().anyMatch(token -> ServerSetup.settings(config, token).equals(there));
  }

  private List<Token> serverTokens() {
    return tokens(
        Stream.concat(
            seed.read(Seed.K3S_TOKEN).map(Content::text).stream(),
            onServers(K3sVitals::serverTokens)));
  }

  private Stream<String> onServers(Function<K3sVitals, Stream<String>> tokens) {
    return KnownPi.vitalsOf(pis).map(Vitals::k3s).flatMap(tokens);
  }

  private static List<Token> tokens(Stream<String> texts) {
    return texts.flatMap(text -> Token.of(text.strip()).stream()).toList();
  }

  /** Returns the tokens that let an agent in; none if no server could be asked. */
  private List<String> agentPasswords() {
    List<Token> own = tokens(onServers(K3sVitals::agentTokens));
    return (own.isEmpty() ? tokens(onServers(K3sVitals::serverTokens)) : own)
        .stream().map(Token::password).toList();
  }

  private boolean canJoin(Vitals vitals) {
    Optional<AgentSettings> settings =
        AgentSettings.read(vitals.host(), vitals.textOf(AgentSettings.FILE));
    if (settings.isEmpty()) {
      return false;
    }
    Matcher url = SERVER.matcher(settings.get().server());
    return url.matches()
        && isServer(url.group(), url.group(1), url.group(2))
        && hasRightToken(settings.get());
  }

  /** An agent's own token is known only to K3s, but it begins with the hash of the servers' CA. */
  private boolean hasRightToken(AgentSettings agent) {
    if (agent.hasOwnToken()) {
      String hash = TokenParts.of(agent.token()).hash();
      List<String> ofServers = onServers(K3sVitals::serverTokens).toList();
      return ofServers.isEmpty()
          || ofServers.stream().anyMatch(token -> TokenParts.of(token.strip()).hash().equals(hash));
    }
    List<String> passwords = agentPasswords();
    Optional<Token> token = Token.of(agent.token());
    return passwords.isEmpty() || token.isPresent() && passwords.contains(token.get().password());
  }

  /** `up` takes the port from the kubeconfig, and the address from there or from a member. */
  private boolean isServer(String url, String host, String port) {
    Optional<String> kubeconfig = seed.read(Seed.KUBECONFIG).map(Content::text);
    boolean isMember =
        pis.stream()
            .flatMap(pi -> pi.member().stream())
            .anyMatch(member -> member.address().inUrl().equals(host));
    String end = isMember ? ":" + port : url;
    return kubeconfig.isEmpty()
        || kubeconfig.get().lines().anyMatch(line -> line.strip().endsWith(end));
  }

  private boolean hasRightAgentToken(Vitals vitals) {
    String there = vitals.textOf(AGENT_TOKEN);
    List<String> passwords = agentPasswords();
    return there.isEmpty()
        || passwords.isEmpty()
        || passwords.stream()
            .anyMatch(password -> there.equals("agent-token: " + YamlString.of(password) + "\n"));
  }

  /** A file that the owner has written on the Pi is not this program's. */
  private boolean hasRightRegistries(Vitals vitals) {
    String there = vitals.textOf(Registries.FILE);
    return !there.isEmpty() && !Registries.isFromSeed(there)
        || Registries.in(seed).map(wanted -> wanted.areIn(there)).orElse(there.isEmpty());
  }
}
