package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The options that K3s' servers have in common, without those of a single node. K3s wants most of
 * them to be the same on all servers, but does not check that with an etcd of its own.
 *
 * @param servers the options of each server that K3s lists
 */
record SharedOptions(List<List<String>> servers) {
  static SharedOptions of(K3sNodes nodes) {
    return new SharedOptions(nodes.servers().map(K3sNode::sharedOptions).toList());
  }

  /** Returns the options for a new server: those that all others have. */
  List<String> all() {
    return any().stream()
        .filter(option -> servers.stream().allMatch(options -> options.contains(option)))
        .toList();
  }

  private List<String> any() {
    return servers.stream().flatMap(List::stream).distinct().toList();
  }

  /**
   * Names what differs between the servers, or between them and a new one.
   *
   * @param typed the command with the options that the owner wants for the new server, if any
   */
  Optional<String> difference(InstallLine typed) {
    if (servers.isEmpty()) {
      return Optional.empty();
    }
    List<String> lines = new ArrayList<>();
    if (typed.arguments().isEmpty()) {
      any().stream()
          .filter(option -> !all().contains(option))
          .forEach(option -> lines.add("only some servers have " + option));
    } else {
      List<String> wanted = typed.sharedOptions();
      all().stream()
          .filter(option -> !wanted.contains(option))
          .forEach(option -> lines.add("only the others have " + option));
      wanted.stream()
          .filter(option -> !any().contains(option))
          .forEach(option -> lines.add("only the new one has " + option));
    }
    return Optional.of(
            "warning: K3s' servers should have the same options, but\n"
                + lines.stream().map("  "::concat).collect(Collectors.joining("\n")))
        .filter(any -> !lines.isEmpty());
  }
}
