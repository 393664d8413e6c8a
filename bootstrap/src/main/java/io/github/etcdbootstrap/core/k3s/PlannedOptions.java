package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.text.Shell;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The options that K3s' server will have on this host once it is installed: those in the command
 * that installs it, then those in this host's files, then those of the servers that run already.
 *
 * @param typed the options in the command, each with its value
 */
public record PlannedOptions(List<String> typed, ServerSettings settings, List<K3sNode> servers) {
  /**
   * Reads the options.
   *
   * @param install the command that installs K3s
   */
  public static PlannedOptions of(String install, ServerSettings settings, List<K3sNode> nodes) {
    String arguments = install.replaceFirst("(?s)^.* server(?= |$)", "");
    return new PlannedOptions(
        ServerOptions.joined(Shell.split(arguments)),
        settings,
        nodes.stream().filter(K3sNode::isServer).toList());
  }

  /** Returns the value of an option, if it is set. */
  public Optional<String> value(String key) {
    return values(key).findFirst();
  }

  /** Returns all values of an option, beginning with the one that counts. */
  public Stream<String> values(String key) {
    return Stream.of(
            ServerOptions.values(typed, key),
            settings.of(key).stream().map(ServerSettings.Entry::value),
            servers.stream().flatMap(server -> ServerOptions.values(server.options(), key)))
        .flatMap(values -> values);
  }
}
