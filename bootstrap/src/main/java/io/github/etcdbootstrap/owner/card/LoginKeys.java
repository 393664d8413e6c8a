package io.github.etcdbootstrap.owner.card;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.HostFolders;
import io.github.etcdbootstrap.core.model.LoginKey;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.seed.OwnersFile;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.InputProblems;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The public keys that can log in to a host.
 *
 * @param keys contains at least one key that can log in
 * @param leftOut the keys that were found but cannot log in, each with the reason
 */
public record LoginKeys(List<LoginKey> keys, List<Problem> leftOut) {
  private static final Duration SHORT = Duration.ofSeconds(10);
  private static final String PUBLIC = ".pub";

  /**
   * Returns the keys with which this machine's user can log in: those of the ssh agent, and those
   * in `~/.ssh` that have a private key next to them.
   *
   * @throws BadInput if there are none
   */
  public static LoginKeys ofUser(Map<String, String> environment) {
    String home = environment.get("HOME");
    if (home == null) {
      throw new BadInput(
          "the variable HOME is not set, so your ssh keys cannot be found",
          "on Windows run this in WSL; or name a public key: --key FILE");
    }
    List<LoginKey> keys = new ArrayList<>();
    List<Problem> leftOut = new ArrayList<>();
    Commands commands = Commands.ofUser(environment);
    if (commands.has("ssh-add")) {
      Commands.Outcome agent = commands.run(SHORT, "ssh-add", "-L");
      // The agent also lists certificates, next to the keys that they belong to.
      keys.addAll(new LoginKeyText("ssh-add -L", agent.succeeded() ? agent.out() : "").keys());
    }
    Path folder = Path.of(home, ".ssh");
    for (Path file : pairs(folder)) {
      try {
        LoginKeyText text = new LoginKeyText(file.toString(), OwnersFile.at(file).text());
        keys.addAll(text.keys());
        leftOut.addAll(text.leftOut());
      } catch (BadInput e) {
        leftOut.addAll(e.problems());
      } catch (HostFailure e) {
        leftOut.add(e.problem());
      }
    }
    if (keys.isEmpty()) {
      // This comes first, since the advice to make a key would replace such a file.
      leftOut.addAll(0, halves(folder));
    }
    return of(
        keys,
        leftOut,
        new Problem(
            "there is no ssh key in %s or in your ssh agent".formatted(folder),
            "generate one: ssh-keygen -t ed25519; or name a public one: --key FILE"));
  }

  /**
   * Returns the keys that the owner has named for an earlier card. If this machine's user has none
   * of them, the user's own are added, because `up` has to log in.
   *
   * @param lines the lines of `authorized_keys`
   */
  public static LoginKeys again(List<String> lines, Map<String, String> environment) {
    String text = String.join("\n", lines);
    LoginKeys earlier = of(new LoginKeyText(CardSettings.FILE, text));
    try {
      LoginKeys own = ofUser(environment);
      List<String> known = earlier.keys.stream().map(LoginKey::key).toList();
      return own.keys.stream().map(LoginKey::key).anyMatch(known::contains)
          ? earlier
          : new LoginKeys(
              Stream.concat(earlier.keys.stream(), own.keys.stream()).toList(), own.leftOut);
    } catch (BadInput e) {
      return earlier;
    }
  }

  /**
   * Returns the keys in a file.
   *
   * @throws BadInput if it contains none
   */
  public static LoginKeys of(OwnersFile file) {
    return of(new LoginKeyText(file.name(), file.text()));
  }

  private static LoginKeys of(LoginKeyText text) {
    return of(text.keys(), text.leftOut(), text.withoutAny());
  }

  /** Removes duplicates, and makes sure that at least one key can log in. */
  private static LoginKeys of(List<LoginKey> keys, List<Problem> leftOut, Problem none) {
    if (keys.stream().allMatch(LoginKey::isForOneCommand)) {
      throw new BadInput(leftOut.isEmpty() ? List.of(none) : leftOut);
    }
    Map<String, LoginKey> different = new LinkedHashMap<>();
    keys.forEach(key -> different.putIfAbsent(key.key(), key));
    return new LoginKeys(List.copyOf(different.values()), List.copyOf(leftOut));
  }

  /** Returns a problem for each key in the folder of which only one half is there. */
  private static List<Problem> halves(Path folder) {
    List<Path> whole = pairs(folder);
    try {
      return HostFolders.names(folder).stream()
          .filter(name -> !name.matches("(authorized_keys|known_hosts|config).*|.*-cert\\.pub"))
          .map(folder::resolve)
          .filter(
              file ->
                  Files.isRegularFile(file)
                      && !whole.contains(file)
                      && !whole.contains(Path.of(file + PUBLIC)))
          .flatMap(
              file ->
                  new InputProblems().collect(() -> half(file)).flatMap(found -> found).stream())
          .toList();
    } catch (IOException | HostFailure e) {
      return List.of();
    }
  }

  private static Optional<Problem> half(Path file) {
    String text = OwnersFile.at(file).text();
    String word = Shell.quote(file.toString());
    LoginKeyText found = new LoginKeyText(file.toString(), text);
    if (text.contains("PuTTY-User-Key-File")) {
      return Optional.of(
          new Problem(
              file + " is a PuTTY key, which ssh cannot use",
              "export it for OpenSSH in PuTTYgen, and pass its public key with --key FILE"));
    } else if (text.contains("PRIVATE KEY")) {
      return Optional.of(
          new Problem(
              file + " is a private key without its .pub file",
              "write that: ssh-keygen -y -f %s >%s".formatted(word, Shell.quote(file + PUBLIC))));
    }
    if (found.keys().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            "there is only the public key %s, without its private key beside it".formatted(file),
            "if ssh can log in with it, as through a password manager, add: --key " + word));
  }

  /** Returns the public keys in a folder that have their private key beside them. */
  static List<Path> pairs(Path folder) {
    try {
      return HostFolders.names(folder).stream()
          .filter(name -> name.endsWith(PUBLIC))
          .filter(name -> Files.exists(folder.resolve(name.replaceFirst("\\.pub$", ""))))
          .map(folder::resolve)
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Returns the lines for `authorized_keys`. */
  public List<String> lines() {
    return keys.stream().map(LoginKey::line).toList();
  }

  @Override
  public String toString() {
    return keys.stream()
        .filter(key -> !key.isForOneCommand())
        .map(LoginKey::toString)
        .collect(Collectors.joining(", "));
  }
}
