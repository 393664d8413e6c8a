package io.github.etcdbootstrap.core.pki;

import static io.github.etcdbootstrap.core.model.CertificateFiles.CA;
import static io.github.etcdbootstrap.core.model.CertificateFiles.keyOf;

import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A certificate file as Windows and browsers export it, usually with its key inside (PKCS#12 or
 * PKCS#7). Etcd reads only PEM. This program does not ask for the password of such a file; it names
 * the openssl command that converts it.
 *
 * @param folder the folder that holds it
 * @param name such as `x-k3s-m-1.pfx`
 */
public record PackedFile(SmallFiles folder, String name) {
  private static final Pattern NAME = Pattern.compile("(?i)[^.].*\\.(pfx|p12|p7b|p7c)");

  /** Returns all such files in a folder. */
  public static List<PackedFile> in(SmallFiles folder) {
    return folder.names().stream()
        .filter(NAME.asMatchPredicate())
        .map(name -> new PackedFile(folder, name))
        .toList();
  }

  /**
   * Returns the problem that such a file exists where {@code pem}, a certificate or its key, is
   * missing.
   */
  public static Optional<Problem> inPlaceOf(SmallFiles folder, String pem) {
    String stem = pem.replaceFirst("(-key)?\\.pem$", "");
    return in(folder).stream()
        .filter(file -> file.stem().equalsIgnoreCase(stem))
        .findFirst()
        .map(
            file ->
                new Problem(
                    "%s is missing, but %s exists".formatted(folder.nameOf(pem), file.name),
                    "convert it: cd %s; %s"
                        .formatted(
                            Shell.quote(folder.nameOf(pem).replaceFirst("/[^/]*$", "")),
                            file.toPem(pem))));
  }

  /** Returns the name without its extension. */
  public String stem() {
    return name.replaceFirst("\\.[^.]*$", "");
  }

  private boolean hasKey() {
    return !name.toLowerCase(Locale.ROOT).matches(".*\\.p7[bc]");
  }

  /**
   * Returns the command that converts this file. For the name of a key it extracts only the key;
   * the key of an authority is never written beside its certificate.
   */
  private String toPem(String pem) {
    if (pem.endsWith("-key.pem")) {
      return key(name, pem);
    }
    return certificates(name, pem)
        + (hasKey() && !pem.equals(CA) && !folder.names().contains(keyOf(pem))
            ? "; " + key(name, keyOf(pem))
            : "");
  }

  private String certificates(String source, String target) {
    String command =
        !hasKey()
            ? "openssl pkcs7 -print_certs -in %s -out %s (add -inform DER if it is binary)"
            : target.endsWith(CA)
                ? "openssl pkcs12 -nokeys -in %s -out %s"
                : "openssl pkcs12 -nokeys -clcerts -in %s -out %s";
    return command.formatted(Shell.quote(source), Shell.quote(target));
  }

  private static String key(String source, String target) {
    return "openssl pkcs12 -nocerts -nodes -in %s -out %s"
        .formatted(Shell.quote(source), Shell.quote(target));
  }

  /**
   * Returns the problem that this file may hold the owner's certificate authority, where there is
   * none in PEM.
   *
   * @param seed the folder for its certificate
   * @param authority the folder for its key
   */
  public Problem unconvertedAuthority(Folder seed, Folder authority) {
    String path = folder.nameOf(name);
    String keys =
        hasKey() && !authority.names().contains(keyOf(CA))
            ? "; mkdir -p -m 700 %s; %s"
                .formatted(Shell.quote(authority.place()), key(path, authority.nameOf(keyOf(CA))))
            : "";
    return new Problem(
        path + " may hold your certificate authority, and there is no ca.pem",
        "move it away to create a new CA, or convert it: %s%s"
            .formatted(certificates(path, seed.nameOf(CA)), keys));
  }
}
