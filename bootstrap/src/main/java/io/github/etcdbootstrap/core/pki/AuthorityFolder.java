package io.github.etcdbootstrap.core.pki;

import static io.github.etcdbootstrap.core.model.CertificateFiles.CA;
import static io.github.etcdbootstrap.core.model.CertificateFiles.keyOf;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Parse;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.util.List;
import java.util.Optional;

/** The folder that holds the key of a certificate authority. It is never copied to a host. */
public record AuthorityFolder(Folder folder, Passphrase passphrase) {
  private static final String KEY = keyOf(CA);

  /** Returns true if {@code file} begins with a CA certificate, in PEM or binary. */
  public static boolean isAuthority(Content file) {
    return PemFile.certificate(file)
        .filter(
            certificate ->
                certificate.getBasicConstraints() >= 0
                    || certificate.getVersion() == 1 && Authority.isSelfIssued(certificate))
        .isPresent();
  }

  /** Returns true if {@code key} is encrypted with a passphrase. */
  public static boolean isEncrypted(Content key) {
    return key.text().contains("ENCRYPTED");
  }

  Optional<PemFile> certificate() {
    return PemFile.of(folder, CA);
  }

  boolean hasKey() {
    return folder.read(KEY).isPresent();
  }

  /** Returns whether the key of this CA is here, and has no passphrase. */
  public static boolean hasPlainKey(Folder folder, PemFile certificate) {
    AuthorityFolder unasked = new AuthorityFolder(folder, Passphrase.NONE);
    return unasked.hasKey() && Parse.unlessBad(() -> unasked.open(certificate)).isPresent();
  }

  /** Returns the problem that the CA's key is in this file of the seed. */
  BadInput keyBelongsHere(MisplacedCaKey key) {
    return new BadInput(List.of(key.problem(folder)));
  }

  /**
   * Returns the authority of this certificate.
   *
   * @throws BadInput if its key is missing or cannot be used
   */
  Authority open(PemFile certificate) {
    if (!hasKey()) {
      BadInput.throwIfAny(
          new CertificateSearch(folder).key(KEY, certificate.leaf()).stream().toList());
    }
    PemFile keyFile =
        PemFile.of(folder, KEY)
            .orElseThrow(
                () ->
                    new BadInput(
                        folder.nameOf(KEY) + " is missing; it is the key of " + certificate.name(),
                        "name the folder that holds it: --ca-dir FOLDER"));
    return Authority.of(certificate, keyFile, key(keyFile));
  }

  /** Closes the folder to other users, if a copy has lost its mode. */
  void close() {
    folder.make(Folder.Access.OWNER_ALONE);
  }

  /**
   * Creates an authority. If an earlier run was stopped after it wrote the key, that key is used.
   */
  Authority create(String cluster, Validity validity) {
    folder.make(Folder.Access.OWNER_ALONE);
    KeyPair pair = PemFile.of(folder, KEY).map(this::readPair).orElseGet(this::newPair);
    Authority authority = Authority.make(folder.nameOf(CA), cluster, pair, validity);
    add(folder, CA, authority.file().content(), Folder.Access.ALL);
    return authority;
  }

  /** Replaces the CA certificate with the renewed one. */
  void replace(Authority renewed) {
    folder.replace(CA, renewed.file().content(), Folder.Access.ALL);
  }

  /** Adds a file that did not exist when this run looked for it. */
  static void add(Folder folder, String file, Content content, Folder.Access access) {
    if (!folder.add(file, content, access)) {
      throw new BadInput(
          folder.nameOf(file) + " was created by another run at the same time",
          "run again when the other run has finished");
    }
  }

  private KeyPair readPair(PemFile file) {
    PrivateKey key = key(file);
    return new KeyPair(PrivateKeys.publicKey(file, key), key);
  }

  private KeyPair newPair() {
    KeyPair pair = PrivateKeys.generate();
    PrivateKey key = pair.getPrivate();
    Content pem =
        passphrase
            .forNewKey()
            .map(p -> EncryptedKey.encrypt(key, p, EncryptedKey.ROUNDS))
            .orElseGet(() -> PrivateKeys.pem(key));
    add(folder, KEY, pem, Folder.Access.OWNER_ALONE);
    return pair;
  }

  private PrivateKey key(PemFile file) {
    return file.key(() -> passphrase.forExistingKey(file.name()));
  }
}
