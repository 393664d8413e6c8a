package io.github.etcdbootstrap.owner.seed;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Endpoints;
import io.github.etcdbootstrap.core.model.HostPlacement;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.pki.AuthorityFolder;
import io.github.etcdbootstrap.core.pki.CertificateCheck;
import io.github.etcdbootstrap.core.pki.HostCertificates;
import io.github.etcdbootstrap.core.pki.Issuance;
import io.github.etcdbootstrap.core.pki.IssuingClock;
import io.github.etcdbootstrap.core.pki.Passphrase;
import io.github.etcdbootstrap.core.pki.PemFile;
import io.github.etcdbootstrap.core.pki.Profile;
import io.github.etcdbootstrap.core.pki.SeedLog;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.seed.FolderLock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SeedCertificates;
import io.github.etcdbootstrap.core.seed.SeedNotHere;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Remedy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Creates what a seed lacks: cluster.yml, the certificates of all members, and the birth. Existing
 * files stay, so running it again completes a seed after an interruption.
 *
 * @param authority the folder with the CA key, outside the seed
 * @param length how long new certificates are valid
 * @param log takes a line for each thing that was done
 * @param birth creates the birth
 */
public record SeedMaker(
    OwnersFolder folder,
    OwnersFolder authority,
    Passphrase passphrase,
    Duration length,
    Clock clock,
    SeedLog log,
    SeedBirth birth) {
  public static final Duration TEN_YEARS = Duration.ofDays(3653);

  public SeedMaker {
    folder = folder.withOnlySettingsInGit();
    authority = authority.withNothingInGit();
  }

  public SeedMaker(
      OwnersFolder folder,
      OwnersFolder authority,
      Passphrase passphrase,
      Duration length,
      Clock clock,
      SeedLog log) {
    this(folder, authority, passphrase, length, clock, log, new SeedBirth(folder, clock, log));
  }

  /**
   * Returns a maker that prints nothing, uses no passphrase, and issues certificates for ten years.
   */
  public static SeedMaker quiet(OwnersFolder folder, OwnersFolder authority, Clock clock) {
    return new SeedMaker(folder, authority, Passphrase.NONE, TEN_YEARS, clock, (kind, line) -> {});
  }

  /**
   * Creates what is missing.
   *
   * @param clusterYml used if the folder has no cluster.yml
   * @throws BadInput if an existing file has a fault; nothing has been written then
   * @throws RefusedChange if a certificate is needed and the clock is wrong; nothing has been
   *     written then
   */
  public ClusterSpec make(Optional<Content> clusterYml) {
    return make(clusterYml, (spec, member) -> true);
  }

  /**
   * Creates what is missing for some members; the others have their certificates already.
   *
   * @param isFor true for the members that need them
   */
  public ClusterSpec make(Optional<Content> clusterYml, BiPredicate<ClusterSpec, Member> isFor) {
    requireApart();
    Optional<Content> existing = folder.read(ClusterSpec.FILE);
    Content inventory =
        existing
            .or(() -> clusterYml)
            .orElseThrow(
                () ->
                    new BadInput(
                        missingInventory(),
                        "describe the cluster: --cluster NAME --member NAME=ADDRESS"));
    ClusterSpec spec = read(inventory);
    clusterYml.map(this::read).filter(other -> !other.equals(spec)).ifPresent(this::refuseOther);
    if (existing.isEmpty()) {
      IssuingClock.now(clock);
    }
    importedFiles().requireGood(spec);
    folder.make(Folder.Access.ALL);
    if (!authority.names().isEmpty()) {
      // The owner may have made this folder, without a `.gitignore`.
      authority.make(Folder.Access.ALL);
    }
    boolean mayRun = folder.names().stream().anyMatch(name -> name.endsWith(".pem"));
    FolderLock lock = folder.lock();
    try (lock) {
      complete(spec, members(spec, isFor));
      if (existing.isEmpty()) {
        birth.create(spec);
        folder.add(ClusterSpec.FILE, inventory, Folder.Access.ALL);
        log.accept(folder.nameOf(ClusterSpec.FILE) + ": the members and settings");
      } else if (!birth.exists()) {
        birth.createUnless(mayRun, spec);
      } else {
        birth.warnAboutLaterMembers(spec);
      }
    }
    return spec;
  }

  /**
   * Creates the certificates of new members, before the inventory lists them.
   *
   * @param spec the inventory with these members
   * @throws BadInput if that fails, for example because the CA's key is missing
   */
  public void issueFor(ClusterSpec spec, BiPredicate<ClusterSpec, Member> isNew) {
    requireApart();
    importedFiles().requireGood(spec);
    FolderLock lock = folder.lock();
    try (lock) {
      complete(spec, members(spec, isNew));
    }
  }

  private void complete(ClusterSpec spec, List<Member> members) {
    issuance().complete(spec, profiles(spec, members));
    requireGood(spec, members);
  }

  /**
   * Returns what {@link #make} would issue for an existing seed, one line each. Writes nothing.
   *
   * @throws BadInput where {@link #make} would
   */
  public List<String> plan(ClusterSpec spec, BiPredicate<ClusterSpec, Member> isFor) {
    requireApart();
    importedFiles().requireGood(spec);
    List<Member> members = members(spec, isFor);
    List<String> missing = issuanceForPlan(folder).plan(spec, profiles(spec, members));
    if (missing.isEmpty()) {
      requireGood(spec, members);
    }
    return missing;
  }

  private static List<Member> members(ClusterSpec spec, BiPredicate<ClusterSpec, Member> isFor) {
    return spec.members().stream().filter(member -> isFor.test(spec, member)).toList();
  }

  public String authorityPlace() {
    return authority.place();
  }

  /**
   * Issues all certificates again.
   *
   * @param newKeys true to replace their keys too
   * @return true if the CA certificate was renewed too, for which hosts restart etcd
   * @throws BadInput if an existing file has a fault; nothing has been written then
   */
  public boolean renew(boolean newKeys) {
    ClusterSpec spec = existingSpec();
    FolderLock lock = folder.lock();
    try (lock) {
      boolean isAuthorityRenewed = issuance().renew(spec, profiles(spec, spec.members()), newKeys);
      requireGood(spec, spec.members());
      return isAuthorityRenewed;
    }
  }

  /**
   * Replaces the keys that only this member has, so that a new card does not get those of the old
   * one. Does nothing where the CA's key is not here, or needs a passphrase.
   */
  public void replaceKeys(Member member) {
    // After a lockout on another machine, the key here is that of the old CA.
    Content trusted = folder.read(CertificateFiles.CA).orElse(Content.of(""));
    boolean canIssue =
        AuthorityFolder.hasPlainKey(authority, new PemFile(CertificateFiles.CA, trusted));
    if (!canIssue || next().state().isPresent()) {
      return;
    }
    ClusterSpec spec = existingSpec();
    FolderLock lock = folder.lock();
    try (lock) {
      Set<String> shared = new LinkedHashSet<>(Set.of(CertificateFiles.CLIENT));
      spec.members().stream()
          .filter(other -> !other.equals(member))
          .map(other -> SeedCertificates.toCreate(folder.asSeed(), spec, other.name()))
          .forEach(files -> shared.addAll(files.withKeys()));
      List<Profile> own =
          profiles(spec, List.of(member)).stream()
              .filter(profile -> !shared.contains(profile.file()))
              .filter(profile -> folder.read(profile.file()).isPresent())
              .toList();
      issuance().replaceKeys(spec, own);
    }
  }

  /** Returns whether the CA's key is here, and can be used without a question. */
  public boolean canIssueUnasked() {
    Optional<Content> key = next().issuing().read(CertificateFiles.keyOf(CertificateFiles.CA));
    return key.isPresent() && (passphrase.isKnown() || !AuthorityFolder.isEncrypted(key.get()));
  }

  /**
   * Issues the certificate for the stores of volumes.
   *
   * @throws BadInput if the CA's key cannot be used
   */
  public void issueForStores() {
    ClusterSpec spec = existingSpec();
    FolderLock lock = folder.lock();
    try (lock) {
      issuance().issueForStores(spec);
    }
  }

  /** Returns the CA that is to replace the seed's, if there is one. */
  public CaRotation next() {
    return new CaRotation(folder, authority);
  }

  /**
   * Creates a new CA, and all certificates of this seed with it. Existing files stay, also if the
   * owner made them.
   *
   * @throws BadInput if an existing file has a fault
   */
  public void makeNext() {
    ClusterSpec spec = existingSpec();
    FolderLock lock = folder.lock();
    try (lock) {
      CaRotation next = next();
      SeedMaker maker =
          new SeedMaker(next.waiting(), next.keyFolder(), passphrase, length, clock, log);
      maker.importedFiles().requireGood(spec);
      next.waiting().make(Folder.Access.ALL);
      next.nameAsInSeed(spec);
      maker.issuance(folder).complete(spec, profiles(spec, spec.members()));
      maker.requireGood(spec, spec.members());
    }
  }

  private Issuance issuance() {
    return issuance(folder);
  }

  /**
   * @param inUse the seed with the certificates that are being replaced
   */
  private Issuance issuance(OwnersFolder inUse) {
    folder.removeLeftovers();
    authority.removeLeftovers();
    return issuanceForPlan(inUse);
  }

  private Issuance issuanceForPlan(OwnersFolder inUse) {
    AuthorityFolder issuing = new AuthorityFolder(next().issuing(), passphrase);
    Seed seed = inUse.asSeed();
    Issuance.Earlier earlier = new Issuance.Earlier(seed, spec -> FormerHosts.of(seed, spec));
    return new Issuance(folder, issuing, earlier, clock, length, log);
  }

  private ImportedFiles importedFiles() {
    return new ImportedFiles(folder, authority);
  }

  private void requireApart() {
    if (folder.holds(authority) || authority.holds(folder)) {
      throw new BadInput(
          authority.place() + " is inside the seed, or the seed is inside it",
          "leave --ca-dir out, or name a folder outside the seed: the CA key must not be copied to hosts");
    }
  }

  /** Checks the certificates as a run on each of these hosts would. */
  private void requireGood(ClusterSpec spec, List<Member> members) {
    BadInput.throwIfAny(
        check(spec, members, Certificates.Depth.FULL)
            .flatMap(verdict -> verdict.problems().stream())
            .distinct()
            .toList());
  }

  /** Names the certificates that expire soon. */
  public List<Remedy> expiring(ClusterSpec spec) {
    // Those of a member that is off may be only on its card.
    List<Member> known =
        spec.members().stream()
            .filter(
                member ->
                    Parse.unlessBad(() -> SeedCertificates.of(folder.asSeed(), spec, member.name()))
                        .isPresent())
            .toList();
    return check(spec, known, Certificates.Depth.UNCHANGED)
        .flatMap(verdict -> verdict.expiring().stream())
        .distinct()
        .toList();
  }

  private Stream<Certificates.Verdict> check(
      ClusterSpec spec, List<Member> members, Certificates.Depth depth) {
    Seed seed = folder.asSeed();
    CertificateCheck check = new CertificateCheck(seed, clock);
    return members.stream()
        .map(
            self -> {
              CertificateFiles files = SeedCertificates.of(seed, spec, self.name());
              Endpoints endpoints =
                  SeedCertificates.endpoints(seed, spec, self, files, HostPlacement.MACHINE);
              return check.check(new HostCertificates(spec, self, endpoints, files), depth);
            });
  }

  private ClusterSpec read(Content inventory) {
    return ClusterFile.read(folder.nameOf(ClusterSpec.FILE), inventory);
  }

  /**
   * Returns the inventory of an existing seed, after checking that certificates can be issued for
   * it.
   */
  private ClusterSpec existingSpec() {
    IssuingClock.now(clock);
    requireApart();
    ClusterSpec spec =
        folder
            .read(ClusterSpec.FILE)
            .map(this::read)
            .orElseThrow(() -> new SeedNotHere(missingInventory(), SeedNotHere.remedy()));
    importedFiles().requireGood(spec);
    return spec;
  }

  private String missingInventory() {
    return folder.nameOf(ClusterSpec.FILE) + " is missing";
  }

  private void refuseOther(ClusterSpec other) {
    throw new BadInput(
        folder.nameOf(ClusterSpec.FILE) + ": already exists, and differs from these options",
        "edit it, then run again without these options");
  }

  private List<Profile> profiles(ClusterSpec spec, List<Member> selected) {
    Seed seed = folder.asSeed();
    List<Profile> profiles = new ArrayList<>();
    Map<String, List<Member>> servers = new LinkedHashMap<>();
    for (Member member : spec.members()) {
      CertificateFiles files = SeedCertificates.toCreate(seed, spec, member.name());
      if (selected.contains(member)) {
        profiles.add(Profile.peer(files.peer(), spec, member));
      }
      servers.computeIfAbsent(files.server(), file -> new ArrayList<>()).add(member);
    }
    // One server certificate may be for all members.
    servers.forEach(
        (file, members) -> {
          if (!Collections.disjoint(members, selected)) {
            profiles.add(Profile.server(file, spec, members));
          }
        });
    profiles.add(Profile.client());
    return profiles;
  }
}
