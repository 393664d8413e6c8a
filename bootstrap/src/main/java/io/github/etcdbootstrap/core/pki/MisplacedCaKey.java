package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Shell;
import java.security.cert.X509Certificate;
import java.util.Optional;

/**
 * A CA's key in a seed, where cfssl leaves it. Anybody who reads it there can issue certificates.
 *
 * @param file its full name
 */
public record MisplacedCaKey(String file) {
  private static final String KEY = CertificateFiles.keyOf(CertificateFiles.CA);

  /** Looks only at the names, which is cheap enough for each run on a Pi. */
  public static Optional<MisplacedCaKey> byName(SmallFiles seed) {
    return seed.names().stream()
        .filter(KEY::equals)
        .findFirst()
        .map(name -> new MisplacedCaKey(seed.nameOf(name)));
  }

  /** Also finds the key under another name. */
  public static Optional<MisplacedCaKey> in(SmallFiles seed) {
    Optional<MisplacedCaKey> named = byName(seed);
    if (named.isPresent()) {
      return named;
    }
    Optional<X509Certificate> ca =
        Parse.unlessBad(() -> PemFile.of(seed, CertificateFiles.CA).map(PemFile::leaf))
            .orElse(Optional.empty());
    return ca.flatMap(new CertificateSearch(seed)::keyFile)
        .map(name -> new MisplacedCaKey(seed.nameOf(name)));
  }

  public String warningOnPi() {
    return cause() + "; move it to a private folder on your own machine";
  }

  /**
   * Returns the problem, with a command that overwrites nothing.
   *
   * @param keys the folder in which the CA's key is expected
   */
  public Problem problem(Folder keys) {
    Folder target = keys.onOwnDisk();
    String name = KEY;
    for (int number = 2; target.names().contains(name); number++) {
      name = "ca-%d-key.pem".formatted(number);
    }
    String folder = Shell.quote(target.place());
    String option =
        target.place().equals(keys.place())
            ? ""
            : ", and add --ca-dir %s from then on".formatted(folder);
    return new Problem(
        cause(),
        "move it out first%s: mkdir -p %s && chmod 700 %2$s && mv -n %s %s"
            .formatted(option, folder, Shell.quote(file), Shell.quote(target.nameOf(name))));
  }

  private String cause() {
    return file + " is the CA's key, which must not be in the seed: that is copied to hosts";
  }
}
