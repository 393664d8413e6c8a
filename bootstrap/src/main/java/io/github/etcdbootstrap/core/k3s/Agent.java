package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A K3s agent on this host: a node that belongs to a server elsewhere. No K3s server can start next
 * to it. The script `look` finds agents in the same way.
 *
 * @param service the service that starts it: K3s' installer has one for agents, Alpine's package
 *     has one for both
 * @param server the URL of its server; empty if it is not in the usual files
 */
public record Agent(HostPath service, Optional<String> server) {
  public static final HostPath SERVICE = HostPath.of("/etc/init.d/k3s-agent");

  private static final HostPath ENVIRONMENT = HostPath.of("/etc/rancher/k3s/k3s-agent.env");
  private static final Pattern OF_THE_PACKAGE = Pattern.compile("(?m)^K3S_EXEC=[\"']?agent\\b");
  private static final Pattern SERVER =
      Pattern.compile("(?m)^(?:(?:export )?K3S_URL=|server: *)[\"']?([^\"'\\s]+)");

  /** Returns a problem if K3s is an agent on this host. */
  public static Optional<Problem> on(Host host) {
    return find(host).map(Agent::problem);
  }

  static Optional<Agent> find(Host host) {
    Optional<HostPath> service =
        !text(host, SERVICE).isEmpty()
            ? Optional.of(SERVICE)
            : Optional.of(ServerSettings.SERVICE)
                .filter(
                    any -> OF_THE_PACKAGE.matcher(text(host, ServerSettings.SERVICE_CONF)).find());
    String settings =
        List.of(ENVIRONMENT, ServerSettings.SERVICE_CONF, ServerSettings.CONFIG).stream()
            .map(file -> text(host, file))
            .collect(Collectors.joining("\n"));
    Matcher server = SERVER.matcher(settings);
    Optional<String> found = server.find() ? Optional.of(server.group(1)) : Optional.empty();
    return service.map(script -> new Agent(script, found));
  }

  private static String text(Host host, HostPath file) {
    return host.look(file).content().map(Content::text).orElse("");
  }

  public Problem problem() {
    String remove =
        service.equals(SERVICE) ? "k3s-agent-uninstall.sh" : "rc-service k3s stop; apk del k3s";
    return new Problem(
        "K3s runs here as an agent of %s, and no K3s server can start beside it"
            .formatted(server.map(SafeText::text).orElse("another server")),
        Remedy.here("remove the agent, then run again: ", remove).then("; or leave this Pi out"));
  }
}
