package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.Folder.Access;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The files of a seed: who gets each, who may read it, and what a conflict does. docs/seed.md says
 * what they contain. etcd's certificates, earlier births and releases have no row, since their
 * names vary.
 */
public enum SeedFile {
  INVENTORY(ClusterSpec.FILE, Reach.COMMON, Access.ALL, OnConflict.JOIN),
  TEMPLATE("conf.yml.in", Reach.COMMON, Access.ALL, OnConflict.REFUSE, Trait.READ_ON_PI),
  CA(CertificateFiles.CA, Reach.COMMON, Access.ALL, OnConflict.REFUSE),
  ALERT("alert", Reach.COMMON, Access.OWNER_ALONE, OnConflict.REFUSE_IF_SET, Trait.READ_ON_PI),
  REGISTRIES(
      "registries.yaml",
      Reach.COMMON,
      Access.OWNER_ALONE,
      OnConflict.REFUSE_IF_SET,
      Trait.ONLY_FOR_UP),
  K3S_ADDRESS(
      "k3s-address",
      Reach.COMMON,
      Access.ALL,
      OnConflict.REFUSE_IF_SET,
      Trait.ONLY_FOR_UP,
      Trait.READ_ON_PI),
  K3S_MEMORY("k3s-memory.yml", Reach.COMMON, Access.ALL, OnConflict.REFUSE_IF_SET),
  K3S_FAILOVER("k3s-failover.yml", Reach.COMMON, Access.ALL, OnConflict.REFUSE_IF_SET),
  CARD_SETTINGS("card-settings.yml", Reach.COMMON, Access.ALL, OnConflict.JOIN),
  AGENTS("agents.yml", Reach.COMMON, Access.ALL, OnConflict.JOIN, Trait.ONLY_FOR_UP),
  VOLUMES("volumes.yml", Reach.COMMON, Access.ALL, OnConflict.REFUSE_IF_SET, Trait.ONLY_FOR_UP),
  VOLUME_STORE(
      "volume-store",
      Reach.COMMON,
      Access.OWNER_ALONE,
      OnConflict.REFUSE_IF_SET,
      Trait.ONLY_FOR_UP),
  STOLEN_SSH_KEYS("stolen-ssh-keys", Reach.COMMON, Access.ALL, OnConflict.JOIN, Trait.ONLY_FOR_UP),

  BIRTH(Birth.FILE, Reach.MEMBERS, Access.ALL, OnConflict.FOLLOW_HISTORY),
  REVISION("revision.yml", Reach.MEMBERS, Access.ALL, OnConflict.FOLLOW_HISTORY),
  MARKS("members", Reach.MEMBERS, Access.ALL, OnConflict.FOLLOW_HISTORY, Trait.FOLDER),
  K3S_TOKEN("k3s-token", Reach.MEMBERS, Access.OWNER_ALONE, OnConflict.TAKE_VALID, Trait.KEY),
  STORE_CERTIFICATE(CertificateFiles.STORE, Reach.MEMBERS, Access.ALL, OnConflict.TAKE_VALID),
  STORE_KEY(
      CertificateFiles.keyOf(CertificateFiles.STORE),
      Reach.MEMBERS,
      Access.OWNER_ALONE,
      OnConflict.TAKE_VALID,
      Trait.KEY),

