package io.github.etcdbootstrap.owner.seed;

import io.github.etcdbootstrap.core.conf.TemplateLint;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.pki.AuthorityFolder;
import io.github.etcdbootstrap.core.pki.PackedFile;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files that the owner has put into a seed. Every command checks them before it issues
 * certificates.
 *
 * @param authority the folder with the CA key, outside the seed
 */
record ImportedFiles(OwnersFolder folder, OwnersFolder authority) {
  private static final Pattern CERTIFICATE =
      Pattern.compile("(?i)[^.].*\\.(pem|crt|cer|cert|der)(\\.txt)?");

  /**
   * Checks that hosts can use these files, so that no new ones are created in their place.
   *
   * @throws BadInput naming each file with a wrong format or name
   */
  void requireGood(ClusterSpec spec) {
    TemplateLint.of(folder, spec);
    refuseSecondAuthority(spec);
    BadInput.throwIfAny(
        PackedFile.in(folder).stream()
            .map(file -> file.stem().toLowerCase(Locale.ROOT))
            .filter(stem -> isMemberCertificate(spec, stem) && folder.read(stem + ".pem").isEmpty())
            .flatMap(stem -> PackedFile.inPlaceOf(folder, stem + ".pem").stream())
            .toList());
  }

  /**
   * Refuses to create a second authority beside the owner's: hosts that trust one would not trust
   * the other's certificates.
   */
  private void refuseSecondAuthority(ClusterSpec spec) {
    if (folder.read(CertificateFiles.CA).isPresent()
        || authority.read(CertificateFiles.CA).isPresent()) {
      return;
    }
    Set<Problem> problems = new LinkedHashSet<>();
    for (OwnersFolder place : List.of(folder, authority)) {
      authorities(place).forEach(problems::add);
      PackedFile.in(place).stream()
          .filter(file -> !isMemberCertificate(spec, file.stem().toLowerCase(Locale.ROOT)))
          .forEach(file -> problems.add(file.unconvertedAuthority(folder, authority)));
    }
    BadInput.throwIfAny(problems);
  }

  private static boolean isMemberCertificate(ClusterSpec spec, String stem) {
    String name = stem.replaceFirst("-server$", "");
    return Set.of("server", "client").contains(name)
        || spec.members().stream().anyMatch(member -> member.name().matchesHostname(name));
  }

  /** Returns a problem for each CA certificate that is not called ca.pem. */
  private static Stream<Problem> authorities(OwnersFolder place) {
    return place.names().stream()
        .filter(CERTIFICATE.asMatchPredicate())
        .filter(name -> !Seed.isForVolumeStore(place, name))
        .filter(name -> place.read(name).filter(AuthorityFolder::isAuthority).isPresent())
        .map(place::nameOf)
        .map(
            name ->
                new Problem(
                    name + " is a CA certificate, and there is no ca.pem",
                    "rename it to ca.pem, put its key into the folder of --ca-dir as ca-key.pem,"
                        + " then run again; or move it away to create a new CA"));
  }
}
