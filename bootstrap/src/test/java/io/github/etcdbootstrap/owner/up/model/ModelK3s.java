package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.core.k3s.ConfigFiles;
import io.github.etcdbootstrap.core.k3s.Failover;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sOption;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.pki.EndingCertificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** K3s on a Pi, as a server or an agent. It reads its files only when it starts. */
public record ModelK3s(ModelPi pi) {
  public static final String STAGING = "/usr/local/lib/etcd-bootstrap/k3s-download";
  public static final String PLUGIN = "/etc/cni/net.d/05-cilium.conflist";
  public static final String DATA = "/var/lib/rancher/k3s";
  public static final String SETTINGS = "/etc/rancher/k3s";
  public static final String REGISTRIES = SETTINGS + "/registries.yaml";

  /** K3s ends at each start while the file that this option names is missing. */
  public static final String AUDIT_OPTION = "--kube-apiserver-arg=audit-policy-file=";

  /** The program. In the model it contains its version. */
  static final String PROGRAM = "/usr/local/bin/k3s";

  static final Duration START_TIME = Duration.ofSeconds(15);
  static final String PASSWORD = "/etc/rancher/node/password";
  private static final String KUBELET = DATA + "/agent/client-kubelet.crt";
  private static final String EXPIRY = DATA + "/expiry";
  private static final Map<Instant, Content> CERTIFICATES = new ConcurrentHashMap<>();
  private static final Map<String, Content> AUTHORITIES = new ConcurrentHashMap<>();
  private static final Content KEY = EndingCertificate.key();

  /** The ways in which a start fails. */
  public enum Fault {
    NONE,
    /** It ends, and its service with it. */
    ENDS,
    /** It ends, and OpenRC starts it again and again. */
    CRASHES,
    /** It runs, but never becomes ready. */
    WAITS
  }

  /**
   * A started service.
   *
   * @param arguments those of its settings files and of its service
   * @param authority K3s' own CA; empty until it has reached the cluster
   */
  record Running(
      long serial,
      Instant since,
      String version,
      List<String> arguments,
      String registries,
      Fault fault,
      Optional<String> authority) {
    Running with(Fault other, Optional<String> known) {
      return new Running(serial, since, version, arguments, registries, other, known);
    }
  }

  ModelK3sScripts scripts() {
    return new ModelK3sScripts(pi, this);
  }

  public boolean isAgent() {
    return pi.has("/etc/init.d/k3s-agent");
  }

  String service() {
    return isAgent() ? "k3s-agent" : "k3s";
  }

  public boolean isInstalled() {
    return pi.has("/etc/init.d/" + service());
  }

  /** Returns the version that runs. */
  public String version() {
    return pi.k3s.map(Running::version).orElse("");
  }

  /** Returns the arguments with which it was started. */
  public List<String> arguments() {
    return pi.k3s.map(Running::arguments).orElse(List.of());
  }

  /** Returns the registries.yaml with which it was started. */
  public String registries() {
    return pi.k3s.map(Running::registries).orElse("");
  }

  public Optional<String> authority() {
    return pi.k3s.flatMap(Running::authority);
  }

  Optional<String> option(String name) {
    return arguments().stream()
        .filter(word -> word.startsWith("--" + name + "="))
        .reduce((earlier, last) -> last)
        .map(word -> word.split("=", 2)[1]);
  }

  boolean hasProcess() {
    return pi.k3s.filter(process -> process.fault != Fault.CRASHES).isPresent();
  }

  boolean hangs() {
    return hasProcess() && pi.suffers(LastingFault.K3S_HANGS);
  }

  /** Returns whether it works now, whatever its node says. */
  public boolean isReady() {
    return authority().isPresent()
        && !hangs()
        && expiry().isAfter(pi.fleet.now())
        && (isAgent()
            ? servers().anyMatch(server -> server.k3s().authority().equals(authority()))
            : pi.member().isHealthy());
  }

  boolean lacksPlugin() {
    return !pi.has(PLUGIN)
        && (isAgent() ? servers() : Stream.of(pi))
            .anyMatch(server -> server.k3s().arguments().contains("--flannel-backend=none"));
  }

  Stream<ModelPi> servers() {
    return pi.fleet.running().filter(other -> !other.k3s().isAgent() && other.k3s().isReady());
  }

  List<String> settingsFiles() {
    return pi.below(SETTINGS).keySet().stream()
        .filter(path -> path.matches(".*/config\\.yaml(\\.d/.*\\.ya?ml)?"))
        .toList();
  }

