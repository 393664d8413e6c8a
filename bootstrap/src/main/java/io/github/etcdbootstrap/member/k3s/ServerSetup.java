package io.github.etcdbootstrap.member.k3s;

import io.github.etcdbootstrap.core.k3s.Agent;
import io.github.etcdbootstrap.core.k3s.Deployments;
import io.github.etcdbootstrap.core.k3s.K3sCommandLine;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.ListedAgents;
import io.github.etcdbootstrap.core.k3s.PlannedOptions;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Keys;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.YamlFields;
import io.github.etcdbootstrap.core.text.YamlString;
import io.github.etcdbootstrap.member.change.FileChange;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Configures the K3s server on a member's host to use this etcd cluster. */
public final class ServerSetup {
  private static final Ownership OWNERSHIP = Ownership.root(0600);

  private final World world;
  private final NodeConfig config;
  private final Host host;
  private final String endpoint;
  private final ServerSettings settings;
  private final Keys keys;
  private final ServerNeeds needs;

  /**
   * @param install the command that will install K3s
   * @throws BadInput if one of K3s' configuration files cannot be read
   */
  public ServerSetup(World world, NodeConfig config, String install) {
    this.world = world;
    this.config = config;
    this.host = world.host();
    // K3s is given only this host's member. Its client stays connected to a member that hangs, so
    // with a list of all members one that hangs would delay the writes of every server.
    this.endpoint = config.endpoints().ownClient();
    this.settings = new ServerSettings(host);
    // Uses the same address and certificate as K3s.
    this.keys = world.cluster().keys(URI.create(endpoint));
    List<K3sNode> nodes = nodes();
    PlannedOptions options = PlannedOptions.of(install, settings, nodes);
    this.needs =
        new ServerNeeds(host, options, new NodeName(host.identity(), config, options, nodes));
  }

  private List<K3sNode> nodes() {
    return ListedAgents.in(world.seed(), config.members()).read(keys.values(K3sNode.KEYS));
  }

  public boolean isInstalled() {
    return settings.isInstalled();
  }

  /** Returns warnings about what does not keep K3s from starting now. */
  public List<String> warnings() {
    return needs.warnings();
  }

  /** Returns the problem of an installed server that shares its node with another host. */
  public Optional<Problem> sharedNode() {
    return needs.name().ofInstalled();
  }

  /** K3s has a service that does not run. */
  public boolean isOff() {
    return Set.of(Host.ServiceState.Status.STOPPED, Host.ServiceState.Status.CRASHED)
        .contains(service().status());
  }

  /**
   * Returns the command that starts K3s with its new settings. An interrupted installation may not
   * have added the service to a runlevel yet.
   */
  public String restart() {
    return (service().runlevels().isEmpty() ? "rc-update add k3s default; " : "")
        + "rc-service k3s restart";
  }

  private Host.ServiceState service() {
    return host.service(ServerSettings.SERVICE.name());
  }

  /** Returns why the owner must decide first: K3s already has data of its own. */
  public Optional<Refusal> ownDatastore() {
    boolean begun = !keys.names(Token.ENCRYPTED).isEmpty();
    return new Deployments(host, config, settings, begun).refusal();
  }

  /** Returns the command that moves K3s' data on this host aside; empty if there is none. */
  public Optional<String> aside() {
    return Optional.of(settings.aside())
        .filter(any -> host.look(settings.dataDir()).is(FileState.Kind.FOLDER));
  }

  /**
   * Writes K3s' settings if they differ.
   *
   * @param shared whether all hosts use the same seed
   * @param startsOver whether K3s starts without its data on this host
   * @return whether anything was written
   * @throws BadInput if K3s could not run here, or another setting would override these
   */
  public boolean run(boolean shared, boolean startsOver) {
    BadInput.throwIfAny(Agent.on(host).stream().toList());
    List<Problem> problems = new ArrayList<>(needs.missing());
    Map<String, String> wanted = datastore(config);
    for (String key : wanted.keySet()) {
      settings.over(K3sCommandLine.FILE, key).stream()
          .filter(setting -> !setting.value().equals(wanted.get(key)))
          .forEach(setting -> problems.add(toRemove(setting, "overrides " + K3sCommandLine.FILE)));
    }
    settings.of("cluster-init").stream()
        .filter(setting -> YamlFields.parseBoolean(setting.value()))
        .forEach(setting -> problems.add(toRemove(setting, "makes K3s start its own etcd")));
    TokenChoice choice = new TokenChoice(world, config, settings, keys, startsOver);
    problems.addAll(choice.problems());
    BadInput.throwIfAny(problems);
    Token token = choice.token();
    choice.claim(token);
    boolean changed = write(settings(config, token));
    if (shared) {
      choice.share(token);
    }
    applyNodeSettings(shared);
    return changed;
  }

  private void applyNodeSettings(boolean shared) {
    NodeSettingsSetup setup = new NodeSettingsSetup(world);
    boolean isNewCluster = !isInstalled() && keys.names(Token.ENCRYPTED).isEmpty();
    if (shared && isNewCluster) {
      setup.recordDefaults(config.self().name());
    }
    // The copy that stands in for a missing seed does not have the figures.
    if (world.seed().missingSeed().isEmpty()) {
      setup.run();
    }
  }

  /** Returns the settings that this program writes for a member's server. */
  public static String settings(NodeConfig config, Token token) {
    Map<String, String> wanted = datastore(config);
    wanted.put("token", token.password());
    StringBuilder text = new StringBuilder("# Written by `etcd-bootstrap k3s`.\n");
    wanted.forEach((key, value) -> text.append(key + ": " + YamlString.of(value) + "\n"));
    return text.toString();
  }

  private static Map<String, String> datastore(NodeConfig config) {
    String key = CertificateFiles.keyOf(CertificateFiles.CLIENT);
    Map<String, String> keys = new LinkedHashMap<>();
    keys.put("datastore-endpoint", config.endpoints().ownClient());
    keys.put("datastore-cafile", Layout.ETC.child(CertificateFiles.CA).value());
    keys.put("datastore-certfile", Layout.ETC.child(CertificateFiles.CLIENT).value());
    keys.put("datastore-keyfile", Layout.ETC.child(key).value());
    return keys;
  }

  private static Problem toRemove(ServerSettings.Entry setting, String why) {
    return new Problem(setting.place() + " " + why, "remove it there, then run again");
  }

  private boolean write(String text) {
    NodeFile file = new NodeFile(K3sCommandLine.FILE, Content.of(text), OWNERSHIP);
    FileState there = host.look(K3sCommandLine.FILE);
    if (there.content().filter(file.content()::equals).isPresent()
        && there.ownership().filter(OWNERSHIP::equals).isPresent()) {
      return false;
    }
    if (host.look(K3sCommandLine.FILE.parent()).is(FileState.Kind.ABSENT)) {
      host.makeFolder(K3sCommandLine.FILE.parent(), Ownership.root(0755));
    }
    FileChange change =
        new FileChange.WriteFile(
            file, "write " + K3sCommandLine.FILE + ": K3s stores its data in " + endpoint);
    world.report().applying(change);
    change.apply(world);
    return true;
  }
}
