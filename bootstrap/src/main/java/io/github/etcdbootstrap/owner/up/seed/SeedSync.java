package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SeedKeys;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.host.ListedMembers;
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
  /**
   * Returns the changes on the hosts that this machine lacks.
   *
   * @throws BadInput if the seed was changed here too, or the hosts belong to two clusters
   */
  public NewerSeed newer(List<ReachedHost> hosts) {
    requireOneCluster(hosts);
    SeedCopy here = here();
    List<ReachedHost> others =
        hosts.stream().filter(this::isOfThisCluster).filter(host -> hasOther(here, host)).toList();
    List<SeedCopy> copies =
        HostTasks.map(others, host -> new SeedCopy(host.label(), revision(host), host.seedFiles()));
    return new NewerSeed(this, here, SeedMerge.of(here, copies, listed(hosts)), others, copies);
  }

  private boolean isThere() {
    return folder.read(ClusterSpec.FILE).isPresent();
  }

  SeedCopy here() {
    Map<String, Content> files = new HashMap<>();
    List<String> names = isThere() ? folder.names() : SeedRevision.TEXTS;
    // Programs that synchronize folders may keep extra copies, whose names have spaces.
    names.stream()
        .filter(
            n ->
                SeedRevision.TEXTS.contains(n)
                    || n.equals(Seed.K3S_TOKEN)
                    || n.matches("[A-Za-z0-9][A-Za-z0-9.-]*\\.pem"))
        .forEach(name -> folder.read(name).ifPresent(content -> files.put(name, content)));
    SeedRevision noted =
        folder.read(SeedRevision.FILE).flatMap(SeedRevision::read).orElse(SeedRevision.NONE);
    return new SeedCopy(folder.place(), noted, files);
  }

  private static SeedRevision revision(ReachedHost host) {
    return host.report().revision().orElse(SeedRevision.NONE);
  }

  /**
   * Returns true if the host has another revision, or a certificate that is not here. The checksums
   * in its report show that without reading the files.
   */
  private boolean hasOther(SeedCopy here, ReachedHost host) {
    Map<HostPath, Sha256> sums = host.report().sums();
    boolean hasSeed = sums.containsKey(Layout.PRIVATE_SEED.child(ClusterSpec.FILE));
    return hasSeed && !revision(host).equals(here.revision())
        || hasSeed && !(here.isWhole() && isBorn())
        || !hasCertificatesOf(here, host);
  }

  /**
   * Returns true if this machine has the same certificates as the host. The list of trusted
   * authorities is not compared.
   */
  boolean haveCertificatesOf(ReachedHost host) {
    return hasCertificatesOf(here(), host);
  }

  private static boolean hasCertificatesOf(SeedCopy here, ReachedHost host) {
    return host.report().sums().entrySet().stream()
        .filter(file -> file.getKey().parent().equals(Layout.PRIVATE_SEED))
        .filter(file -> file.getKey().name().endsWith(".pem"))
        .filter(file -> !file.getKey().name().equals(CertificateFiles.CA))
        .allMatch(file -> file.getValue().equals(sum(here, file.getKey().name())));
  }

  private static Sha256 sum(SeedCopy copy, String name) {
    return copy.files().getOrDefault(name, Content.of("")).sum();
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
      Sha256 theirs = host.report().sums().get(Layout.PRIVATE_SEED.child(CertificateFiles.CA));
      return own.isEmpty() || own.get().equals(theirs);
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
    for (ReachedHost host : isThere() ? List.<ReachedHost>of() : born) {
      if (Collections.disjoint(births(host), births(born.get(0)))) {
        throw new BadInput(
            "%s and %s belong to different clusters".formatted(born.get(0).login(), host.login()),
            "name the hosts of one cluster only, and use a separate folder for each cluster:"
                + " --seed FOLDER");
      }
    }
  }

  /**
   * Returns a predicate for members that the cluster lists. It accepts all if the cluster cannot be
   * asked.
   */
  private static Predicate<Member> listed(List<ReachedHost> hosts) {
    return member -> {
      ListedMembers listed = ListedMembers.of(hosts);
      return !listed.areKnown() || listed.has(member);
    };
  }

  /**
   * The changes on the hosts that this machine lacks.
   *
   * @param merged the seed that this machine should have
   * @param hosts the hosts whose copy differs
   * @param hostCopies their copies, in the same order
   */
  public record NewerSeed(
      SeedSync sync,
      SeedCopy here,
      SeedCopy merged,
      List<ReachedHost> hosts,
      List<SeedCopy> hostCopies) {
    public boolean isEmpty() {
      return merged.equals(here)
          && (sync.isBorn() || hosts.stream().noneMatch(h -> h.report().birth().isPresent()));
    }

    /** Returns the merged inventory; empty if neither this machine nor a host has one. */
    public Optional<ClusterSpec> spec() {
      return merged.isWhole() ? Optional.of(merged.spec()) : Optional.empty();
    }

    /** Returns the message for the owner. */
    @Override
    public String toString() {
      return hostCopies.stream()
          .filter(copy -> copy.revision().equals(merged.revision()))
          .findFirst()
          .filter(copy -> !copy.revision().equals(here.revision()))
          .map(copy -> "Copying the newer seed from %s to this machine".formatted(copy.place()))
          .orElse("Copying missing files of the seed from the hosts to this machine");
    }

    public void apply() {
      sync.folder.make(Folder.Access.ALL);
      if (!sync.isThere()) {
        new SpareCards(sync.folder).noteSeedFromPis();
      }
      MembershipHistory records = new MembershipHistory(sync.folder.asSeed());
      hostCopies.forEach(copy -> records.add(copy.files()));
      records.restoredBirth(hosts).ifPresent(records::adopt);
      here.files().keySet().stream()
          .filter(name -> !merged.files().containsKey(name))
          .forEach(sync.folder::remove);
      merged.files().forEach(sync::write);
      // The revision comes last. If this is interrupted, the seed counts as changed by hand, and is
      // merged again.
      sync.write(merged.revision());
    }
  }

  private void write(SeedRevision revision) {
    write(
        SeedRevision.FILE, SeedKeys.keepingOthers(folder, SeedRevision.FILE, revision.toContent()));
  }

  private void write(String name, Content content) {
    folder.update(
        name, content, Seed.isSecret(name) ? Folder.Access.OWNER_ALONE : Folder.Access.ALL);
  }

  /**
   * Records a new revision if the seed has changed, before it is copied to the hosts. Returns
   * whether it has.
   */
  public boolean recordRevision() {
    SeedCopy here = here();
    if (here.isChanged()) {
      write(here.revision().next(here.files()));
    }
    return here.isChanged();
  }
}
