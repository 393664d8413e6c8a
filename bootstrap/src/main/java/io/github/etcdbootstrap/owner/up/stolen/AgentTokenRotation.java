package io.github.etcdbootstrap.owner.up.stolen;

import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.RandomBytes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.k3s.AgentToken;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces K3s' separate token for agents, which `k3s token rotate` leaves as it is. The new one is
 * noted with the theft until the end, so that an interrupted run continues with it.
 *
 * @param noted the folder of the reported theft
 */
record AgentTokenRotation(OwnersFolder noted) {
  static final String FILE = "next-agent-token";

  private static final int BYTES = 16;

  /** The option, as an argument, in a settings file or as a variable, up to its value. */
  private static final String OPTION = "((?:agent-token|K3S_AGENT_TOKEN)[\"'\\s=:\\\\]+)";

  private static final Pattern FILE_OPTION =
      Pattern.compile("(?:agent-token-file|K3S_AGENT_TOKEN_FILE)[\"'\\s=:\\\\]+(/[^\"'\\s]+)");

  /** Returns the new token; empty if agents use the token of the servers. */
  Optional<AgentToken> next(List<ReachedHost> servers) {
    Optional<AgentToken> next =
        noted.read(FILE).map(Content::text).map(String::strip).map(AgentToken::new);
    if (next.isEmpty() && AgentToken.ofAny(servers).isPresent()) {
      AgentToken created = new AgentToken(RandomBytes.hex(BYTES));
      noted.replace(FILE, Content.of(created.text() + "\n"), Folder.Access.OWNER_ALONE);
      return Optional.of(created);
    }
    return next;
  }

  /**
   * Writes the new token into the settings of a server, in place of the old one. K3s reads them
   * when it starts.
   */
  void set(AgentToken next, ReachedHost server) {
    Optional<AgentToken> old = AgentToken.of(server).filter(token -> !token.equals(next));
    if (old.isEmpty()) {
      return;
    }
    boolean isReplaced = false;
    for (HostPath file : settings(server)) {
      String text = server.read(file);
      String changed = replaced(text, old.get().text(), next.text());
      if (!changed.equals(text)) {
        int mode = file.equals(ServerSettings.SERVICE) ? 0700 : 0600;
        NodeFile whole = new NodeFile(file, Content.of(changed + "\n"), Ownership.root(mode));
        server.receive(List.of(whole));
      }
      isReplaced |= changed.contains(next.text());
    }
    if (!isReplaced) {
      next.saveOn(server);
    }
  }

  /** Returns the files that may set the token, including one that has nothing else in it. */
  private static List<HostPath> settings(ReachedHost server) {
    List<HostPath> files =
        Stream.concat(
                Stream.of(
                    ServerSettings.SERVICE,
                    ServerSettings.SERVICE_CONF,
                    ServerSettings.ENVIRONMENT,
                    ServerSettings.CONFIG),
                server
                    .ask(
                        "the settings of K3s",
                        HostScript.FILE.call("list", ServerSettings.MORE.value()))
                    .lines()
                    .filter(name -> name.matches(".*\\.ya?ml"))
                    .map(ServerSettings.MORE::child))
            .toList();
    Stream<HostPath> named =
        files.stream()
            .flatMap(file -> FILE_OPTION.matcher(server.read(file)).results())
            .map(found -> HostPath.of(found.group(1)));
    return Stream.concat(files.stream(), named).distinct().toList();
  }

  /** Replaces the old token after each option that sets it, or a text that is nothing else. */
  static String replaced(String settings, String old, String next) {
    return settings.equals(old)
        ? next
        : Pattern.compile(OPTION + Pattern.quote(old) + "(?![A-Za-z0-9])")
            .matcher(settings)
            .replaceAll("$1" + Matcher.quoteReplacement(next));
  }
}
