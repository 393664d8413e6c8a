package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.pki.CertificateWithKey;
import io.github.etcdbootstrap.core.port.SeedFile;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The copy of a seed on this machine or on a host.
 *
 * @param place the folder or host, for messages
 * @param revision the revision that was recorded there last
 * @param files the inventory, the template, and the certificates with their keys, by file name
 * @param marks the marks of the members that have run
 */
record SeedCopy(String place, SeedRevision revision, Map<String, Content> files, List<Mark> marks) {
  SeedCopy {
    files = Map.copyOf(files);
  }

  /** Returns the copy with the files that a host has printed. */
  static SeedCopy onHost(String host, Map<String, Content> files) {
    Optional<Content> revision = Optional.ofNullable(files.get(SeedRevision.FILE));
    return new SeedCopy(
        host,
        revision.flatMap(SeedRevision::read).orElse(SeedRevision.NONE),
        files,
        Mark.all(files));
  }

  SeedCopy with(SeedRevision other) {
    return new SeedCopy(place, other, files, marks);
  }

  SeedCopy with(Map<String, Content> others) {
    return new SeedCopy(place, revision, others, marks);
  }

  Optional<Content> file(String name) {
    return Optional.ofNullable(files.get(name));
  }

  /** Returns whether this copy knows that a member has run. */
  boolean hasMarkOf(Member member) {
    return marks.stream().anyMatch(mark -> mark.name().equals(member.name().value()));
  }

  /** Returns the certificates that have a key beside them, by the names of their files. */
  Map<String, CertificateWithKey> pairs() {
    Map<String, CertificateWithKey> pairs = new TreeMap<>();
    for (String name : files.keySet()) {
      boolean isLeaf =
          name.endsWith(".pem") && !name.endsWith("-key.pem") && !name.equals(CertificateFiles.CA);
      if (isLeaf && files.containsKey(CertificateFiles.keyOf(name))) {
        pairs.put(
            name, new CertificateWithKey(files.get(name), files.get(CertificateFiles.keyOf(name))));
      }
    }
    return pairs;
  }

  /** Returns the fingerprint of each certificate that the revision lacks, and that of its key. */
  List<String> newFingerprints() {
    List<String> fingerprints = new ArrayList<>();
    pairs()
        .forEach(
            (name, pair) -> {
              if (!revision.certificates().contains(pair.fingerprint())) {
                fingerprints.add(pair.fingerprint());
                fingerprints.add(KeyOrder.fingerprint(name, pair));
              }
            });
    return fingerprints;
  }

  /**
   * Returns the revision's list with the keys of its present certificates, which older programs
   * left out.
   */
  List<String> listWithKeys() {
    KeyOrder order = new KeyOrder(revision.certificates());
    for (Map.Entry<String, CertificateWithKey> pair : pairs().entrySet()) {
      String certificate = pair.getValue().fingerprint();
      if (revision.certificates().contains(certificate)) {
        order =
            order.withKeysOf(
                List.of(certificate, KeyOrder.fingerprint(pair.getKey(), pair.getValue())));
      }
    }
    return order.listed();
  }

  /** Returns false if the inventory is missing, as in a copy that was only partly written. */
  boolean isWhole() {
    return files.containsKey(ClusterSpec.FILE);
  }

  /** Returns true for a cluster.yml that no run has used here: a new one, or one from Git. */
  boolean hasOnlySettings() {
    return isWhole()
        && revision.equals(SeedRevision.NONE)
        && !files.containsKey(CertificateFiles.CA);
  }

  /**
   * Returns true if this copy takes that of the hosts as it is. Mere settings may be older than the
   * cluster.
   */
  boolean isToBeFetched() {
    return !isWhole() || hasOnlySettings();
  }

  ClusterSpec spec() {
    return ClusterFile.read(place + ": " + ClusterSpec.FILE, files.get(ClusterSpec.FILE));
  }

  /** Returns true if a file that all hosts have in common has changed since its revision. */
  boolean isChanged() {
    return !revision.matches(files);
  }

  /** Returns the files for which the owner has to decide, if both copies have changed them. */
  List<String> conflictsWith(SeedCopy other) {
    return SeedFile.names(file -> conflictsIn(file, other));
  }

  private boolean conflictsIn(SeedFile file, SeedCopy other) {
    Optional<Content> own = file(file.fileName());
    boolean differs = !own.equals(other.file(file.fileName()));
    return switch (file.onConflict()) {
      case REFUSE -> differs;
      case REFUSE_IF_SET -> differs && own.isPresent();
      case JOIN -> file == SeedFile.INVENTORY && !differsInMembersAlone(other.spec());
      case TAKE_VALID, FOLLOW_HISTORY, NONE -> false;
    };
  }

  /** Members with the same name or address must be equal. */
  private boolean differsInMembersAlone(ClusterSpec theirs) {
    ClusterSpec spec = spec();
    return spec.with(List.of()).equals(theirs.with(List.of()))
        && spec.members().stream()
            .allMatch(
                member ->
                    theirs.members().stream().filter(member::clashesWith).allMatch(member::equals));
  }
}