  /** Starts the service if it is installed, and does not run. */
  public void start() {
    if (pi.k3s.isPresent() || !isInstalled()) {
      return;
    }
    writeToleration();
    List<String> words =
        ServerSettings.ServiceArguments.words("", pi.read("/etc/init.d/" + service()));
    List<String> arguments = new ArrayList<>(words.subList(0, 1));
    arguments.addAll(
        new ConfigFiles(
                settingsFiles().stream().collect(Collectors.toMap(HostPath::of, pi.files::get)))
            .all());
    K3sOption.parse(words.subList(1, words.size()))
        .forEach(option -> arguments.add(option.argument()));
    pi.k3s =
        Optional.of(
                new Running(
                    pi.fleet.nextSerial(),
                    pi.fleet.now(),
                    pi.read(PROGRAM),
                    arguments,
                    pi.read(REGISTRIES),
                    fault(arguments),
                    Optional.empty()))
            .filter(process -> process.fault != Fault.ENDS);
    renewCertificates();
  }

  /** The script `k3s-needs` does this before each start. */
  private void writeToleration() {
    String seconds = pi.read(Failover.ON_NODE.value()).replaceFirst("(?s).*toleration 0?", "");
    if (seconds.isEmpty()) {
      pi.files.remove(Failover.DROP_IN.value());
    } else {
      String option = "default-unreachable-toleration-seconds=+" + seconds;
      pi.files.put(Failover.DROP_IN.value(), Content.of("kube-apiserver-arg+: " + option));
    }
  }

  /** A server renews them before its other parts start, and so also if one of those then fails. */
  private void renewCertificates() {
    if (!isAgent()
        && pi.k3s.isPresent()
        && pi.has(EXPIRY)
        && expiresSoon()
        && pi.disk().isWritable()) {
      issueCertificates();
    }
  }

  private boolean expiresSoon() {
    return expiry().isBefore(pi.fleet.now().plus(Duration.ofDays(120)));
  }

