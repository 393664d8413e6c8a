package io.github.etcdbootstrap.owner.card;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.seed.IdentityFiles;
import io.github.etcdbootstrap.owner.files.SshSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the private key with which `up` will log in to a card.
 *
 * @param named the file with the public keys, if the owner has named one
 */
public record PrivateKeySearch(
    LoginKeys onCard, Optional<String> named, Map<String, String> environment) {
  private static final Duration SHORT = Duration.ofSeconds(10);

  /**
   * Notes the key in the seed, unless ssh finds it by itself.
   *
   * @return a warning if this machine cannot log in
   */
  public Optional<String> noteIn(Folder seed, String host) {
    Commands commands = Commands.ofUser(environment);
    if (!Stream.of("ssh", "ssh-keygen", "ssh-add").allMatch(commands::has)) {
      return Optional.of(
          "`up` cannot log in from this machine until OpenSSH's client is installed");
    }
    SshSettings ssh = SshSettings.of(commands, "root@" + host);
    IdentityFiles noted = new IdentityFiles(seed);
    if (Stream.concat(ssh.identities().stream(), noted.all().stream()).anyMatch(this::fits)) {
      return Optional.empty();
    }
    // A file comes before the agent, which may have forgotten the key when `up` runs.
    Optional<String> file = otherFiles().filter(this::fits).findFirst();
    file.ifPresent(noted::add);
    if (file.isPresent()) {
      return Optional.empty();
    } else if (!isInAgent(ssh)) {
      return Optional.of(
          "`up` cannot log in yet: no private key of %s was found here; name it in ~/.ssh/config (IdentityFile FILE), or run ssh-add FILE"
              .formatted(onCard));
    }
    return Optional.of(
            "`up` cannot log in yet: ssh does not offer your agent's key of %s; set `IdentitiesOnly no` for your Pis in ~/.ssh/config"
                .formatted(onCard))
        .filter(any -> ssh.value("identitiesonly").equals("yes"));
  }

  private Stream<String> otherFiles() {
    List<Path> pairs = LoginKeys.pairs(Path.of(environment.getOrDefault("HOME", "/"), ".ssh"));
    return Stream.concat(named.map(Path::of).stream(), pairs.stream())
        .map(file -> file.toAbsolutePath().normalize().toString())
        .filter(file -> file.endsWith(".pub"))
        .map(file -> file.replaceFirst("\\.pub$", ""));
  }

  private boolean fits(String file) {
    return IdentityFiles.exists(file)
        && listsOne(Commands.ofUser(environment).run(SHORT, "ssh-keygen", "-lf", file));
  }

  /** Asks the agent that ssh would ask, which may be that of a password manager. */
  private boolean isInAgent(SshSettings ssh) {
    Map<String, String> variables = new HashMap<>(environment);
    ssh.paths("identityagent").stream()
        .filter(socket -> socket.matches("/.*|none"))
        .forEach(socket -> variables.put("SSH_AUTH_SOCK", socket));
    return listsOne(Commands.ofUser(variables).run(SHORT, "ssh-add", "-l"));
  }

  private boolean listsOne(Commands.Outcome fingerprints) {
    return onCard.keys().stream()
        .anyMatch(key -> !key.isForOneCommand() && fingerprints.out().contains(key.fingerprint()));
  }
}
