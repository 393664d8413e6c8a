package io.github.etcdbootstrap.owner.inventory;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Yaml;
import io.github.etcdbootstrap.core.text.YamlReader;
import io.github.etcdbootstrap.owner.inventory.HostTable.Fields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads hosts from YAML and JSON: those of Ansible or k0sctl, or any list of hosts with their names
 * and addresses, such as that of `k3sup plan`.
 */
final class YamlInventory {
  private static final List<String> GROUP = List.of("hosts", "children");

  /** A type of Ansible, such as `!vault` before a secret. */
  private static final String TAG = "(?m)(?<=[:-] )\\s*![\\w-]+(?=\\s)";

  private final String source;
  private final String name;
  private final Optional<Yaml> top;

  /**
   * @throws BadInput if the file is called JSON, and is not valid
   */
  YamlInventory(String source, String text) {
    this.source = source;
    this.name = source.toLowerCase(Locale.ROOT);
    this.top = read(source, K0sctlHosts.withoutOtherDocuments(text));
  }

  private Optional<Yaml> read(String source, String text) {
    try {
      // In JSON tabs are spaces.
      return Optional.of(YamlReader.read(source, text.replaceAll(TAG, "").replace('\t', ' ')));
    } catch (BadInput e) {
      if (name.endsWith(".json")) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Returns whether this is a `cluster.yml`, or a file with such a name that has no hosts. */
  boolean isClusterFile() {
    Map<String, Yaml> entries = top.map(YamlInventory::entries).orElse(Map.of());
    boolean hasItsKeys = entries.containsKey("members") || entries.containsKey("cluster");
    boolean isAnsible = entries.values().stream().anyMatch(YamlInventory::isGroup);
    // Ansible's guides often call a group `cluster`.
    if (isAnsible && !entries.containsKey("members")) {
      return false;
    }
    return hasItsKeys
        || name.matches(".*\\.ya?ml(\\.txt)?") && hosts().isEmpty() && ansible().isEmpty();
  }

  /** Returns the hosts of a list; empty if this is another kind of file. */
  Optional<HostTable> hosts() {
    return top.flatMap(YamlInventory::list).or(() -> top.flatMap(YamlInventory::addresses));
  }

  /** Returns the hosts of Ansible or k0sctl; empty if this is another kind of file. */
  Optional<List<AnsibleHost>> ansible() {
    Map<String, Yaml> groups = top.map(YamlInventory::entries).orElse(Map.of());
    if (groups.values().stream().noneMatch(YamlInventory::isGroup)) {
      return top.flatMap(K0sctlHosts::in);
    }
    AnsibleGroups found = new AnsibleGroups(source);
    groups.forEach((group, below) -> addGroup(found, group, below));
    return Optional.of(found.hosts());
  }

  private static boolean isGroup(Yaml node) {
    return GROUP.stream().anyMatch(key -> !entries(node, key).isEmpty());
  }

  /** Returns the entries of a mapping; none for any other node. */
  private static Map<String, Yaml> entries(Yaml node) {
    return node instanceof Yaml.Mapping mapping ? mapping.entries() : Map.of();
  }

  /** Returns the entries of a mapping below this key; none if there is no such mapping. */
  static Map<String, Yaml> entries(Yaml node, String key) {
    return entries(node).get(key) instanceof Yaml.Mapping inner ? inner.entries() : Map.of();
  }

  private static void addGroup(AnsibleGroups found, String name, Yaml group) {
    entries(group, "hosts")
        .forEach(
            (host, values) -> found.addHost(values.line(), name, host, variables(entries(values))));
    found.addVariables(name, variables(entries(group, "vars")));
    entries(group, "children")
        .forEach(
            (child, below) -> {
              found.addChild(name, child);
              addGroup(found, child, below);
            });
  }

  /** Leaves out nested values: the `ip` below `ipmi` is not the host's. */
  private static Map<String, String> variables(Map<String, Yaml> entries) {
    Map<String, String> values = new LinkedHashMap<>();
    entries.forEach((key, value) -> value(value).ifPresent(text -> values.put(key, text)));
    return values;
  }

  /** Returns the first list of hosts, however deep it is in the document. */
  private static Optional<HostTable> list(Yaml node) {
    if (node instanceof Yaml.Sequence sequence) {
      List<Fields> items =
          sequence.items().stream()
              .filter(Yaml.Mapping.class::isInstance)
              .map(item -> new Fields(item.line(), flat(item)))
              .toList();
      if (items.stream()
          .flatMap(item -> item.values().values().stream())
          .anyMatch(value -> HostWords.address(value).isPresent())) {
        return Optional.of(HostTable.of(items, "{hostname: node-1, address: 192.168.7.11}"));
      }
    }
    Stream<Yaml> below =
        node instanceof Yaml.Sequence sequence
            ? sequence.items().stream()
            : entries(node).values().stream();
    return below.flatMap(inner -> list(inner).stream()).findFirst();
  }

  /** Returns the hosts of a document that has nothing but names with their addresses. */
  private static Optional<HostTable> addresses(Yaml top) {
    if (!(top instanceof Yaml.Mapping names)) {
      return Optional.empty();
    }
    List<Fields> hosts = new ArrayList<>();
    for (Map.Entry<String, Yaml> entry : names.entries().entrySet()) {
      String address = value(entry.getValue()).orElse("");
      if (HostWords.address(address).isEmpty() || HostWords.addressRank(entry.getKey()) >= 0) {
        return Optional.empty();
      }
      hosts.add(
          new Fields(
              entry.getValue().line(), Map.of("hostname", entry.getKey(), "address", address)));
    }
    return Optional.of(HostTable.of(hosts, "node-1: 192.168.7.11"));
  }

  /**
   * Returns all texts in a mapping and below it, by their own keys: the address of `ssh` is that of
   * its host, unless the host has one itself.
   */
  static Map<String, String> flat(Yaml node) {
    Map<String, String> values = variables(entries(node));
    entries(node).values().forEach(below -> flat(below).forEach(values::putIfAbsent));
    return values;
  }

  private static Optional<String> value(Yaml node) {
    return node instanceof Yaml.Scalar scalar ? Optional.of(scalar.text()) : Optional.empty();
  }
}
