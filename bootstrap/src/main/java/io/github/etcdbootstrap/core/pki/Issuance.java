package io.github.etcdbootstrap.core.pki;

import static io.github.etcdbootstrap.core.model.CertificateFiles.CA;
import static io.github.etcdbootstrap.core.model.CertificateFiles.keyOf;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.TimeFormat;
import java.security.KeyPair;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Issues the certificates that a seed lacks, and issues again those that no longer fit. A key is
 * written before its certificate and is never replaced, so a run that is interrupted leaves no
 * certificate with the wrong key.
 *
 * @param earlier what a certificate that is issued again is compared with
 * @param length how long new certificates are valid
 * @param log takes a line for each thing that was done
 */
public record Issuance(
    Folder seed,
    AuthorityFolder authority,
    Earlier earlier,
    Clock clock,
    Duration length,
    SeedLog log) {

  private static final Duration TOLERANCE = Duration.ofDays(1);

  /**
   * The past of a seed.
   *
   * @param inUse the folder with the certificates that hosts use, which is another one while a new
   *     CA waits
   * @param formerHosts returns the names and addresses of members that are gone or have moved, each
   *     with the reason
   */
  public record Earlier(SmallFiles inUse, Function<ClusterSpec, Map<String, String>> formerHosts) {}

  /**
   * Issues those of these certificates that are missing or no longer fit.
   *
   * @throws BadInput if the owner has to look at something first; nothing has been written then
   * @throws RefusedChange if a certificate is needed and the clock cannot be right; nothing has
   *     been written then
   */
  public void complete(ClusterSpec spec, List<Profile> profiles) {
    Optional<PemFile> ca = caCertificate();
    StagedPair.finishAll(seed, profiles);
    List<SeedPair> incomplete = incomplete(ca, spec, profiles);
    if (ca.isPresent() && incomplete.isEmpty()) {
      addCaCertificate(ca.get());
      return;
    }
    Instant now = IssuingClock.now(clock);
    Authority opened =
        ca.map(file -> open(file, spec, profiles).validAt(now))
            .orElseGet(() -> newAuthority(spec.cluster(), now));
    List<SeedPair> pairs = permittedPairs(spec, opened, incomplete, now);
    for (Problem found : underOtherNames(spec, pairs.stream().map(SeedPair::profile).toList())) {
      log.accept(
          "warning: %s. A new one is issued; to use yours, put it and its key in place of the new files"
              .formatted(found.cause()));
    }
    issue(spec, opened, pairs, false, now);
    if (!new StoreCertificate(seed).fitsAll(spec.members(), now)) {
      issueForStoresIfNeeded(spec, opened, false, now);
    }
  }

  /**
   * Issues the certificate for the stores of volumes.
   *
   * @throws BadInput if the CA's key cannot be used
   */
  public void issueForStores(ClusterSpec spec) {
    Instant now = IssuingClock.now(clock);
    issueForStores(spec, authority.open(caCertificate().orElseThrow()).validAt(now), false, now);
  }

  private void issueForStoresIfNeeded(
      ClusterSpec spec, Authority opened, boolean newKey, Instant now) {
    if (new StoreCertificate(earlier.inUse()).isNeeded()) {
      issueForStores(spec, opened, newKey, now);
    }
  }

  private void issueForStores(ClusterSpec spec, Authority opened, boolean newKey, Instant now) {
    StoreCertificate.issue(seed, spec, opened, Validity.of(now, length), newKey);
    log.note(
        SeedLog.Kind.FIRST_ISSUE,
        seed.nameOf(CertificateFiles.STORE) + ": issued, for the stores of volumes");
  }

  /** Opens the authority. Without its key, the seed itself may have what is needed. */
  private Authority open(PemFile ca, ClusterSpec spec, List<Profile> profiles) {
    if (!authority.hasKey()) {
      Optional<MisplacedCaKey> misplaced = MisplacedCaKey.in(seed);
      if (misplaced.isPresent()) {
        throw authority.keyBelongsHere(misplaced.get());
      }
      BadInput.throwIfAny(underOtherNames(spec, profiles));
    }
    return authority.open(ca);
  }

  /** Returns the members' missing certificates that the seed has under other names. */
  private List<Problem> underOtherNames(ClusterSpec spec, List<Profile> profiles) {
    return profiles.stream()
        .filter(profile -> profile.role() == Role.PEER && seed.read(profile.file()).isEmpty())
        .flatMap(
            profile ->
                spec.members().stream()
                    .filter(member -> profile.hosts().contains(member.address().value()))
                    .map(
                        member ->
                            new CertificateSearch(seed).inPlaceOf(profile.file(), spec, member)))
        .flatMap(Optional::stream)
        .distinct()
        .toList();
  }

  /**
   * Returns what {@link #complete} would issue, and why, one line each. Writes nothing.
   *
   * @throws BadInput where {@link #complete} would
   */
  public List<String> plan(ClusterSpec spec, List<Profile> profiles) {
    Optional<PemFile> ca = caCertificate();
    List<SeedPair> incomplete = incomplete(ca, spec, profiles);
    if (!incomplete.isEmpty()) {
      ca.ifPresent(file -> open(file, spec, profiles));
    }
    return incomplete.stream()
        .map(
            p ->
                seed.nameOf(p.profile().file())
                    + ": issue it, because it "
                    + p.reason().orElseThrow())
        .toList();
  }

  /**
   * Issues all of these certificates again, by the existing authority.
   *
   * @param newKeys true to replace their keys too
   * @return true if the CA certificate was renewed too
   * @throws BadInput where {@link #complete} would
   */
  public boolean renew(ClusterSpec spec, List<Profile> profiles, boolean newKeys) {
    Optional<PemFile> ca = caCertificate();
    if (ca.isEmpty()) {
      BadInput.throwIfAny(new CertificateSearch(seed).authority().stream().toList());
      throw new BadInput(seed.nameOf(CA) + " is missing", Seed.FETCH_CERTIFICATES);
    }
    StagedPair.finishAll(seed, profiles);
    List<SeedPair> existing = pairs(ca, spec, profiles);
    Instant now = IssuingClock.now(clock);
    Authority opened = renewed(open(ca.get(), spec, profiles), spec, now);
    List<SeedPair> pairs = permittedPairs(spec, opened, existing, now);
    boolean isRenewed = !opened.file().equals(ca.get());
    if (isRenewed) {
      replace(opened);
    }
    issue(spec, opened, pairs, newKeys, now);
    issueForStoresIfNeeded(spec, opened, newKeys, now);
    return isRenewed;
  }

  /** Issues these certificates again for new keys, and leaves the authority as it is. */
  public void replaceKeys(ClusterSpec spec, List<Profile> profiles) {
    PemFile ca = caCertificate().orElseThrow();
    StagedPair.finishAll(seed, profiles);
    Instant now = IssuingClock.now(clock);
    Authority opened = open(ca, spec, profiles).validAt(now);
    List<SeedPair> existing = pairs(Optional.of(ca), spec, profiles);
    issue(spec, opened, permittedPairs(spec, opened, existing, now), true, now);
  }

  /**
   * Returns the authority, with a renewed certificate if its own would expire in the first half of
   * the new validity, or if etcd refuses it. Otherwise it stays as it is, because hosts restart
   * etcd when it changes.
   */
  private Authority renewed(Authority opened, ClusterSpec spec, Instant now) {
    boolean isOnlyOne = opened.file().authorities().size() == 1;
    boolean isRefused = !opened.problems(options(spec, Role.PEER, now).forLatestPatch()).isEmpty();
    Instant halfTime = now.plus(length.dividedBy(2));
    return isOnlyOne
            && Authority.isSelfIssued(opened.certificate())
            && (isRefused || opened.end().isBefore(halfTime))
        ? opened.renewed(Validity.of(now, length))
        : opened.validAt(now);
  }

  /**
   * Returns the pairs, without host names that this authority may not certify.
   *
   * @throws BadInput if etcd would refuse what it issues
   */
  private static List<SeedPair> permittedPairs(
      ClusterSpec spec, Authority opened, List<SeedPair> pairs, Instant now) {
    BadInput.throwIfAny(opened.problems(options(spec, Role.PEER, now)));
    return pairs.stream().map(pair -> pair.with(opened.permitted(pair.profile()))).toList();
  }

  private void replace(Authority renewed) {
    authority.replace(renewed);
    seed.replace(CA, renewed.file().content(), Folder.Access.ALL);
    log.accept(
        seed.nameOf(CA)
            + ": the CA certificate, issued again for the same key; each host will restart etcd to"
            + " use it, one host at a time");
  }

  private void issue(
      ClusterSpec spec, Authority opened, List<SeedPair> pairs, boolean newKeys, Instant now) {
    Validity validity = Validity.of(now, length);
    authority.close();
    addCaCertificate(opened.file());
    // The old certificates show where a member was, so this comes before the first is replaced.
    Map<String, String> former = earlier.formerHosts().apply(spec);
    for (SeedPair pair : pairs) {
      Predecessor old = predecessor(spec, pair.profile(), former, opened);
      if (newKeys && pair.key().isPresent()) {
        replace(spec.cluster(), opened, pair, old, validity);
      } else {
        issue(spec.cluster(), opened, pair, old, validity);
      }
      for (String name : old.dropped()) {
        log.note(
            SeedLog.Kind.DROPPED_NAME,
            seed.nameOf(pair.profile().file()) + ": no longer covers " + name);
      }
    }
    if (opened.end().plus(TOLERANCE).isBefore(validity.to())) {
      log.accept(
          "%s: the CA certificate expires on %s, and so do the certificates issued now,"
                  .formatted(seed.nameOf(CA), TimeFormat.day(opened.end()))
              + " sooner than you asked for");
    }
  }

  private Predecessor predecessor(
      ClusterSpec spec, Profile profile, Map<String, String> former, Authority opened) {
    return seed.read(profile.file())
        .or(() -> earlier.inUse().read(profile.file()))
        .flatMap(PemFile::leaf)
        .map(old -> Predecessor.of(old, spec, profile, former, opened))
        .orElse(Predecessor.NONE);
  }

  private static VerifyOptions options(ClusterSpec spec, Role role, Instant now) {
    return VerifyOptions.of(spec, role, now, Certificates.Depth.FULL);
  }

  private List<SeedPair> incomplete(
      Optional<PemFile> ca, ClusterSpec spec, List<Profile> profiles) {
    return pairs(ca, spec, profiles).stream().filter(pair -> pair.reason().isPresent()).toList();
  }

  private List<SeedPair> pairs(Optional<PemFile> ca, ClusterSpec spec, List<Profile> profiles) {
    Instant now = clock.now();
    return profiles.stream()
        .map(p -> SeedPair.inspect(seed, ca, p, options(spec, p.role(), now).forLatestPatch()))
        .toList();
  }

  /**
   * Returns the CA certificate of the seed, which hosts trust already, or otherwise the one beside
   * the CA key.
   */
  private Optional<PemFile> caCertificate() {
    return PemFile.of(seed, CA).or(authority::certificate);
  }

  private Authority newAuthority(String cluster, Instant now) {
    Authority created = authority.create(cluster, Validity.of(now, length));
    log.accept("created a certificate authority, valid until " + TimeFormat.day(created.end()));
    return created;
  }

  private void addCaCertificate(PemFile ca) {
    if (seed.add(CA, ca.content(), Folder.Access.ALL)) {
      log.accept(seed.nameOf(CA) + ": the CA certificate");
    }
  }

  private void replace(
      String cluster, Authority opened, SeedPair existing, Predecessor old, Validity validity) {
    Profile profile = existing.profile();
    KeyPair pair = PrivateKeys.generate();
    Content certificate = opened.issue(cluster, profile, old, pair.getPublic(), validity);
    new StagedPair(seed, profile.file()).replace(certificate, PrivateKeys.pem(pair.getPrivate()));
    log.accept(
        seed.nameOf(profile.file())
            + ": issued again, for a new key"
            + existing.reason().map(reason -> ": it " + reason).orElse(""));
  }

  private void issue(
      String cluster, Authority opened, SeedPair pair, Predecessor old, Validity validity) {
    String file = pair.profile().file();
    PublicKey key = pair.key().orElseGet(() -> newKey(keyOf(file)));
    Content certificate = opened.issue(cluster, pair.profile(), old, key, validity);
    List<String> hosts = new ArrayList<>(pair.profile().hosts());
    hosts.addAll(old.texts());
    boolean isRenewed = seed.read(file).isPresent();
    if (isRenewed) {
      seed.replace(file, certificate, Folder.Access.ALL);
    } else {
      seed.add(file, certificate, Folder.Access.ALL);
    }
    log.note(
        isRenewed ? SeedLog.Kind.OTHER : SeedLog.Kind.FIRST_ISSUE,
        "%s: %s%s"
            .formatted(
                seed.nameOf(file),
                isRenewed
                    ? "issued again, for the same key: it "
                        + pair.reason().orElse("was to be renewed")
                    : "issued",
                hosts.isEmpty() ? "" : ", for " + String.join(", ", hosts)));
  }

  private PublicKey newKey(String file) {
    KeyPair pair = PrivateKeys.generate();
    AuthorityFolder.add(seed, file, PrivateKeys.pem(pair.getPrivate()), Folder.Access.OWNER_ALONE);
    return pair.getPublic();
  }
}
