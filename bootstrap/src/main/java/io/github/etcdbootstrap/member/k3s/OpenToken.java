package io.github.etcdbootstrap.member.k3s;

import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds files with K3s' token that other users of this host can read. Anybody who has the token can
 * join K3s.
 */
public final class OpenToken {
  private static final List<String> TOKENS = List.of("token", "agent-token");

  private OpenToken() {}

  /** Returns a warning that names these files, if there are any. */
  public static Optional<String> warning(Host host) {
    ServerSettings settings;
    try {
      settings = new ServerSettings(host);
    } catch (BadInput e) {
      // `etcd-bootstrap k3s` reports this problem.
      return Optional.empty();
    }
    Set<String> tokens =
        TOKENS.stream()
            .flatMap(key -> settings.of(key).stream())
            .map(ServerSettings.Entry::value)
            .collect(Collectors.toSet());
    Stream<HostPath> withToken =
        settings.files().stream()
            .filter(file -> settings.text(file).filter(t -> hasAny(t, tokens)).isPresent());
    Stream<HostPath> tokenFiles =
        settings.of("token-file").stream()
            .flatMap(setting -> ServerSettings.path(setting.value()).stream());
    String open =
        Stream.concat(withToken, tokenFiles)
            .filter(file -> isOpen(host, file))
            .map(file -> Shell.quote(file.value()))
            .distinct()
            .collect(Collectors.joining(" "));
    return Optional.of("K3s' token can be read by other users of this host: chmod go= " + open)
        .filter(any -> !open.isEmpty());
  }

  private static boolean hasAny(String text, Set<String> tokens) {
    return tokens.stream().anyMatch(text::contains);
  }

  private static boolean isOpen(Host host, HostPath file) {
    return host.look(host.realPath(file)).ownership().filter(Ownership::isOpen).isPresent();
  }
}
