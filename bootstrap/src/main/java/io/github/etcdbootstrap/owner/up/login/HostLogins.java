package io.github.etcdbootstrap.owner.up.login;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.LoginKey;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The ssh keys that let somebody in to a host, as root and as the user as whom `up` logs in.
 *
 * @param keys a key that is in several files, or has several options, is there several times
 */
record HostLogins(ReachedHost host, List<LoginKey> keys) {

  private static final String LINE = "line ";

  static HostLogins of(ReachedHost host) {
    String said = host.ask("its ssh keys", HostScript.KEYS.call("show"));
    return new HostLogins(
        host,
        said.lines()
            .filter(line -> line.startsWith(LINE))
            .flatMap(line -> LoginKey.read(line.substring(LINE.length()).strip()).stream())
            .toList());
  }

  /** Returns true if one of these is the same key, whatever its options and comment. */
  static boolean isAmong(LoginKey key, Collection<LoginKey> keys) {
    return keys.stream().anyMatch(other -> other.key().equals(key.key()));
  }

  boolean letsIn(LoginKey key) {
    return isAmong(key, keys);
  }

  /** Names those of these keys that it lets in. */
  String namesOf(Collection<LoginKey> some) {
    return some.stream()
        .filter(this::letsIn)
        .map(LoginKey::toString)
        .collect(Collectors.joining(", "));
  }

  /** Returns the fingerprint of the key with which this machine usually logs in. */
  Optional<String> usual() {
    return login(Optional.empty(), List.of());
  }

  /**
   * Logs in over a new connection without these keys. Returns the fingerprint of the key that was
   * used, or an empty text if it was none; nothing if only these keys let this machine in.
   */
  Optional<String> loginWithout(Collection<LoginKey> stolen) {
    Optional<String> usual = login(Optional.empty(), stolen);
    return usual.isPresent()
        ? usual
        : host.remote().identities().stream()
            .filter(file -> Files.exists(Path.of(file)))
            .flatMap(file -> login(Optional.of(file), stolen).stream())
            .findFirst();
  }

  private Optional<String> login(Optional<String> identity, Collection<LoginKey> stolen) {
    try {
      Optional<String> used = host.remote().newLogin(identity);
      return used.isEmpty()
          ? Optional.of("")
          : used.filter(name -> !name.isEmpty())
              .filter(name -> stolen.stream().noneMatch(key -> key.fingerprint().equals(name)));
    } catch (HostFailure e) {
      return Optional.empty();
    }
  }

  /** Lets in another key wherever one of these gets in. */
  void add(LoginKey key, Collection<LoginKey> beside) {
    spellings(beside).forEach(encoded -> change(List.of("add", encoded), key.line()));
  }

  /** Removes these keys, and ends all ssh connections but that of this run. */
  void remove(Collection<LoginKey> stolen) {
    change(List.of("remove"), String.join("\n", spellings(stolen)));
  }

  /** The same key can be written in several ways, such as without the signs at its end. */
  private List<String> spellings(Collection<LoginKey> some) {
    return keys.stream()
        .filter(own -> isAmong(own, some))
        .map(LoginKey::encoded)
        .distinct()
        .toList();
  }

  private void change(List<String> step, String input) {
    host.requireSuccess(
        host.run(HostScript.KEYS.call(step).withInput(Content.of(input))),
        "its ssh keys could not be changed",
        "fix that, then run the same command again");
  }
}
