package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SeedFile;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SeedKeys;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps the seed on this machine in step with the copies on its hosts, which another machine may
 * have changed. {@link SeedMerge} has the rules.
 */
public record SeedSync(OwnersFolder folder) {
  private static final List<String> MERGED =
      SeedFile.names(
          file -> file.isCommon() || file.onConflict() == SeedFile.OnConflict.TAKE_VALID);

  /**
   * Returns the changes on the hosts that this machine lacks.
   *
   * @throws BadInput if the seed was changed here too, or the hosts belong to two clusters
   */
  public NewerSeed newer(List<ReachedHost> hosts) {
    SeedCopy here = here();
    if (here.isToBeFetched()) {
      requireOneCluster(hosts);
    }
    List<ReachedHost> withCopy =
        hosts.stream().filter(this::isOfThisCluster).filter(host -> !sums(host).isEmpty()).toList();
    // The copies that do not differ count too where the majority decides.
    List<ReachedHost> asked =
        withCopy.stream().anyMatch(host -> hasOther(here, host)) ? withCopy : List.of();
    List<SeedCopy> copies =
        HostTasks.map(asked, host -> SeedCopy.onHost(host.label(), host.seedFiles()));
    if (here.hasOnlySettings()) {
      copies.forEach(copy -> requireSameName(here, copy));
    }
    boolean lacksBirth =
        !isBorn() && asked.stream().anyMatch(host -> host.report().birth().isPresent());
    SeedMerge.Merged merged =
        SeedMerge.of(
            here,
            copies,
            ClusterAnswers.of(hosts),
            folder
                .read(RecordedFiles.FILE)
                .flatMap(file -> RecordedFiles.read(file, here.revision())));
    return new NewerSeed(here, merged, asked, copies, lacksBirth);
  }

  /** A new cluster.yml with a wrong address must not take the seed of another cluster. */
  private static void requireSameName(SeedCopy here, SeedCopy copy) {
    Optional<ClusterSpec> theirs = copy.isWhole() ? Parse.unlessBad(copy::spec) : Optional.empty();
    if (theirs.isPresent() && !theirs.get().cluster().equals(here.spec().cluster())) {
      throw new BadInput(
          "%s belongs to another cluster (%s) than the cluster.yml in %s"
              .formatted(copy.place(), theirs.get().cluster(), here.place()),
          "correct `cluster` or the addresses in that file");
    }
  }

  private boolean isThere() {
    return folder.read(ClusterSpec.FILE).isPresent();
  }

  SeedCopy here() {
    Map<String, Content> files = new HashMap<>();
    // The keys of a seed that has been used also count if only its inventory is gone.
    boolean hasKeys = isThere() || folder.read(SeedRevision.FILE).isPresent();
    List<String> names = hasKeys ? folder.names() : SeedRevision.TEXTS;
    names.stream()
        .filter(SeedSync::isMerged)
        .forEach(name -> folder.read(name).ifPresent(content -> files.put(name, content)));
    SeedRevision noted =
        folder.read(SeedRevision.FILE).flatMap(SeedRevision::read).orElse(SeedRevision.NONE);
    List<String> marks = isThere() ? folder.asSeed().list(Seed.MARKS) : List.of();
    return new SeedCopy(
        folder.place(),
        noted,
        files,
        marks.stream().flatMap(name -> Mark.of(name, Optional.empty()).stream()).toList());
  }

  /** Programs that synchronize folders may keep extra copies, whose names have spaces. */
  private static boolean isMerged(String name) {
    return MERGED.contains(name) || name.matches("[A-Za-z0-9][A-Za-z0-9.-]*\\.pem");
  }

  /** Returns the checksums of the files in a host's copy, by their names. */
  private static Map<String, Sha256> sums(ReachedHost host) {
    Map<String, Sha256> sums = new HashMap<>();
    host.report()
        .sums()
        .forEach(
            (path, sum) -> {
              if (path.parent().equals(Layout.PRIVATE_SEED)) {
                sums.put(path.name(), sum);
              }
            });
    return sums;
  }

