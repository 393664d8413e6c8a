package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sOption;
import io.github.etcdbootstrap.core.k3s.OptionChange;
import io.github.etcdbootstrap.core.k3s.SecretOptions;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.Summary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Chooses the version and the options with which K3s is installed on each host.
 *
 * <ul>
 *   <li>A server that K3s knows gets the options of its node. Typed ones follow by a trial, except
 *       secrets, which K3s does not list.
 *   <li>An added server gets the typed options, and those of the others that cannot change. If none
 *       were typed, it gets all that the others share.
 * </ul>
 *
 * @param address the address that K3s' servers share, which each gets by a file
 */
record K3sInstallChoice(InstallLine typed, K3sNodes nodes, Optional<SharedAddress> address) {
  /** Returns the command that installs K3s on a host, in the version that the others run. */
  InstallLine of(ReachedHost host) {
    return nodes.newestVersion().map(version -> typed.with(version, options(host))).orElse(typed);
  }

  private List<String> options(ReachedHost host) {
    Optional<K3sNode> known = nodes.server(host);
    List<String> inherited =
        known.map(K3sNode::options).orElseGet(this::inherited).stream()
            .filter(option -> !isAddress(option))
            .toList();
    Stream<String> own =
        known.isPresent()
            ? typed.options().stream().filter(SecretOptions::isSecret)
            : typed.arguments().stream();
    boolean isRunning = host.report().k3s().runsServer() && known.isPresent();
    List<String> needed = isRunning ? inherited : K3sSettings.missing(host, inherited);
    return Stream.concat(needed.stream(), own).toList();
  }

  private boolean isAddress(String option) {
    return address.filter(shared -> option.equals("--tls-san=" + shared)).isPresent();
  }

  /** Returns what an added server gets from the others. */
  private List<String> inherited() {
    return typed.arguments().isEmpty()
        ? shared()
        : fixed().kept().stream().map(K3sOption::argument).toList();
  }

  /** Returns the options that any server has, without those of a single node. */
  private Stream<String> ofAny() {
    return nodes
        .servers()
        .flatMap(node -> node.sharedOptions().stream())
        .filter(option -> !isAddress(option))
        .distinct();
  }

  private List<String> shared() {
    return ofAny()
        .filter(option -> nodes.servers().allMatch(node -> node.sharedOptions().contains(option)))
        .toList();
  }

  private OptionChange fixed() {
    UnaryOperator<List<K3sOption>> onlyFixed =
        options -> options.stream().filter(K3sOption::isFixedForAll).toList();
    return OptionChange.of(
        onlyFixed.apply(K3sOption.parse(shared())),
        onlyFixed.apply(K3sOption.parse(typed.arguments())),
        /* common= */ List.of());
  }

  /** Returns why no server can be added with the typed options. */
  List<Refusal> conflicts() {
    return nodes.servers().findAny().isEmpty() ? List.of() : fixed().refusals();
  }

  /**
   * Names what differs between an added server and the others. K3s does not check that with an
   * external etcd.
   */
  Optional<String> difference() {
    List<K3sOption> own =
        K3sOption.parse(
            Stream.concat(inherited().stream(), typed.sharedOptions().stream()).toList());
    List<K3sOption> others = K3sOption.parse(ofAny().toList());
    List<String> lines = new ArrayList<>();
    for (K3sOption option : others) {
      if (!own.contains(option)) {
        boolean isShared = K3sOption.parse(shared()).contains(option);
        lines.add((isShared ? "only the others have " : "only some servers have ") + option);
      }
    }
    own.stream()
        .filter(option -> !others.contains(option))
        .forEach(option -> lines.add("only the new one has " + option));
    return nodes.servers().findAny().isEmpty()
        ? Optional.empty()
        : Summary.list("warning: K3s' servers should have the same options, but", lines);
  }
}
