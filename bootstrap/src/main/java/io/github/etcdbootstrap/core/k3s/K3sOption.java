package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An option of K3s' server, in a form that is equal for all its spellings.
 *
 * @param value empty for a switch that is on; may be a secret
 */
public record K3sOption(String name, Optional<String> value) {
  /** The lists in which `a,b` means the same as two options, and the order does not matter. */
  private static final Set<String> SETS = Set.of("disable", "tls-san");

  /**
   * The settings that cannot change in a running cluster, by the reason. Some belong to a component
   * to which K3s passes them, as in `--kubelet-arg=root-dir=…`. {@link InstallLine} refuses some
   * more wherever they are typed.
   *
   * <p>K3s compares those of the network between servers only if it has its own etcd
   * (CriticalControlArgs in pkg/daemons/config there). The other options in that list may change,
   * as long as they do on all servers.
   */
  private static final Map<String, String> FIXED =
      Map.of(
          "cluster-cidr|service-cidr|service-cluster-ip-range|node-cidr-mask-size.*",
          "nodes, pods and services keep the addresses that they have",
          "cluster-dns|cluster-domain",
          "pods and services keep the DNS settings that they have",
          "flannel-backend",
          "pods on different Pis would no longer reach each other",
          "https-listen-port",
          "agents and kubeconfigs would no longer reach the servers",
          "data-dir|default-local-storage-path|root-dir",
          "K3s would no longer find its files or those of its volumes",
          "docker|container-runtime-endpoint|snapshotter|rootless",
          "K3s would lose track of the containers that run",
          "node-name|with-node-id|hostname-override",
          "the Pi would become another node, without its volumes",
          "secrets-encryption(-provider)?|encryption-provider-config",
          "K3s could no longer read all of its secrets",
          "datastore-.*|etcd-servers|etcd-prefix|cluster-(init|reset.*)|c",
          "K3s could start with other data",
          "(agent-)?token(-file)?|cluster-secret",
          "K3s does not start with another token than the one in the cluster");

  /** Those of these settings in which servers may differ. */
  private static final String OF_ONE_PI =
      "data-dir|root-dir|docker|container-runtime-endpoint|snapshotter|rootless|node-name|with-node-id|hostname-override";

  /** K3s' defaults (pkg/cli/cmds there), besides `false` for the other switches. */
  private static final List<K3sOption> DEFAULTS =
      parse(
          Shell.split(
              """
              --cluster-cidr=10.42.0.0/16 --service-cidr=10.43.0.0/16 --cluster-dns=10.43.0.10
              --cluster-domain=cluster.local --flannel-backend=vxlan --bind-address=0.0.0.0
              --https-listen-port=6443 --advertise-port=6443 --lb-server-port=6444
              --service-node-port-range=30000-32767 --egress-selector-mode=agent
              --servicelb-namespace=kube-system --tls-san-security --snapshotter=overlayfs
              --secrets-encryption-provider=aescbc --data-dir=/var/lib/rancher/k3s
              --default-local-storage-path=/var/lib/rancher/k3s/storage
              --private-registry=/etc/rancher/k3s/registries.yaml -v=0
              --write-kubeconfig-mode=600 --write-kubeconfig-mode=0600
              --kubelet-arg=root-dir=/var/lib/kubelet
              """));

  /** The options whose default follows from another option. */
  private static final Map<String, String> DERIVED =
      Map.of(
          "cluster-dns", "service-cidr",
          "advertise-port", "https-listen-port",
          "default-local-storage-path", "data-dir");

  /** Reads the words of a command line, or options that each have their value. */
  public static List<K3sOption> parse(List<String> words) {
    return ServerOptions.joined(words).stream().flatMap(K3sOption::read).distinct().toList();
  }

  /** Returns the option that turns a packaged component off. */
  public static K3sOption disabling(String component) {
    return new K3sOption("disable", Optional.of(component));
  }

  private static Stream<K3sOption> read(String joined) {
    String[] parts = joined.split("=", 2);
    String name = ServerSettings.key(parts[0]);
    if (parts.length == 1 || parts[1].equals("true") && ServerOptions.isSwitch(name)) {
      return Stream.of(new K3sOption(name, Optional.empty()));
    }
    Stream<String> values =
        SETS.contains(name) ? Stream.of(parts[1].strip().split(" *, *")) : Stream.of(parts[1]);
    return values.map(value -> new K3sOption(name, Optional.of(value)));
  }

  /** Returns what it sets: its name, or that of the component's option which it passes on. */
  String setting() {
    return name.endsWith("-arg") ? value.orElse("").replaceAll("(?s)^-+|=.*", "") : name;
  }

  /** Returns whether both give a value to the same setting of the same component. */
  boolean setsTheSameAs(K3sOption other) {
    return name.equals(other.name) && setting().equals(other.setting());
  }

  /**
   * Returns whether it only spells out what K3s does anyway.
   *
   * @param others the options that the server has or gets; a default that overrides one has an
   *     effect
   */
  public boolean isDefault(List<K3sOption> others) {
    return hasDefaultValue()
        && others.stream()
            .filter(other -> setsTheSameAs(other) || other.name.equals(DERIVED.get(name)))
            .allMatch(K3sOption::hasDefaultValue);
  }

  private boolean hasDefaultValue() {
    return DEFAULTS.stream().anyMatch(this::setsTheSameAs)
        ? DEFAULTS.contains(new K3sOption(name, value.map(text -> text.replaceFirst("/+$", ""))))
        : ServerOptions.isSwitch(name) && value.equals(Optional.of("false"));
  }

  /** Returns why it cannot be added, changed or removed in a running cluster; empty if it can. */
  public Optional<String> whyFixed() {
    return FIXED.entrySet().stream()
        .filter(rule -> setting().matches(rule.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** Returns whether it can be right for one Pi only, such as `--node-ip=192.168.7.11`. */
  public boolean isIndividual() {
    return ServerOptions.isIndividual(argument());
  }

  /** Returns whether it cannot change, and has to be the same on all servers. */
  public boolean isFixedForAll() {
    return whyFixed().isPresent() && !isSecret() && !setting().matches(OF_ONE_PI);
  }

  /** Returns whether it is a label or a taint. */
  public boolean isLabel() {
    return ServerOptions.isOfANode(argument()) && !isIndividual();
  }

  /** Returns whether it is the one that this program sets for the address that servers share. */
  public boolean names(Optional<SharedAddress> address) {
    return name.equals("tls-san") && value.equals(address.map(SharedAddress::toString));
  }

  public boolean isSecret() {
    return SecretOptions.isSecret(argument()) || name.endsWith("token-file");
  }

  /** Returns it as a word for K3s' command line, with any secret. */
  public String argument() {
    return (name.length() == 1 ? "-" : "--") + name + value.map("="::concat).orElse("");
  }

  /** Returns it as the owner may type it, without a secret. */
  @Override
  public String toString() {
    return SecretOptions.isSecret(argument())
        ? "--%s=%s".formatted(name, SecretOptions.HIDDEN)
        : SafeText.text(Shell.quote(argument()), 1000);
  }

  /** Returns options as the owner may type them, without secrets. */
  public static String text(List<K3sOption> options) {
    return options.stream().map(K3sOption::toString).collect(Collectors.joining(" "));
  }
}
