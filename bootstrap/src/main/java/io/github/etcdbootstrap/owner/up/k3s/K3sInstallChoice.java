package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sOption;
import io.github.etcdbootstrap.core.k3s.OptionChange;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the version and the options with which K3s is installed on each host.
 *
 * @param typed what the owner has typed; its options count for all hosts
 * @param nodes the nodes that K3s lists already. A server that it knows gets its own options again,
 *     and every new one the version that the others run
 * @param address the address that K3s' servers share
 */
record K3sInstallChoice(InstallLine typed, K3sNodes nodes, Optional<SharedAddress> address) {
  /** Returns the command that installs K3s on a host. */
  InstallLine of(ReachedHost host) {
    List<String> options = typed.arguments().isEmpty() ? options(host) : typedAndOwn(host);
    return nodes.newestVersion().map(version -> typed.with(version, options)).orElse(typed);
  }

  /** Adds to the typed options those of a known server that belong to its Pi, such as its name. */
  private List<String> typedAndOwn(ReachedHost host) {
    List<K3sOption> before =
        nodes.server(host).isPresent() ? K3sOption.parse(options(host)) : List.of();
    OptionChange change =
        OptionChange.of(before, K3sOption.parse(typed.arguments()), /* common= */ List.of());
    return Stream.concat(
            change.kept().stream().map(K3sOption::argument), typed.arguments().stream())
        .toList();
  }

  /**
   * Returns the options of a server that K3s knows, or those that a new one shares with the others;
   * without the address that they share, which each gets by a file, and without those in its own
   * settings files.
   */
  private List<String> options(ReachedHost host) {
    String shared = address.map(given -> "--tls-san=" + given).orElse("");
    List<String> options =
        nodes.server(host).map(K3sNode::options).orElseGet(SharedOptions.of(nodes)::all).stream()
            .filter(option -> !option.equals(shared))
            .toList();
    return host.report().runsK3s() ? options : K3sSettings.missing(host, options);
  }
}
