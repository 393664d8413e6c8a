package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.AlertAddress;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.text.InputProblems;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SavedText;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The seed: a folder that all nodes share, with the inventory, the certificates and the marks of
 * the members that have started. It may be a mounted folder or a web address. File names are
 * relative to it, for example `members/x`. {@link SeedFile} has the rules for each.
 */
public interface Seed extends SmallFiles {
  /** The owner's template for etcd's configuration; optional. */
  String TEMPLATE = SeedFile.TEMPLATE.fileName();

  /** The K3s token, for servers that do not have one yet. */
  String K3S_TOKEN = SeedFile.K3S_TOKEN.fileName();

  /** The address to which alerts about the cluster are sent; optional. */
  String ALERT = SeedFile.ALERT.fileName();

  /** The address that K3s' servers share; optional. */
  String K3S_ADDRESS = SeedFile.K3S_ADDRESS.fileName();

  /** K3s' settings for image registries, for all nodes; optional. */
  String REGISTRIES = SeedFile.REGISTRIES.fileName();

  /** The K3s agents that `up` repairs, with the login of each. */
  String AGENTS = SeedFile.AGENTS.fileName();

  /** The settings for copies of K3s' volumes: on or off, and the volumes that may change a lot. */
  String VOLUMES = SeedFile.VOLUMES.fileName();

  /** The owner's own place for copies of K3s' volumes, with what restic needs to reach it. */
  String VOLUME_STORE = SeedFile.VOLUME_STORE.fileName();

  /** The folder with the passwords of the copies of K3s' volumes: a file for each node. */
  String VOLUME_KEYS = SeedFile.VOLUME_KEYS.fileName();

  /** The notes on the owner's machine about the disk of each volume. */
  String VOLUME_DISKS = SeedFile.VOLUME_DISKS.fileName();

  /** The folder on the owner's machine with a copy of what the owner has set on each Pi. */
  String PI_SETTINGS = SeedFile.PI_SETTINGS.fileName();

  /** The stolen ssh keys that `up` removes from each host. */
  String STOLEN_SSH_KEYS = SeedFile.STOLEN_SSH_KEYS.fileName();

  /**
   * The settings for kubectl on the owner's machine. Anyone who has this file controls the whole
   * K3s cluster.
   */
  String KUBECONFIG = SeedFile.KUBECONFIG.fileName();

  /** The same settings as they were when they could not be read. */
  String OLD_KUBECONFIG = SeedFile.OLD_KUBECONFIG.fileName();

  /**
   * The folder of the snapshots that `up` has copied to the owner's machine, together with the K3s
   * tokens.
   */
  String SNAPSHOTS = SeedFile.SNAPSHOTS.fileName();

  /** The revision of the seed. It has one once `up` has used it. */
  String REVISION = SeedFile.REVISION.fileName();

  /**
   * The folder with a new certificate authority, and its certificates for all members, until they
   * are in use.
   */
  String NEXT = SeedFile.NEXT.fileName();

  /** The folder on the owner's machine with the files that those from a host have replaced. */
  String REPLACED = SeedFile.REPLACED.fileName();

  /** Returns whether only the owner may read a file with this name. */
  static boolean isSecret(String name) {
    return name.endsWith("-key.pem")
        || SeedFile.names(file -> file.isSecret() && !file.is(SeedFile.Trait.FOLDER))
            .contains(name);
  }

  /**
   * Returns the address to which alerts are sent, if the seed has one.
   *
   * @throws io.github.etcdbootstrap.core.text.BadInput if the file contains anything else
   */
  static Optional<Content> alert(SmallFiles seed) {
    return seed.read(ALERT).map(content -> AlertAddress.read(seed.nameOf(ALERT), content));
  }

  /** Returns true if a file, such as the certificate of a NAS, is for the owner's own store. */
  static boolean isForVolumeStore(SmallFiles seed, String name) {
    String saved = seed.nameOf(name).replaceFirst(".*/", "");
    Pattern named = Pattern.compile("[=,/\\\\\"'\\s]" + Pattern.quote(saved) + "(?![\\w.@+-])");
    return new InputProblems()
        .collect(
            () ->
                seed.read(VOLUME_STORE)
                    .map(file -> SavedText.of(VOLUME_STORE, file.bytes()))
                    .orElse(""))
        .filter(named.asPredicate())
        .isPresent();
  }

  /**
   * Returns the address that K3s' servers share, if the seed has one.
   *
   * @throws io.github.etcdbootstrap.core.text.BadInput if the file contains anything else
   */
  static Optional<SharedAddress> k3sAddress(SmallFiles seed) {
    return seed.read(K3S_ADDRESS)
        .map(content -> SharedAddress.read(seed.nameOf(K3S_ADDRESS), content));
  }

  /** The folder of the members' marks. */
  String MARKS = SeedFile.MARKS.fileName();

  /** Returns the location of the seed, for messages: a path or a URI. */
  String place();

  /** Returns the seed's folder on this host, if it is one. */
  Optional<HostPath> folder();

  boolean writable();

  /** Runs code that touches the seed's folder itself, with a timeout if that is on a share. */
  default <T> T guarded(Supplier<T> access) {
    return access.get();
  }

  /**
   * The remedy for a seed without a CA. `seed init` would create a second one beside a cluster that
   * runs.
   */
  Remedy FETCH_CERTIFICATES =
      Remedy.of(
          "copy the certificates from your cluster's seed. If `up` has set up the Pis, it can fetch them; run it on your own machine: %s. Otherwise see \"The stick is lost\" in docs/each-pi.md, or docs/install.md for a new cluster",
          Remedies.UP);

  /**
   * Returns which seed is missing, if this is only the copy that is kept on the host's card; empty
   * if this is the seed itself.
   */
  default Optional<String> missingSeed() {
    return Optional.empty();
  }

  /** Returns whether this is the copy on the card, because a share cannot be read. */
  default boolean isForUnreachableShare() {
    return false;
  }

  /**
   * Returns the URI from which a large file, such as a release's tarball, can be read; empty if
   * there is no such file.
   */
  default Optional<URI> uriOf(String name) {
    return Optional.empty();
  }

  /**
   * Returns the sorted names in one of its folders (an empty name for the top folder); empty if
   * there is none.
   */
  List<String> list(String folder);

  @Override
  default List<String> names() {
    return list("");
  }

  /**
   * Creates a file unless it exists already. Returns whether this call created it; if not, the file
   * has somebody else's content.
   *
   * <p>The content is first written to a temporary file whose name contains {@code author}, synced
   * and read back. That file is then linked to its name, or renamed on file systems without links,
   * such as FAT.
   */
  boolean publish(String name, Content content, String author);

  /** Writes a file that no other node writes, syncs it and reads it back. */
  void put(String name, Content content);

  /** Replaces the birth of a cluster that its owner has given up, by one rename. */
  void replaceBirth(Content content);

  /** Returns whether this is a host's own copy, which the owner must not edit. */
  default boolean isOnCard() {
    return missingSeed().isPresent() || place().equals(Layout.PRIVATE_SEED.value());
  }
}