  /**
   * Returns true if the host has another revision, or a file that the owner's own changes do not
   * explain. The checksums in its report show that without reading the files.
   */
  private boolean hasOther(SeedCopy here, ReachedHost host) {
    if (here.isToBeFetched() || !isBorn()) {
      return true;
    }
    boolean isEditedHere = here.isChanged();
    Predicate<String> counts =
        name ->
            isMerged(name)
                && !(isEditedHere
                    && SeedRevision.TEXTS.contains(name)
                    && here.file(name).isPresent());
    return !host.report().revision().orElse(SeedRevision.NONE).equals(here.revision())
        || !hasFilesOf(here, host, counts);
  }

  /**
   * Returns true if this machine has the same certificates as the host. The list of trusted
   * authorities is not compared.
   */
  boolean haveCertificatesOf(ReachedHost host) {
    return hasFilesOf(
        here(), host, name -> name.endsWith(".pem") && !name.equals(CertificateFiles.CA));
  }

  private static boolean hasFilesOf(SeedCopy here, ReachedHost host, Predicate<String> counts) {
    return sums(host).entrySet().stream()
        .filter(file -> counts.test(file.getKey()))
        .allMatch(
            file ->
                here.file(file.getKey()).map(Content::sum).equals(Optional.of(file.getValue())));
  }

  /** Returns true if the seed here has a birth, even if it was given up. */
  private boolean isBorn() {
    return folder.read(Birth.FILE).isPresent()
        || folder.names().stream().anyMatch(Birth::isEarlierFile);
  }

  /** Returns false for a host of another cluster, which a later check reports. */
  private boolean isOfThisCluster(ReachedHost host) {
    if (!isThere()) {
      return true;
    } else if (!isBorn()) {
      Optional<Sha256> own = folder.read(CertificateFiles.CA).map(Content::sum);
      return own.isEmpty() || own.get().equals(sums(host).get(CertificateFiles.CA));
    }
    return births(host).stream().anyMatch(new MembershipHistory(folder.asSeed())::knows);
  }

  private static Set<String> births(ReachedHost host) {
    Set<String> tokens = new HashSet<>(host.report().tokens());
    tokens.addAll(host.report().givenUpTokens());
    return tokens;
  }

  /** Without a seed on this machine, the hosts must all belong to the same cluster. */
  private void requireOneCluster(List<ReachedHost> hosts) {
    List<ReachedHost> born = hosts.stream().filter(host -> !births(host).isEmpty()).toList();
    for (ReachedHost host : born) {
      if (Collections.disjoint(births(host), births(born.get(0)))) {
        throw new BadInput(
            "%s and %s belong to different clusters".formatted(born.get(0).login(), host.login()),
            "name the hosts of one cluster only, and use a separate folder for each cluster:"
                + " --seed FOLDER");
      }
    }
  }

  /**
   * Records a new revision if the seed has changed, before it is copied to the hosts. Returns
   * whether it has.
   */
  public boolean recordRevision() {
    SeedCopy here = here();
    SeedRevision next = here.revision().next(here.files(), here.newFingerprints());
    if (next.equals(here.revision())) {
      recordFiles(here);
      return false;
    }
    write(next);
    return true;
  }

  /**
   * Lists the present certificates and keys in the revision of an older program, so that the next
   * `up` can tell them from those that are about to be issued.
   */
  public void recordCertificates() {
    SeedCopy here = here();
    SeedRevision revision = here.revision();
    List<String> listed =
        revision.certificates().isEmpty() ? here.newFingerprints() : here.listWithKeys();
    if (!revision.equals(SeedRevision.NONE) && !listed.equals(revision.certificates())) {
      write(new SeedRevision(revision.number(), revision.checksum(), listed));
    }
  }

  void write(SeedRevision revision) {
    Content file = SeedKeys.keepingOthers(folder, SeedRevision.FILE, revision.toContent());
    folder.update(SeedRevision.FILE, file, Folder.Access.ALL);
    recordFiles(here());
  }

  private void recordFiles(SeedCopy here) {
    RecordedFiles.of(here)
        .ifPresent(record -> folder.update(RecordedFiles.FILE, record, Folder.Access.OWNER_ALONE));
  }
}
