package io.github.etcdbootstrap.owner.up.login;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.FileErrors;
import io.github.etcdbootstrap.core.model.LoginKey;
import io.github.etcdbootstrap.core.seed.FolderOwner;
import io.github.etcdbootstrap.core.seed.OwnersFile;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Another key for this machine, where only stolen ones let it in: one that the owner has, or a new
 * one in a file in which ssh looks for keys by itself.
 *
 * @param host a host that lets in only stolen keys
 */
record SpareKey(ReachedHost host, List<LoginKey> stolen) {
  private static final Duration SHORT = Duration.ofMinutes(1);
  private static final String PUBLIC = ".pub";

  /** Matches the types of keys that `ssh-keygen` makes without a special device. */
  private static final Pattern TYPE = Pattern.compile("(ed25519|ecdsa|rsa)(?!_sk)(?!.*\\.pub$)");

  /** Asks the owner for a key; empty if there is none. */
  Optional<LoginKey> ask(Progress view) {
    List<Path> files = host.remote().identities().stream().map(Path::of).toList();
    Optional<Path> existing = files.stream().filter(file -> read(file).isPresent()).findFirst();
    Optional<Path> file =
        existing.or(
            () ->
                files.stream()
                    .filter(place -> type(place).isPresent())
                    .filter(place -> !Files.exists(place) && !Files.exists(withPub(place)))
                    .min(Comparator.comparing(place -> !type(place).get().equals("ed25519"))));
    String usual =
        file.map(
                place ->
                    ", or press Enter to %s %s"
                        .formatted(existing.isPresent() ? "use" : "make", withPub(place)))
            .orElse("");
    String named =
        view.ask(
                "You log in with a stolen key yourself, so another one has to be authorized first.\n"
                    + "Name its .pub file%s:".formatted(usual))
            .strip();
    if (!named.isEmpty()) {
      return Optional.of(readNamed(named));
    }
    return file.map(place -> existing.isPresent() ? read(place).get() : make(place));
  }

  private static Path withPub(Path file) {
    return Path.of(file + PUBLIC);
  }

  private static Optional<String> type(Path file) {
    Matcher type = TYPE.matcher(file.getFileName().toString());
    return type.find() ? Optional.of(type.group(1)) : Optional.empty();
  }

  /** Reads the public key beside a private one; empty if it is missing, unusable or stolen. */
  private Optional<LoginKey> read(Path file) {
    return Files.exists(file) && Files.exists(withPub(file))
        ? keysIn(OwnersFile.at(withPub(file)))
            .filter(key -> key.problem("").isEmpty())
            .filter(key -> !HostLogins.isAmong(key, stolen))
            .findFirst()
        : Optional.empty();
  }

  private LoginKey readNamed(String named) {
    String file = named.replaceFirst("^~/", System.getProperty("user.home") + "/");
    LoginKey key =
        keysIn(OwnersFile.at("the new key", file))
            .findFirst()
            .orElseThrow(
                () ->
                    new BadInput(
                        named + " has no public ssh key",
                        "name a file such as ~/.ssh/id_ed25519.pub"));
    key.problem(named).ifPresent(problem -> BadInput.throwIfAny(List.of(problem)));
    if (HostLogins.isAmong(key, stolen)) {
      throw new BadInput(named + " is a stolen key", "name another one, or let `up` generate one");
    }
    return key;
  }

  private static Stream<LoginKey> keysIn(OwnersFile file) {
    return file.text().lines().flatMap(line -> LoginKey.read(line.strip()).stream());
  }

  private LoginKey make(Path file) {
    try {
      FolderOwner.createFolders(
          file.getParent(),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } catch (IOException e) {
      throw FileErrors.of("creating", file.getParent(), e);
    }
    Commands.ofUser(System.getenv())
        .run(SHORT, "ssh-keygen", "-q", "-t", type(file).orElseThrow(), "-N", "", "-f", "" + file)
        .orFail("generate a key with ssh-keygen, then run the same command again and name it");
    FolderOwner.inherit(file);
    FolderOwner.inherit(withPub(file));
    return read(file).orElseThrow();
  }

  /** Returns why stolen keys were not removed. */
  Problem problem(ReachedHost closed, Optional<LoginKey> added) {
    return added.isEmpty()
        ? closed.problem(
            "accepts this machine only with a stolen ssh key, so that key was not removed",
            "run `up` on a terminal: it authorizes another key first")
        : closed.problem(
            "accepts the key %s, but your ssh does not use it; no key was removed"
                .formatted(added.get()),
            "name its private key in ~/.ssh/config (IdentityFile FILE), then run the same command"
                + " again");
  }
}
