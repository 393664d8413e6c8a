package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.VolumePassword;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.RandomBytes;
import io.github.etcdbootstrap.core.text.SavedText;
import io.github.etcdbootstrap.owner.up.seed.ReplacedFiles;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The passwords of the copies of K3s' volumes. Each node has its own, on its card and on this
 * machine, but not on the Pis that store its copies. {@link NodePasswords} decides which one is
 * right.
 */
record VolumeKeys(OwnersFolder seed) {
  static final HostPath ON_HOST = VolumeFiles.FOLDER.child("password");

  /** The ends of the names of further files. No node has an underscore in its name. */
  private static final String STOLEN = "_stolen";

  private static final String LOST = "_lost";

  /** This has the login of a password from before another machine changed the CA. */
  private static final String DISTRUSTED = "_distrusted";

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
    return folder().read(node).map(VolumeKeys::textOf);
  }

  private static String textOf(Content file) {
    return file.text().replace(SavedText.BYTE_ORDER_MARK, "").strip();
  }

  /** Returns a node's password; empty if its file is missing, or restic cannot have used it. */
  Optional<VolumePassword> present(String node) {
    return of(node).flatMap(VolumePassword::read);
  }

  /**
   * Returns whether there is a password to try: the present one, or a kept one if that is damaged.
   */
  boolean mayOpenCopies(String node) {
    return present(node).isPresent() || of(node).isPresent() && !others(node).isEmpty();
  }

  /**
   * Returns the passwords that a node's card or this machine had before, and that are not stolen.
   */
  List<VolumePassword> others(String node) {
    return new ReplacedFiles(seed)
        .versionsOf(ReplacedFiles.passwordOf(node)).stream()
            .flatMap(file -> VolumePassword.read(textOf(file)).stream())
            .filter(
                password ->
                    !isStolen(node, password) && !present(node).equals(Optional.of(password)))
            .toList();
  }

  private List<VolumePassword> stolen(String node) {
    return of(node + STOLEN).stream().flatMap(String::lines).map(VolumePassword::new).toList();
  }

  boolean isStolen(String node, VolumePassword password) {
    return stolen(node).contains(password);
  }

  /**
   * Returns whether a login is that of a stolen password, or of one that this machine has given up.
   */
  boolean isRetired(String node, String login) {
    return stolen(node).stream().anyMatch(password -> password.login().equals(login))
        || new ReplacedFiles(seed)
            .versionsOf(ReplacedFiles.loginOf(node))
            .contains(Content.of(login));
  }

  static VolumePassword random() {
    return new VolumePassword(RandomBytes.hex(VolumePassword.BYTES));
  }

  /** Gives a node a new password. */
  void draw(String node) {
    folder().make(Folder.Access.OWNER_ALONE);
    save(node, random().text());
  }

  Optional<NodeFile> knownFile(String node) {
    return present(node)
        .map(password -> new NodeFile(ON_HOST, password.file(), Ownership.root(0600)));
  }

  /**
   * Makes new passwords for all nodes, and keeps the stolen ones beside them: with those a thief
   * could read and delete the copies. A new password also means new copies.
   *
   * @param lost a node whose Pi was stolen. Its password stays until its volumes are restored
   */
  void replaceAll(Optional<String> lost) {
    if (lost.isPresent()) {
      // Its password may be only in a backup, and come here later.
      folder().make(Folder.Access.OWNER_ALONE);
      save(
          lost.get().toLowerCase(Locale.ROOT) + LOST,
          "replace the password once the volumes are restored");
    }
    nodes().filter(node -> !node.equalsIgnoreCase(lost.orElse(""))).forEach(this::replace);
  }

  Stream<String> nodes() {
    return folder().names().stream().filter(name -> !name.contains("_"));
  }

  /** Names a node that may have copies, which cannot be listed without its password. */
  Optional<Problem> lacking(List<K3sNode> nodes) {
    return nodes.stream()
        .filter(node -> of(node.name()).isEmpty())
        .filter(node -> !node.isReady() || !node.copies().volumes().isEmpty())
        .findFirst()
        .map(
            node ->
                new Problem(
                    "the copies of %s cannot be listed, since %s is missing"
                        .formatted(node.name(), nameOf(node.name())),
                    "copy that file from your other machine or a backup of the seed, then run the same command again"));
  }

  private void replace(String node) {
    // This comes first: otherwise an interruption could make the only copies obsolete.
    folder().remove(node + COPIED);
    // All are kept: a Pi may have been off during several thefts.
    save(
        node + STOLEN,
        Stream.of(stolen(node), others(node), present(node).stream().toList())
            .flatMap(List::stream)
            .map(VolumePassword::text)
            .collect(Collectors.joining("\n")));
    draw(node);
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

  /** Returns whether a node still has the password that was stolen with its Pi. */
  boolean isLost(String node) {
    return of(node + LOST).isPresent();
  }

  /**
   * Replaces the password of a Pi that was stolen. Its volumes have to be on another card by now.
   */
  void replaceLost(String node) {
    replace(node);
    folder().remove(node + LOST);
  }

  /** Notes that another machine may have replaced the present passwords. */
  void distrustAll() {
    logins().forEach((node, login) -> save(node + DISTRUSTED, login));
  }

  /** Returns whether the present password may still open copies, but no further card may get it. */
  boolean mayBeStolen(String node) {
    Optional<String> login = present(node).map(VolumePassword::login);
    boolean isDistrusted = login.isPresent() && login.equals(of(node + DISTRUSTED));
    boolean isFromOldBackup = login.isPresent() && isRetired(node, login.get());
    return isLost(node) || isDistrusted || isFromOldBackup;
  }

  private void save(String name, String text) {
    folder().replace(name, Content.of(text + "\n"), Folder.Access.OWNER_ALONE);
  }

  /** Returns the login of each node at the Pis that store its copies. */
  SortedMap<String, String> logins() {
    SortedMap<String, String> logins = new TreeMap<>();
    nodes()
        .forEach(node -> present(node).ifPresent(password -> logins.put(node, password.login())));
    return logins;
  }
}