  private void issueCertificates() {
    expireAt(pi.fleet.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(365)));
  }

  private Fault fault(List<String> arguments) {
    if (!pi.has(PROGRAM)) {
      return Fault.ENDS;
    }
    if (pi.sickness().filter(fault -> fault != LastingFault.K3S_HANGS).isPresent()
        || arguments.stream()
            .anyMatch(
                word ->
                    word.startsWith(AUDIT_OPTION)
                        && !pi.has(word.substring(AUDIT_OPTION.length())))) {
      return Fault.CRASHES;
    }
    return isUnreadable(pi.read(REGISTRIES)) ? Fault.WAITS : pi.k3sFault.apply(pi);
  }

  private static boolean isUnreadable(String registries) {
    return registries.contains("insecure_skip_verify: \"");
  }

  public void stop() {
    if (!isAgent() && isReady()) {
      pi.fleet.observers.forEach(observer -> observer.stoppingK3s(pi));
    }
    pi.k3s = Optional.empty();
    pi.recoverFrom(LastingFault.K3S_HANGS);
  }

  public void restart() {
    stop();
    start();
  }

  void tick() {
    if (pi.k3s
        .filter(
            process ->
                (process.fault == Fault.CRASHES || isUnreadable(process.registries))
                    && !process.since.plus(START_TIME).isAfter(pi.fleet.now()))
        .isPresent()) {
      respawn();
    }
    Optional<ModelEtcd> cluster =
        (isAgent() ? servers() : Stream.of(pi))
            .map(ModelPi::member)
            .filter(ModelMember::isHealthy)
            .map(ModelMember::quorum)
            .findFirst();
    if (pi.k3s.isEmpty() || cluster.isEmpty()) {
      return;
    }
    Running process = pi.k3s.get();
    if (process.fault == Fault.NONE
        && process.authority.isEmpty()
        && !process.since.plus(START_TIME).isAfter(pi.fleet.now())) {
      pi.k3s = Optional.of(connect(process, cluster.get()));
    }
    if (isReady()) {
      cluster.get().put(node(cluster.get()));
    }
  }

  /** OpenRC keeps the arguments of the service, but the cause of a crash or a wait may be gone. */
  private void respawn() {
    pi.k3s =
        pi.k3s.map(
            process ->
                new Running(
                    process.serial,
                    process.since,
                    process.version,
                    process.arguments,
                    pi.read(REGISTRIES),
                    fault(process.arguments),
                    Optional.empty()));
  }

  private ModelObjects.Node node(ModelEtcd cluster) {
    List<String> listed =
        arguments().stream()
            .map(
                word ->
                    word.replaceFirst("^(--(agent-)?token|--datastore-endpoint)=.*", "$1=********"))
            .toList();
    return new ModelObjects.Node(
        pi.name(),
        pi.address,
        version(),
        listed,
        pi.read(ModelVolumes.REPORT),
        pi.fleet.now(),
        cluster.node(pi.name()).filter(ModelObjects.Node::isCordoned).isPresent(),
        lacksPlugin());
  }

  /** Takes K3s' keys from the cluster, or creates them, and proves the node's password. */
  private Running connect(Running process, ModelEtcd cluster) {
    String token = option("token").orElse("");
    if (!isAgent() && cluster.withPrefix(Token.ENCRYPTED).isEmpty()) {
      cluster.put(keysOf(token), "authority " + pi.fleet.nextSerial());
    }
    Optional<String> authority =
        isAgent()
            ? servers()
                .map(ModelPi::k3s)
                .filter(server -> server.admits(token, cluster))
                .findFirst()
                .flatMap(ModelK3s::authority)
            : Optional.ofNullable((String) cluster.keys.get(keysOf(token)));
    if (isRefusedForItsCertificate(token, cluster)) {
      return process;
    }
    if (authority.isEmpty()) {
      return process.with(isAgent() ? Fault.NONE : Fault.CRASHES, authority);
    }
    pi.files.computeIfAbsent(PASSWORD, any -> Content.of("password " + pi.fleet.nextSerial()));
    String secret = K3sNode.named(pi.name()).passwordKey();
    if (!cluster.keys.getOrDefault(secret, pi.read(PASSWORD)).equals(pi.read(PASSWORD))) {
      return process;
    }
    cluster.put(secret, pi.read(PASSWORD));
    writeKeys(token, authority.get());
    return process.with(Fault.NONE, authority);
  }

  /** K3s takes an agent's certificate before its own token, and needs the node for that. */
  private boolean isRefusedForItsCertificate(String token, ModelEtcd cluster) {
    return token.matches("K10\\w+::[^:]+") && pi.has(KUBELET) && cluster.node(pi.name()).isEmpty();
  }

  /** Returns whether an agent trusts this server, and this server accepts its token. */
  private boolean admits(String token, ModelEtcd cluster) {
    String credentials = token;
    if (token.startsWith("K10")) {
      if (!token.startsWith(tokenPrefix())) {
        return false;
      }
      credentials = token.substring(tokenPrefix().length());
    }
    Optional<String> password = Optional.of(credentials.replaceFirst("^node:", ""));
    return option("agent-token").or(() -> option("token")).equals(password)
        || new ModelJoinTokens(cluster).accepts(credentials);
  }

  /** Returns the beginning of this server's tokens, with the hash of its CA. */
  String tokenPrefix() {
    String authority =
        pi.k3s.flatMap(Running::authority).orElse(pi.read(DATA + "/server/tls/client-ca.crt"));
    return "K10%s::".formatted(certificateOf(authority).sum().hex());
  }

  private static Content certificateOf(String authority) {
    return AUTHORITIES.computeIfAbsent(authority, EndingCertificate::newAuthority);
  }

  static String keysOf(String token) {
    return Token.ENCRYPTED + Token.of(token).orElseThrow().sum();
  }

  private void writeKeys(String token, String authority) {
    if (isAgent() || expiresSoon()) {
      issueCertificates();
    }
    Content trusted = certificateOf(authority);
    pi.files.put(DATA + "/agent/server-ca.crt", trusted);
    pi.write(KUBELET, "issued");
    if (!isAgent()) {
      pi.files.put(DATA + "/server/tls/server-ca.crt", trusted);
      pi.write(DATA + "/server/tls/client-ca.crt", authority);
      String forAgents = option("agent-token").map("node:"::concat).orElse("server:" + token);
      pi.write(DATA + "/server/token", tokenPrefix() + "server:" + token);
      pi.write(DATA + "/server/agent-token", tokenPrefix() + forAgents);
      pi.write(
          DATA + "/server/cred/passwd",
          "%s,node,node,k3s:agent\n%s,server,server,k3s:server"
              .formatted(option("agent-token").orElse(token), token));
      pi.write(SETTINGS + "/k3s.yaml", kubeconfig(trusted));
    }
  }

  public Instant expiry() {
    return pi.has(EXPIRY) ? Instant.ofEpochSecond(Long.parseLong(pi.read(EXPIRY))) : Instant.EPOCH;
  }

  public void expireAt(Instant end) {
    pi.write(EXPIRY, Long.toString(end.getEpochSecond()));
  }

  Optional<Content> certificate() {
    return pi.has(EXPIRY)
        ? Optional.of(CERTIFICATES.computeIfAbsent(expiry(), EndingCertificate::at))
        : Optional.empty();
  }

  /** Returns the kubeconfig that a server writes. */
  private String kubeconfig(Content trusted) {
    return """
        apiVersion: v1
        clusters:
        - cluster:
            certificate-authority-data: %s
            server: https://127.0.0.1:6443
          name: default
        contexts:
        - context:
            cluster: default
            user: default
          name: default
        current-context: default
        kind: Config
        users:
        - name: default
          user:
            client-certificate-data: %s
            client-key-data: %s
        """
        .formatted(base64(trusted), base64(certificate().orElseThrow()), base64(KEY));
  }

  private static String base64(Content file) {
    return Base64.getEncoder().encodeToString(file.bytes());
  }
}
