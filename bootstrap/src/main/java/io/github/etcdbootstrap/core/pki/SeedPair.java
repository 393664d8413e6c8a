package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.TimeFormat;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A certificate and its key in a seed, compared with what they should be.
 *
 * @param profile the contents that the certificate should have
 * @param key the existing public key; empty if a key must be created
 * @param reason why the certificate must be issued, to follow `it`; empty if it is as it should be
 */
record SeedPair(Profile profile, Optional<PublicKey> key, Optional<String> reason) {
  /**
   * Returns the pair as it is in the seed.
   *
   * @throws BadInput if the owner has to look at something first: none of the owner's files is ever
   *     replaced
   */
  static SeedPair inspect(
      Folder seed, Optional<PemFile> ca, Profile profile, VerifyOptions options) {
    Optional<PemFile> certificate = PemFile.of(seed, profile.file());
    String keyName = CertificateFiles.keyOf(profile.file());
    Optional<PemFile> key = PemFile.of(seed, keyName);
    if (certificate.isEmpty()) {
      Optional<PublicKey> publicKey = key.map(file -> PrivateKeys.publicKey(file, file.key()));
      return new SeedPair(profile, publicKey, Optional.of("was missing"));
    }
    PemFile file = certificate.get();
    List<X509Certificate> certificates = file.certificates();
    X509Certificate leaf = certificates.get(0);
    if (key.isEmpty()) {
      BadInput.throwIfAny(new CertificateSearch(seed).key(keyName, leaf).stream().toList());
      throw new BadInput(
          file.name() + ": exists without its key",
          "copy %s there, or move the certificate away, then run again"
              .formatted(seed.nameOf(keyName)));
    }
    PemFile keyFile = key.get();
    if (!PrivateKeys.match(keyFile.key(), leaf.getPublicKey())) {
      throw new BadInput(
          keyFile.name() + " is not the key of " + file.name(),
          "put the right one there, or move both away, then run again");
    }
    PemFile caFile =
        ca.orElseThrow(
            () ->
                new BadInput(
                    "%s is missing, but %s exists"
                        .formatted(seed.nameOf(CertificateFiles.CA), file.name()),
                    "copy the ca.pem that belongs to it there, or move it away, then run again"));
    List<Chain.Link> own = Chain.Link.of(file.name(), certificates);
    List<Chain.Link> authorities = Chain.Link.of(caFile.name(), caFile.authorities());
    List<String> faults =
        faults(profile, own.get(0), Chain.of(own, authorities, options).findings(), options.now());
    return new SeedPair(
        profile,
        Optional.of(leaf.getPublicKey()),
        Optional.of(String.join("; ", faults)).filter(reason -> !reason.isEmpty()));
  }

  /**
   * Returns the faults of the certificate itself. A new certificate does not help against those of
   * its authority.
   */
  private static List<String> faults(
      Profile profile, Chain.Link leaf, List<CertificateFinding> findings, Instant now) {
    SubjectNames names = SubjectNames.of(leaf.certificate());
    List<String> missing = profile.required().stream().filter(host -> !names.covers(host)).toList();
    List<String> faults = new ArrayList<>();
    if (!missing.isEmpty()) {
      faults.add("did not cover " + String.join(", ", missing));
    }
    for (CertificateFinding found : findings) {
      if (found.kind() == CertificateFinding.Kind.UNTRUSTED) {
        throw new BadInput(List.of(found.problem()));
      }
      if (found.isFaultOf(leaf.file())) {
        faults.add(found.text());
      }
    }
    Instant end = leaf.certificate().getNotAfter().toInstant();
    if (now.isAfter(end)) {
      faults.add("expired on " + TimeFormat.day(end));
    }
    return faults;
  }

  /** Returns this pair with a profile that its authority may certify. */
  SeedPair with(Profile permitted) {
    return new SeedPair(permitted, key, reason);
  }
}
