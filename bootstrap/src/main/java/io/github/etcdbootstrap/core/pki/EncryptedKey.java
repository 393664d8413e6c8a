package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.RandomBytes;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SavedText;
import io.github.etcdbootstrap.core.text.Unchecked;
import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.PBEParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * Encrypts and decrypts private keys with a passphrase, as openssl does: PKCS#8 with PBES2 (RFC
 * 8018), PBKDF2 with HMAC-SHA-256, and AES-256-CBC.
 */
final class EncryptedKey {
  private static final String TYPE = "ENCRYPTED PRIVATE KEY";

  /** The number that OWASP recommends; it takes a laptop a second. */
  static final int ROUNDS = 600_000;

  private static final int MAX_ROUNDS = 2_000_000;
  private static final int KEY_BITS = 256;
  private static final int BLOCK = 16;

  private EncryptedKey() {}

  static Content encrypt(PrivateKey key, char[] passphrase, int rounds) {
    IvParameterSpec iv = new IvParameterSpec(RandomBytes.of(BLOCK));
    PBEParameterSpec parameters = new PBEParameterSpec(RandomBytes.of(BLOCK), rounds, iv);
    byte[] encrypted =
        Unchecked.of(
            () -> cipher(Cipher.ENCRYPT_MODE, passphrase, parameters).doFinal(key.getEncoded()));
    return PemFile.write(
        TYPE,
        Unchecked.of(
            () -> new EncryptedPrivateKeyInfo(scheme(parameters), encrypted).getEncoded()));
  }

  /**
   * The JDK creates these parameters under one name, and needs them under another to write them
   * beside a key.
   */
  private static AlgorithmParameters scheme(PBEParameterSpec parameters)
      throws GeneralSecurityException, IOException {
    AlgorithmParameters specific = AlgorithmParameters.getInstance("PBEWithHmacSHA256AndAES_256");
    specific.init(parameters);
    AlgorithmParameters scheme = AlgorithmParameters.getInstance("PBES2");
    scheme.init(specific.getEncoded());
    return scheme;
  }

  /**
   * Derives the key and makes the cipher in two steps, since the JDK's combined cipher accepts only
   * ASCII passphrases.
   */
  private static Cipher cipher(int mode, char[] passphrase, PBEParameterSpec parameters)
      throws GeneralSecurityException {
    PBEKeySpec spec =
        new PBEKeySpec(passphrase, parameters.getSalt(), parameters.getIterationCount(), KEY_BITS);
    SecretKey derived = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(spec);
    spec.clearPassword();
    Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
    cipher.init(
        mode, new SecretKeySpec(derived.getEncoded(), "AES"), parameters.getParameterSpec());
    return cipher;
  }

  /**
   * Returns the decrypted key.
   *
   * @throws BadInput if the passphrase is wrong, or the key is encrypted in a format that is not
   *     supported
   */
  static PemObject decrypt(PemFile file, PemObject block, char[] passphrase) {
    if (!block.getType().equals(TYPE)) {
      throw new BadInput(
          file.name() + ": uses openssl's old encryption, which is easy to break",
          "encrypt it again: openssl pkcs8 -topk8 -v2 aes-256-cbc -in " + file.name());
    }
    EncryptedPrivateKeyInfo encrypted;
    PBEParameterSpec parameters;
    try {
      encrypted = new EncryptedPrivateKeyInfo(block.getContent());
      AlgorithmParameters scheme = encrypted.getAlgParameters();
      parameters = scheme.getParameterSpec(PBEParameterSpec.class);
      if (parameters.getIterationCount() > MAX_ROUNDS
          || !Arrays.equals(scheme.getEncoded(), scheme(parameters).getEncoded())) {
        throw new GeneralSecurityException("unsupported encryption scheme");
      }
    } catch (IOException | GeneralSecurityException | RuntimeException | StackOverflowError e) {
      throw new BadInput(
          file.name() + " is encrypted in a format that etcd-bootstrap cannot read",
          "encrypt it again: openssl pkcs8 -topk8 -v2 aes-256-cbc -v2prf hmacWithSHA256 -in "
              + file.name());
    }
    String text = String.valueOf(passphrase);
    // Older versions took the byte order mark of a passphrase file for the first character.
    for (String candidate :
        new LinkedHashSet<>(List.of(text, SavedText.BYTE_ORDER_MARK + text, text.strip()))) {
      Optional<PemObject> decrypted = decrypted(encrypted, parameters, candidate.toCharArray());
      if (decrypted.isPresent()) {
        return decrypted.get();
      }
    }
    throw new BadInput(
        file.name() + " cannot be decrypted with this passphrase",
        Remedy.of(
            "run again with the passphrase that it was encrypted with; if that is lost, replace the CA: %s",
            Remedy.owners("certs rotate --passphrase")));
  }

  /** Returns the decrypted key, or empty if this is not its passphrase. */
  private static Optional<PemObject> decrypted(
      EncryptedPrivateKeyInfo encrypted, PBEParameterSpec parameters, char[] passphrase) {
    try {
      byte[] decrypted =
          cipher(Cipher.DECRYPT_MODE, passphrase, parameters).doFinal(encrypted.getEncryptedData());
      // One wrong passphrase in 256 yields bytes that end like valid padding, so check their
      // structure too.
      return Optional.of(
          new PemObject("PRIVATE KEY", PrivateKeyInfo.getInstance(decrypted).getEncoded()));
    } catch (GeneralSecurityException | IOException | RuntimeException | StackOverflowError e) {
      return Optional.empty();
    }
  }
}