  KUBECONFIG("kubeconfig", Reach.OWNER, Access.OWNER_ALONE, OnConflict.NONE, Trait.KEY),
  OLD_KUBECONFIG("kubeconfig.old", Reach.OWNER, Access.OWNER_ALONE, OnConflict.NONE),
  SNAPSHOTS("snapshots", Reach.OWNER, Access.OWNER_ALONE, OnConflict.NONE, Trait.FOLDER),
  REPLACED("replaced", Reach.OWNER, Access.OWNER_ALONE, OnConflict.NONE, Trait.FOLDER),
  VOLUME_KEYS("volume-keys", Reach.OWNER, Access.OWNER_ALONE, OnConflict.NONE, Trait.FOLDER),
  PI_SETTINGS("pi-settings", Reach.OWNER, Access.OWNER_ALONE, OnConflict.NONE, Trait.FOLDER),
  STOLEN("stolen", Reach.OWNER, Access.OWNER_ALONE, OnConflict.NONE, Trait.FOLDER),
  NEXT("next", Reach.OWNER, Access.ALL, OnConflict.NONE, Trait.FOLDER),
  PI_FILES("pi-files", Reach.OWNER, Access.ALL, OnConflict.NONE, Trait.ONLY_FOR_UP),
  VOLUME_DISKS("volume-disks", Reach.OWNER, Access.ALL, OnConflict.NONE),
  PREPARED_CARDS("cards.yml", Reach.OWNER, Access.ALL, OnConflict.NONE),
  SPARE_CARDS("spare-cards", Reach.OWNER, Access.ALL, OnConflict.NONE),
  ERASED_CARDS("erased-cards", Reach.OWNER, Access.ALL, OnConflict.NONE),
  MAC_ADDRESSES("mac-addresses.yml", Reach.OWNER, Access.ALL, OnConflict.NONE),
  ALPINE_RELEASE("alpine-release", Reach.OWNER, Access.ALL, OnConflict.NONE),
  SSH_LOGINS("ssh.yml", Reach.OWNER, Access.ALL, OnConflict.NONE),
  SSH_IDENTITIES("ssh-identities", Reach.OWNER, Access.ALL, OnConflict.NONE),
  KNOWN_HOSTS("known_hosts", Reach.OWNER, Access.ALL, OnConflict.NONE),
  ETCDCTL_ENV("etcdctl.env", Reach.OWNER, Access.ALL, OnConflict.NONE),
  UNFINISHED_SETUP("unfinished-setup", Reach.OWNER, Access.ALL, OnConflict.NONE),
  RECORDED_FILES("recorded-files", Reach.OWNER, Access.OWNER_ALONE, OnConflict.NONE),
  FIRST_MESSAGE("first-message", Reach.OWNER, Access.ALL, OnConflict.NONE);

  /** The machines that get a file. */
  public enum Reach {
    /**
     * All members, which lose it again when the owner deletes it. The revision's checksum covers
     * these files and is stored on the Pis, and older programs verify it. So no file may enter or
     * leave this group.
     */
    COMMON,
    /** All members, outside the checksum. */
    MEMBERS,
    /** It stays on the owner's machine. */
    OWNER
  }

  /** The rule for a file that this machine and another may both have changed. */
  public enum OnConflict {
    /** The owner has to decide. */
    REFUSE,
    /** The owner has to decide, unless this machine lacks the file. */
    REFUSE_IF_SET,
    /** The entries of both are kept, by a rule in `SeedMerge`. */
    JOIN,

    /** The copy that the cluster accepts is taken, and of several the newest. */
    TAKE_VALID,
    /** It is a record of this program, which follows from what has happened to the cluster. */
    FOLLOW_HISTORY,
    /** Each machine has its own. */
    NONE
  }

  /** A property that only a few files have. */
  public enum Trait {
    FOLDER,
    /** An optional setting that a run on a Pi reads, and keeps on its card. */
    READ_ON_PI,
    /** A setting that does nothing on a stick or a baked card. */
    ONLY_FOR_UP,
    /** A key or token whose earlier versions are useless after a lockout. */
    KEY
  }

  private final String fileName;
  private final Reach reach;
  private final Access access;
  private final OnConflict onConflict;
  private final List<Trait> traits;

  SeedFile(String fileName, Reach reach, Access access, OnConflict onConflict, Trait... traits) {
    this.fileName = fileName;
    this.reach = reach;
    this.access = access;
    this.onConflict = onConflict;
    this.traits = List.of(traits);
  }

  public static Optional<SeedFile> named(String name) {
    return Stream.of(values()).filter(file -> file.fileName.equals(name)).findFirst();
  }

  /** Returns the names of some files, in the order of the table. */
  public static List<String> names(Predicate<SeedFile> which) {
    return Stream.of(values()).filter(which).map(SeedFile::fileName).toList();
  }

  public static List<String> namesWith(Trait trait) {
    return names(file -> file.is(trait));
  }

  public String fileName() {
    return fileName;
  }

  public boolean isCommon() {
    return reach == Reach.COMMON;
  }

  public boolean isOnMembers() {
    return reach != Reach.OWNER;
  }

  public boolean isSecret() {
    return access == Access.OWNER_ALONE;
  }

  public OnConflict onConflict() {
    return onConflict;
  }

  public boolean is(Trait trait) {
    return traits.contains(trait);
  }
}
