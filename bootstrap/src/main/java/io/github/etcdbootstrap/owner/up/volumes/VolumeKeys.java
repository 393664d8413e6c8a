package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.RandomBytes;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The passwords of the copies of K3s' volumes. Each node has its own, on its card and on this
 * machine, but not on the Pis that store its copies.
 */
record VolumeKeys(OwnersFolder seed) {
  private static final HostPath ON_HOST = VolumeFiles.FOLDER.child("password");
  private static final int BYTES = 32;

  /** The ends of the names of further files. No node has an underscore in its name. */
  private static final String STOLEN = "_stolen";

  private static final String LOST = "_lost";

  /** The volumes of this node have new copies, so those with its stolen passwords can go. */
  private static final String COPIED = "_copied";

  /** The number of digits in the name of a repository, as `volume-repositories` derives it. */
  private static final int DIGITS = 16;

  private OwnersFolder folder() {
    return seed.related(seed.nameOf(Seed.VOLUME_KEYS));
  }

  /** Returns the name of the file with the password of a node, for messages. */
  String nameOf(String node) {
    return folder().nameOf(node);
  }

  Optional<String> of(String node) {
    return folder().read(node).map(file -> file.text().strip());
  }

  /**
   * Returns the file with the password for a host. The password on its card is the one in use, and
   * is copied to this machine if that lacks it, unless it was stolen. A new card gets the one that
   * is here.
   */
  NodeFile file(ReachedHost host, String node) {
    Optional<Sha256> there = Optional.ofNullable(host.report().sums().get(ON_HOST));
    if (there.isPresent()
        && Stream.of(node, node + STOLEN)
            .flatMap(file -> of(file).stream().flatMap(String::lines))
            .noneMatch(known -> file(known).sum().equals(there.get()))) {
      String read = host.read(ON_HOST);
      if (!read.isEmpty()) {
        save(node, read);
      }
    }
    if (of(node).isEmpty()) {
      save(node, RandomBytes.hex(BYTES));
    }
    return knownFile(node).orElseThrow();
  }

  Optional<NodeFile> knownFile(String node) {
    return of(node).map(password -> new NodeFile(ON_HOST, file(password), Ownership.root(0600)));
  }

  private static Content file(String password) {
    return Content.of(password + "\n");
  }

  /**
   * Makes new passwords for all nodes, and keeps the stolen ones beside them: with those a thief
   * could read and delete the copies. A new password also means new copies.
   *
   * @param lost a node whose Pi was stolen. Its password stays until its volumes are restored
   */
  void replaceAll(Optional<String> lost) {
    nodes().forEach(node -> replace(node, lost));
  }

  Stream<String> nodes() {
    return folder().names().stream().filter(name -> !name.contains("_"));
  }

  private void replace(String node, Optional<String> lost) {
    if (lost.filter(node::equalsIgnoreCase).isPresent()) {
      save(node + LOST, "replace the password once the volumes are restored");
    } else {
      // This comes first: otherwise an interruption could make the only copies obsolete.
      folder().remove(node + COPIED);
      // All are kept: a Pi may have been off during several thefts.
      save(
          node + STOLEN,
          Stream.of(node + STOLEN, node)
              .flatMap(file -> of(file).stream())
              .collect(Collectors.joining("\n")));
      save(node, RandomBytes.hex(BYTES));
    }
  }

  /** Returns whether the only copies of a node's volumes may be those with a stolen password. */
  boolean needsNewCopies(String node) {
    return of(node + STOLEN).isPresent() && of(node + COPIED).isEmpty();
  }

  /** Returns the stolen passwords that may open a node's only copies. */
  List<String> stillNeeded(String node) {
    return needsNewCopies(node) ? of(node + STOLEN).orElseThrow().lines().toList() : List.of();
  }

  /** Notes that nobody needs the copies with a node's stolen passwords any more. */
  void noteNewCopies(String node) {
    save(node + COPIED, "all volumes have copies with the new password");
  }

  /** Returns the repositories with stolen passwords that nobody needs any more, each in a line. */
  Content obsolete() {
    StringBuilder lines = new StringBuilder();
    for (String node : nodes().filter(name -> of(name + COPIED).isPresent()).toList()) {
      for (String password : of(node + STOLEN).orElse("").lines().toList()) {
        lines.append(node + "/" + Content.of(password).sum().hex().substring(0, DIGITS) + "\n");
      }
    }
    return Content.of(lines.toString());
  }

  /** Replaces the password of a Pi that was stolen, once its volumes are on another card. */
  void replaceIfLost(String node) {
    if (of(node + LOST).isPresent()) {
      replace(node, Optional.empty());
      folder().remove(node + LOST);
    }
  }

  /** Makes the folder for the passwords. */
  void makeFolder() {
    folder().make(Folder.Access.OWNER_ALONE);
  }

  private void save(String node, String password) {
    folder().replace(node, file(password), Folder.Access.OWNER_ALONE);
  }

  /** Returns the logins of all nodes at the Pis that store their copies, as Apache writes them. */
  Content logins() {
    return Content.of(
        nodes()
            .flatMap(node -> of(node).map(password -> login(node, password)).stream())
            .collect(Collectors.joining()));
  }

  /** The login's own password is derived from that of the copies, which it does not reveal. */
  private static String login(String node, String password) {
    String derived = Content.of("login " + password).sum().hex();
    byte[] sum =
        Unchecked.of(() -> MessageDigest.getInstance("SHA-1"))
            .digest(derived.getBytes(StandardCharsets.UTF_8));
    return "%s:{SHA}%s\n".formatted(node, Base64.getEncoder().encodeToString(sum));
  }
}
