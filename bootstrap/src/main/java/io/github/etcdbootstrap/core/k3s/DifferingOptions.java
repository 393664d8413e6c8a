package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * K3s' servers that were started with different options, because a change was interrupted or made
 * on one Pi. K3s lists the options of each node, including those in its settings files.
 *
 * @param groups the servers that have the same options, the largest group first
 * @param version the newest version of K3s among them
 */
public record DifferingOptions(List<Group> groups, Optional<K3sVersion> version) {
  /** Servers with the same options. */
  public record Group(List<String> names, List<K3sOption> options) {}

  /**
   * Compares the servers among these nodes; empty if they agree.
   *
   * @param address the address that they share. It is left out, since K3s is not restarted for it
   *     where its certificate has it already
   * @param inServices returns the options that any server's service has; only asked if the nodes
   *     differ. The others are from a Pi's own files, which no change touches
   */
  public static Optional<DifferingOptions> of(
      List<K3sNode> nodes, Optional<SharedAddress> address, Supplier<List<K3sOption>> inServices) {
    Predicate<K3sOption> isOwners = option -> !option.names(address);
    return compare(nodes, isOwners)
        .flatMap(any -> compare(nodes, isOwners.and(inServices.get()::contains)));
  }

  private static Optional<DifferingOptions> compare(
      List<K3sNode> nodes, Predicate<K3sOption> counts) {
    List<K3sNode> servers =
        nodes.stream()
            .filter(K3sNode::isServer)
            .sorted(Comparator.comparing(K3sNode::name))
            .toList();
    Map<Set<K3sOption>, Group> groups = new LinkedHashMap<>();
    for (K3sNode server : servers) {
      List<K3sOption> options = compared(server, servers).filter(counts).toList();
      groups
          .computeIfAbsent(Set.copyOf(options), any -> new Group(new ArrayList<>(), options))
          .names()
          .add(server.name());
    }
    if (groups.size() < 2) {
      return Optional.empty();
    }
    Optional<K3sVersion> newest =
        servers.stream()
            .flatMap(server -> server.version().stream())
            .max(Comparator.naturalOrder());
    return Optional.of(
        new DifferingOptions(
            groups.values().stream()
                .sorted(Comparator.comparing(group -> -group.names.size()))
                .toList(),
            newest));
  }

  /** Returns a server's options without those that may be its own, unless all have the same. */
  private static Stream<K3sOption> compared(K3sNode server, List<K3sNode> servers) {
    Predicate<K3sOption> isOnAll =
        option -> servers.stream().allMatch(any -> K3sOption.parse(any.options()).contains(option));
    List<K3sOption> own = K3sOption.parse(server.options());
    return own.stream()
        .filter(option -> !option.isIndividual() && !option.isDefault(own))
        .filter(
            option ->
                !option.isLabel() && !option.name().equals("data-dir") || isOnAll.test(option));
  }

  /** Says which server has what. */
  public String difference() {
    List<String> parts = new ArrayList<>();
    for (Group group : groups) {
      List<K3sOption> own =
          group.options.stream()
              .filter(option -> !groups.stream().allMatch(any -> any.options.contains(option)))
              .toList();
      if (!own.isEmpty()) {
        parts.add("%s on %s".formatted(K3sOption.text(own), Enumeration.and(group.names)));
      }
    }
    return "K3s' options differ: " + String.join("; ", parts);
  }

  /** Returns a command for each set of options, since nothing records which of them is meant. */
  public Remedy remedy() {
    return Remedy.join("\n", groups.stream().map(this::spread).toList());
  }

  private Remedy spread(Group meant) {
    String options = K3sOption.text(meant.options);
    List<String> others =
        groups.stream()
            .filter(group -> !group.equals(meant))
            .flatMap(group -> group.names.stream())
            .toList();
    String byHand =
        "type this on %s, one at a time, and add any options that are that Pi's own: "
            .formatted(Enumeration.and(others));
    Remedy install = Remedy.of(installer(Shell.split(options)).toString());
    return Remedy.when(
        "if those of %s are right, ".formatted(Enumeration.and(meant.names)),
        Remedies.bySsh("give them to all: ", byHand)
            .then(Remedies.withUpOr("up --k3s --k3s-extra-args " + Shell.quote(options), install)));
  }

  /** Without a version, the installer would also upgrade K3s. */
  private InstallLine installer(List<String> arguments) {
    if (version.isEmpty()) {
      return new InstallLine("INSTALL_K3S_SKIP_DOWNLOAD=true", arguments, false);
    }
    return InstallLine.USUAL.with(version.get(), arguments);
  }
}
