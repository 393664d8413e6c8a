package io.github.etcdbootstrap.member.k3s;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.PlannedOptions;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks the name under which this host's server registers. K3s makes one node of all servers with
 * the same name, or rejects the later ones.
 *
 * @param nodes all nodes that K3s lists
 */
record NodeName(
    Host.Identity host, NodeConfig config, PlannedOptions options, List<K3sNode> nodes) {
  private static final String OPTION = "node-name";

  /** Returns why K3s must not be installed under this name. */
  Optional<Problem> beforeInstallation() {
    if (isUnique()) {
      return Optional.empty();
    }
    Optional<String> owner = otherOwner();
    String cause = "K3s would register this server as " + SafeText.text(name());
    if (owner.isPresent()) {
      return Optional.of(new Problem(cause + ", which is the name of " + owner.get(), rename()));
    } else if (MemberName.isDefault(name()) && !config.others().isEmpty()) {
      return Optional.of(
          new Problem(
              cause + ", a default name: servers with the same name become one node", rename()));
    }
    return Optional.empty();
  }

  /** Returns the problem of an installed server whose name is that of another host. */
  Optional<Problem> ofInstalled() {
    if (isUnique()) {
      return Optional.empty();
    }
    return otherOwner()
        .map(
            owner ->
                new Problem(
                    "K3s registers this server as %s, which is the name of %s"
                        .formatted(SafeText.text(name()), owner),
                    rename()));
  }

  private boolean isUnique() {
    boolean getsSuffix = own("with-node-id").filter(value -> !value.equals("false")).isPresent();
    return getsSuffix || config.self().name().matchesHostname(name());
  }

  private String name() {
    return own(OPTION).orElse(host.hostname()).toLowerCase(Locale.ROOT);
  }

  /** The options of the other servers do not count here, since these two describe one node. */
  private Optional<String> own(String key) {
    return new PlannedOptions(options.typed(), options.settings(), List.of()).value(key);
  }

  /** A server's node at an address that no member has is this host's own, from before a move. */
  private Optional<String> otherOwner() {
    Optional<K3sNode> node =
        nodes.stream().filter(listed -> listed.name().equalsIgnoreCase(name())).findFirst();
    for (Member other : config.others()) {
      if (other.name().matchesHostname(name())) {
        return Optional.of("another member");
      } else if (node.isPresent() && node.get().address().equals(other.address().value())) {
        return Optional.of("the node of " + other.name());
      }
    }
    boolean isAgent =
        node.isPresent()
            && !node.get().isServer()
            && !node.get().address().equals(config.self().address().value());
    return isAgent ? Optional.of("an agent") : Optional.empty();
  }

  private Remedy rename() {
    String self = config.self().name().value();
    boolean isInstalled = options.settings().isInstalled();
    if (own(OPTION).isPresent()) {
      String place =
          options.settings().of(OPTION).stream()
              .map(ServerSettings.Entry::place)
              .findFirst()
              .orElse("--" + OPTION);
      return Remedy.of(
          "set %s to %s, then %s"
              .formatted(place, self, isInstalled ? "restart K3s" : "run again"));
    }
    String command = MemberName.renameCommand(self);
    return isInstalled
        ? Remedy.here("give it a node of its own: ", command + " && rc-service k3s restart")
        : Remedy.here("rename this Pi, then run again: ", command);
  }
}
